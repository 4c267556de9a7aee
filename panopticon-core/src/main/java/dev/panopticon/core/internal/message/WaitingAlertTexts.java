package dev.panopticon.core.internal.message;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.ShownIncident;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes an alert that still fires although the ratings no longer show its failures. It waits
 * for their return, or for the rest of its incident.
 */
record WaitingAlertTexts(
    Incident incident, Incident.Alert alert, ComponentStatus component, ClusterStatus status) {
  private static final int MAX_NAMED = 3;

  /** Returns the message, which keeps the runbook and the links of the last one. */
  AlertMessage after(AlertMessage last) {
    String summary = returned().map(this::failsAgain).orElseGet(() -> recovery() + " " + reason());
    List<String> reasons = checks().stream().map(WaitingAlertTexts::line).toList();
    return AlertTexts.message(
        summary, reasons.isEmpty() ? List.of(summary) : reasons, last.runbook(), last.links());
  }

  /** Returns a check that fails again, while its new rating still waits for the hold time. */
  Optional<CheckStatus> returned() {
    return checks().stream()
        .filter(check -> alert.severity().isWorseThan(check.rating()))
        .filter(check -> !alert.severity().isWorseThan(check.freshFault()))
        .filter(check -> failures().anyMatch(failure -> hasReturned(failure, check)))
        .findFirst();
  }

  /** A check of several targets may fail for one that this alert does not report. */
  private boolean hasReturned(Failure failure, CheckStatus check) {
    String target = failure.place().target();
    return failure.lasts()
        && failure.severity() == alert.severity()
        && failure.place().check().equals(check.check().id())
        && (target.isEmpty()
            || check.measured().voters().stream()
                .anyMatch(one -> one.voter().equals(target) && one.rating() == failure.severity()));
  }

  private Stream<Failure> failures() {
    return incident.failures().stream()
        .filter(one -> one.place().component().equals(alert.component()));
  }

  private List<CheckStatus> checks() {
    List<String> ids = failures().map(one -> one.place().check()).toList();
    return component.checks().stream().filter(one -> ids.contains(one.check().id())).toList();
  }

  private static String line(CheckStatus check) {
    return EndedAlertTexts.reason(check.measured().rating().isHealthy() ? check : check.measured());
  }

  private String failsAgain(CheckStatus check) {
    String title = check.check().about().title();
    return "The check \"%s\" of %s fails again."
        .formatted(title.isEmpty() ? check.check().id() : title, alert.component());
  }

  private String recovery() {
    String id = alert.component();
    if (component.rating() == Rating.UNKNOWN
        || !checks().stream().allMatch(check -> check.measured().isAnswered())) {
      return id + " had improved, but its state is unknown now.";
    }
    if (!component.rating().isHealthy()
        || !checks().stream().allMatch(check -> check.freshFault().isHealthy())) {
      return "The fault that this alert reported has passed, but %s is not healthy yet."
          .formatted(id);
    }
    return EndedAlertTexts.ofNodesBack(alert.group().nodes(), status)
        .orElse(id + " has recovered.");
  }

  private String reason() {
    List<String> others =
        incident.failures().stream()
            .filter(one -> ShownIncident.isShown(one, status))
            .map(one -> one.place().component())
            .filter(id -> !id.equals(alert.component()))
            .distinct()
            .toList();
    return others.isEmpty()
        ? "The alert stays open in case the fault returns."
        : "The incident is still open for %s.".formatted(Text.list(others, MAX_NAMED));
  }
}
