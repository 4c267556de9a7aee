package dev.panopticon.core.internal.message;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.ShownIncident;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    Optional<CheckStatus> pending = pending();
    String summary = pending.map(this::failsNow).orElseGet(() -> recovery() + " " + reason());
    List<String> reasons =
        Stream.concat(pending.stream(), reported().stream())
            .map(WaitingAlertTexts::line)
            .distinct()
            .toList();
    return AlertTexts.message(
        summary, reasons.isEmpty() ? List.of(summary) : reasons, last.runbook(), last.links());
  }

  /** Returns a check whose samples fail, while its new rating still waits for the hold time. */
  Optional<CheckStatus> pending() {
    return component.checks().stream()
        .filter(check -> alert.severity().isWorseThan(check.rating()))
        .filter(check -> !alert.severity().isWorseThan(check.freshFault()))
        .findFirst();
  }

  private List<CheckStatus> reported() {
    Set<String> ids = EndedAlertTexts.checksOf(incident, alert);
    return component.checks().stream().filter(one -> ids.contains(one.check().id())).toList();
  }

  private static String line(CheckStatus check) {
    CheckStatus measured = check.measured();
    return isIdle(measured) && check.rating().isHealthy()
        ? check.check().id() + " has no requests to measure"
        : EndedAlertTexts.reason(measured.rating().isHealthy() ? check : measured);
  }

  /** After a gap, such a check passes until its rates can be computed again. */
  private static boolean isIdle(CheckStatus measured) {
    return measured.rating().isHealthy()
        && measured.check().idle().isPresent()
        && measured.voters().stream().allMatch(VoterStatus::isIdle);
  }

  private String failsNow(CheckStatus check) {
    String title = check.check().about().title();
    return "%s had improved, but its check \"%s\" fails now."
        .formatted(alert.component(), title.isEmpty() ? check.check().id() : title);
  }

  private String recovery() {
    String id = alert.component();
    List<CheckStatus> measured = reported().stream().map(CheckStatus::measured).toList();
    if (component.rating() == Rating.UNKNOWN
        || measured.stream().anyMatch(check -> !check.isAnswered() || isIdle(check))) {
      return id + " had improved, but its state is unknown now.";
    }
    if (!component.rating().isHealthy()
        || !measured.stream().allMatch(check -> check.freshFault().isHealthy())) {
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
