package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure.History;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Failure.State;
import dev.panopticon.core.internal.incident.Observation.Reading;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens a failure when new samples show it, and ends it only on evidence. */
final class Failures {

  /** Further failing targets of one check are not told apart, which limits the saved state. */
  private static final int MAX_TARGETS = 500;

  private final Observation round;
  private final Blame blame;
  private final Acknowledgements acknowledgements;
  private final List<TrackedFailure> past = new ArrayList<>();
  private final Map<List<String>, List<TrackedFailure>> byCheck = new LinkedHashMap<>();

  Failures(Observation round, Blame blame, Acknowledgements acknowledgements) {
    this.acknowledgements = acknowledgements;
    this.round = round;
    this.blame = blame;
  }

  /** Updates the known failures, and returns them followed by the new ones. */
  List<TrackedFailure> update(List<TrackedIncident> incidents, NodeOwners owners) {
    incidents.forEach(one -> past.addAll(one.past));
    List<TrackedFailure> known = incidents.stream().flatMap(one -> one.failures.stream()).toList();
    known.forEach(failure -> ofCheck(failure.place).add(failure));
    List<TrackedFailure> lasted =
        known.stream().filter(one -> one.lasts() && !NodeOwners.isOfOwner(one.place)).toList();
    Set<TrackedFailure> passedAlone =
        lasted.stream().filter(this::passesAlone).collect(Collectors.toSet());
    for (TrackedFailure failure : lasted) {
      State next = state(failure);
      if (passedAlone.contains(failure) && hasMissedItsEnd(failure, next)) {
        Instant passedAt = failure.changedAt;
        change(failure, State.OVER);
        failure.changedAt = passedAt;
        continue;
      }
      // Otherwise, its next outage would pass for the old one, however long the gap is.
      boolean isOver =
          passedAlone.contains(failure) && (next == State.UNSEEN || next == State.REMOVED);
      change(failure, isOver ? State.OVER : next);
    }
    lasted.stream()
        .filter(one -> !one.lasts() && one.isAnnounced())
        .forEach(this::continueIfMilder);
    List<Place> troubled = round.troubledPlaces();
    troubled.forEach(this::openIfNew);
    troubled.forEach(this::noteIfUnconfirmed);
    known.stream()
        .filter(one -> one.lasts() && NodeOwners.isOfOwner(one.place))
        .forEach(one -> change(one, owners.state(one)));
    return byCheck.values().stream().flatMap(List::stream).toList();
  }

  /** Returns whether a target was last seen to work, while another one has paged and fails. */
  private boolean passesAlone(TrackedFailure failure) {
    return failure.state == State.PASSING
        && !failure.place.target().isEmpty()
        && ofCheck(failure.place).stream()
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
    if (isMeasuredAfterGap(failure, reading)) {
      return State.HELD;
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

  /** Returns whether samples show a paged outage again, while its check is still unknown. */
  private boolean isMeasuredAfterGap(TrackedFailure failure, Reading reading) {
    return failure.isCritical()
        && failure.isAnnounced()
        && reading.inEffect() == Rating.UNKNOWN
        && reading.measured() == Rating.CRITICAL
        && !round.isSourceEmpty();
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

  private void change(TrackedFailure failure, State next) {
    State last = failure.state;
    Instant lastReturn = failure.returnedAt;
    if ((last == State.PASSING || last == State.OVER)
        && (next == State.FAILING || next == State.HELD)) {
      failure.history = Recurrence.resumed(failure, round.at);
      noteReturn(failure, failure);
    } else if (last == State.UNSEEN && next != last && next != State.PASSING) {
      // A gap does not show that a failure has lasted without a pause.
      failure.returnedAt = failure.returnedAt.plus(Duration.between(failure.changedAt, round.at));
    } else if (last == State.PASSING && !round.isWithin(Times.MAX_PAUSE, failure.changedAt)) {
      failure.returns = 0; // it has stopped coming back, even if its rating is still held
    }
    if (next == State.OVER
        && failure.isCritical()
        && (failure.isAnnounced() || failure.notice == Notice.COVERED)) {
      failure.history = Recurrence.ended(failure, round.at);
      failure.returnedAt = lastReturn; // a gap before its end does not show another return either
    }
    failure.state = next;
    failure.changedAt = next == last ? failure.changedAt : round.at;
  }

  private void noteReturn(TrackedFailure failure, TrackedFailure earlier) {
    failure.longestPause =
        Times.max(earlier.longestPause, Duration.between(earlier.changedAt, round.at));
    failure.returns = hasStoppedReturning(earlier) ? 1 : earlier.returns + 1;
    failure.returnedAt = round.at;
  }

  /**
   * Returns whether a resolved failure has missed its next return. The time since its end does not
   * show that, because a gap can delay the end.
   */
  private boolean hasStoppedReturning(TrackedFailure earlier) {
    return !earlier.lasts()
        && !earlier.hasAlert()
        && !round.isWithin(Times.LASTING.plus(Times.MAX_PAUSE), earlier.returnedAt);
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
        ofCheck(place).stream()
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
          TrackedFailure.open(with(place, "", place.nodes()), rest, ended.since, round.at);
      milder.notice = Notice.ANNOUNCED;
      milder.state = state(milder);
      milder.moveTo(ended.incident);
      ofCheck(place).add(milder);
    }
  }

  private void openIfNew(Place found) {
    Reading reading = round.read(found).orElseThrow();
    Rating severity = reading.fresh();
    if (severity.isHealthy()) {
      return;
    }
    List<TrackedFailure> lasting = ofCheck(found).stream().filter(TrackedFailure::lasts).toList();
    List<String> lost = blame.lostNodes(found, severity);
    List<String> newlyLost = new ArrayList<>(lost);
    lasting.forEach(one -> newlyLost.removeAll(one.place.nodes()));
    Place place =
        with(
            found,
            severity == Rating.CRITICAL ? found.target() : "",
            newlyLost.isEmpty() ? lost : newlyLost);
    // A further lost node is a failure of its own, once its hold time has decided how severe.
    boolean isFurtherNode = !newlyLost.isEmpty() && reading.measured() == severity;
    for (TrackedFailure known : lasting) {
      boolean includesIt =
          (known.severity.isWorseThan(severity) && known.isAnnounced())
              || (known.severity == severity && known.isAt(place));
      if (includesIt && (known.place.nodes().isEmpty() || !isFurtherNode)) {
        if (!known.isAnnounced() && known.place.nodes().isEmpty()) {
          known.place = with(known.place, known.place.target(), place.nodes());
        }
        return;
      }
    }
    if (lasting.size() < MAX_TARGETS) {
      open(place, severity, lasting);
    }
  }

  private void open(Place place, Rating severity, List<TrackedFailure> lasting) {
    Optional<TrackedFailure> earlier =
        ofCheck(place).stream()
            .filter(
                one ->
                    !one.lasts()
                        && one.isAnnounced()
                        && one.severity == severity
                        && one.isAt(place))
            .filter(
                one ->
                    round.isWithin(
                        blame.isSymptom(place) ? Times.LINGER : Times.MAX_PAUSE, one.changedAt))
            .filter(one -> !blame.areNodesBack(one.place))
            .filter(one -> hasSameCause(place, one) || comesAndGoes(place, one))
            .reduce((first, later) -> later);
    if (earlier.filter(one -> one.hasAlert() && hasSameCause(place, one)).isPresent()) {
      change(earlier.get(), State.FAILING);
      return;
    }
    boolean isFurtherTarget =
        lasting.stream().anyMatch(one -> one.isCritical() && one.incident != null);
    Instant since =
        round.fault(place).filter(any -> !isFurtherTarget).map(Fault::since).orElse(round.at);
    TrackedFailure failure = TrackedFailure.open(place, severity, since, round.at);
    earlier.ifPresent(one -> noteReturn(failure, one));
    Stream.concat(past.stream(), ofCheck(place).stream())
        .filter(
            one ->
                failure.isCritical()
                    && !one.lasts()
                    && !one.history.equals(History.NONE)
                    && one.isAt(place)
                    && one.place.nodes().equals(place.nodes()))
        .findFirst()
        .ifPresent(last -> inherit(failure, last));
    ofCheck(place).add(failure);
  }

  /** Promise 8: a return that a person expects continues the acknowledged alert. */
  private void inherit(TrackedFailure failure, TrackedFailure last) {
    boolean hasSameCause = hasSameCause(failure.place, last);
    failure.history =
        hasSameCause
            ? Recurrence.inherited(last, round.at)
            : Recurrence.anew(last.history.pages(), 0);
    if (hasSameCause
        && last.isAnnounced()
        && !new Worsening(round, acknowledgements).isWorseThanBefore(failure)
        && acknowledgements.expects(last, Objects.requireNonNull(last.incident))) {
      failure.notice = Notice.ANNOUNCED;
      failure.moveTo(last.incident);
    }
    last.history = History.NONE;
  }

  /** A hold time can run out in a gap. That counts as downtime, but pages only with new samples. */
  private void noteIfUnconfirmed(Place place) {
    Rating rating = round.read(place).orElseThrow().inEffect();
    boolean isOwn =
        place.component().equals(RootCause.SOURCE)
            || round
                .check(place)
                .filter(check -> Signs.isOwn(check) && !check.isPartOfOutage())
                .isPresent();
    if (isOwn
        && !(rating == Rating.UNKNOWN && round.isSourceEmpty() && !place.check().isEmpty())
        && ofCheck(place).stream()
            .noneMatch(
                one -> (one.lasts() || one.hasAlert()) && !rating.isWorseThan(one.severity))) {
      TrackedFailure failure =
          TrackedFailure.open(
              with(place, place.target(), blame.lostNodes(place, rating)),
              rating,
              round.fault(place).map(Fault::since).orElse(round.at),
              round.at);
      failure.state = State.HELD;
      ofCheck(place).add(failure);
    }
  }

  /**
   * A failure that has returned before is flapping under any cause. So is one that is back at once,
   * unless it is a symptom of another fault.
   */
  private boolean comesAndGoes(Place place, TrackedFailure earlier) {
    return earlier.returns > 0
        || (round.isWithin(Times.MAX_FIRST_PAUSE, earlier.changedAt)
            && !hasNewCause(place, earlier));
  }

  /** Two faults of different components that have the same symptom are not one that returns. */
  private boolean hasNewCause(Place place, TrackedFailure earlier) {
    return blame.isSymptom(place)
        && !Objects.requireNonNull(earlier.incident).cause.equals(place.component())
        && blame.roots(place).stream()
            .flatMap(root -> round.status.component(root).flatMap(ComponentStatus::since).stream())
            .anyMatch(earlier.changedAt::isBefore);
  }

  /** A symptom that returns for another reason does not continue its old incident. */
  private boolean hasSameCause(Place place, TrackedFailure earlier) {
    TrackedIncident incident = Objects.requireNonNull(earlier.incident);
    return incident.cause.equals(blame.causeId(place))
        || incident.failures.stream().anyMatch(one -> blame.roots(place).contains(one.component()));
  }

  private List<TrackedFailure> ofCheck(Place place) {
    // An owner's failure does not stand for one that the component gets from a dependency.
    String node = NodeOwners.isOfOwner(place) ? place.target() : "";
    return byCheck.computeIfAbsent(
        List.of(place.component(), place.check(), node), key -> new ArrayList<>());
  }

  static Place with(Place place, String target, List<String> nodes) {
    return new Place(
        place.component(), place.check(), target, nodes, place.family(), place.isWorkload());
  }
}
