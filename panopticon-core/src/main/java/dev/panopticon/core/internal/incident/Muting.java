package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import java.util.List;
import java.util.Optional;

/** Promise 4: when a maintenance or an acknowledgement ends, what still fails pages again. */
record Muting(Observation round, Alerts alerts, TrackedIncident incident) {

  void pageIfEnded() {
    incident.failures.stream().filter(round::mayPage).forEach(this::afterMaintenance);
    List.copyOf(incident.alerts.values()).forEach(this::afterSilence);
    // An acknowledgement that runs out during a gap stays until its incident can page.
    if (incident.alerts.isEmpty()
        || (incident.assignee.filter(this::hasEnded).isPresent()
            && incident.failures.stream().anyMatch(this::mayPage))) {
      incident.assignee = Optional.empty();
      incident
          .lasting()
          .filter(one -> one.isAnnounced() && !round.isMuted(one))
          .forEach(this::pageAgain);
    }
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

  private void afterSilence(Alert alert) {
    Acknowledged last = round.options.acknowledged().get(alert.component());
    if (last != null
        && last.hasEnded()
        && alert.reopened().filter(last.at()::isBefore).isEmpty()
        && incident.announced(alert.component()).stream().anyMatch(this::mayPage)) {
      // After a restart, the same acknowledgement must give the same label.
      alerts.reopen(incident, alert, last.at().plusMillis(1));
    }
  }

  /** A failure that keeps returning is no news, unlike one that returns for the first time. */
  private boolean hasEnded(Incident.Assignee person) {
    return !round.at.isBefore(person.until())
        || incident.alerts.values().stream().anyMatch(one -> one.since().isAfter(person.since()))
        || incident
            .lasting()
            .filter(TrackedFailure::isAnnounced)
            .anyMatch(
                one -> (one.returns == 1 ? one.returnedAt : one.since).isAfter(person.since()));
  }

  private boolean mayPage(TrackedFailure failure) {
    return failure.isAnnounced() && round.mayPage(failure) && !round.isMuted(failure);
  }

  private void pageAgain(TrackedFailure failure) {
    Alert alert = incident.alerts.get(failure.component());
    if (alert != null && alert.since().isBefore(round.at)) {
      alerts.reopen(incident, alert, round.at);
    }
  }
}
