package dev.panopticon.rules.internal.yaml;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a small mapping, in their order. Each check of each cluster keeps its keys, and a
 * hash table for them would be several times as large. Immutable.
 */
final class FewEntries extends AbstractMap<String, Node.Entry> {
  /** The keys are searched one by one, so a larger mapping gets a hash table. */
  private static final int MAX_SIZE = 24;

  private final List<String> keys;
  private final List<Node.Entry> entries;

  private FewEntries(Map<String, Node.Entry> all) {
    keys = List.of(all.keySet().toArray(String[]::new));
    entries = List.of(all.values().toArray(Node.Entry[]::new));
  }

  /** Returns an immutable copy with the same order. */
  static Map<String, Node.Entry> copyOf(Map<String, Node.Entry> all) {
    if (all instanceof FewEntries) {
      return all;
    }
    return all.size() <= MAX_SIZE
        ? new FewEntries(all)
        : Collections.unmodifiableMap(new LinkedHashMap<>(all));
  }

  @Override
  public Node.@Nullable Entry get(@Nullable Object key) {
    int index = key == null ? -1 : keys.indexOf(key);
    return index < 0 ? null : entries.get(index);
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return keys.size();
  }

  @Override
  public Collection<Node.Entry> values() {
    return entries;
  }

  @Override
  public Set<Map.Entry<String, Node.Entry>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return keys.size();
      }

      @Override
      public Iterator<Map.Entry<String, Node.Entry>> iterator() {
        Iterator<String> key = keys.iterator();
        Iterator<Node.Entry> value = entries.iterator();
        return new Iterator<>() {
          @Override
          public boolean hasNext() {
            return key.hasNext();
          }

          @Override
          public Map.Entry<String, Node.Entry> next() {
            return Map.entry(key.next(), value.next());
          }
        };
      }
    };
  }
}
