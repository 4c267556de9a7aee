package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster file merged with the cluster files that it extends.
 *
 * @param keys the merged keys
 * @param names the name of each file relative to the first one, whose own name is empty. Paths in a
 *     file are relative to that file
 */
record ClusterFiles(Mapping keys, Map<Source, String> names) {
  private static final String INCLUDE = "include";

  /** Returns the merged files, or empty if one of them cannot be used. */
  static Optional<ClusterFiles> of(Mapping root, SourceFiles files, Problems problems) {
    Map<Source, String> names = new LinkedHashMap<>(Map.of(root.place().source(), ""));
    Deque<Mapping> chain = new ArrayDeque<>(List.of(root));
    String name = "";
    while (chain.getFirst().has(Extensions.KEY)) {
      Optional<Scalar> base = new MappingReader(chain.getFirst(), problems).scalar(Extensions.KEY);
      if (base.isEmpty()) {
        return Optional.empty();
      }
      name = SourceFiles.beside(name, base.get().text().strip());
      Optional<Mapping> keys = open(name, base.get().place(), names.keySet(), files, problems);
      if (keys.isEmpty()) {
        return Optional.empty();
      }
      names.put(keys.get().place().source(), name);
      chain.addFirst(keys.get());
    }
    return chain.stream()
        .reduce((base, own) -> merge(base, own, "").at(own.place()))
        .map(keys -> new ClusterFiles(keys, names));
  }

  private static Optional<Mapping> open(
      String name, Place place, Set<Source> chain, SourceFiles files, Problems problems) {
    if (chain.size() > Extensions.MAX_DEPTH) {
      problems.end(
          place, "'extends' is nested at most %d files deep".formatted(Extensions.MAX_DEPTH));
    }
    Optional<Mapping> keys = files.include(name, place);
    if (keys.isEmpty()) {
      return keys;
    }
    MappingReader fields = new MappingReader(keys.get(), problems);
    Source source = keys.get().place().source();
    if (chain.contains(source)) {
      problems.add(
          Code.CYCLE,
          place,
          Stream.concat(chain.stream().dropWhile(file -> !file.equals(source)), Stream.of(source))
              .map(Source::name)
              .collect(Collectors.joining(" -> ", "circular 'extends': ", "")));
      return Optional.empty();
    }
    if (fields.has("component") || fields.has("panopticon-tests")) {
      problems.add(
          Code.FILE,
          place,
          "a cluster file can only extend a cluster file; to add a component file, use 'include'");
      return Optional.empty();
    }
    if (fields.has("panopticon")) {
      fields.requireFormat();
    }
    return keys;
  }

  /**
   * Returns the keys of a base file with those of the file that extends it. Maps are merged key by
   * key, {@code ~} removes a key, includes add up, and any other value replaces the old one.
   *
   * @param path the keys that lead to these maps, each followed by a slash
   */
  private static Mapping merge(Mapping base, Mapping own, String path) {
    Map<String, Entry> merged = new LinkedHashMap<>(base.entries());
    for (Entry entry : own) {
      String key = entry.name();
      Entry old = merged.get(key);
      // A ~ in an override removes something from a component, so it has to stay.
      if (old != null && entry.value().isNull() && !path.startsWith("override/")) {
        merged.remove(key);
      } else {
        merged.put(
            key, old == null ? entry : new Entry(entry.key(), merge(old.value(), entry, path)));
      }
    }
    return new Mapping(merged, base.place());
  }

  private static Node merge(Node old, Entry own, String path) {
    Node value = own.value();
    String key = path + own.name();
    if (key.equals(INCLUDE)) {
      return new Sequence(
          Stream.concat(old.items().stream(), value.items().stream()).toList(), value.place());
    }
    if (old instanceof Mapping before && value instanceof Mapping after) {
      return merge(before, after, key + "/");
    }
    // A value for a declared parameter keeps its type and bounds.
    return old instanceof Mapping declared && path.endsWith("parameters/") && !value.isNull()
        ? declared.with(new Scalar("default", true, own.key().layout()), value)
        : value;
  }

  /** Returns the name of the cluster file that contains a place. */
  String nameOf(Place place) {
    return names.getOrDefault(place.source(), "");
  }

  /** Returns these files with the keys of one cluster of their fleet. */
  ClusterFiles changedBy(Mapping own) {
    Mapping base = keys;
    for (Entry component : own.section("components")) {
      if (component.value() instanceof Mapping whole
          && (whole.has(Extensions.KEY) || whole.has("jobs"))) {
        base =
            base.with(
                Scalar.of("components", keys.keyPlace("components")),
                base.section("components").with(component.key(), whole));
      }
    }
    return new ClusterFiles(merge(base, own, ""), names);
  }
}
