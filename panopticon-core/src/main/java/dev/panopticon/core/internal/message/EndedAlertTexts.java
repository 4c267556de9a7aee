package dev.panopticon.core.internal.message;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the end of an alert. */
public final class EndedAlertTexts {
  private EndedAlertTexts() {}

  /**
   * Returns the last message of the alert of a component.
   *
   * @param nodes the lost nodes because of which it began
   * @param checks the ids of the checks that it has reported
   * @param last its message so far, whose runbook and links are kept
   */
  public static AlertMessage of(
      String id,
      List<String> nodes,
      Set<String> checks,
      Optional<AlertMessage> last,
      ClusterStatus status) {
    String summary = summary(id, nodes, checks, status);
    List<String> reasons =
        status.component(id).stream()
            .flatMap(one -> one.checks().stream())
            .filter(check -> checks.contains(check.check().id()))
            .map(EndedAlertTexts::reason)
            .toList();
    return AlertTexts.message(
        summary,
        reasons.isEmpty() ? List.of(summary) : reasons,
        last.map(AlertMessage::runbook).orElse(""),
        last.map(AlertMessage::links).orElse(""));
  }

  /** Returns the ids of the checks that have failed in the component of an alert. */
  public static Set<String> checksOf(Incident incident, Incident.Alert alert) {
    return incident.failures().stream()
        .map(Failure::place)
        .filter(place -> place.component().equals(alert.component()))
        .map(Failure.Place::check)
        .collect(Collectors.toSet());
  }

  /** Returns a sentence that says that lost nodes are back; empty unless they all are. */
  static Optional<String> ofNodesBack(List<String> nodes, ClusterStatus status) {
    boolean areBack =
        !nodes.isEmpty()
            && nodes.stream().allMatch(status.nodes()::isBack)
            && nodes.stream().noneMatch(status.nodes()::isPartlyDown);
    return areBack
        ? Optional.of(
            "%s %s back.".formatted(Text.and(nodes), Text.plural(nodes.size(), "is", "are")))
        : Optional.empty();
  }

  static String reason(CheckStatus check) {
    return check.rating().isHealthy() ? check.check().id() + " passes again" : check.toString();
  }

  /** An alert also ends when another one replaces it, which must not read like a recovery. */
  private static String summary(
      String id, List<String> nodes, Set<String> checks, ClusterStatus status) {
    if (status.cluster().isRetired()) {
      return status.cluster().about().description();
    }
    if (id.equals(RootCause.SOURCE)) {
      return "It is over: samples arrive again.";
    }
    Optional<String> back = ofNodesBack(nodes, status);
    if (back.isPresent()
        && status.component(id).filter(one -> one.rating().isHealthy()).isPresent()) {
      return "It is over: " + back.get();
    }
    List<String> lost = nodes.stream().filter(status.nodes().lost()::contains).toList();
    if (checks.isEmpty() && !lost.isEmpty()) {
      return "This alert has ended, but %s.".formatted(status.nodes().describe(lost, Text::and));
    }
    List<String> causes = status.component(id).map(ComponentStatus::explainedBy).orElse(List.of());
    if (!causes.isEmpty()) {
      return "This alert has ended, but %s is not healthy yet. That is part of the incident of %s."
          .formatted(id, Text.and(causes));
    }
    return status
        .component(id)
        .map(one ->
            switch (one.rating()) {
              case HEALTHY -> "It is over: %s is healthy again.";
              case UNKNOWN -> "This alert has ended, but the state of %s is unknown now.";
              case WARNING, CRITICAL -> "This alert has ended, but %s is not healthy yet.";
            })
        .orElse("This alert has ended, because %s is no longer rated.")
        .replace("%s", id);
  }
}
