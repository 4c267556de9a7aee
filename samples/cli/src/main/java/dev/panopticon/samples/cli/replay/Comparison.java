package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.sample.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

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

  /**
   * One of the team's alerts.
   *
   * @param openPages the causes of the pages that were open while it fired
   */
  record Theirs(
      TeamAlert alert, Optional<AlertSubject> subject, Outcome outcome, List<String> openPages) {
    boolean isMissed() {
      return isComparedPage() && outcome != Outcome.COVERED && outcome != Outcome.UNKNOWN_SUBJECT;
    }

    /** Returns whether it is critical, and does not fire all the time like a dead man's switch. */
    boolean isComparedPage() {
      return alert.isCritical() && outcome != Outcome.ALWAYS_FIRING;
    }

    private boolean isCoveredBy(ReplayedIncident incident) {
      return subject.filter(one -> incident.covers(alert, one)).isPresent();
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

  /** Compares the period of a replay. */
  static Comparison of(
      List<ReplayedIncident> incidents,
      TeamAlerts team,
      Collection<Component> components,
      ObservedTime observed) {
    Instant first = observed.first();
    Map<Labels, Boolean> constant =
        team.alerts().stream()
            .collect(
                Collectors.groupingBy(
                    TeamAlert::labels,
                    Collectors.collectingAndThen(Collectors.toList(), observed::isFilledBy)));
    Supplier<AlertSubjects> subjects = new Memoized<>(() -> new AlertSubjects(components));
    Map<Labels, Optional<AlertSubject>> found = new HashMap<>();
    List<Theirs> theirs = new ArrayList<>();
    for (TeamAlert alert : team.alerts()) {
      Optional<AlertSubject> subject = found.computeIfAbsent(alert.labels(), subjects.get()::of);
      List<ReplayedIncident> open = incidents.stream().filter(one -> one.overlaps(alert)).toList();
      Outcome outcome = outcome(alert, subject, open);
      // A short replay can lie within a real outage, for which we have paged too.
      boolean isConstant =
          constant.getOrDefault(alert.labels(), false)
              && !(alert.isCritical() && outcome == Outcome.COVERED);
      theirs.add(
          new Theirs(
              alert,
              subject,
              isConstant ? Outcome.ALWAYS_FIRING : outcome,
              open.stream()
                  .filter(one -> one.pagedAt().isPresent())
                  .map(ReplayedIncident::cause)
                  .distinct()
                  .toList()));
    }
    boolean isKnown = team.failure().isEmpty() && !theirs.isEmpty();
    List<Ours> ours = new ArrayList<>();
    for (ReplayedIncident incident : incidents) {
      // An alert that always fires says nothing about an incident that begins later.
      List<Theirs> concurrent =
          theirs.stream()
              .filter(
                  one -> one.outcome() != Outcome.ALWAYS_FIRING || !incident.from().isAfter(first))
              .filter(one -> incident.overlaps(one.alert()))
              .toList();
      List<TeamAlert> covered =
          concurrent.stream().filter(one -> one.isCoveredBy(incident)).map(Theirs::alert).toList();
      boolean isOnlyOurs =
          isKnown
              && covered.isEmpty()
              && concurrent.stream()
                  .allMatch(
                      one -> one.subject().isPresent() && one.outcome() != Outcome.UNKNOWN_SUBJECT);
      ours.add(
          new Ours(
              incident,
              covered,
              isKnown ? lead(incident, covered, first) : Optional.empty(),
              isOnlyOurs));
    }
    return new Comparison(theirs, ours, team.failure());
  }

  private static Outcome outcome(
      TeamAlert alert, Optional<AlertSubject> subject, List<ReplayedIncident> open) {
    List<ReplayedIncident> covering =
        subject.stream()
            .flatMap(about -> open.stream().filter(one -> one.covers(alert, about)))
            .toList();
    if (covering.isEmpty()) {
      // If we raised nothing at all, we missed it whatever it is about.
      boolean mayBeCovered =
          subject.filter(AlertSubject::isCertain).isEmpty()
              && open.stream().anyMatch(one -> one.pagedAt().isPresent() || !alert.isCritical());
      return mayBeCovered ? Outcome.UNKNOWN_SUBJECT : Outcome.NOT_RAISED;
    }
    if (!alert.isCritical()) {
      return Outcome.COVERED;
    }
    return covering.stream()
        .flatMap(one -> one.pagedFor(alert, subject.orElseThrow()).stream())
        .min(Comparator.naturalOrder())
        .map(at ->
            at.isAfter(alert.from().plus(MAX_PAGE_DELAY)) ? Outcome.PAGED_LATE : Outcome.COVERED)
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
