package dev.panopticon.rules.internal.yaml;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a mapping with a few replaced. Thousands of members share the others. Immutable.
 */
final class ChangedEntries extends AbstractMap<String, Node.Entry> {
  private final Map<String, Node.Entry> base;
  private final List<Node.Entry> changed;

  ChangedEntries(Map<String, Node.Entry> base, List<Node.Entry> changed) {
    this.base = base;
    this.changed = List.copyOf(changed);
  }

  @Override
  public Node.@Nullable Entry get(@Nullable Object key) {
    for (Node.Entry entry : changed) {
      if (entry.name().equals(key)) {
        return entry;
      }
    }
    return base.get(key);
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return base.containsKey(key);
  }

  @Override
  public Set<Map.Entry<String, Node.Entry>> entrySet() {
    Map<String, Node.Entry> all = new LinkedHashMap<>(base);
    changed.forEach(entry -> all.put(entry.name(), entry));
    return Collections.unmodifiableMap(all).entrySet();
  }
}
