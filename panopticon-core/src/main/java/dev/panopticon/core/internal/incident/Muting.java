package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Failure.State;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Grouping;
import dev.panopticon.core.incident.Incident.Reason;
import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Promise 4: when a maintenance or an acknowledgement ends, what still fails pages again. */
record Muting(
    Observation round, Alerts alerts, Acknowledgements acknowledgements, TrackedIncident incident) {

  void pageIfEnded() {
    incident.failures.stream().filter(round::mayPage).forEach(this::afterMaintenance);
    List.copyOf(incident.alerts.values()).forEach(this::afterAcknowledgement);
    incident.coverage =
        incident.coverage.filter(one ->
            incident.alerts.values().stream()
                .anyMatch(alert -> isSeen(alert, one.person().since())));
    incident.assignee =
        incident.assignee.filter(person ->
            incident.coverage.isPresent()
                && incident.alerts.values().stream()
                    .allMatch(alert -> isSeen(alert, person.since())));
  }

  private void afterMaintenance(TrackedFailure failure) {
    boolean isMuted = round.isMuted(failure);
    if (failure.wasMuted
        && !isMuted
        && failure.isAnnounced()
        && failure.severity == incident.severityOf(failure.component())) {
      pageAgain(failure);
    }
    failure.wasMuted = isMuted;
  }

  /** An acknowledgement that ends during a gap pages once its failure is seen again. */
  private void afterAcknowledgement(Alert alert) {
    if (!isMeasured(alert) || isAboutToImprove(alert)) {
      return;
    }
    // A page under a silence is not delivered, unless it has a new label.
    acknowledgements
        .all(incident, alert.component())
        .filter(one -> one.hasEnded() && (one.hasSilence() || isSeen(alert, one.at())))
        .map(Acknowledged::at)
        .filter(at -> alert.reopened().filter(at::isBefore).isEmpty())
        .max(Comparator.naturalOrder())
        // After a restart, the same acknowledgement must give the same label.
        .ifPresent(
            at -> alerts.reopen(incident, alert, Reason.ACKNOWLEDGEMENT_ENDED, at.plusMillis(1)));
  }

  /** A service without instances counts no requests, so a covered failure may be all that shows. */
  private boolean isMeasured(Alert alert) {
    List<TrackedFailure> announced = incident.announced(alert.component());
    return announced.stream().anyMatch(this::mayPage)
        || (announced.stream().anyMatch(one -> one.state == State.HELD)
            && incident
                .lasting()
                .filter(one -> one.component().equals(alert.component()))
                .filter(one -> one.severity == alert.severity() && !round.isMuted(one))
                .anyMatch(TrackedFailure::isFailing));
  }

  /** A milder failure must not repeat the page for an outage that seems to be over. */
  private boolean isAboutToImprove(Alert alert) {
    boolean mayBeLowered = !hasAudibleOutage(alert.group());
    List<TrackedFailure> worst =
        incident.announced(alert.component()).stream()
            .filter(one -> one.severity == alert.severity())
            .filter(
                one -> one.lasts() || (mayBeLowered && round.isWithin(Times.LINGER, one.changedAt)))
            .toList();
    return !worst.isEmpty()
        && worst.stream().allMatch(one -> !one.lasts() || one.state == State.PASSING);
  }

  /** No alert of such a group is lowered, and its page is still open at the pager. */
  private boolean hasAudibleOutage(Grouping group) {
    return incident.alerts.values().stream()
        .filter(one -> one.group().service().equals(group.service()) && !round.isSilenced(one))
        .flatMap(one -> incident.announced(one.component()).stream())
        .anyMatch(one -> one.isCritical() && one.isFailing());
  }

  private boolean isSeen(Alert alert, Instant acknowledgedAt) {
    return !alert.since().isAfter(acknowledgedAt) && alert.since().isBefore(round.at);
  }

  private boolean mayPage(TrackedFailure failure) {
    return failure.isAnnounced() && round.mayPage(failure) && !round.isMuted(failure);
  }

  private void pageAgain(TrackedFailure failure) {
    Alert alert = incident.alerts.get(failure.component());
    if (alert != null && alert.since().isBefore(round.at)) {
      alerts.reopen(incident, alert, Reason.MAINTENANCE_ENDED, round.at);
    }
  }
}
