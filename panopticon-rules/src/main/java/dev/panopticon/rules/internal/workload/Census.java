package dev.panopticon.rules.internal.workload;

import dev.panopticon.core.sample.Labels;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The workloads of a site in one round.
 *
 * @param workloads sorted by namespace and name
 * @param backends the labels of the backends that each proxy has had within a day, by its id
 * @param failure why a query has no complete answer, or an empty string
 * @param isSilent whether kube-state-metrics lists nothing, although the source answers
 * @param canCompute false for a source that reads only plain selectors
 */
public record Census(
    List<FoundWorkload> workloads,
    Map<String, Set<Labels>> backends,
    String failure,
    boolean isSilent,
    boolean canCompute) {

  /** The result before any source was asked. */
  public static final Census NONE =
      new Census(
          List.of(),
          Map.of(),
          "its members have not been discovered; call Cluster.discover(source) before fetching samples",
          false,
          true);

  /** Returns whether a workload that is not listed does not exist. */
  public boolean isComplete() {
    return failure.isEmpty() && !isSilent;
  }
}
