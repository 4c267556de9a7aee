package dev.panopticon.packs;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/** A shipped component file, as YAML reads it. */
record Pack(String file, Map<?, ?> keys) {
  private static final Path FOLDER = Path.of("");
  private static final List<Pack> FILES = readAll();

  /** Returns every shipped component file, by name. */
  static List<Pack> all() {
    return files().filter(pack -> pack.keys().containsKey("component")).toList();
  }

  /** Returns every shipped file, by name. */
  static Stream<Pack> files() {
    return FILES.stream();
  }

  private static List<Pack> readAll() {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .map(Path::toString)
          .filter(name -> name.endsWith(".yaml"))
          .sorted()
          .map(name -> new Pack(name, withBase(read(name))))
          .toList();
    } catch (IOException bad) {
      throw new UncheckedIOException(bad);
    }
  }

  /** Adds the keys that a pack inherits, except for the parameters that it sets itself. */
  private static Map<?, ?> withBase(Map<?, ?> own) {
    if (!own.containsKey("extends")) {
      return own;
    }
    Map<?, ?> all = merge(withBase(read(text(own, "extends"))), own);
    map(own, "with").keySet().forEach(map(all, "parameters")::remove);
    return all;
  }

  private static Map<?, ?> merge(Map<?, ?> base, Map<?, ?> changes) {
    Map<Object, Object> all = new LinkedHashMap<>(base);
    changes.forEach((key, value) ->
        all.compute(
            key,
            (same, old) ->
                old instanceof Map<?, ?> before && value instanceof Map<?, ?> after
                    ? merge(before, after)
                    : value));
    return all;
  }

  static Map<?, ?> read(String name) {
    return new Yaml().load(source(name));
  }

  /** Returns the text of a file, with its comments. */
  static String source(String name) {
    try {
      return Files.readString(FOLDER.resolve(name));
    } catch (IOException bad) {
      throw new UncheckedIOException(bad);
    }
  }

  /** Returns what stands under a key that holds a map; nothing where there is none. */
  Map<?, ?> map(String key) {
    return map(keys, key);
  }

  static Map<?, ?> map(Map<?, ?> in, String key) {
    return in.get(key) instanceof Map<?, ?> inner ? inner : Map.of();
  }

  /** Returns the text under a key, in one line; empty where there is none. */
  static String text(Map<?, ?> in, String key) {
    return Optional.<Object>ofNullable(in.get(key)).map(Object::toString).orElse("").strip();
  }

  /** Returns what stands under a key: one value, several, or none. */
  static List<?> list(@Nullable Object value) {
    return value instanceof List<?> many ? many : value == null ? List.of() : List.of(value);
  }

  /** Returns whether it stands by itself: whatever it depends on is a role that may be left out. */
  boolean isAlone() {
    return map("roles").keySet().containsAll(map("depends-on").keySet());
  }

  /** Loads a cluster of nothing else, each size that has no default being the same. */
  Cluster alone(Path folder, int size) throws IOException {
    return alone(folder, size, "");
  }

  /**
   * Loads a cluster of nothing else.
   *
   * @param size each size that has no default
   * @param rest further lines of the cluster file
   */
  Cluster alone(Path folder, int size, String rest) throws IOException {
    return RuleFiles.load(writeAlone(folder, rest), required(size));
  }

  /** Returns a value for each parameter that has no default. */
  Map<String, Object> required(int size) {
    return map("parameters").entrySet().stream()
        .filter(entry -> entry.getValue() instanceof Map<?, ?> p && !p.containsKey("default"))
        .collect(
            Collectors.toMap(
                entry -> entry.getKey().toString(),
                entry -> text((Map<?, ?>) entry.getValue(), "type").equals("text") ? "a" : size));
  }

  /** Writes a cluster file that includes only this pack, followed by further lines. */
  Path writeAlone(Path folder, String rest) throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: alone\ninclude: classpath:%s\n%s".formatted(file, rest));
  }

  @Override
  public String toString() {
    return file;
  }
}
