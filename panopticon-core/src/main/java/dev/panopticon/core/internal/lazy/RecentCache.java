package dev.panopticon.core.internal.lazy;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Keeps what a pure function has recently made of some texts, for values that are many times the
 * size of their text. It is emptied when the texts exceed a total length. A small site thus
 * computes each value once, and a large one computes them again instead of filling the heap.
 *
 * <p>Thread-safe; two threads may both compute a value.
 */
public final class RecentCache<V> {
  private final long maxCharacters;
  private final Map<String, V> values = new ConcurrentHashMap<>();
  private final AtomicLong characters = new AtomicLong();

  /** Creates an empty cache for texts of this total length. */
  public RecentCache(long maxCharacters) {
    this.maxCharacters = maxCharacters;
  }

  /** Returns the value of an equal text, or else computes it. */
  public V get(String text, Function<String, V> compute) {
    V value = values.get(text);
    if (value == null) {
      value = compute.apply(text);
      if (characters.addAndGet(text.length()) > maxCharacters) {
        values.clear();
        characters.set(text.length());
      }
      values.put(text, value);
    }
    return value;
  }
}
