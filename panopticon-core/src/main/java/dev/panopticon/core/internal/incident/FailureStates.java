package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Failure.State;
import dev.panopticon.core.internal.incident.Observation.Reading;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Promise 5: decides the next state of each failure. It is over once it was measured to pass for
 * {@link #timeToPass}, and that is final.
 */
record FailureStates(Observation round, Blame blame, Acknowledgements acknowledgements) {
  /** Returns the state that each lasting failure has after this round. */
  Map<TrackedFailure, State> next(List<TrackedFailure> lasting) {
    Map<TrackedFailure, State> alone = new LinkedHashMap<>();
    for (TrackedFailure failure : lasting) {
      State shown = shown(failure);
      alone.put(failure, shown == State.PASSING && hasPassed(failure) ? State.OVER : shown);
    }
    lasting.stream()
        .filter(one -> alone.get(one) == State.UNSEEN && endsWithTheRest(one, alone))
        .toList()
        .forEach(one -> alone.put(one, State.OVER));
    Map<TrackedFailure, State> next = new LinkedHashMap<>(alone);
    next.replaceAll((failure, state) ->
        state == State.OVER && waitsForTheRest(failure, alone) ? shown(failure) : state);
    return next;
  }

  /** A part that had passed its time before a gap has only been waiting for the others. */
  private boolean endsWithTheRest(TrackedFailure part, Map<TrackedFailure, State> states) {
    return part.isCritical()
        && part.hasAlert()
        && part.hasPaused()
        && part.passed(round.at).compareTo(timeToPass(part)) > 0
        && round.read(part.place).filter(one -> one.inEffect().isHealthy()).isPresent()
        && Objects.requireNonNull(part.incident).failures.stream()
            .filter(one -> one.isCritical() && one.isAnnounced())
            .anyMatch(one -> states.get(one) == State.OVER && shown(one) == State.PASSING);
  }

  /** Returns what this round shows of a failure. It is only over if another takes its place. */
  State shown(TrackedFailure failure) {
    Reading reading = round.read(failure.place).orElse(null);
    if (reading == null) {
      return withoutRule(failure);
    }
    Rating severity = failure.severity;
    if (severity == Rating.UNKNOWN && !failure.isAnnounced() && reading.inEffect() != severity) {
      return State.OVER;
    }
    if (!failure.isAnnounced() && round.isReplacedByCheck(failure.place, severity)) {
      return State.OVER;
    }
    if (!severity.isWorseThan(reading.fresh())) {
      return isAnother(failure) ? State.OVER : State.FAILING;
    }
    if (reading.isHidden()
        && !failure.isCritical()
        && failure.state == State.PASSING
        && reading.inEffect().isHealthy()) {
      return State.OVER; // a repaired warning that has only waited for its symptoms
    }
    if (reading.isHidden() || (severity == Rating.WARNING && isExcusedLater(failure))) {
      return State.UNSEEN;
    }
    // After a real pause, failing samples are a return only once they outlast their hold time.
    boolean waitsForHoldTime =
        severity.isWorseThan(reading.inEffect()) && Recurrence.isPause(failure.passed(round.at));
    if (severity.isWorseThan(reading.measured()) || waitsForHoldTime) {
      return State.PASSING;
    }
    return failure.place.nodes().isEmpty() && isAnother(failure) ? State.OVER : State.HELD;
  }

  /** Returns whether a check that fails at the place of a failure does so for a new reason. */
  private boolean isAnother(TrackedFailure failure) {
    if (blame.areNodesBack(failure.place)) {
      return true;
    }
    if (!failure.hasPaused()) {
      return false;
    }
    // While other targets keep the alert open, a long gap could hide the next outage of this one.
    Duration pause =
        failure.place.target().isEmpty() || failure.state != State.UNSEEN
            ? failure.passed(round.at)
            : failure.passed.plus(Duration.between(failure.changedAt, round.at));
    return (round.hasJustTakenEffect(failure.place) || !failure.place.target().isEmpty())
        && (pause.compareTo(blame.longestPause(failure.place)) >= 0
            || (Recurrence.isPause(pause) && !blame.hasSameCause(failure.place, failure)));
  }

  private boolean hasPassed(TrackedFailure failure) {
    return hasRecovered(failure) && failure.passed(round.at).compareTo(timeToPass(failure)) >= 0;
  }

  /**
   * Returns whether the ratings no longer show a failure. While other targets keep a check
   * critical, only the time tells that of one target.
   */
  private boolean hasRecovered(TrackedFailure failure) {
    Place place = failure.place;
    Reading reading = round.read(place).orElse(null);
    if (reading == null || reading.isHidden() || blame.hasLastingSymptoms(failure)) {
      return false;
    }
    boolean passes = failure.severity.isWorseThan(reading.measured());
    if (failure.severity.isWorseThan(reading.inEffect())) {
      return passes || blame.areNodesBack(place);
    }
    Duration alone = Times.max(round.recoverFor(place), round.holdTime(place).dividedBy(2));
    return passes
        && !place.target().isEmpty()
        && failure.hasPaused()
        && round.check(place).filter(one -> one.measured().rating() == Rating.CRITICAL).isPresent()
        && failure.passed(round.at).compareTo(alone) >= 0;
  }

  /**
   * Returns for how long a failure must pass before it is over. Only one that has paged must wait,
   * because its return would page again.
   */
  private Duration timeToPass(TrackedFailure failure) {
    if (!failure.isCritical() || !failure.isAnnounced() || !failure.hasAlert()) {
      return Duration.ZERO;
    }
    TrackedIncident incident = Objects.requireNonNull(failure.incident);
    if (acknowledgements.expects(failure, incident)) {
      return Times.RECURS_WITHIN;
    }
    Duration hold = round.holdTime(failure.place);
    // A check without a hold time is meant to follow each sample.
    if (hold.isZero() ? Recurrence.comesAndGoes(failure.returns) : !failure.longestPause.isZero()) {
      Duration pause = Times.max(firstPause(failure), Times.oneAndAHalf(failure.longestPause));
      return Times.min(pause, Times.MAX_PAUSE);
    }
    // A brief outage gets its time to return after its symptoms have recovered.
    Duration recovery =
        failure.component().equals(incident.cause)
            ? Duration.ZERO
            : round.recoverFor(failure.place);
    return incident.announced(incident.cause).stream()
        .filter(cause -> cause.equals(failure) || !failure.component().equals(incident.cause))
        .filter(cause -> cause.isCritical() && wasBrief(cause, incident))
        .map(cause -> Times.min(firstPause(cause).plus(recovery), Times.MAX_PAUSE))
        .reduce(Times.min(hold, Times.TWO_SCRAPES), Times::max);
  }

  private Duration firstPause(TrackedFailure failure) {
    return Times.min(Times.oneAndAHalf(round.holdTime(failure.place)), Times.MAX_FIRST_PAUSE);
  }

  /**
   * An outage that ends before anybody could have repaired it is likely to return. A replica that
   * has started after the page has not seen how it began.
   */
  private boolean wasBrief(TrackedFailure failure, TrackedIncident incident) {
    Instant watchedSince = Times.max(incident.pagedAt, failure.returnedAt);
    return !failure.passingSince(round).isAfter(watchedSince.plus(Times.RESPONSE));
  }

  /**
   * The parts of an outage end together, because each end would notify the rest as firing. A
   * repaired cause does not wait for a symptom that has turned out to have another.
   */
  private boolean waitsForTheRest(TrackedFailure part, Map<TrackedFailure, State> states) {
    TrackedIncident incident = part.incident;
    if (incident == null
        || !part.isCritical()
        || !part.isAnnounced()
        || !part.hasAlert()
        || shown(part) == State.OVER
        || part.passed(round.at).compareTo(Times.LINGER) >= 0) {
      return false;
    }
    boolean hasWaited = hasWaitedByTheClock(part.place);
    boolean isCause = part.component().equals(incident.cause);
    for (TrackedFailure other : incident.failures) {
      State state = states.getOrDefault(other, State.OVER);
      boolean goesOn =
          other.isCritical()
              ? state != State.OVER
              : state == State.PASSING
                  && (other.state != State.PASSING || AlertEnds.isFading(other, round));
      // Time without answers counts as waiting if the rest still fails afterwards. For a target it
      // always does, because its next outage would be a new failure by then.
      boolean isTooLate = hasWaited && (state == State.FAILING || !part.place.target().isEmpty());
      if (goesOn
          && !isTooLate
          && other.isAnnounced()
          && incident.severityOf(other.component()) == Rating.CRITICAL
          && (!isCause
              || state != State.FAILING
              || blame.roots(other.place).contains(incident.cause))) {
        return true;
      }
    }
    return false;
  }

  private boolean hasWaitedByTheClock(Place place) {
    return round.ratings.inEffect(place.component(), place.check()).isHealthy()
        && !round.isWithin(Times.LINGER, round.ratings.since(place.component(), place.check()));
  }

  /** A rule that is merely missing shows no recovery, unlike one that was switched off. */
  private State withoutRule(TrackedFailure failure) {
    Place place = failure.place;
    Cluster rules = round.status.cluster();
    Optional<ComponentStatus> component = round.status.component(place.component());
    boolean isSwitchedOff =
        rules.isDisabled(place.component() + "/" + place.check())
            || (!place.family().isEmpty() && rules.isDisabled(place.family()));
    boolean isDeleted =
        component
            .map(ComponentStatus::isRemoved)
            .orElse(
                place.isWorkload()
                    && rules.discovery().filter(found -> found.problems().isEmpty()).isPresent());
    Duration limit = component.isPresent() ? Times.OUTLIVES_CHECK : Times.OUTLIVES_COMPONENT;
    boolean hasExpired =
        failure.state == State.REMOVED && !round.isWithin(limit, failure.changedAt);
    return isSwitchedOff
            || isDeleted
            || hasExpired
            || failure.hasPaused()
            || !failure.isAnnounced()
            || place.check().isEmpty()
        ? State.OVER
        : State.REMOVED;
  }

  /** Maintenance that begins after a failure has paged makes its check healthy without a repair. */
  boolean isExcusedLater(TrackedFailure failure) {
    return failure.isAnnounced()
        && round.check(failure.place).filter(check -> !check.maintenance().isEmpty()).isPresent()
        && !blame.areNodesBack(failure.place)
        && round.ratings.nodesInMaintenance().values().stream()
            .anyMatch(from -> !from.isBefore(failure.since));
  }
}
