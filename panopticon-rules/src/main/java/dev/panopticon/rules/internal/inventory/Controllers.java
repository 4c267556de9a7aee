package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The owners of pods other than deployments and stateful sets, as Kubernetes names them. The kinds
 * that run batch jobs are left out, because their pods are meant to end.
 *
 * @param owners by the name of a pod or a replica set
 * @param wanted the number of pods that each owner wants
 */
record Controllers(Map<WorkloadName, Workload> owners, Map<Workload, Integer> wanted) {
  static final Controllers NONE = new Controllers(Map.of(), Map.of());

  /** The kind of an Argo Rollout, whose pods are named like those of a deployment. */
  static final String ROLLOUT = "rollout";

  private static final String OF_SETS = "kube_replicaset_owner{owner_kind=\"Rollout\"}";

  /** A Cluster is one of CloudNativePG, and a CloneSet one of OpenKruise. */
  static final String KINDS = "DaemonSet|Cluster|StrimziPodSet|CloneSet";

  static final String OWNERS = "kube_pod_owner{owner_kind=~\"" + KINDS + "\"} or " + OF_SETS;

  static final String SIZES =
      "kube_replicaset_spec_replicas and on (namespace, replicaset) " + OF_SETS;

  /** Asks for the owners, and for the sizes of replica sets only if any of them matters. */
  static Controllers read(Questions questions, Replies replies) {
    Map<WorkloadName, Workload> owners = new HashMap<>();
    for (Sample sample : replies.needed(questions.controllers())) {
      Labels series = sample.labels();
      Workload owner =
          new Workload(
              series.value(Conventions.NAMESPACE_LABEL),
              series.value("owner_kind").toLowerCase(Locale.ROOT),
              series.value("owner_name"));
      if (WorkloadList.isValid(owner)) {
        owners.put(owned(series), owner);
      }
    }
    Map<WorkloadName, Integer> sizes = new HashMap<>();
    if (owners.values().stream().anyMatch(one -> one.is(ROLLOUT))) {
      replies.ask(List.of(questions.replicaSets()));
      replies.needed(questions.replicaSets()).stream()
          .filter(one -> one.labels().value("owner_kind").isEmpty())
          .forEach(one -> sizes.merge(owned(one.labels()), (int) one.value(), Math::max));
    }
    Map<Workload, Integer> wanted = new HashMap<>();
    owners.forEach(
        (owned, owner) -> wanted.merge(owner, sizes.getOrDefault(owned, 1), Integer::sum));
    return new Controllers(owners, wanted);
  }

  private static WorkloadName owned(Labels series) {
    return new WorkloadName(
        series.value(Conventions.NAMESPACE_LABEL),
        Coverage.first(List.of("replicaset", Conventions.POD_LABEL), series));
  }

  /** Returns the owner of a pod, or of the replica set after which it is named. */
  Optional<Workload> ofPod(String namespace, String pod) {
    String set = pod.substring(0, Math.max(0, pod.lastIndexOf('-')));
    return Optional.ofNullable(owners.get(new WorkloadName(namespace, pod)))
        .or(() ->
            Optional.ofNullable(owners.get(new WorkloadName(namespace, set)))
                .filter(one -> one.is(ROLLOUT)));
  }
}
