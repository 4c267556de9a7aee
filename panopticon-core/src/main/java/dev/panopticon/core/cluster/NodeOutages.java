package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Combination;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the faults that name no pod, but began with the loss of a node of Kubernetes or Docker.
 *
 * <p>Services go on sending requests to the pods of a dead node until Kubernetes marks it, so
 * requests fail although enough pods are left. The node explains such a symptom, or a low count of
 * all pods, if nothing else does, and the component or something that it may need ran on the node.
 * It explains nothing in a component that has just been changed, or has failing pods elsewhere.
 *
 * <p>No metric tells the node of an overlay address in Docker. So a node also explains the failed
 * scrapes of a service that had a container there.
 */
final class NodeOutages {
  private final Cluster cluster;
  private final StrandedWorkloads workloads;
  private final Map<String, Fault> history = new HashMap<>();

  /** The earliest fault that shows the loss of each node. */
  private final Map<String, Fault> losses = new HashMap<>();

  private final Map<String, Set<Component>> componentsByNode = new HashMap<>();

  NodeOutages(ClusterStatus status, StrandedWorkloads workloads) {
    this.cluster = status.cluster();
    this.workloads = workloads;
    if (workloads.isEmpty()
        && (cluster.coverage().machines().isEmpty() || status.nodes().lost().isEmpty())) {
      return;
    }
    status.faults().forEach(one -> history.put(Fault.key(one.component(), one.check()), one));
    for (ComponentStatus component : status.components()) {
      workloads.lostNodesOf(component).forEach(node -> add(node, component));
      for (CheckStatus check : component.checks()) {
        if (isOnDocker(component)) {
          status.nodes().of(check).forEach(node -> add(node, component));
        }
        Fault fault = history.get(key(component, check));
        if (fault != null) {
          for (String node : status.nodes().missedBy(check.measured())) {
            losses.merge(node, fault, BinaryOperator.minBy(Comparator.comparing(Fault::since)));
            add(node, component);
          }
        }
      }
    }
    losses.keySet().removeAll(status.nodes().pods().keySet());
  }

  private void add(String node, ComponentStatus component) {
    componentsByNode.computeIfAbsent(node, key -> new HashSet<>()).add(component.component());
  }

  /** Returns the lost nodes that explain a failing check of a component; empty if none does. */
  Set<String> nodesBehind(CheckStatus check, ComponentStatus component) {
    Fault fault = history.get(key(component, check));
    if (fault == null
        || !Signs.isOwn(check)
        || !(check.check().isSymptom()
            || countsAllPods(check.check())
            || missesContainers(check, component)
            || countsSwarmNodes(check, component))
        || component.role() != Role.ROOT_CAUSE
        || component
            .change()
            .filter(RecentChange::isDeliberate)
            .filter(one -> !one.isHarmless())
            .isPresent()
        || workloads.failsElsewhere(component)) {
      return Set.of();
    }
    return losses.entrySet().stream()
        .filter(loss ->
            starts(check, component).anyMatch(one -> Timing.followsAtOnce(loss.getValue(), one)))
        .map(Map.Entry::getKey)
        .filter(node -> mayNeed(component.component(), node))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the lost nodes behind a root cause whose own fault has ended. The failed scrapes of a
   * pod end when Kubernetes marks its node, but their effects last longer.
   */
  Set<String> nodesBehindEnded(ComponentStatus component) {
    if (losses.isEmpty()
        || !component.isBlamedForEndedFault()
        || !component.troubled().isEmpty()
        || workloads.failsElsewhere(component)) {
      return Set.of();
    }
    return workloads
        .lostNodesOf(component)
        .filter(node -> beganWith(node, component))
        .collect(Collectors.toSet());
  }

  /** A probe may hit a lost pod only minutes after the requests of users began to. */
  private Stream<Fault> starts(CheckStatus check, ComponentStatus component) {
    return (Signs.isBlackboxProbe(check.check())
            ? component.troubled().stream().filter(one -> Signs.countsFailures(one.check()))
            : Stream.of(check))
        .flatMap(one -> Stream.ofNullable(history.get(key(component, one))));
  }

  private boolean beganWith(String node, ComponentStatus cause) {
    Fault loss = losses.get(node);
    return loss != null
        && cause.since().filter(since -> Timing.followsAtOnce(loss.since(), since)).isPresent();
  }

  private static boolean isOnDocker(ComponentStatus component) {
    return component.component().checks().stream().anyMatch(Signs::isOfContainers);
  }

  private static boolean missesContainers(CheckStatus check, ComponentStatus component) {
    return isOnDocker(component) && (Signs.isLiveness(check.check()) || !Signs.provesFault(check));
  }

  /** A large swarm loses its majority of managers with a small share of its nodes. */
  private boolean countsSwarmNodes(CheckStatus check, ComponentStatus component) {
    return cluster.coverage().machines().isPresent()
        && isOfPlatform(check.check(), component.component())
        && hasOneAnswer(check.check());
  }

  /** Returns whether a check rates the state of a system that runs on machines for all services. */
  static boolean isOfPlatform(Check check, Component component) {
    return component.position().kind() == Kind.PLATFORM
        && !component.position().stacks().isEmpty()
        && !component.representsMachines()
        && !check.isSymptom();
  }

  /** Returns whether a check has one vote for all instances, or lets one speak for the others. */
  static boolean hasOneAnswer(Check check) {
    return check.voters().by().isEmpty() || check.combination().equals(Combination.best());
  }

  private static boolean countsAllPods(Check check) {
    return check.voters().by().isEmpty() && Signs.readsStateMetrics(check);
  }

  /** The agents of the platform run on every node, and serve only the pods there. */
  private boolean mayNeed(Component user, String node) {
    return componentsByNode.getOrDefault(node, Set.of()).stream()
        .anyMatch(
            there -> there.equals(user) || (hasReplicas(there) && cluster.mayNeed(user, there)));
  }

  private static boolean hasReplicas(Component component) {
    return !component.representsMachines()
        && component.checks().stream().anyMatch(check -> check.meaning() == Meaning.PODS);
  }

  private static String key(ComponentStatus component, CheckStatus check) {
    return Fault.key(component.component().id(), check.check().id());
  }
}
