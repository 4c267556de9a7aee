package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Promise 1: the only reasons for which the team of a failure is not notified at once. */
record Notices(
    Observation round,
    Blame blame,
    Acknowledgements acknowledgements,
    List<TrackedIncident> incidents) {

  Notice of(TrackedFailure failure) {
    if (round.isMuted(failure)) {
      return Notice.MUTED;
    }
    if (!round.mayPage(failure)
        || round.isWithin(delay(failure), failure.since)
        || precedesOutage(failure)
        || followsLostNodes(failure)
        || isProbeOfAcknowledgedFailures(failure)) {
      return Notice.WAITING;
    }
    if (NodeOwners.isOfOwner(failure.place)) {
      return Notice.ANNOUNCED;
    }
    if (failure.component().equals(RootCause.SOURCE) && round.status.cluster().isSourceReported()) {
      return Notice.COVERED;
    }
    return isRestart(failure) || (!round.options.withAffected() && isCovered(failure))
        ? Notice.COVERED
        : Notice.ANNOUNCED;
  }

  /**
   * After a start, a warning can take effect while an outage must still pass its hold time. The
   * warning then waits for it, instead of notifying just before the page.
   */
  private boolean precedesOutage(TrackedFailure failure) {
    return failure.severity == Rating.WARNING
        && round.isWithin(Times.SOURCE_GRACE, failure.changedAt)
        && round.status.component(failure.component()).stream()
            .flatMap(component -> component.checks().stream())
            .anyMatch(one -> one.rating() == Rating.UNKNOWN && one.freshFault() == Rating.CRITICAL);
  }

  /**
   * While nodes return, their check may pass through a warning before its page is resolved. One
   * that goes on although they pass the check is about other instances.
   */
  private boolean followsLostNodes(TrackedFailure failure) {
    Duration recovery = round.recoverFor(failure.place).plus(Times.IDLE);
    return failure.severity == Rating.WARNING
        && failure.place.nodes().isEmpty()
        && incidents.stream()
            .flatMap(TrackedIncident::lasting)
            .filter(one -> one.isCritical() && one.isAnnounced() && one.isAt(failure.place))
            .filter(one -> !one.place.nodes().isEmpty())
            .filter(
                one -> round.isWithin(recovery, failure.since) || !blame.areNodesBack(one.place))
            .anyMatch(one -> !failure.since.isAfter(one.passingSince(round).plus(recovery)));
  }

  /**
   * Returns whether a probe only repeats failed requests that a person of its team has
   * acknowledged. A guessed link is enough only if there is no other address to confuse it with.
   */
  boolean isProbeOfAcknowledgedFailures(TrackedFailure failure) {
    Place place = failure.place;
    CheckStatus probe = round.check(place).orElse(null);
    if (probe == null || !Signs.isBlackboxProbe(probe.check())) {
      return false;
    }
    List<String> services = new ArrayList<>(blame.facts(place));
    services.add(place.component());
    if (probe.voters().size() == 1) {
      services.addAll(blame.roots(place));
    }
    services.removeIf(id -> !round.hasTeamOf(id, place.component()));
    for (TrackedIncident incident : incidents) {
      for (String service : services) {
        if (incident.alerts.containsKey(service)
            && acknowledgements.since(incident, service).isPresent()
            && new KnownFailures(service, List.of(incident.toIncident()), round.status)
                .explainsProbe(probe.check(), failure.returnedAt)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The checks that fail soon after a page are a part of its alert anyway. */
  private boolean isRestart(TrackedFailure failure) {
    Place place = failure.place;
    if (!place.nodes().isEmpty()
        || (!place.target().isEmpty() && blame.kind(place) != Kind.SERVICE)) {
      return false;
    }
    List<Incident> paged =
        incidents.stream()
            .filter(one -> failure.since.isAfter(one.pagedAt.plus(round.sameFault())))
            .filter(one -> one.alerts.containsKey(place.component()))
            .map(TrackedIncident::toIncident)
            .toList();
    return round
        .check(place)
        .filter(
            one -> new KnownFailures(place.component(), paged, round.status).isRestart(one.check()))
        .isPresent();
  }

  private Duration delay(TrackedFailure failure) {
    Place place = failure.place;
    Duration grace = round.options.grace();
    if (place.component().equals(RootCause.SOURCE)) {
      return grace;
    }
    if (round.isSourceEmpty() && hasSourceFailedBefore(failure)) {
      return grace.multipliedBy(2); // Prometheus is back without its data, and has yet to scrape
    }
    if (!place.target().isEmpty()
        && (failure.since.isAfter(round.ratings.since(place.component(), place.check()))
            || blame.isHeldByService(place))) {
      return round.holdTime(place); // another target has ended the hold time of the check
    }
    boolean isNew = round.fault(place).filter(Fault::isFirstSeen).isEmpty();
    return failure.severity == Rating.WARNING && isNew && blame.mayLoseNode(place)
        ? Times.min(grace, Times.SCRAPE)
        : Duration.ZERO;
  }

  private boolean hasSourceFailedBefore(TrackedFailure failure) {
    return incidents.stream()
        .filter(one -> one.cause.equals(RootCause.SOURCE))
        .flatMap(TrackedIncident::lasting)
        .anyMatch(one -> one.since.isBefore(failure.since));
  }

  /**
   * Returns whether the alert of a cause reports a failure. It must be as severe, and nobody must
   * have acknowledged it before the failure showed. A guess is enough only for a milder failure.
   */
  private boolean isCovered(TrackedFailure failure) {
    if (failure.place.check().isEmpty()
        && round.status.component(failure.component()).filter(round::isPassedOn).isPresent()) {
      return true;
    }
    List<String> causes =
        failure.isCritical() ? blame.facts(failure.place) : blame.roots(failure.place);
    for (TrackedIncident incident : incidents) {
      for (String cause :
          Stream.concat(causes.stream(), pagesOfItsNode(failure, incident)).toList()) {
        if (!failure.severity.isWorseThan(incident.severityOf(cause))
            && !isNewSinceAcknowledged(failure, cause, incident)
            && !hurtsOtherTeam(failure, cause)) {
          return true;
        }
      }
    }
    return false;
  }

  /** A late warning about a lost node is no news to a team that was paged for that node. */
  private Stream<String> pagesOfItsNode(TrackedFailure failure, TrackedIncident incident) {
    return incident.alerts.values().stream()
        .filter(alert ->
            !failure.isCritical()
                && alert.severity() == Rating.CRITICAL
                && alert.since().isBefore(round.at))
        .filter(alert -> !Collections.disjoint(alert.group().nodes(), failure.place.nodes()))
        .filter(
            alert -> alert.labels().equals(round.status.cluster().labelsOf(failure.component())))
        .map(Incident.Alert::component)
        .filter(id -> !id.equals(failure.component()))
        // An owner's page ends before its node is back, and the warning would then follow it.
        .filter(id ->
            incident.announced(id).stream().noneMatch(one -> NodeOwners.isOfOwner(one.place)));
  }

  private boolean isNewSinceAcknowledged(
      TrackedFailure failure, String cause, TrackedIncident incident) {
    Optional<Acknowledged> own = acknowledgements.latest(incident, failure.component());
    if (own.filter(one -> !one.hasEnded()).isPresent()) {
      return false; // the person has seen this component too
    }
    Optional<Fault> fault = round.fault(failure.place);
    Instant shownAt = Times.max(failure.returnedAt, fault.map(Fault::since).orElse(failure.since));
    boolean hasCausePagedSince =
        Objects.requireNonNull(incident.alerts.get(cause)).since().isAfter(shownAt);
    // A fault with an unknown start may be old, unless it has ended its component's
    // acknowledgement, or the tracker was already running when the person acknowledged.
    boolean mayBeOld = own.isEmpty() && fault.filter(Fault::isFirstSeen).isPresent();
    return acknowledgements
        .since(incident, cause)
        .or(() -> own.filter(any -> !hasCausePagedSince).map(Acknowledged::at))
        .filter(at -> shownAt.toEpochMilli() > at.toEpochMilli())
        .filter(at -> !mayBeOld || wasSeenBy(cause, at))
        .filter(at -> !Recurrence.isExpected(failure.toFailure(), at, round.at))
        .isPresent();
  }

  private boolean wasSeenBy(String component, Instant at) {
    return round.status.faults().stream()
        .anyMatch(one -> one.component().equals(component) && !one.since().isAfter(at));
  }

  /** A team hears of an outage of its service or address, whoever has caused it. */
  private boolean hurtsOtherTeam(TrackedFailure failure, String cause) {
    if (!failure.isCritical() || round.hasTeamOf(cause, failure.component())) {
      return false;
    }
    return switch (blame.kind(failure.place)) {
      case PROBE -> true;
      case PROXY, STORE, MACHINES -> false;
      case SERVICE, UNKNOWN, PLATFORM ->
          round.check(failure.place).filter(one -> Signs.isOfUsers(one.check())).isPresent();
    };
  }
}
