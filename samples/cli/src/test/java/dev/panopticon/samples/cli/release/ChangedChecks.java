package dev.panopticon.samples.cli.release;

import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Cluster files that a team could have written for a release, about the checks that a candidate has
 * changed. It reads the packs of both builds, and not what the loader has recorded about them.
 */
final class ChangedChecks {
  /** The name of the file that changes nothing. */
  static final String PLAIN = "plain";

  /** The start of the names of the files in which a team has written how the check is rated. */
  static final String LIMIT = "limit-";

  private static final Set<String> TEXTS = Set.of("title", "description", "fault", "runbook");

  private static final Map<String, Object> VALUES = Map.of("text", "a", "list", List.of("a"));

  /** What a team has written: the keys of a check, and values of parameters. */
  private record Edit(Object check, Map<String, Object> with) {}

  private ChangedChecks() {}

  /**
   * Writes a folder {@code check-PACK+ID} for each new or changed check, with a file for each
   * override. The loader sets the limits of a proxy's checks by backend, so those can change
   * without their pack, and are always tried.
   */
  static void write(Build release, Build candidate, Path inputs) throws IOException {
    for (String name : Files.readAllLines(release.packs().resolve("packs.txt"))) {
      List<String> names = withProxy(release, name);
      Map<String, Object> pack = Map.of();
      for (String one : names) {
        pack = merge(pack, read(release.packs().resolve(one)));
      }
      Map<String, Object> checks = section(read(candidate.packs().resolve(name)), "checks");
      Map<String, Object> released = section(read(release.packs().resolve(name)), "checks");
      for (String id : checks.keySet()) {
        Map<String, Object> was = section(released, id);
        Map<String, Object> is = section(checks, id);
        was.keySet().removeAll(TEXTS);
        is.keySet().removeAll(TEXTS);
        Map<String, Edit> files = new TreeMap<>();
        if (!was.equals(is)) {
          (released.containsKey(id) ? overrides(was, is) : ownChecks())
              .forEach((file, keys) -> files.put(file, new Edit(keys, Map.of())));
        }
        boolean isByBackend = section(section(pack, "backends"), "checks").containsKey(id);
        if (released.containsKey(id) && (isByBackend || !was.equals(is))) {
          files.putAll(limits(was, section(pack, "parameters")));
        }
        if (was.equals(is) && TestSize.isQuick()) {
          files.keySet().retainAll(Set.of(PLAIN, LIMIT + "healthy", LIMIT + "parameter"));
        }
        for (var one : files.entrySet()) {
          Path folder = Files.createDirectories(inputs.resolve("check-" + name + "+" + id));
          Files.writeString(
              folder.resolve(one.getKey() + ".yaml"), file(names, pack, id, one.getValue()));
        }
      }
    }
  }

  /** Returns a pack, after that of its proxy if it has the trends of one. */
  private static List<String> withProxy(Build release, String name) throws IOException {
    String first = name.replace("-trends", "");
    Path file = release.packs().resolve(first);
    return !first.equals(name) && Files.exists(file) && read(file).containsKey("backends")
        ? List.of(first, name)
        : List.of(name);
  }

  /** Writes a team's own limits: in the check, and in the parameter that the check names. */
  private static Map<String, Edit> limits(Map<String, Object> was, Map<String, Object> parameters) {
    Map<String, Map<String, Object>> keys = new TreeMap<>();
    keys.put("else-warning", Map.of("else", "warning"));
    keys.put("else-critical", Map.of("else", "critical"));
    if (was.containsKey("durations")) {
      keys.put("healthy", Map.of("healthy", "2s"));
    } else if (was.containsKey("requests")) {
      keys.put("healthy", Map.of("healthy", "20%"));
      keys.put("strict", Map.of("healthy", "0.1%"));
      keys.put("both", Map.of("healthy", "20%", "warning", "40%"));
    } else {
      Stream.of("healthy", "warning")
          .filter(was::containsKey)
          .forEach(key -> keys.put(key, Map.of(key, was.get(key))));
    }
    Map<String, Edit> all = new TreeMap<>(Map.of(PLAIN, new Edit(Map.of(), Map.of())));
    keys.forEach((file, check) -> all.put(LIMIT + file, new Edit(check, Map.of())));
    if (was.get("healthy") instanceof String parameter
        && section(parameters, parameter).get("default") instanceof Number limit) {
      all.put(LIMIT + "parameter", new Edit(Map.of(), Map.of(parameter, 4 * limit.doubleValue())));
    }
    return all;
  }

  private static Map<String, Object> ownChecks() {
    return Map.of(
        "own-query", Map.of("query", "own_a", "healthy", "value > 1", "voters", 1),
        "own-queries",
            Map.of("queries", Map.of("a", "own_a", "b", "own_b"), "healthy", "a >= b", "voters", 1),
        "own-requests",
            Map.of(
                "requests",
                "own_total",
                "failed",
                Map.of("code", "5.."),
                "healthy",
                "1%",
                "voters",
                1));
  }

  /** Repeats and removes each key, and replaces each query. The release refuses some of these. */
  private static Map<String, Object> overrides(Map<String, Object> was, Map<String, Object> is) {
    Map<String, Object> all = new TreeMap<>();
    was.forEach((key, value) -> all.put("set-" + key, Map.of(key, value)));
    for (String key : was.keySet()) {
      all.put((key.equals("else") ? LIMIT : "") + "remove-" + key, Map.of(key, "~"));
    }
    for (String key : List.of("valid", "idle", "warning", "expect")) {
      if (is.containsKey(key) && was.containsKey("healthy")) {
        all.putIfAbsent("set-" + key, Map.of(key, was.get("healthy")));
      }
    }
    Map<String, Object> others = new TreeMap<>(Map.of("a", "own_a", "b", "own_b"));
    for (String query : section(was, "queries").keySet()) {
      all.put("replace-" + query, Map.of("queries", Map.of(query, "own_a")));
      others.put(query, "~");
    }
    all.put("query", Map.of("query", "own_a"));
    all.put("further-query", Map.of("queries", Map.of("a", "own_a"), "healthy", "a < 2"));
    Map<String, Object> rewritten = new TreeMap<>(Map.of("queries", others, "healthy", "a >= b"));
    Stream.of("query", "value", "valid", "idle", "warning", "expect", "undercount", "counts-nodes")
        .filter(was::containsKey)
        .forEach(key -> rewritten.put(key, "~"));
    all.put("other-queries", rewritten);
    return all;
  }

  private static String file(List<String> names, Map<String, Object> pack, String id, Edit edit) {
    Map<String, Object> with = new TreeMap<>(edit.with());
    section(pack, "parameters")
        .forEach((parameter, value) -> {
          if (value instanceof Map<?, ?> keys
              && !keys.containsKey("default")
              && !section(pack, "with").containsKey(parameter)) {
            with.put(parameter, VALUES.getOrDefault(String.valueOf(keys.get("type")), 1));
          }
        });
    List<String> packs = names.stream().map(name -> "classpath:" + name).toList();
    Map<String, Object> component =
        new TreeMap<>(Map.of("extends", packs, "with", with, "checks", Map.of(id, edit.check())));
    if (pack.containsKey("each")) { // rate one member, without a discovery
      component.putAll(Map.of("each", "~", "calls", "~", "parameters", Map.of("name", "a")));
    }
    boolean hasUp = pack.containsKey("jobs") || section(pack, "checks").containsKey("up");
    if (pack.containsKey("each") && !hasUp) { // for checks with `voters: 0`
      component.putAll(Map.of("jobs", "a", "voters", 1));
    }
    return "panopticon: 1\ncluster: c\n"
        + new Yaml().dumpAsMap(Map.of("components", Map.of("it", component))).replace("'~'", "~");
  }

  private static Map<String, Object> read(Path file) throws IOException {
    Map<String, Object> pack = new Yaml().load(Files.readString(file));
    return pack.get("extends") instanceof String base
        ? merge(read(file.resolveSibling(base)), pack)
        : pack;
  }

  private static Map<String, Object> merge(Map<String, Object> base, Map<String, Object> changes) {
    Map<String, Object> all = new LinkedHashMap<>(base);
    changes.forEach((key, value) ->
        all.compute(
            key,
            (same, old) ->
                value instanceof Map ? merge(section(base, key), section(changes, key)) : value));
    return all;
  }

  private static Map<String, Object> section(Map<String, Object> keys, String key) {
    Map<String, Object> copy = new LinkedHashMap<>();
    if (keys.get(key) instanceof Map<?, ?> map) {
      map.forEach((name, value) -> copy.put(name.toString(), value));
    }
    return copy;
  }
}
