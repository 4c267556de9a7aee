package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.insight.LostNode;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.watch.Round;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks up the nodes of a component's alerts in the core's model of one round. */
final class NodeFaults {
  /** The loss of more nodes is not a fault of these nodes, and would make a long label. */
  private static final int MAX_NAMED = 10;

  private final ClusterStatus status;
  private final List<LostNode> lost;
  private final Set<String> inMaintenance = new HashSet<>();
  private final Map<String, Instant> partlyDownSince = new HashMap<>();
  private final Predicate<Instant> isRecent;

  /**
   * Reads a round.
   *
   * @param before the {@link #partlyDownSince} of the previous round
   * @param grace the time in which all targets of a node are scraped
   */
  NodeFaults(
      Round round, SourceState source, Map<String, Instant> before, Duration grace, Instant now) {
    status = round.status();
    // After a gap, a hold time can keep a check unanswered, which would hide all lost nodes.
    ClusterStatus answered = source.cause().isPresent() ? status.measured() : status;
    lost = LostNode.in(answered);
    isRecent = time -> Duration.between(time, now).abs().compareTo(grace) < 0;
    round.state().maintenance().stream()
        .filter(window -> window.isActive(status.at()))
        .forEach(window -> window.nodes().forEach(node -> inMaintenance.add(name(node))));
    status.scenario().maintenance().stream()
        .filter(window -> window.isActive(status.at()))
        .forEach(window -> inMaintenance.add(name(window.node())));
    if (!round.state().faults().isEmpty()) {
      Nodes nodes = status.nodes();
      nodes.answering().stream()
          .filter(nodes::isPartlyDown)
          .forEach(node -> partlyDownSince.put(node, before.getOrDefault(node, now)));
    }
  }

  Map<String, Instant> partlyDownSince() {
    return partlyDownSince;
  }

  /**
   * Returns the lost nodes that together explain all faults of a component; often none.
   *
   * @param isOfTheirIncident whether any of its faults are taken to be due to the nodes it misses
   */
  List<String> explaining(ComponentStatus component, boolean isOfTheirIncident) {
    String id = component.component().id();
    boolean isOnlyAffected = component.troubled().isEmpty();
    List<String> nodes =
        names(
                node ->
                    (isOnlyAffected
                            ? node.affected()
                            : isOfTheirIncident ? node.components() : node.explains())
                        .contains(id))
            .stream()
            .filter(node -> !inMaintenance.contains(node))
            .toList();
    return nodes.size() > MAX_NAMED ? List.of() : nodes;
  }

  /** Returns the lost nodes on which a component had an instance, or that affect it. */
  List<String> missedBy(ComponentStatus component) {
    String id = component.component().id();
    return names(node -> node.components().contains(id) || node.affected().contains(id));
  }

  private List<String> names(Predicate<LostNode> which) {
    return lost.stream().filter(which).map(LostNode::node).sorted().toList();
  }

  /** Returns whether a component fails on a node that may be about to be lost, or to be back. */
  boolean isChanging(ComponentStatus component) {
    List<String> changing =
        partlyDownSince.entrySet().stream()
            .filter(node -> isRecent.test(node.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return component.troubled().stream().anyMatch(check -> failsOn(check, changing));
  }

  /** Returns whether one of these nodes has a vote in a check that is not healthy. */
  boolean failsOn(CheckStatus check, List<String> nodes) {
    return !nodes.isEmpty() && voting(check, false).stream().anyMatch(nodes::contains);
  }

  /** Returns whether all these nodes have a healthy vote in a check, and no other. */
  boolean passOn(CheckStatus check, List<String> nodes) {
    return voting(check, true).containsAll(nodes) && !failsOn(check, nodes);
  }

  private Set<String> voting(CheckStatus check, boolean isHealthy) {
    return check.voters().stream()
        .filter(voter -> (voter.vote() == Vote.HEALTHY) == isHealthy)
        .map(status.nodes()::of)
        .collect(Collectors.toSet());
  }

  private String name(String node) {
    return status.nodeName(status.nodes().naming(List.of(node)).apply(node));
  }
}
