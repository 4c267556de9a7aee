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
  Duration passed;
  int seenPercent;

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
    passed = course.passed();
    seenPercent = course.seenPercent();
    history = Recurrence.recent(failure.history(), at);
    improvedAt = Times.min(course.improvedAt(), at);
  }

  static TrackedFailure open(Place place, Rating severity, Instant since, Instant at) {
    Course course = new Course(at, at, 0, Duration.ZERO, 0, Instant.EPOCH, /* wasMuted= */ false);
    return new TrackedFailure(
        new Failure(place, severity, since, Notice.WAITING, State.FAILING, course), at);
  }

  /** Returns a failure that only the alert of another process shows so far. */
  static TrackedFailure found(Place place, Rating severity, Instant since, Instant at) {
    Course course =
        new Course(at, since, 0, Duration.ZERO, 0, Instant.EPOCH, /* wasMuted= */ false);
    return new TrackedFailure(
        new Failure(place, severity, since, Notice.ANNOUNCED, State.UNSEEN, course), at);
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
        new Course(
            changedAt,
            returnedAt,
            returns,
            longestPause,
            percent,
            improvedAt,
            wasMuted,
            passed,
            seenPercent),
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

  /** Moves a lasting failure to its next state. Nothing else changes the state. */
  void change(State next, Observation round) {
    Duration pause = passed(round.at);
    Instant passingSince = passingSince(round);
    if (state == State.UNSEEN && next != state) {
      if (next == State.PASSING && !round.isWithin(Times.MAX_PAUSE, changedAt)) {
        returns = 0; // after so long, nothing shows that it still comes and goes
      }
      // A gap does not show that a failure has lasted.
      returnedAt = returnedAt.plus(Duration.between(changedAt, round.at));
      changedAt = round.at;
    }
    if (next == State.OVER) {
      Duration recovery = Times.min(pause, round.recoverFor(place));
      Instant endedAt = round.at.minus(pause).plus(recovery);
      history = Recurrence.withOutage(this, endedAt, shownAsEndedAt(endedAt, round));
      changedAt = (hasPaused() ? passingSince : round.at).plus(recovery);
      passed = Duration.ZERO;
    } else if (hasPaused() && (next == State.FAILING || next == State.HELD)) {
      if (Recurrence.isPause(pause)
          && (round.hasJustTakenEffect(place) || !place.target().isEmpty())) {
        history = Recurrence.withOutage(this, round.at.minus(pause), round.at.minus(pause));
      }
      noteReturn(this, pause, round.at);
      changedAt = round.at;
      passed = Duration.ZERO;
    } else if (next != state) {
      changedAt = round.at;
      passed = pause;
    } else if (pause.compareTo(Times.MAX_PAUSE) >= 0) {
      returns = 0; // it has stopped coming back, even if its rating is still held
    }
    state = next;
  }

  /** A rating can stay critical for longer than {@code recover-for}, if its samples alternate. */
  private Instant shownAsEndedAt(Instant endedAt, Observation round) {
    return place.target().isEmpty()
            && round.read(place).filter(one -> severity.isWorseThan(one.inEffect())).isPresent()
        ? Times.max(endedAt, round.ratings.since(component(), place.check()))
        : endedAt;
  }

  /** Notes that this failure, or an earlier one at its place, is back after a pause. */
  void noteReturn(TrackedFailure earlier, Duration pause, Instant at) {
    longestPause = Times.max(earlier.longestPause, pause);
    returns = earlier.returns + 1;
    returnedAt = at;
  }

  /** Returns whether it passed when it was last measured. */
  boolean hasPaused() {
    return state == State.PASSING || !passed.isZero();
  }

  /** Returns for how long it has been measured to pass, up to a round. */
  Duration passed(Instant at) {
    return state == State.PASSING ? passed.plus(Duration.between(changedAt, at)) : passed;
  }

  /** Returns when it began to pass, on the clock of {@code returnedAt}, which a gap stops. */
  Instant passingSince(Observation round) {
    return (state == State.UNSEEN ? changedAt : round.at).minus(passed(round.at));
  }

  String component() {
    return place.component();
  }

  boolean isAt(Place other) {
    return component().equals(other.component())
        && place.check().equals(other.check())
        && place.target().equals(other.target());
  }

  /** Returns whether this failure lasts, and another one is the same for some of its lost nodes. */
  boolean includes(TrackedFailure other) {
    return lasts()
        && severity == other.severity
        && isAt(other.place)
        && !other.place.nodes().isEmpty()
        && place.nodes().containsAll(other.place.nodes());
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
