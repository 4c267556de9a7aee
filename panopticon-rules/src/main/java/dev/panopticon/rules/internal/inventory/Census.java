package dev.panopticon.rules.internal.inventory;

import java.util.List;

/**
 * The inventory of one round of discovery, with what earlier rounds have shown of its workloads.
 *
 * @param inventory has the backends and calls of the last day
 * @param workloads sorted by namespace and name
 * @param failure why a query has no complete answer, or an empty string
 * @param isSilent whether kube-state-metrics lists nothing, although the source answers
 * @param canCompute false for a source that reads only plain selectors
 */
public record Census(
    Inventory inventory,
    List<FoundWorkload> workloads,
    String failure,
    boolean isSilent,
    boolean canCompute) {

  /** The result before any source was asked. */
  public static final Census NONE =
      new Census(
          Inventory.of(List.of()),
          List.of(),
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
