package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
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
    notices = new Notices(round, blame, incidents);
    choice = new IncidentChoice(round, blame, incidents);
    worsening = new Worsening(round);
    alerts = new Alerts(round, blame, incidents);
  }

  /** Returns the incidents after a round, including those that ended in the last minutes. */
  public static List<Incident> next(
      List<Incident> before, ClusterStatus status, TrackedRatings ratings, PagingOptions options) {
    if (before.isEmpty()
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

  /** Returns whether a failure keeps returning. */
  public static boolean isFlapping(Failure failure) {
    return failure.course().returns() >= Worsening.FLAPPING_RETURNS;
  }

  private List<Incident> run() {
    incidents.forEach(one -> one.failures.removeIf(this::isForgotten));
    List<TrackedFailure> failing =
        new Failures(round, blame)
            .update(incidents.stream().flatMap(one -> one.failures.stream()).toList()).stream()
                .filter(one -> round.mayPage(one) || one.incident == null)
                .sorted(causesFirst())
                .toList();
    failing.forEach(this::announceIfDue);
    failing.forEach(this::pageIfMuchWorse);
    for (TrackedIncident incident : incidents) {
      new Recovery(round, blame, incident).lowerAlerts();
      alerts.followNodes(incident);
      new Muting(round, alerts, incident).pageIfEnded();
      incident.summary = new Summaries(round, blame).of(incident);
    }
    return incidents.stream()
        .filter(one -> !one.failures.isEmpty() || !one.alerts.isEmpty() || !one.ended.isEmpty())
        .map(TrackedIncident::toIncident)
        .toList();
  }

  private boolean isForgotten(TrackedFailure failure) {
    return !failure.lasts()
        && !(failure.isAnnounced() && round.isWithin(Times.LINGER, failure.changedAt));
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
    failure.notice = notices.of(failure);
    TrackedIncident incident =
        choice
            .find(failure)
            .orElseGet(() -> TrackedIncident.open(blame.causeId(failure.place), since, incidents));
    failure.moveTo(incident);
    if (!failure.isAnnounced()) {
      return;
    }
    Alert alert = incident.alerts.get(failure.component());
    if (alert == null || failure.severity.isWorseThan(alert.severity())) {
      alerts.raise(incident, failure, since);
    } else if (failure.severity == alert.severity()
        && hadIncidents
        && alert.since().isBefore(round.at)
        && isNews(failure, incident, alert)) {
      alerts.reopen(incident, alert, round.at);
    }
  }

  /** Several checks of one component that fail together are one piece of news. */
  private boolean isNews(TrackedFailure failure, TrackedIncident incident, Alert alert) {
    List<TrackedFailure> others = new ArrayList<>(incident.announced(failure.component()));
    others.remove(failure);
    boolean isFurtherTarget =
        !failure.place.target().isEmpty()
            && others.stream().anyMatch(one -> !one.place.target().isEmpty())
            && others.stream().noneMatch(one -> one.place.target().equals(failure.place.target()));
    return isFurtherTarget
        || (failure.severity != Rating.UNKNOWN && choice.isLate(failure, alert.since()))
        || (failure.isCritical() && worsening.isFirstTotal(failure, others, alert.since()));
  }

  private void pageIfMuchWorse(TrackedFailure failure) {
    if (!failure.isCritical()
        || !failure.isFailing()
        || failure.notice == Notice.WAITING
        || round.isMuted(failure)) {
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
      boolean isTotal = worsening.hasBecomeTotal(failure, alert.since());
      if (worsening.hasBecomeLasting(failure, alert.since())
          || isTotal
          || worsening.hasRelapsed(failure, alert.since())) {
        alerts.reopen(incident, alert, round.at);
      }
    }
  }
}
