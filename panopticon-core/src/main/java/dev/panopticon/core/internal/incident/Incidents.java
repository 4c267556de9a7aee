package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Failure.History;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Reason;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides what pages. {@link #next} is a pure function, whose steps are listed in {@link #run}. */
public final class Incidents {

  private final Observation round;
  private final List<TrackedIncident> incidents = new ArrayList<>();
  private final Blame blame;
  private final Acknowledgements acknowledgements;
  private final Notices notices;
  private final IncidentChoice choice;
  private final Worsening worsening;
  private final Alerts alerts;
  private final boolean hadIncidents;

  private Incidents(List<Incident> before, Observation round) {
    this.round = round;
    before.forEach(one -> incidents.add(new TrackedIncident(one, round.at)));
    hadIncidents = !before.isEmpty();
    blame = new Blame(round);
    acknowledgements = new Acknowledgements(round, incidents);
    notices = new Notices(round, blame, acknowledgements, incidents);
    choice = new IncidentChoice(round, blame, incidents);
    worsening = new Worsening(round, acknowledgements);
    alerts = new Alerts(round, blame, incidents);
  }

  /** Returns the incidents after a round, including those that ended recently. */
  public static List<Incident> next(
      List<Incident> before, ClusterStatus status, TrackedRatings ratings, PagingOptions options) {
    if (status.cluster().isRetired()) {
      return List.of();
    }
    if (before.stream().allMatch(one -> Recurrence.isOnlyRemembered(one, status.at()))
        && status.isHealthy()
        && status.components().stream().allMatch(one -> one.rating().isHealthy())) {
      return before;
    }
    return new Incidents(before, new Observation(status, ratings, options)).run();
  }

  /** Returns an incident as it is after its end, for a listener that has missed that round. */
  public static Incident resolved(Incident last) {
    return new Incident(
        last.id(),
        last.cause(),
        last.since(),
        last.pagedAt(),
        Summaries.ofResolved(last.summary()),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  /** Returns the incidents with the assignees that they have in another list. */
  public static List<Incident> withAssigneesOf(List<Incident> others, List<Incident> incidents) {
    Map<String, Incident> byId = new HashMap<>();
    others.forEach(one -> byId.put(one.id(), one));
    return incidents.stream()
        .map(one -> one.withAssignee(byId.getOrDefault(one.id(), one).assignee()))
        .toList();
  }

  /** Returns a copy of an incident with another record of what a person has acknowledged. */
  public static Incident withCoverage(Incident old, Optional<Incident.Coverage> coverage) {
    return new Incident(
        old.id(),
        old.cause(),
        old.since(),
        old.pagedAt(),
        old.summary(),
        old.failures(),
        old.alerts(),
        old.ended(),
        old.assignee(),
        coverage);
  }

  /** Returns whether a failure keeps returning. */
  public static boolean isFlapping(Failure failure) {
    return failure.lasts() && Recurrence.comesAndGoes(failure.course().returns());
  }

  /** Returns whether a failure lasts, but passed when it was last measured. */
  public static boolean hasPaused(Failure failure) {
    return failure.state() == Failure.State.PASSING || !failure.course().passed().isZero();
  }

  private List<Incident> run() {
    acknowledgements.convertAssignees();
    incidents.forEach(this::setAsideEnded);
    NodeOwners owners = new NodeOwners(round, blame, incidents);
    List<TrackedFailure> failing =
        new Failures(round, blame, acknowledgements)
            .update(incidents, owners).stream()
                .filter(one -> round.mayPage(one) || one.incident == null)
                .sorted(causesFirst())
                .toList();
    failing.forEach(this::announceIfDue);
    owners.newFailures().forEach(this::announceIfDue);
    new Storms(round, incidents).group(alerts.raised());
    failing.forEach(this::pageIfMuchWorse);
    for (TrackedIncident incident : incidents) {
      new AlertEnds(round, incident).lowerAlerts();
      alerts.followNodes(incident);
      new Muting(round, alerts, acknowledgements, incident).pageIfEnded();
      incident.summary = new Summaries(round, blame).of(incident);
    }
    return incidents.stream()
        .map(TrackedIncident::toIncident)
        .filter(
            one -> !one.failures().isEmpty() || !one.alerts().isEmpty() || !one.ended().isEmpty())
        .toList();
  }

  /** Removes the failures that ended some time ago, but keeps those with a history. */
  private void setAsideEnded(TrackedIncident incident) {
    for (TrackedFailure failure : List.copyOf(incident.failures)) {
      if (!failure.lasts()
          && !(failure.isAnnounced() && round.isWithin(Times.LINGER, failure.changedAt))) {
        incident.failures.remove(failure);
        if (!Recurrence.inherited(failure, round.at).equals(History.NONE)) {
          incident.past.add(failure);
        }
      }
    }
  }

  /** An alert must exist before the failures that it may report are looked at. */
  private Comparator<TrackedFailure> causesFirst() {
    return Comparator.comparing((TrackedFailure one) -> !blame.roots(one.place).isEmpty())
        .thenComparing(one -> blame.isObserver(one.place))
        .thenComparing(one -> one.severity, Comparator.reverseOrder())
        // A new target must not hide in the group to which another one returns.
        .thenComparing(one -> one.returns > 0 && !one.place.target().isEmpty());
  }

  private void announceIfDue(TrackedFailure failure) {
    if (failure.isAnnounced()) {
      return;
    }

    // A state that was saved without incidents still knows when its ratings took effect.
    Instant since =
        hadIncidents ? round.at : round.ratings.since(failure.component(), failure.place.check());
    boolean wasCovered = failure.notice == Notice.COVERED;
    failure.notice = notices.of(failure);
    TrackedIncident incident =
        choice
            .find(failure)
            .orElseGet(() -> TrackedIncident.open(blame.causeId(failure.place), since, incidents));
    failure.moveTo(incident);
    if (!failure.isAnnounced()) {
      return;
    }
    if (wasCovered) {
      failure.percent = 0; // its own page reports the present share, not the one under its cause
    }
    Alert alert = incident.alerts.get(failure.component());
    if (alert == null || failure.severity.isWorseThan(alert.severity())) {
      alerts.raise(incident, failure, since);
    } else if (failure.severity == alert.severity()
        && hadIncidents
        && alert.since().isBefore(round.at)) {
      news(failure, incident, alert)
          .ifPresent(reason -> alerts.reopen(incident, alert, reason, round.at));
    }
  }

  /** Several checks of one component that fail together are one piece of news. */
  private Optional<Reason> news(TrackedFailure failure, TrackedIncident incident, Alert alert) {
    List<TrackedFailure> others = new ArrayList<>(incident.announced(failure.component()));
    others.remove(failure);
    if (others.stream().anyMatch(one -> one.includes(failure))) {
      return Optional.empty();
    }
    boolean isFurtherTarget =
        !failure.place.target().isEmpty()
            && others.stream().anyMatch(one -> !one.place.target().isEmpty())
            && others.stream().noneMatch(one -> one.place.target().equals(failure.place.target()));
    if (isFurtherTarget
        || (failure.severity != Rating.UNKNOWN && choice.isLate(failure, alert.since()))) {
      return Optional.of(Reason.FURTHER_FAILURE);
    }
    return failure.isCritical() && worsening.isFirstTotal(failure, others, alert.since())
        ? Optional.of(Reason.TOTAL)
        : Optional.empty();
  }

  private void pageIfMuchWorse(TrackedFailure failure) {
    if (!failure.isCritical()
        || !failure.isFailing()
        || failure.notice == Notice.WAITING
        || round.isMuted(failure)
        || notices.isProbeOfAcknowledgedFailures(failure)) {
      return;
    }
    TrackedIncident incident = Objects.requireNonNull(failure.incident);
    List<String> reporters =
        failure.isAnnounced() ? List.of(failure.component()) : blame.facts(failure.place);
    Alert alert =
        reporters.stream()
            .flatMap(id -> Stream.ofNullable(incident.alerts.get(id)))
            .findFirst()
            .orElse(null);
    if (alert != null) {
      Optional<Reason> reason = worsening.reason(failure, alert.since());
      worsening.remember(failure, alert.since());
      reason.ifPresent(one -> alerts.reopen(incident, alert, one, round.at));
    }
  }
}
