package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.sample.Labels;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The workloads of a site in one round.
 *
 * @param workloads sorted by namespace and name
 * @param targets the labels of all targets
 * @param owners finds the workload of a target
 * @param backends the labels of the backends that each proxy has had within a day, by its id
 * @param failure why a query has no complete answer, or an empty string
 * @param isSilent whether kube-state-metrics lists nothing, although the source answers
 * @param canCompute false for a source that reads only plain selectors
 */
public record Census(
    List<FoundWorkload> workloads,
    List<Labels> targets,
    Owners owners,
    Map<String, Set<Labels>> backends,
    String failure,
    boolean isSilent,
    boolean canCompute) {

  /** The result before any source was asked. */
  public static final Census NONE =
      new Census(
          List.of(),
          List.of(),
          new Owners(List.of()),
          Map.of(),
          "its members have not been discovered; call Cluster.discover(source) before fetching samples",
          false,
          true);

  /** The failure if the namespaces of workloads are those of kube-state-metrics. */
  public static final String NO_HONOR_LABELS =
      "kube-state-metrics is scraped without honorLabels, so all workloads seem to be in its namespace; set `honorLabels: true` in its ServiceMonitor, or `honor_labels: true` in its scrape config";

  /** Returns whether a workload that is not listed does not exist. */
  public boolean isComplete() {
    return failure.isEmpty() && !isSilent;
  }
}
