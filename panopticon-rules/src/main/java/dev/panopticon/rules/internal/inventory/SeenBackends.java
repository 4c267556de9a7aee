package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.sample.Sample;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Remembers the backends of each proxy, because their series can vanish in an outage. */
final class SeenBackends {
  private final Map<String, Map<Backend, Instant>> byProxy = new HashMap<>();

  /** Returns the backends, by the id of their proxy. */
  Map<String, List<Backend>> of(Set<String> proxies) {
    Map<String, List<Backend>> all = new TreeMap<>();
    proxies.forEach(id -> all.put(id, Backend.merged(byProxy.getOrDefault(id, Map.of()).keySet())));
    return all;
  }

  void read(Map<String, Backend.Source> proxies, Replies replies, Inventory site, Instant now) {
    proxies.forEach((proxy, source) -> {
      Map<Backend, Instant> seen = byProxy.computeIfAbsent(proxy, id -> new HashMap<>());
      seen.values().removeIf(now.minus(WorkloadMemory.REMEMBERED)::isAfter);
      for (Sample sample : replies.samples(source.query())) {
        seen.put(Backend.in(sample.labels(), source.by(), site), now);
      }
    });
  }
}
