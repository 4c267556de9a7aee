package dev.panopticon.core.cluster;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The queries of a cluster that read a metric without which their check can miss faults. */
final class NeededReads {
  private final Map<String, Map<Query, List<String>>> byComponent = new HashMap<>();

  NeededReads(Cluster cluster) {
    Map<String, Set<String>> needed = cluster.coverage().needed();
    // A discovered component has no entry, and may come from any template.
    Set<String> ofAny = needed.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    for (Component component : cluster.components()) {
      Set<String> own = needed.getOrDefault(component.id(), ofAny);
      Map<Query, List<String>> reads = new HashMap<>();
      component.checks().stream()
          .filter(check -> !own.isEmpty() && check.question().absent().isPresent())
          .flatMap(check -> check.question().inputs().stream())
          .map(input -> input.alternatives().get(0))
          .forEach(query ->
              reads.put(
                  query,
                  QueryFacts.of(query.text()).metrics().stream().filter(own::contains).toList()));
      reads.values().removeIf(List::isEmpty);
      byComponent.put(component.id(), Map.copyOf(reads));
    }
  }

  /** Returns such queries of a component, each with the needed metrics that it reads. */
  Map<Query, List<String>> of(String component) {
    return byComponent.getOrDefault(component, Map.of());
  }
}
