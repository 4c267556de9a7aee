package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.NodeMaintenance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The remarks on maintenance: the checks that it makes healthy, and windows without effect. */
final class MaintenanceRemarks {
  private MaintenanceRemarks() {}

  static List<String> of(ClusterStatus status) {
    List<NodeMaintenance> maintenance = status.scenario().maintenance();
    if (maintenance.isEmpty()) {
      return List.of();
    }
    Map<String, List<String>> excused = new LinkedHashMap<>();
    Instant at = status.at();
    List<String> active =
        maintenance.stream().filter(one -> one.isActive(at)).map(NodeMaintenance::node).toList();
    UnaryOperator<String> nodeName =
        active.isEmpty() ? UnaryOperator.identity() : status.nodes().naming(active);
    Set<String> unknown =
        active.stream().map(nodeName).collect(Collectors.toCollection(HashSet::new));
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        if (!unknown.isEmpty()) {
          NodeMaintenance.nodes(check).stream().map(nodeName).forEach(unknown::remove);
        }
        if (check.rating().isHealthy() && !check.maintenance().isEmpty()) {
          excused
              .computeIfAbsent(check.summary(), summary -> new ArrayList<>())
              .add(component.component().id() + "/" + check.check().id());
        }
      }
    }
    List<String> remarks = new ArrayList<>();
    excused.forEach((summary, ids) ->
        remarks.add(ClusterExplanation.ComponentReasons.abbreviatedList(ids) + ": " + summary));
    for (NodeMaintenance one : maintenance) {
      if (!at.isBefore(one.to())) {
        remarks.add("the maintenance of %s ended at %s".formatted(one.node(), one.end(at)));
      } else if (one.isActive(at) && unknown.contains(nodeName.apply(one.node()))) {
        remarks.add(
            "no instance is called %s, so its maintenance excuses nothing".formatted(one.node()));
      }
    }
    return remarks;
  }
}
