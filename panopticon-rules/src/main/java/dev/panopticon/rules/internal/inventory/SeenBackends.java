package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Remembers the backends of each proxy, because their series can vanish in an outage. */
final class SeenBackends {
  private final Map<String, Map<Labels, Instant>> byProxy = new HashMap<>();

  /** Returns the labels of each backend, by the id of its proxy. */
  Map<String, Set<Labels>> of(Set<String> proxies) {
    Map<String, Set<Labels>> all = new TreeMap<>();
    proxies.forEach(id -> all.put(id, Set.copyOf(byProxy.getOrDefault(id, Map.of()).keySet())));
    return all;
  }

  void read(Questions questions, Replies replies, List<Sample> targets, Instant now) {
    Map<List<String>, Labels> byInstance = new HashMap<>();
    targets.forEach(one -> byInstance.put(instance(one), one.labels()));
    for (Map.Entry<String, Query> proxy : questions.backends().entrySet()) {
      Map<Labels, Instant> seen = byProxy.computeIfAbsent(proxy.getKey(), id -> new HashMap<>());
      seen.values().removeIf(now.minus(WorkloadMemory.REMEMBERED)::isAfter);
      for (Sample sample : replies.samples(proxy.getValue())) {
        Labels target = byInstance.getOrDefault(instance(sample), Labels.none());
        seen.put(ofBackend(sample.labels(), target), now);
      }
    }
  }

  /** Removes the labels of the proxy's own target, such as {@code service}, from a series. */
  private static Labels ofBackend(Labels series, Labels target) {
    Map<String, String> ofProxy = new HashMap<>(target.asMap());
    // A proxy that honours labels may run in the namespace of its backend.
    if (series.value("exported_namespace").isEmpty()) {
      ofProxy.remove(Conventions.NAMESPACE_LABEL);
    }
    Map<String, String> labels = new HashMap<>(series.asMap());
    ofProxy.forEach(labels::remove);
    return Labels.of(labels);
  }

  private static List<String> instance(Sample sample) {
    return List.of(sample.labels().value("job"), sample.labels().value("instance"));
  }
}
