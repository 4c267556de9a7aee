package dev.panopticon.samples.cli.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The incidents of a replay, compared with the team's own alerts.
 *
 * @param failure why some or all of their alerts are missing
 */
record Comparison(List<Theirs> alerts, List<Ours> incidents, Optional<String> failure) {
  /** A page that comes later than this does not replace the team's alert. */
  static final Duration MAX_PAGE_DELAY = Duration.ofMinutes(15);

  /** The result of the comparison for one of their alerts. */
  enum Outcome {
    COVERED,
    NOT_RAISED,
    ONLY_WARNED,
    PAGED_LATE,
    UNKNOWN_SUBJECT,
    ALWAYS_FIRING
  }

  /** One of the team's alerts. */
  record Theirs(TeamAlert alert, Outcome outcome) {
    boolean isMissed() {
      return alert.isCritical() && outcome != Outcome.COVERED && outcome != Outcome.UNKNOWN_SUBJECT;
    }
  }

  /**
   * One of our incidents.
   *
   * @param lead how much earlier we were, if that is known; negative if they were first
   * @param isOnlyOurs whether they are known to have had no alert with its subject
   */
  record Ours(
      ReplayedIncident incident,
      List<TeamAlert> covered,
      Optional<Duration> lead,
      boolean isOnlyOurs) {}

  /** Compares a period, given its first and last step. */
  static Comparison of(
      List<ReplayedIncident> incidents, TeamAlerts team, Instant first, Instant last) {
    List<Theirs> theirs = new ArrayList<>();
    for (TeamAlert alert : team.alerts()) {
      boolean isConstant = !alert.from().isAfter(first) && !alert.to().isBefore(last);
      theirs.add(
          new Theirs(
              alert,
              isConstant && !alert.isCritical()
                  ? Outcome.ALWAYS_FIRING
                  : outcome(alert, incidents)));
    }
    boolean isKnown = team.failure().isEmpty() && !theirs.isEmpty();
    List<Ours> ours = new ArrayList<>();
    for (ReplayedIncident incident : incidents) {
      // A standing warning says nothing about an incident that begins later.
      List<TeamAlert> concurrent =
          theirs.stream()
              .filter(
                  one -> one.outcome() != Outcome.ALWAYS_FIRING || !incident.from().isAfter(first))
              .map(Theirs::alert)
              .filter(incident::overlaps)
              .toList();
      List<TeamAlert> covered = concurrent.stream().filter(incident::covers).toList();
      boolean isOnlyOurs =
          isKnown
              && covered.isEmpty()
              && concurrent.stream().allMatch(alert -> alert.subject().isPresent());
      ours.add(
          new Ours(
              incident,
              covered,
              isKnown ? lead(incident, covered, first) : Optional.empty(),
              isOnlyOurs));
    }
    return new Comparison(theirs, ours, team.failure());
  }

  private static Outcome outcome(TeamAlert alert, List<ReplayedIncident> incidents) {
    if (alert.subject().isEmpty()) {
      // If we raised nothing at all, we missed it whatever it is about.
      return incidents.stream()
              .anyMatch(
                  one -> one.overlaps(alert) && (one.pagedAt().isPresent() || !alert.isCritical()))
          ? Outcome.UNKNOWN_SUBJECT
          : Outcome.NOT_RAISED;
    }
    List<ReplayedIncident> covering = incidents.stream().filter(one -> one.covers(alert)).toList();
    if (covering.isEmpty()) {
      return Outcome.NOT_RAISED;
    }
    if (!alert.isCritical()) {
      return Outcome.COVERED;
    }
    return covering.stream()
        .flatMap(one -> one.pagedFor(alert).stream())
        .min(Comparator.naturalOrder())
        .map(
            at ->
                at.isAfter(alert.from().plus(MAX_PAGE_DELAY))
                    ? Outcome.PAGED_LATE
                    : Outcome.COVERED)
        .orElse(Outcome.ONLY_WARNED);
  }

  /** Compares the pages if they paged, and otherwise the first alerts. */
  private static Optional<Duration> lead(
      ReplayedIncident incident, List<TeamAlert> covered, Instant first) {
    Optional<TeamAlert> page = covered.stream().filter(TeamAlert::isCritical).findFirst();
    Optional<Instant> ours = page.isPresent() ? incident.pagedAt() : Optional.of(incident.from());
    Optional<Instant> theirs = page.or(() -> covered.stream().findFirst()).map(TeamAlert::from);
    // What is there at the first step may have begun at any time before it.
    return ours.filter(first::isBefore)
        .flatMap(at -> theirs.filter(first::isBefore).map(other -> Duration.between(at, other)));
  }
}
