package dev.panopticon.rules.internal.yaml;

import java.util.AbstractMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a mapping, whose values are changed each time they are read. Thousands of members
 * thus share those of their template. Immutable.
 */
final class MappedEntries extends AbstractMap<String, Node.Entry> {
  private final Map<String, Node.Entry> base;
  private final UnaryOperator<Node> change;

  MappedEntries(Map<String, Node.Entry> base, UnaryOperator<Node> change) {
    this.base = base;
    this.change = change;
  }

  @Override
  public Node.@Nullable Entry get(@Nullable Object key) {
    Node.Entry entry = base.get(key);
    return entry == null ? null : changed(entry);
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return base.containsKey(key);
  }

  @Override
  public Set<String> keySet() {
    return base.keySet();
  }

  @Override
  public Set<Map.Entry<String, Node.Entry>> entrySet() {
    Map<String, Node.Entry> all = new LinkedHashMap<>(base);
    all.replaceAll((key, entry) -> changed(entry));
    return Collections.unmodifiableMap(all).entrySet();
  }

  private Node.Entry changed(Node.Entry entry) {
    return new Node.Entry(entry.key(), change.apply(entry.value()));
  }
}
