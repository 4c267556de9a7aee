package dev.panopticon.rules.internal.yaml;

import dev.panopticon.rules.problem.Place;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A value in a YAML file, with its place. Immutable. */
public sealed interface Node {
  /** Returns where it begins. */
  Place place();

  /** Describes the kind of node for messages: nothing, a string, a list or a map. */
  String shape();

  /** Returns whether it is the plain {@code ~} that removes something in an override. */
  default boolean isNull() {
    return this instanceof Scalar scalar && scalar.plain() && scalar.text().equals("~");
  }

  /** Returns the items of a list. Any other node counts as a list of one. */
  default List<Node> items() {
    return List.of(this);
  }

  /** Returns all scalars in this node, at any depth, without the keys of maps. */
  default Stream<Scalar> scalars() {
    if (this instanceof Mapping map) {
      return map.stream().flatMap(entry -> entry.value().scalars());
    }
    return this instanceof Scalar scalar
        ? Stream.of(scalar)
        : items().stream().flatMap(Node::scalars);
  }

  /** Returns this node on one line, as YAML that is also JSON. Equal content gives equal text. */
  default String flow() {
    if (this instanceof Mapping map) {
      return map.stream()
          .map(entry -> entry.key().flow() + ": " + entry.value().flow())
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return this instanceof Scalar scalar
        ? '"' + scalar.text().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"'
        : items().stream().map(Node::flow).collect(Collectors.joining(", ", "[", "]"));
  }

  /**
   * A scalar, which is always read as text.
   *
   * @param text the value
   * @param plain whether it is unquoted and not a block scalar
   * @param layout the places of its characters
   */
  record Scalar(String text, boolean plain, Layout layout) implements Node {
    /** Returns a plain scalar that is not written in a file, and is reported at this place. */
    public static Scalar of(String text, Place place) {
      return new Scalar(text, true, Layout.at(place));
    }

    @Override
    public Place place() {
      return layout.place(0, text.strip().length());
    }

    /** Returns the place of a substring in the file. */
    public Place place(int offset, int length) {
      return layout.place(offset, length);
    }

    /** Returns a cursor that finds many places in ascending order. */
    public Layout.Walk walk() {
      return layout.walk();
    }

    @Override
    public String shape() {
      return text.isBlank() ? "nothing" : "a string";
    }
  }

  /**
   * A list.
   *
   * @param items in their order
   * @param place where it begins
   */
  record Sequence(List<Node> items, Place place) implements Node {
    /** Copies the items. */
    public Sequence {
      items = List.copyOf(items);
    }

    @Override
    public String shape() {
      return "a list";
    }
  }

  /**
   * A key and its value.
   *
   * @param key the key, with its place
   * @param value the value
   */
  record Entry(Scalar key, Node value) {
    /** Returns the text of the key. */
    public String name() {
      return key.text();
    }
  }

  /**
   * A map.
   *
   * @param entries by key, in their order
   * @param place where it begins
   */
  record Mapping(Map<String, Entry> entries, Place place) implements Node, Iterable<Entry> {
    /** Copies the entries and keeps their order. */
    public Mapping {
      entries = entries instanceof MappedEntries ? entries : FewEntries.copyOf(entries);
    }

    /** Returns a view that applies a pure function to a value each time it is read. */
    public Mapping mapValues(UnaryOperator<Node> change) {
      return new Mapping(new MappedEntries(entries, change), place);
    }

    @Override
    public String shape() {
      return "a map";
    }

    /** Returns a map without keys. */
    public static Mapping empty(Place place) {
      return new Mapping(Map.of(), place);
    }

    @Override
    public Iterator<Entry> iterator() {
      return entries.values().iterator();
    }

    /** Returns the entries in their order. */
    public Stream<Entry> stream() {
      return entries.values().stream();
    }

    /** Returns the keys in their order. */
    public Set<String> keys() {
      return entries.keySet();
    }

    /** Returns whether the key is present, with any value. */
    public boolean has(String key) {
      return entries.containsKey(key);
    }

    /** Returns the value of a key, if it is a scalar. */
    public Optional<Scalar> scalar(String key) {
      return get(key).filter(Scalar.class::isInstance).map(Scalar.class::cast);
    }

    /** Returns the stripped text of a key, or an empty string if its value is not a scalar. */
    public String text(String key) {
      return scalar(key).map(value -> value.text().strip()).orElse("");
    }

    /** Returns the value of a key on one line, or {@code ~} if it is missing. */
    public String flow(String key) {
      return get(key).map(Node::flow).orElse("~");
    }

    /** Returns the value of a key, if it is a map. */
    public Optional<Mapping> map(String key) {
      return get(key).filter(Mapping.class::isInstance).map(Mapping.class::cast);
    }

    /** Returns the map under a key, or an empty map if there is none. */
    public Mapping section(String key) {
      return map(key).orElseGet(() -> empty(place));
    }

    /** Returns the value of a key. */
    public Optional<Node> get(String key) {
      return Optional.ofNullable(entries.get(key)).map(Entry::value);
    }

    /** Returns the place of a key, or of the map if it has no such key. */
    public Place keyPlace(String key) {
      Entry entry = entries.get(key);
      return entry == null ? place : entry.key().place();
    }

    /**
     * Returns this map changed by another: maps are merged key by key, {@code ~} removes a key,
     * everything else replaces.
     */
    public Mapping overriddenBy(Mapping changes) {
      Map<String, Entry> merged = new LinkedHashMap<>(entries);
      for (Entry change : changes) {
        String key = change.name();
        Entry old = merged.get(key);
        if (change.value().isNull()) {
          merged.remove(key);
        } else if (change.value() instanceof Mapping after) {
          Entry before =
              old != null && old.value() instanceof Mapping
                  ? old
                  : new Entry(change.key(), Mapping.empty(after.place()));
          Mapping whole = ((Mapping) before.value()).overriddenBy(after);
          merged.put(key, new Entry(before.key(), whole));
        } else {
          merged.put(key, change);
        }
      }
      return new Mapping(merged, place);
    }

    /** Returns this map as one that begins elsewhere. */
    public Mapping at(Place begin) {
      return new Mapping(entries, begin);
    }

    /** Returns this map with one more key. */
    public Mapping with(Scalar key, Node value) {
      Map<String, Entry> more = new LinkedHashMap<>(entries);
      more.put(key.text(), new Entry(key, value));
      return new Mapping(more, place);
    }

    /** Returns this map without a key. */
    public Mapping without(String key) {
      if (!has(key)) {
        return this;
      }
      Map<String, Entry> fewer = new LinkedHashMap<>(entries);
      fewer.remove(key);
      return new Mapping(fewer, place);
    }
  }
}
