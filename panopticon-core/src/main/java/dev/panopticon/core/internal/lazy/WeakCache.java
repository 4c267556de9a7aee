package dev.panopticon.core.internal.lazy;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Keeps the result of a pure function until its key is garbage collected. What is derived from a
 * query thus lasts as long as the rules that have the query, and no size needs to be chosen.
 *
 * <p>A value must not refer to its key, or neither is ever removed. Thread-safe; two threads may
 * both compute a value.
 */
public final class WeakCache<K, V> {
  private final Map<K, V> values = Collections.synchronizedMap(new WeakHashMap<>());

  /** Creates an empty cache. */
  public WeakCache() {}

  /** Returns the value of an equal key, or else computes it. */
  public V get(K key, Function<K, V> compute) {
    V value = values.get(key);
    if (value == null) {
      value = compute.apply(key);
      values.put(key, value);
    }
    return value;
  }
}
