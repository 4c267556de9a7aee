package dev.panopticon.core.internal.machine;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods that may be down while a Kubernetes node is, each as the labels of its {@code
 * kube_pod_info}.
 *
 * @param stranded those on such a node
 * @param others those on a sound node, which have had five minutes to start
 * @param cutOff the nodes that run, but whose pods cannot be reached
 * @param unscraped the namespace and name of each pod that is ready, although its scrapes fail
 */
public record UnreadyPods(
    List<Labels> stranded, List<Labels> others, Set<String> cutOff, Set<List<String>> unscraped) {
  /** For a site without Kubernetes. */
  public static final UnreadyPods NONE = new UnreadyPods(List.of(), List.of(), Set.of(), Set.of());

  /** So many workloads without a replica elsewhere do not fall silent together by chance. */
  private static final int MIN_SINGLE_WORKLOADS = 3;

  private static final int OTHER = 0;
  private static final int STRANDED = 1;

  /** A pod on a node where no pod answers its scrapes. */
  private static final int SILENT = 2;

  private static final int SILENT_BUT_READY = 3;

  /** Static pods are left out: when the control plane dies, its pods stay ready. */
  private static final int UNSCRAPED = 4;

  /**
   * The query, whose value is one of the constants above. It has no result while all nodes are
   * ready and all pods answer. Scrapes show a dead node about a minute before Kubernetes marks it.
   * If it is still ready after three minutes, only Prometheus cannot reach it.
   */
  public static final String QUERY =
      ("((kube_pod_info and on (node) %1$s or %2$s or 0 * kube_pod_info{node!=\"\"} and on () (%1$s or up{pod!=\"\"} == 0)"
              + " unless on (namespace, pod) (kube_pod_status_ready{condition=\"true\"} == 1 or time() - kube_pod_created < 300))"
              + " unless on (namespace, pod) kube_pod_status_phase{phase=~\"Succeeded|Failed\"} == 1"
              + " or 4 * group by (namespace, pod) (up{pod!=\"\"} == 0 and on (namespace, pod) kube_pod_status_ready{condition=\"true\"} == 1"
              + " and on (namespace, pod) kube_pod_info{created_by_kind!=\"Node\"}))"
              // This follows from the rest, but lets a source skip it.
              + " and on () (kube_node_status_condition{condition=\"Ready\",status=\"true\"} == 0 or up{node!=\"\"} == 0 or up{pod!=\"\"} == 0)")
          .formatted(
              "(kube_node_status_condition{condition=\"Ready\",status=\"true\"} == 0"
                  + " or max by (node) (up{node!=\"\"}) == 0 and on (node) up{node!=\"\"} offset 3m == 1)",
              "kube_pod_info{host_network!=\"true\"} * on (namespace, pod) group_left ()"
                  + " (2 + max by (namespace, pod) (kube_pod_status_ready{condition=\"true\"}))"
                  + " and on (node) max by (node) (kube_pod_info{host_network!=\"true\"}"
                  + " * on (namespace, pod) group_left () max by (namespace, pod) (up{pod!=\"\"})) == 0");

  /** Reads the answer to the query, if a cluster has it. */
  public static UnreadyPods in(Snapshot snapshot, Optional<Query> query) {
    List<Sample> all =
        query.map(snapshot::answer).orElse(null) instanceof Answer.Samples found
            ? found.samples()
            : List.of();
    Set<String> cutOff = cutOff(all, snapshot);
    Predicate<Sample> isStranded =
        pod ->
            pod.value() == STRANDED
                || (pod.value() != OTHER && cutOff.contains(pod.labels().value(NodeSamples.NODE)));
    Set<List<String>> unscraped = new HashSet<>();
    all.stream()
        .filter(pod -> pod.value() == UNSCRAPED)
        .forEach(pod -> unscraped.add(name(pod.labels())));
    all.stream().filter(isStranded).forEach(pod -> unscraped.remove(name(pod.labels())));
    return new UnreadyPods(
        all.stream().filter(isStranded).map(Sample::labels).toList(),
        all.stream()
            .filter(isStranded.negate())
            .filter(pod -> pod.value() <= SILENT)
            .map(Sample::labels)
            .toList(),
        cutOff,
        unscraped);
  }

  /** Returns whether a target that is down belongs to a ready pod on a sound node. */
  public boolean isReady(Labels target) {
    return unscraped.contains(name(target));
  }

  private static List<String> name(Labels pod) {
    return List.of(pod.value(Conventions.NAMESPACE_LABEL), pod.value(Conventions.POD_LABEL));
  }

  /**
   * Returns the nodes whose silent, ready pods are not a fault of the monitoring. Several of their
   * workloads answer on other nodes, or they {@linkplain #shareOnlyTheirNode share nothing else}.
   */
  private static Set<String> cutOff(List<Sample> pods, Snapshot snapshot) {
    Map<String, Set<String>> byNode = new HashMap<>();
    for (Sample pod : pods) {
      if (pod.value() == SILENT_BUT_READY) {
        workload(pod.labels())
            .ifPresent(
                byNode.computeIfAbsent(
                        pod.labels().value(NodeSamples.NODE), node -> new HashSet<>())
                    ::add);
      }
    }
    if (byNode.isEmpty()) {
      return Set.of();
    }
    Set<String> answering = withUp(1, snapshot);
    Set<String> partlyDown = withUp(0, snapshot);
    partlyDown.retainAll(answering);
    return byNode.entrySet().stream()
        .filter(node ->
            node.getValue().stream().filter(partlyDown::contains).count() >= 2
                || (!answering.isEmpty()
                    && node.getValue().size() >= MIN_SINGLE_WORKLOADS
                    && shareOnlyTheirNode(pods, node.getKey())))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns whether the silent pods of a node are of several namespaces, which have no silent,
   * ready pod elsewhere. A network policy that shuts out Prometheus does not keep to one node.
   */
  private static boolean shareOnlyTheirNode(List<Sample> pods, String node) {
    Set<List<String>> there =
        pods.stream()
            .filter(pod -> pod.value() == SILENT_BUT_READY)
            .filter(pod -> pod.labels().value(NodeSamples.NODE).equals(node))
            .map(pod -> name(pod.labels()))
            .collect(Collectors.toSet());
    Set<String> namespaces = there.stream().map(pod -> pod.get(0)).collect(Collectors.toSet());
    return namespaces.size() > 1
        && pods.stream()
            .filter(pod -> pod.value() == UNSCRAPED)
            .map(pod -> name(pod.labels()))
            .allMatch(pod -> there.contains(pod) || !namespaces.contains(pod.get(0)));
  }

  private static Set<String> withUp(int value, Snapshot snapshot) {
    return snapshot.answers().values().stream()
        .flatMap(one ->
            one instanceof Answer.Samples all ? all.samples().stream() : Stream.<Sample>empty())
        .filter(one -> one.value() == value && one.labels().metric().equals("up"))
        .flatMap(one -> workload(one.labels()).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Optional<String> workload(Labels pod) {
    return Optional.of(PodNames.stem(pod.value(Conventions.POD_LABEL)))
        .filter(name -> !name.isEmpty())
        .map(name -> pod.value(Conventions.NAMESPACE_LABEL) + "/" + name);
  }
}
