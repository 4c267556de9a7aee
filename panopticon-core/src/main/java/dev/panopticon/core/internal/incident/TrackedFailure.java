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
