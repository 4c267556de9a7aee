package dev.panopticon.rules.internal.inventory;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes immutable copies of nested collections, in their order. */
public final class Copies {

  private Copies() {}

  /** Copies a map and its lists. */
  public static <K, V> Map<K, List<V>> ofLists(Map<K, ? extends Collection<V>> map) {
    Map<K, List<V>> copy = new LinkedHashMap<>();
    map.forEach((key, values) -> copy.put(key, List.copyOf(values)));
    return Collections.unmodifiableMap(copy);
  }

  /** Copies a map and its sets. */
  public static <K, V> Map<K, Set<V>> ofSets(Map<K, Set<V>> map) {
    Map<K, Set<V>> copy = new LinkedHashMap<>();
    map.forEach(
        (key, values) -> copy.put(key, Collections.unmodifiableSet(new LinkedHashSet<>(values))));
    return Collections.unmodifiableMap(copy);
  }
}
