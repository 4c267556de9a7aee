package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Failure.State;
import dev.panopticon.core.internal.incident.Observation.Reading;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Follows the known failures through a round, and ends each only on evidence. */
final class Failures {

  private final Observation round;
  private final Blame blame;
  private final Acknowledgements acknowledgements;
  private final FailuresByCheck byCheck = new FailuresByCheck();

  Failures(Observation round, Blame blame, Acknowledgements acknowledgements) {
    this.acknowledgements = acknowledgements;
    this.round = round;
    this.blame = blame;
  }

  /** Updates the known failures, and returns them followed by the new ones. */
  List<TrackedFailure> update(List<TrackedIncident> incidents, NodeOwners owners) {
    List<TrackedFailure> past = incidents.stream().flatMap(one -> one.past.stream()).toList();
    List<TrackedFailure> known = incidents.stream().flatMap(one -> one.failures.stream()).toList();
    known.forEach(failure -> byCheck.at(failure.place).add(failure));
    List<TrackedFailure> lasted =
        known.stream().filter(one -> one.lasts() && !NodeOwners.isOfOwner(one.place)).toList();
    Set<TrackedFailure> passedAlone =
        lasted.stream().filter(this::passesAlone).collect(Collectors.toSet());
    for (TrackedFailure failure : lasted) {
      State next = state(failure);
      if (passedAlone.contains(failure) && hasMissedItsEnd(failure, next)) {
        Instant passedAt = failure.changedAt;
        failure.change(State.OVER, round);
        failure.changedAt = passedAt;
        continue;
      }
      // Otherwise, its next outage would pass for the old one, however long the gap is.
      boolean isOver =
          passedAlone.contains(failure) && (next == State.UNSEEN || next == State.REMOVED);
      failure.change(isOver ? State.OVER : next, round);
    }
    lasted.stream()
        .filter(one -> !one.lasts() && one.isAnnounced())
        .forEach(this::continueIfMilder);
    new NewFailures(round, blame, acknowledgements, byCheck, past).openAll();
    known.stream()
        .filter(one -> one.lasts() && NodeOwners.isOfOwner(one.place))
        .forEach(one -> one.change(owners.state(one), round));
    return byCheck.all();
  }

  /** Returns whether a target was last seen to work, while another one has paged and fails. */
  private boolean passesAlone(TrackedFailure failure) {
    return failure.state == State.PASSING
        && !failure.place.target().isEmpty()
        && byCheck.at(failure.place).stream()
            .anyMatch(one -> one.isCritical() && one.isFailing() && one.isAnnounced());
  }

  /** While no rounds run, a target that was last seen to work can begin another outage. */
  private boolean hasMissedItsEnd(TrackedFailure passing, State next) {
    return (next == State.FAILING || next == State.HELD)
        && !round.isWithin(Times.MAX_PAUSE, passing.changedAt);
  }

  private State state(TrackedFailure failure) {
    Reading reading = round.read(failure.place).orElse(null);
    if (reading == null) {
      return stateWithoutRule(failure);
    }
    Rating severity = failure.severity;
    if (severity == Rating.UNKNOWN && !failure.isAnnounced() && reading.inEffect() != severity) {
      return State.OVER;
    }
    if (!severity.isWorseThan(reading.fresh())) {
      // If its nodes are back, the check fails for another reason, which is a new failure.
      return blame.areNodesBack(failure.place) ? State.OVER : State.FAILING;
    }
    // A repaired warning ends in a gap. A page goes on waiting, because its symptoms may last.
    boolean onlyWaitsForSymptoms = failure.state == State.PASSING && reading.inEffect().isHealthy();
    if (reading.isHidden() && onlyWaitsForSymptoms && !failure.isCritical()) {
      return State.OVER;
    }
    if (reading.isHidden() || (severity == Rating.WARNING && isExcusedLater(failure))) {
      return State.UNSEEN;
    }
    if (!severity.isWorseThan(reading.measured())) {
      return State.HELD;
    }
    boolean isInEffect = !severity.isWorseThan(reading.inEffect()) && !hasRecoveredAlone(failure);
    return isInEffect || blame.hasLastingSymptoms(failure) || mayOnlyPause(failure)
        ? State.PASSING
        : State.OVER;
  }

  /**
   * After a gap, or with the alert of another replica, the check has yet to pass its hold time, so
   * it is healthy with one good sample. That must not resolve an outage that comes and goes.
   */
  private boolean mayOnlyPause(TrackedFailure failure) {
    Place place = failure.place;
    boolean isFirstPass = failure.state == State.UNSEEN || failure.state == State.HELD;
    Instant passesSince = isFirstPass ? round.at : failure.changedAt;
    return failure.isCritical()
        && failure.isAnnounced()
        && (isFirstPass || failure.state == State.PASSING)
        && round.check(place).filter(one -> one.rating().isHealthy()).isPresent()
        && !round.ratings.since(place.component(), place.check()).isAfter(passesSince)
        && round.isWithin(
            Times.min(round.holdTime(place), Times.SCRAPE.multipliedBy(2)), passesSince);
  }

  /** A rule that is merely missing shows no recovery, unlike one that was switched off. */
  private State stateWithoutRule(TrackedFailure failure) {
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
            || !failure.isAnnounced()
            || place.check().isEmpty()
        ? State.OVER
        : State.REMOVED;
  }

  /** Maintenance that begins after a failure has paged makes its check healthy without a repair. */
  private boolean isExcusedLater(TrackedFailure failure) {
    return failure.isAnnounced()
        && round.check(failure.place).filter(check -> !check.maintenance().isEmpty()).isPresent()
        && !blame.areNodesBack(failure.place)
        && round.ratings.nodesInMaintenance().values().stream()
            .anyMatch(from -> !from.isBefore(failure.since));
  }

  /** While other targets keep a check critical, its hold times do not apply to this one. */
  private boolean hasRecoveredAlone(TrackedFailure failure) {
    return !failure.place.target().isEmpty()
        && failure.state == State.PASSING
        && round
            .check(failure.place)
            .filter(check -> check.measured().rating() == Rating.CRITICAL)
            .map(check -> check.check().holdTimes())
            .filter(
                hold ->
                    !round.isWithin(
                        Times.max(hold.better(), hold.worse().dividedBy(2)), failure.changedAt))
            .isPresent();
  }

  /** A check that has only improved stays in its incident, so that this is not resolved. */
  private void continueIfMilder(TrackedFailure ended) {
    Place place = ended.place;
    Rating rest =
        round
            .read(place)
            .map(one -> Rating.worst(one.inEffect(), one.measured()))
            .orElse(Rating.HEALTHY);
    if (isExcusedLater(ended)) {
      rest = Rating.worst(rest, Rating.WARNING);
    }
    boolean hasFailure =
        byCheck.at(place).stream()
            .anyMatch(
                one ->
                    one.lasts()
                        && one.isAnnounced()
                        && one.place.nodes().containsAll(place.nodes()));
    if (!rest.isHealthy()
        && ended.severity.isWorseThan(rest)
        && !hasFailure
        && !blame.areNodesBack(place)) {
      TrackedFailure milder =
          TrackedFailure.open(
              TrackedFailure.placeWith(place, "", place.nodes()), rest, ended.since, round.at);
      milder.notice = Notice.ANNOUNCED;
      milder.state = state(milder);
      milder.moveTo(ended.incident);
      byCheck.at(place).add(milder);
    }
  }
}
