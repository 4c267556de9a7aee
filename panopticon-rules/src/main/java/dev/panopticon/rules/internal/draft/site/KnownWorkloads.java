package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.words.Words;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What kube-state-metrics lists.
 *
 * @param hasNodes whether it lists any node
 * @param descriptions the name of each deployment and stateful set, followed by the images of a
 *     stateful set
 * @param scraped those that have targets
 * @param servers the address of the server that an exporter names, by its job and instance
 */
public record KnownWorkloads(
    boolean hasNodes,
    Map<Workload, String> descriptions,
    Set<Workload> scraped,
    Map<List<String>, String> servers) {

  /** Copies the collections. */
  public KnownWorkloads {
    descriptions = Collections.unmodifiableMap(new LinkedHashMap<>(descriptions));
    scraped = Collections.unmodifiableSet(new LinkedHashSet<>(scraped));
    servers = Collections.unmodifiableMap(new LinkedHashMap<>(servers));
  }

  /** Returns the workloads of a name, in all namespaces. */
  public List<Workload> named(String name) {
    return descriptions.keySet().stream().filter(one -> one.name().equals(name)).toList();
  }

  /** Returns whether a workload only exports the metrics of something else. */
  public static boolean isExporter(Workload workload) {
    return workload.is(Workload.DEPLOYMENT) && workload.name().matches(Words.EXPORTER_DEPLOYMENTS);
  }
}
