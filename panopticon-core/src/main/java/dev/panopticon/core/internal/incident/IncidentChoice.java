package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Reason;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the incident of a failure. The choice is final once the failure is announced. */
record IncidentChoice(Observation round, Blame blame, List<TrackedIncident> incidents) {

  /** Returns the incident that a failure belongs to; empty if it needs a new one. */
  Optional<TrackedIncident> find(TrackedFailure failure) {
    return withFailure(failure, one -> hasImprovedTo(one, failure)).or(() -> byCause(failure));
  }

  /** An outage that has only improved must not be resolved, whatever explains its warning. */
  private static boolean hasImprovedTo(TrackedFailure outage, TrackedFailure failure) {
    return failure.isAnnounced()
        && failure.severity == Rating.WARNING
        && outage.isCritical()
        && outage.isAnnounced()
        && outage.lasts()
        && outage.isAt(failure.place)
        && (outage.place.nodes().isEmpty() || outage.place.nodes().equals(failure.place.nodes()));
  }

  private Optional<TrackedIncident> byCause(TrackedFailure failure) {
    Place place = failure.place;
    if (blame.isSymptom(place)) {
      List<String> roots = blame.roots(place);
      return withFailure(
              failure, one -> roots.contains(one.component()) && !blame.isSymptom(one.place))
          .or(() ->
              withFailure(failure, one -> !Collections.disjoint(blame.roots(one.place), roots)))
          .or(() ->
              withFailure(
                  failure,
                  one -> !Collections.disjoint(one.place.nodes(), blame.lostNodesOf(roots))))
          .or(() -> withFailure(failure, one -> one.component().equals(place.component())));
    }
    Set<String> peers = blame.peers(place);
    Predicate<TrackedFailure> hasSameCause =
        place.nodes().isEmpty()
            ? one ->
                peers.contains(one.component())
                    && peers.contains(Objects.requireNonNull(one.incident).cause)
            : one ->
                !Collections.disjoint(one.place.nodes(), place.nodes())
                    && Objects.requireNonNull(one.incident).cause.equals(Cause.NODES);
    return withFailure(failure, hasSameCause).or(() -> ofEarlySymptoms(failure, peers));
  }

  /** Returns the incident with the worst and newest of the related failures. */
  private Optional<TrackedIncident> withFailure(
      TrackedFailure failure, Predicate<TrackedFailure> isRelated) {
    return incidents.stream()
        .filter(incident -> !failure.isAnnounced() || !incident.isResolved(failure))
        .filter(incident -> !wouldNameReturnedNodes(failure, incident))
        .filter(incident -> !wouldBeInhibited(failure, incident))
        .flatMap(incident ->
            incident.failures.stream()
                .filter(one -> isRelated.test(one) && (one.lasts() || one.hasAlert()))
                .max(Comparator.comparing(one -> one.severity))
                .filter(one -> !isLaterFault(failure, incident))
                .stream())
        .max(
            Comparator.comparing((TrackedFailure one) -> one.severity)
                .thenComparing(one -> one.since))
        .map(one -> one.incident);
  }

  /**
   * A new warning that is not about lost nodes must not keep their alert open once they are back.
   * It may join that alert only while the alert is critical and their failures last.
   */
  private boolean wouldNameReturnedNodes(TrackedFailure failure, TrackedIncident incident) {
    Alert alert = incident.alerts.get(failure.component());
    return alert != null
        && !alert.group().nodes().isEmpty()
        && failure.severity == Rating.WARNING
        && failure.place.nodes().isEmpty()
        && ((failure.isAnnounced() && alert.severity() == Rating.WARNING)
            || incident.announced(failure.component()).stream()
                .noneMatch(one -> round.shows(one) && !one.equals(failure)));
  }

  /**
   * The warning of a component may be in a group that has become critical since, and be inhibited
   * there. A new warning must not join it, unless the page is about the same node. Unlike in {@link
   * Alerts}, a shared cause is not enough, because it may explain only the old warning.
   */
  private static boolean wouldBeInhibited(TrackedFailure failure, TrackedIncident incident) {
    Alert own = incident.alerts.get(failure.component());
    return own != null
        && own.severity() == Rating.WARNING
        && failure.severity == Rating.WARNING
        && failure.isAnnounced()
        && incident.alerts.values().stream()
            .filter(one -> one.severity() == Rating.CRITICAL)
            .filter(one -> one.group().service().equals(own.group().service()))
            .anyMatch(one -> Collections.disjoint(one.group().nodes(), failure.place.nodes()));
  }

  /** Symptoms often show before their cause, which then takes over their incident. */
  private Optional<TrackedIncident> ofEarlySymptoms(TrackedFailure cause, Set<String> peers) {
    Optional<TrackedIncident> found =
        incidents.stream()
            .filter(incident ->
                round.isWithin(round.sameFault(), incident.since)
                    && !incident.cause.equals(Cause.NODES))
            .filter(incident ->
                !incident.failures.isEmpty()
                    && incident.failures.stream()
                        .allMatch(one ->
                            round.shows(one)
                                && round.read(one.place).isPresent()
                                && !Collections.disjoint(blame.origins(one.place), peers)))
            .max(Comparator.comparing(TrackedIncident::severity));
    found.ifPresent(incident -> incident.cause = blame.causeId(cause.place));
    return found;
  }

  /** Promise 2: a late outage that no fact ties to an incident that has paged is a new incident. */
  private boolean isLaterFault(TrackedFailure failure, TrackedIncident incident) {
    return failure.isCritical()
        && failure.notice == Notice.ANNOUNCED
        && incident.severity() == Rating.CRITICAL
        && (isLate(failure, incident.pagedAt) || showsLate(failure, incident))
        && !sharesNewAlert(failure, incident)
        && failure.place.nodes().isEmpty()
        && blame.facts(failure.place).stream().noneMatch(incident.alerts::containsKey);
  }

  /** Promise 1: the checks of a component share its new alert, even in an old incident. */
  private boolean sharesNewAlert(TrackedFailure failure, TrackedIncident incident) {
    Alert alert = incident.alerts.get(failure.component());
    return alert != null
        && alert.severity() == Rating.CRITICAL
        && alert.reason() == Reason.NEW_FAILURE
        && failure.place.target().isEmpty()
        && round.isWithin(round.sameFault(), alert.since());
  }

  /** After a long gap, nothing shows that a failure has lasted since its first sample. */
  private boolean showsLate(TrackedFailure failure, TrackedIncident incident) {
    Duration limit = Times.SAME_FAULT.plus(round.holdTime(failure.place));
    return failure.incident == null
        && incident.wasAnnounced
        && !round.isWithin(limit, Times.max(failure.since, incident.pagedAt))
        && !repeatsPagedFailures(failure, incident)
        && !hasLastedSincePage(failure.place, incident);
  }

  /** A check may have been a part of an outage until the check that paged was removed. */
  private boolean hasLastedSincePage(Place place, TrackedIncident incident) {
    return incident.alerts.containsKey(place.component())
        && round.check(place).filter(one -> one.rating() == Rating.CRITICAL).isPresent()
        && round
            .ratings
            .since(place.component(), place.check())
            .isBefore(incident.pagedAt.plus(round.sameFault()));
  }

  /** Returns whether a check counts failed requests that have paged, and outlasted the gap. */
  private boolean repeatsPagedFailures(TrackedFailure failure, TrackedIncident incident) {
    return countsFailures(failure.place)
        && incident.announced(failure.component()).stream()
            .anyMatch(one -> one.isCritical() && one.isFailing() && countsFailures(one.place));
  }

  private boolean countsFailures(Place place) {
    return place.target().isEmpty()
        && round.check(place).filter(one -> Signs.countsFailures(one.check())).isPresent();
  }

  /** Returns whether a failure began too long after a page to be a part of the same fault. */
  boolean isLate(TrackedFailure failure, Instant pagedAt) {
    return Duration.between(pagedAt, failure.since).compareTo(round.sameFault()) > 0;
  }
}
