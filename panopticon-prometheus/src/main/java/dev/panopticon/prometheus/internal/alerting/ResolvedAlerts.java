package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rewrites the annotations of an alert that ends, which would otherwise say that its fault lasts.
 */
final class ResolvedAlerts {
  private ResolvedAlerts() {}

  /**
   * Returns an alert with the ratings and reasons that the checks which it has reported have now.
   */
  static Alert of(Alert alert, Set<String> reported, ClusterStatus status) {
    String id = alert.name().component();
    Map<String, Rating> checks = new HashMap<>();
    List<String> reasons = new ArrayList<>();
    for (CheckStatus check : status.component(id).map(ComponentStatus::checks).orElse(List.of())) {
      if (alert.evidence().has(check) || reported.contains(check.check().id())) {
        checks.put(check.check().id(), check.rating());
        reasons.add(
            check.rating().isHealthy() ? check.check().id() + " passes again" : check.toString());
      }
    }
    String summary = summary(id, alert.name().nodes(), status);
    Alert.Notes last = alert.notes();
    return alert
        .with(
            AlertTexts.notes(
                summary,
                reasons.isEmpty() ? List.of(summary) : reasons,
                last.runbook(),
                last.links()))
        .with(new AlertEvidence(checks, Map.of()));
  }

  /** An alert also ends when another one replaces it, which must not read like a recovery. */
  private static String summary(String id, List<String> nodes, ClusterStatus status) {
    if (id.equals(RootCause.SOURCE)) {
      return "It is over: samples arrive again.";
    }
    if (!nodes.isEmpty()
        && status.nodes().answering().containsAll(nodes)
        && nodes.stream().noneMatch(status.nodes()::isPartlyDown)
        && status.component(id).filter(one -> one.rating().isHealthy()).isPresent()) {
      return "It is over: %s %s back."
          .formatted(Text.and(nodes), Text.plural(nodes.size(), "is", "are"));
    }
    List<String> causes = status.component(id).map(ComponentStatus::explainedBy).orElse(List.of());
    if (!causes.isEmpty()) {
      return "This alert has ended, but %s is not healthy yet. That is part of the incident of %s."
          .formatted(id, Text.and(causes));
    }
    return status
        .component(id)
        .map(
            one ->
                one.rating().isHealthy()
                    ? "It is over: %s is healthy again."
                    : "This alert has ended, but %s is not healthy yet.")
        .orElse("This alert has ended, because %s is no longer rated.")
        .replace("%s", id);
  }
}
