package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Failure.History;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a failure comes and goes, and keeps the {@link History} that tells it. */
public final class Recurrence {

  /** A failure that has returned this often comes and goes. */
  private static final int FLAPPING_RETURNS = 2;

  private Recurrence() {}

  /** Returns whether a failure with this many returns comes and goes. */
  static boolean comesAndGoes(int returns) {
    return returns >= FLAPPING_RETURNS;
  }

  /** Returns whether a failure is back, but did not yet come and go before this return. */
  static boolean isEarlyReturn(TrackedFailure failure) {
    return failure.returns > 0 && !comesAndGoes(failure.returns - 1);
  }

  /** Returns whether a failure that came and went no longer pauses. */
  static boolean hasBecomeLasting(TrackedFailure failure, Observation round) {
    History history = failure.history;
    boolean hasLostItsPauses =
        failure.returns > FLAPPING_RETURNS
            && history.briefOutages() >= failure.returns + FLAPPING_RETURNS;
    if (hasLostItsPauses) {
      return true;
    }
    return !round.isWithin(Times.LASTING, failure.returnedAt)
        && (comesAndGoes(failure.returns)
            || (history.recurringSince().isPresent()
                && !round.isWithin(Times.oneAndAHalf(history.longest()), failure.returnedAt)));
  }

  /**
   * Returns whether a failure had come and gone twice before an acknowledgement, and goes on doing
   * so.
   */
  public static boolean isExpected(Failure failure, Instant acknowledgedAt, Instant now) {
    return failure
            .history()
            .recurringSince()
            .filter(since -> since.toEpochMilli() <= acknowledgedAt.toEpochMilli())
            .isPresent()
        && (failure.lasts()
            || now.isBefore(failure.course().changedAt().plus(Times.RECURS_WITHIN)));
  }

  /**
   * Returns whether a failure was acknowledged after an outage that its history has yet to count.
   */
  static boolean isInSecondPause(Failure failure, Instant acknowledgedAt) {
    return failure.state() == Failure.State.PASSING
        && failure.history().briefOutages() == FLAPPING_RETURNS - 1
        && !failure.course().changedAt().isAfter(acknowledgedAt);
  }

  /** Returns a sentence about the earlier pages for some failures, or an empty string. */
  public static String sentence(List<Failure> failures) {
    return failures.stream()
        .filter(Failure::lasts)
        .filter(one -> !one.history().pages().isEmpty())
        .max(Comparator.comparingInt(one -> one.history().pages().size()))
        .map(Recurrence::sentence)
        .orElse("");
  }

  /** Only the check is known to be the same. Each page may have been about another fault. */
  private static String sentence(Failure failure) {
    Failure.Place place = failure.place();
    int pages = failure.history().pages().size();
    return "%s has been part of %s in the last %d hours."
        .formatted(
            place.check().isEmpty()
                ? place.component()
                : "The check %s/%s".formatted(place.component(), place.check()),
            pages == 1 ? "one other page" : pages + " other pages",
            Times.REMEMBERED.toHours());
  }

  /** Returns whether an incident is over, and a healthy round would forget nothing of it. */
  static boolean isOnlyRemembered(Incident incident, Instant now) {
    return !incident.isOpen()
        && incident.ended().isEmpty()
        && !incident.failures().isEmpty()
        && incident.failures().stream()
            .map(Failure::history)
            .allMatch(one -> !one.pages().isEmpty() && recent(one, now).equals(one));
  }

  /**
   * Returns the history of a failure with the outage that has ended at the given time.
   *
   * @param shownAt when a person could see that it had ended
   */
  static History withOutage(TrackedFailure failure, Instant now, Instant shownAt) {
    History old = failure.history;
    if (!failure.isCritical() || !(failure.isAnnounced() || failure.notice == Notice.COVERED)) {
      return old;
    }
    Stream<Instant> page =
        Stream.ofNullable(failure.incident)
            .flatMap(incident -> Stream.ofNullable(incident.alerts.get(failure.component())))
            .map(Alert::since)
            .filter(at -> failure.isAnnounced() && now.isBefore(at.plus(Times.REMEMBERED)));
    List<Instant> pages = Stream.concat(old.pages().stream(), page).distinct().toList();
    if (now.isAfter(outageSince(failure).plus(Times.BRIEF))) {
      return anew(pages, 0);
    }
    Duration length = Duration.between(failure.returnedAt, now);
    int outages = old.briefOutages() + 1;
    return new History(
        pages,
        outages,
        outages == FLAPPING_RETURNS ? Optional.of(shownAt) : old.recurringSince(),
        // Later outages may not page, so they must not raise the limit for the next.
        old.briefOutages() > FLAPPING_RETURNS ? old.longest() : Times.max(old.longest(), length),
        old.percent());
  }

  /** Pauses of a scrape or two do not make a long outage brief. */
  private static Instant outageSince(TrackedFailure failure) {
    Duration pause = failure.longestPause;
    return !pause.isZero() && !isPause(pause) ? failure.since : failure.returnedAt;
  }

  /** Returns whether a time without failures is more than a good scrape or two. */
  static boolean isPause(Duration time) {
    return time.compareTo(Times.TWO_SCRAPES) > 0;
  }

  /** Returns the history that the next failure at the place of an ended one begins with. */
  static History inherited(TrackedFailure ended, Instant now) {
    return ended.history.briefOutages() > 0
            && now.isBefore(ended.changedAt.plus(Times.RECURS_WITHIN))
        ? ended.history
        : anew(ended.history.pages(), 0);
  }

  /** Returns a history in which the brief outages are counted from the start. */
  static History anew(List<Instant> pages, int percent) {
    return new History(pages, 0, Optional.empty(), Duration.ZERO, percent);
  }

  /** Returns a history without the pages that are too old to mention. */
  static History recent(History old, Instant now) {
    return new History(
        old.pages().stream().filter(now.minus(Times.REMEMBERED)::isBefore).toList(),
        old.briefOutages(),
        old.recurringSince(),
        old.longest(),
        old.percent());
  }
}
