package dev.panopticon.rules.internal.mapping;

import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The map that is meant by a list of its entries, or by {@code key:value} without a space.
 *
 * @param map the map that is meant
 * @param slips the mistake in each entry
 */
record MapShapeHint(Mapping map, List<Slip> slips) {
  /**
   * An entry that is not written as one.
   *
   * @param message the end of the message
   */
  record Slip(Place place, String message, Optional<Replacement> repair) {}

  /** Copies the list. */
  MapShapeHint {
    slips = List.copyOf(slips);
  }

  private static final Pattern TOUCHED = Pattern.compile("([A-Za-z][A-Za-z0-9_-]*):([^/\\s]\\S*)");
  private static final List<String> NAMES = List.of("name", "id");
  private static final String ITEM = "- ";

  /** Returns the map that is meant by a list or a string, if that is certain. */
  static Optional<MapShapeHint> of(Node node) {
    if (node instanceof Sequence list && !list.items().isEmpty()) {
      return of(list);
    }
    return node instanceof Scalar text && text.plain() ? of(text) : Optional.empty();
  }

  private static Optional<MapShapeHint> of(Scalar text) {
    Matcher touched = TOUCHED.matcher(text.text());
    if (!touched.matches()) {
      return Optional.empty();
    }
    String key = touched.group(1);
    Scalar name = Scalar.of(key, text.place(0, key.length()));
    Scalar value =
        Scalar.of(touched.group(2), text.place(touched.start(2), touched.group(2).length()));
    return Optional.of(
        new MapShapeHint(
            new Mapping(Map.of(key, new Entry(name, value)), text.place()),
            List.of(
                new Slip(
                    text.place().withLength(key.length() + 1),
                    "; add a space after '%s:'".formatted(key),
                    Replacement.of(text.place(), key + ":", key + ": ")))));
  }

  private static Optional<MapShapeHint> of(Sequence list) {
    Map<String, Entry> entries = new LinkedHashMap<>();
    for (Node item : list.items()) {
      Optional<Entry> entry = item instanceof Mapping map ? entry(map) : Optional.empty();
      if (entry.isEmpty() || entries.put(entry.get().name(), entry.get()) != null) {
        return Optional.empty();
      }
    }
    List<Slip> slips =
        list.items().stream()
            .map(Mapping.class::cast)
            .flatMap(map -> entry(map).map(entry -> slip(map, entry.name())).stream())
            .toList();
    return Optional.of(new MapShapeHint(new Mapping(entries, list.place()), slips));
  }

  private static Slip slip(Mapping item, String key) {
    boolean isNamed = item.entries().size() > 1;
    String written = ITEM + (isNamed ? nameKey(item) + ": " + key : key + ":");
    Place dash = item.place().after(-ITEM.length());
    return new Slip(
        dash,
        isNamed
            ? ", not a list: write the name as a key, `%s:`".formatted(key)
            : ", not a list: remove the '- '",
        Replacement.of(dash, written, key + ":"));
  }

  /** Returns an item as an entry: its only key, or its name and all other keys. */
  private static Optional<Entry> entry(Mapping item) {
    if (item.entries().size() == 1 && nameKey(item).isEmpty()) {
      return item.stream().findFirst();
    }
    String name = nameKey(item);
    return item.get(name)
        .filter(Scalar.class::isInstance)
        .map(key -> new Entry((Scalar) key, item.without(name)));
  }

  private static String nameKey(Mapping item) {
    return NAMES.stream().filter(item.entries()::containsKey).findFirst().orElse("");
  }

  /** Reports it for a key. */
  void report(String key, Problems problems) {
    slips.forEach(slip ->
        problems.add(
            Code.SHAPE,
            slip.place(),
            "'%s' must be a map%s".formatted(key, slip.message()),
            Notes.suggesting(slip.repair())));
  }
}
