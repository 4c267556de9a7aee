package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Failure.Course;
import dev.panopticon.core.incident.Failure.History;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Failure.State;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A mutable copy of a {@link Failure}, which exists only while one round is processed. */
final class TrackedFailure {

  final Rating severity;
  Place place;
  Instant since;
  Notice notice;
  State state;
  Instant changedAt;

  Instant returnedAt;
  int returns;
  Duration longestPause;
  int percent;
  Instant improvedAt;
  boolean wasMuted;
  History history;

  /** Null until a new failure is grouped. */
  @Nullable TrackedIncident incident;

  /** Copies a failure. No time is later than the round, even if the clock was set back. */
  TrackedFailure(Failure failure, Instant at) {
    Course course = failure.course();
    place = failure.place();
    severity = failure.severity();
    since = Times.min(failure.since(), at);
    notice = failure.notice();
    state = failure.state();
    changedAt = Times.min(course.changedAt(), at);

    returnedAt = Times.min(course.returnedAt(), at);
    returns = course.returns();
    longestPause = course.longestPause();
    percent = course.percent();
    wasMuted = course.wasMuted();
    history = Recurrence.recent(failure.history(), at);
    improvedAt = Times.min(course.improvedAt(), at);
  }

  static TrackedFailure open(Place place, Rating severity, Instant since, Instant at) {
    Course course = new Course(at, at, 0, Duration.ZERO, 0, Instant.EPOCH, /* wasMuted= */ false);
    return new TrackedFailure(
        new Failure(place, severity, since, Notice.WAITING, State.FAILING, course), at);
  }

  static Place placeWith(Place place, String target, List<String> nodes) {
    return new Place(
        place.component(), place.check(), target, nodes, place.family(), place.isWorkload());
  }

  Failure toFailure() {
    return new Failure(
        place,
        severity,
        since,
        notice,
        state,
        new Course(changedAt, returnedAt, returns, longestPause, percent, improvedAt, wasMuted),
        history);
  }

  void moveTo(@Nullable TrackedIncident other) {
    if (incident != null) {
      incident.failures.remove(this);
    }
    incident = other;
    if (other != null) {
      other.failures.add(this);
    }
  }

  void change(State next, Observation round) {
    State last = state;
    Instant lastReturn = returnedAt;
    if ((last == State.PASSING || last == State.OVER)
        && (next == State.FAILING || next == State.HELD)) {
      history = Recurrence.resumed(this, round.at);
      noteReturnOf(this, round);
    } else if (last == State.UNSEEN && next != last && next != State.PASSING) {
      // A gap does not show that a failure has lasted without a pause.
      returnedAt = returnedAt.plus(Duration.between(changedAt, round.at));
    } else if (last == State.PASSING && !round.isWithin(Times.MAX_PAUSE, changedAt)) {
      returns = 0; // it has stopped coming back, even if its rating is still held
    }
    if (next == State.OVER && isCritical() && (isAnnounced() || notice == Notice.COVERED)) {
      history = Recurrence.ended(this, round.at);
      returnedAt = lastReturn; // a gap before its end does not show another return either
    }
    state = next;
    changedAt = next == last ? changedAt : round.at;
  }

  /** Takes back the end of a failure that has only paused, which does not count as a return. */
  void resume(State next, Instant at) {
    history = Recurrence.resumed(this, at);
    state = next;
    changedAt = at;
  }

  void noteReturnOf(TrackedFailure earlier, Observation round) {
    longestPause = Times.max(earlier.longestPause, Duration.between(earlier.changedAt, round.at));
    returns = earlier.hasStoppedReturning(round) ? 1 : earlier.returns + 1;
    returnedAt = round.at;
  }

  /**
   * Returns whether a resolved failure has missed its next return. The time since its end does not
   * show that, because a gap can delay the end.
   */
  private boolean hasStoppedReturning(Observation round) {
    return !lasts()
        && !hasAlert()
        && !round.isWithin(Times.LASTING.plus(Times.MAX_PAUSE), returnedAt);
  }

  String component() {
    return place.component();
  }

  boolean isAt(Place other) {
    return component().equals(other.component())
        && place.check().equals(other.check())
        && place.target().equals(other.target());
  }

  boolean lasts() {
    return state != State.OVER;
  }

  boolean isFailing() {
    return state == State.FAILING;
  }

  boolean isAnnounced() {
    return notice == Notice.ANNOUNCED;
  }

  boolean isCritical() {
    return severity == Rating.CRITICAL;
  }

  /** Returns whether the alert of its component in its incident is at least as severe. */
  boolean hasAlert() {
    return incident != null && !severity.isWorseThan(incident.severityOf(component()));
  }
}
