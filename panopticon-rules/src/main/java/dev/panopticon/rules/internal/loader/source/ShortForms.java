package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Writes the short forms of some keys out, so that whatever reads rules knows one form of each.
 *
 * <ul>
 *   <li>{@code by: whole-cluster} is {@code by: []}
 *   <li>{@code combine: 90%} is {@code combine: { healthy: 90% }}
 *   <li>{@code depends-on: [redis]} is {@code depends-on: { redis: hard }}
 * </ul>
 */
public final class ShortForms {
  /** Keys whose maps have names and values that authors choose. */
  private static final Set<String> FREE =
      Set.of(
          "parameters",
          "with",
          "links",
          "labels",
          "where",
          "except",
          "behind",
          "needs",
          "suppress",
          "queries",
          "failed",
          "relabel",
          "samples");

  private static final Pattern RUNG = Pattern.compile("all|majority|any|[0-9.,]+\\s*%?");
  private static final Pattern NAME = Pattern.compile("[^\\s,:{}~\\[\\]]+");

  private ShortForms() {}

  /** Returns a map with all short forms written out, at any depth. */
  public static Mapping writtenOut(Mapping map) {
    Map<String, Entry> entries = new LinkedHashMap<>(map.entries());
    entries.replaceAll((key, entry) -> new Entry(entry.key(), writtenOut(key, entry.value())));
    return new Mapping(entries, map.place());
  }

  private static Node writtenOut(String key, Node value) {
    if (value instanceof Mapping map) {
      return FREE.contains(key) ? map : writtenOut(map);
    }
    return switch (key) {
      case "by" -> is(value, "whole-cluster") ? new Sequence(List.of(), value.place()) : value;
      case "combine" -> matches(value, RUNG) ? ladder(value) : value;
      case "depends-on" -> dependencies(value);
      default -> value;
    };
  }

  private static Node dependencies(Node value) {
    List<Node> names = value.items();
    if (names.isEmpty() || !names.stream().allMatch(name -> matches(name, NAME))) {
      return value;
    }
    Map<String, Entry> edges = new LinkedHashMap<>();
    for (Node name : names) {
      Scalar id = (Scalar) name;
      edges.put(id.text().strip(), new Entry(id, Scalar.of("hard", id.place())));
    }
    return new Mapping(edges, value.place());
  }

  private static Mapping ladder(Node healthy) {
    Place place = healthy.place();
    return Mapping.empty(place).with(Scalar.of("healthy", place), healthy);
  }

  private static boolean is(Node value, String word) {
    return value instanceof Scalar scalar && scalar.text().strip().equals(word);
  }

  private static boolean matches(Node value, Pattern pattern) {
    return value instanceof Scalar scalar && pattern.matcher(scalar.text().strip()).matches();
  }
}
