package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.rating.Rating;
import java.util.List;

/** Follows the known failures through a round, and opens the new ones. */
final class Failures {
  private final Observation round;
  private final Blame blame;
  private final Acknowledgements acknowledgements;
  private final FailureStates states;
  private final FailuresByCheck byCheck = new FailuresByCheck();

  Failures(Observation round, Blame blame, Acknowledgements acknowledgements) {
    this.acknowledgements = acknowledgements;
    this.round = round;
    this.blame = blame;
    states = new FailureStates(round, blame, acknowledgements);
  }

  /** Updates the known failures, and returns them followed by the new ones. */
  List<TrackedFailure> update(List<TrackedIncident> incidents, NodeOwners owners) {
    List<TrackedFailure> past = incidents.stream().flatMap(one -> one.past.stream()).toList();
    List<TrackedFailure> known = incidents.stream().flatMap(one -> one.failures.stream()).toList();
    known.forEach(failure -> byCheck.at(failure.place).add(failure));
    List<TrackedFailure> lasted =
        known.stream().filter(one -> one.lasts() && !NodeOwners.isOfOwner(one.place)).toList();
    List<TrackedFailure> unrepaired = lasted.stream().filter(one -> !one.hasPaused()).toList();
    states.next(lasted).forEach((failure, next) -> failure.change(next, round));
    lasted.stream()
        .filter(one -> !one.lasts() && one.isAnnounced())
        .forEach(one -> continueIfMilder(one, unrepaired));
    new NewFailures(round, blame, acknowledgements, byCheck, past).openAll();
    known.stream()
        .filter(one -> one.lasts() && NodeOwners.isOfOwner(one.place))
        .forEach(one -> one.change(owners.state(one), round));
    return byCheck.all();
  }

  /**
   * A check that has only improved stays in its incident, so that this is not resolved.
   *
   * @param unrepaired the failures that had not passed before this round
   */
  private void continueIfMilder(TrackedFailure ended, List<TrackedFailure> unrepaired) {
    Place place = ended.place;
    Rating rest =
        round
            .read(place)
            .map(one ->
                one.isHidden() ? one.inEffect() : Rating.worst(one.inEffect(), one.measured()))
            .orElseGet(() -> lastRatingOfRemoved(place, unrepaired));
    if (states.isExcusedLater(ended)) {
      rest = Rating.worst(rest, Rating.WARNING);
    }
    if (rest == Rating.CRITICAL && !place.nodes().isEmpty()) {
      rest = Rating.WARNING; // the outage is that of further nodes, but its own are still lost
    }
    boolean hasFailure =
        byCheck.at(place).stream()
            .anyMatch(one ->
                one.lasts() && one.isAnnounced() && one.place.nodes().containsAll(place.nodes()));
    if (!rest.isHealthy()
        && ended.severity.isWorseThan(rest)
        && !hasFailure
        && !blame.areNodesBack(place)) {
      TrackedFailure milder =
          TrackedFailure.open(
              TrackedFailure.placeWith(place, "", place.nodes()), rest, ended.since, round.at);
      milder.notice = Notice.ANNOUNCED;
      milder.change(states.shown(milder), round);
      milder.moveTo(ended.incident);
      byCheck.at(place).add(milder);
    }
  }

  private static Rating lastRatingOfRemoved(Place place, List<TrackedFailure> unrepaired) {
    return unrepaired.stream()
        .filter(one -> one.component().equals(place.component()))
        .filter(one -> one.place.check().equals(place.check()))
        .map(one -> one.severity)
        .reduce(Rating.HEALTHY, Rating::worst);
  }
}
