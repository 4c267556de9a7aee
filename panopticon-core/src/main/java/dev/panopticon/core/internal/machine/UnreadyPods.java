package dev.panopticon.core.internal.machine;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * The pods that may be down while a Kubernetes node is, each as the labels of its {@code
 * kube_pod_info}.
 *
 * @param stranded those on such a node
 * @param others those on a sound node, which have had five minutes to start
 */
public record UnreadyPods(List<Labels> stranded, List<Labels> others) {
  /** For a site without Kubernetes. */
  public static final UnreadyPods NONE = new UnreadyPods(List.of(), List.of());

  /**
   * The query, whose value is 1 for a stranded pod. It has no result while all nodes are ready and
   * answer. Scrapes show a dead node about a minute before Kubernetes marks it. If it is still
   * ready after three minutes, only Prometheus cannot reach it.
   */
  public static final String QUERY =
      ("(kube_pod_info and on (node) %1$s or 0 * kube_pod_info{node!=\"\"} and on () %1$s"
              + " unless on (namespace, pod) (kube_pod_status_ready{condition=\"true\"} == 1 or time() - kube_pod_created < 300))"
              + " unless on (namespace, pod) kube_pod_status_phase{phase=~\"Succeeded|Failed\"} == 1")
          .formatted(
              "(kube_node_status_condition{condition=\"Ready\",status=\"true\"} == 0"
                  + " or max by (node) (up{node!=\"\"}) == 0 and on (node) up{node!=\"\"} offset 3m == 1)");

  /** Reads the answer to the query, if a cluster has it. */
  public static UnreadyPods in(Snapshot snapshot, Optional<Query> query) {
    List<Sample> all =
        query.map(snapshot::answer).orElse(null) instanceof Answer.Samples found
            ? found.samples()
            : List.of();
    return new UnreadyPods(
        all.stream().filter(one -> one.value() == 1).map(Sample::labels).toList(),
        all.stream().filter(one -> one.value() != 1).map(Sample::labels).toList());
  }
}
