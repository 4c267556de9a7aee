package dev.panopticon.core.internal.incident;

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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens a failure when new samples show it. A new one remembers the earlier ones of its place. */
record NewFailures(
    Observation round,
    Blame blame,
    Acknowledgements acknowledgements,
    FailuresByCheck byCheck,
    List<TrackedFailure> past) {

  /** Further failing targets of one check are not told apart, which limits the saved state. */
  private static final int MAX_TARGETS = 500;

  void openAll() {
    List<Place> troubled = round.troubledPlaces();
    troubled.forEach(this::openIfNew);
    troubled.forEach(this::noteIfUnconfirmed);
  }

  private void openIfNew(Place found) {
    Reading reading = round.read(found).orElseThrow();
    Rating severity = reading.fresh();
    if (severity.isHealthy()) {
      return;
    }
    List<TrackedFailure> lasting =
        byCheck.at(found).stream().filter(TrackedFailure::lasts).toList();
    List<String> lost = blame.lostNodes(found, severity);
    List<String> newlyLost = new ArrayList<>(lost);
    lasting.forEach(one -> newlyLost.removeAll(one.place.nodes()));
    Place place =
        TrackedFailure.placeWith(
            found,
            severity == Rating.CRITICAL ? found.target() : "",
            newlyLost.isEmpty() ? lost : newlyLost);
    // A further lost node is a failure of its own, once its hold time has decided how severe.
    boolean isFurtherNode = !newlyLost.isEmpty() && reading.measured() == severity;
    for (TrackedFailure known : lasting) {
      boolean includesIt =
          (known.severity.isWorseThan(severity) && known.isAnnounced() && round.shows(known))
              || (known.severity == severity && known.isAt(place));
      if (includesIt && (known.place.nodes().isEmpty() || !isFurtherNode)) {
        if (!known.isAnnounced() && known.place.nodes().isEmpty()) {
          known.place = TrackedFailure.placeWith(known.place, known.place.target(), place.nodes());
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
        byCheck.at(place).stream()
            .filter(one ->
                !one.lasts() && one.isAnnounced() && one.severity == severity && one.isAt(place))
            .filter(one -> round.isWithin(blame.longestPause(place), one.changedAt))
            .filter(one -> !blame.areNodesBack(one.place))
            .filter(one -> blame.hasSameCause(place, one) || returnsUnderAnyCause(place, one))
            .reduce((first, later) -> later);
    TrackedFailure failure = TrackedFailure.open(place, severity, start(place, lasting), round.at);
    earlier.ifPresent(
        one -> failure.noteReturn(one, Duration.between(one.changedAt, round.at), round.at));
    // An alert that is still open for other reasons reports the return too.
    earlier
        .filter(one -> one.hasAlert() && blame.hasSameCause(place, one))
        .ifPresent(one -> continueAlert(one, failure));
    Stream.concat(past.stream(), byCheck.at(place).stream())
        .filter(one ->
            failure.isCritical()
                && !one.lasts()
                && !one.history.equals(History.NONE)
                && one.isAt(place)
                && one.place.nodes().equals(place.nodes()))
        .findFirst()
        .ifPresent(last -> inherit(failure, last));
    byCheck.at(place).add(failure);
  }

  /** The fault of a check is older than the outage of a further target, or the next one of this. */
  private Instant start(Place place, List<TrackedFailure> lasting) {
    Instant since = round.fault(place).map(Fault::since).orElse(round.at);
    boolean isFurtherTarget =
        lasting.stream().anyMatch(one -> one.isCritical() && one.incident != null);
    boolean isNextOutage =
        !place.target().isEmpty()
            && byCheck.at(place).stream()
                .anyMatch(one -> !one.lasts() && one.isAt(place) && !one.changedAt.isBefore(since));
    return isFurtherTarget || isNextOutage ? round.at : since;
  }

  /** Promise 8: a return that a person expects continues the acknowledged alert. */
  private void inherit(TrackedFailure failure, TrackedFailure last) {
    boolean hasSameCause = blame.hasSameCause(failure.place, last);
    failure.history =
        hasSameCause
            ? Recurrence.inherited(last, round.at)
            : Recurrence.anew(last.history.pages(), 0);
    if (hasSameCause
        && last.isAnnounced()
        && !new Worsening(round, acknowledgements).isWorseThanBefore(failure)
        && acknowledgements.expectsReturn(last, byCheck.at(failure.place))) {
      continueAlert(last, failure);
    }
    last.history = History.NONE;
  }

  private static void continueAlert(TrackedFailure earlier, TrackedFailure failure) {
    failure.notice = Notice.ANNOUNCED;
    failure.moveTo(earlier.incident);
  }

  /** A rating can take effect without new samples. That counts as downtime, but does not page. */
  private void noteIfUnconfirmed(Place place) {
    Rating rating = round.read(place).orElseThrow().inEffect();
    boolean isOwn =
        place.component().equals(RootCause.SOURCE)
            || round
                .check(place)
                .filter(check -> Signs.isOwn(check) && !check.isPartOfOutage())
                .isPresent();
    if (isOwn
        && !rating.isHealthy()
        && !(rating == Rating.UNKNOWN && round.isSourceEmpty() && !place.check().isEmpty())
        && byCheck.at(place).stream()
            .noneMatch(
                one -> (one.lasts() || one.hasAlert()) && !rating.isWorseThan(one.severity))) {
      TrackedFailure failure =
          TrackedFailure.open(
              TrackedFailure.placeWith(place, place.target(), blame.lostNodes(place, rating)),
              rating,
              round.fault(place).map(Fault::since).orElse(round.at),
              round.at);
      failure.change(State.HELD, round);
      byCheck.at(place).add(failure);
    }
  }

  /**
   * A failure that has returned before is flapping under any cause. So is one that is back at once,
   * unless it is a symptom of another fault.
   */
  private boolean returnsUnderAnyCause(Place place, TrackedFailure earlier) {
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
}
