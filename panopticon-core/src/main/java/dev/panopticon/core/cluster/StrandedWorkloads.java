package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.machine.NodeSamples;
import dev.panopticon.core.internal.machine.UnreadyPods;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the faults of Kubernetes workloads that lack no other pods than those on lost nodes. */
final class StrandedWorkloads {
  private final CheckedWorkloads workloads;
  private final Map<Workload, Set<String>> lostNodes = new HashMap<>();
  private final Set<Workload> failingElsewhere = new HashSet<>();

  StrandedWorkloads(ClusterStatus status) {
    this.workloads = new CheckedWorkloads(status.scenario().snapshot());
    UnreadyPods pods = UnreadyPods.in(workloads.snapshot(), status.cluster().coverage().pods());
    for (Labels pod : Stream.concat(pods.stranded().stream(), pods.others().stream()).toList()) {
      String node = status.nodes().name(pod.value(NodeSamples.NODE));
      if (status.nodes().lost().contains(node)) {
        Workload.ofPod(pod)
            .ifPresent(one -> lostNodes.computeIfAbsent(one, key -> new HashSet<>()).add(node));
      } else {
        Workload.ofPod(pod).ifPresent(failingElsewhere::add);
      }
    }
  }

  boolean isEmpty() {
    return lostNodes.isEmpty();
  }

  /** Returns the lost nodes that have a pod of a component. */
  Stream<String> lostNodesOf(ComponentStatus component) {
    return workloads.of(component).flatMap(one -> lostNodes.getOrDefault(one, Set.of()).stream());
  }

  /** Returns whether a pod of a component is not ready, on a node that is not lost. */
  boolean failsElsewhere(ComponentStatus component) {
    return workloads.of(component).anyMatch(failingElsewhere::contains);
  }

  /** Returns the lost nodes that explain a failing check of a component; empty if they do not. */
  Set<String> nodesBehind(CheckStatus fault, ComponentStatus component) {
    if (lostNodes.isEmpty() || !Signs.isOwn(fault)) {
      return Set.of();
    }
    Set<String> nodes = new HashSet<>(nodesBehind(fault));
    // Kubernetes shows the loss long before the hold time of its check ends.
    component.checks().stream()
        .map(CheckStatus::measured)
        .filter(pods -> CheckedWorkloads.isByName(pods) && follows(fault, pods.rating()))
        .forEach(pods -> nodes.addAll(nodesBehind(pods)));
    return nodes;
  }

  private Set<String> nodesBehind(CheckStatus check) {
    List<Workload> failing = workloads.failing(check).toList();
    // A store may consist of several workloads, which have one vote together.
    boolean isExplained =
        Collections.disjoint(failingElsewhere, failing)
            && (CheckedWorkloads.isByName(check) || lostNodes.keySet().containsAll(failing));
    return failing.stream()
        .filter(one -> isExplained)
        .flatMap(one -> lostNodes.getOrDefault(one, Set.of()).stream())
        .collect(Collectors.toSet());
  }

  /** While enough pods are left, their loss explains no more than missing answers. */
  private static boolean follows(CheckStatus fault, Rating loss) {
    return loss == Rating.CRITICAL
        || (!fault.rating().isWorseThan(loss)
            && (Signs.isLiveness(fault.check()) || !Signs.provesFault(fault)));
  }
}
