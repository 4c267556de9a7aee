package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.message.EndedAlertTexts;
import dev.panopticon.core.rating.Rating;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    for (CheckStatus check : status.component(id).map(ComponentStatus::checks).orElse(List.of())) {
      if (alert.evidence().has(check) || reported.contains(check.check().id())) {
        checks.put(check.check().id(), check.rating());
      }
    }
    return alert
        .with(
            EndedAlertTexts.of(
                id, alert.name().nodes(), checks.keySet(), Optional.of(alert.notes()), status))
        .with(new AlertEvidence(checks, Map.of()));
  }
}
