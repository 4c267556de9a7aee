package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The inventory of one round of discovery, with what earlier rounds have shown of its workloads.
 *
 * @param inventory has the backends and calls of the last day
 * @param workloads sorted by namespace and name
 * @param routes when each path of an Ingress was last seen
 * @param addresses those that have had results within the last day, by the id of their probe
 * @param failure why a query has no complete answer, or an empty string
 * @param isSilent whether kube-state-metrics lists nothing, although the source answers
 * @param canCompute false for a source that reads only plain selectors
 */
public record Census(
    Inventory inventory,
    List<FoundWorkload> workloads,
    Map<Route, Instant> routes,
    Map<String, Set<String>> addresses,
    String failure,
    boolean isSilent,
    boolean canCompute) {

  /** The result before any source was asked. */
  public static final Census NONE =
      new Census(
          Inventory.of(List.of()),
          List.of(),
          Map.of(),
          Map.of(),
          "its members have not been discovered; call Cluster.discover(source) before fetching samples",
          false,
          true);

  /** The failure if the namespaces of workloads are those of kube-state-metrics. */
  public static final String NO_HONOR_LABELS =
      "kube-state-metrics is scraped without honorLabels, so all workloads seem to be in its namespace; set `honorLabels: true` in its ServiceMonitor, or `honor_labels: true` in its scrape config";

  /**
   * Asks once for the targets and the backends of a site.
   *
   * @param presence the queries that have a sample for each target
   */
  public static Census withoutWorkloads(
      List<Query> presence, Map<String, Backend.Source> proxies, SampleSource source) {
    List<Query> queries =
        Stream.concat(presence.stream(), proxies.values().stream().map(Backend.Source::query))
            .distinct()
            .toList();
    TargetCensus census = new TargetCensus(queries, source);
    Snapshot snapshot = census.snapshot();
    Replies replies = new Replies(source, snapshot);
    Inventory site =
        Inventory.of(
            presence.stream()
                .flatMap(query -> census.inventory(query).targets().stream())
                .toList());
    SeenBackends backends = new SeenBackends();
    backends.read(proxies, replies, site, snapshot.at());
    String failure =
        queries.stream()
            .map(replies::failureOf)
            .filter(one -> !one.isEmpty())
            .findFirst()
            .orElse("");
    return new Census(
        site.withBackends(backends.of(proxies.keySet())),
        List.of(),
        Map.of(),
        Map.of(),
        failure,
        false,
        replies.canCompute());
  }

  /** Returns whether a workload that is not listed does not exist. */
  public boolean isComplete() {
    return failure.isEmpty() && !isSilent;
  }
}
