package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The values under the key {@code init} of a pack, which {@link Level#INIT} describes. A missing
 * text or list is empty.
 */
public record InitHints(
    Kind kind,
    String id,
    String addsTo,
    String joins,
    boolean scales,
    boolean isUsedByPods,
    List<String> requests,
    String members,
    List<String> replaces,
    String clients,
    String single,
    String leftOut,
    String mayBeDown,
    List<String> clustersBy,
    List<String> rolesBy,
    String labelsOf,
    String membership,
    List<String> disable,
    List<String> requireAll,
    String when,
    String reason,
    Map<String, String> lists) {

  /** Reads the key of a component file, and reports its errors. */
  public static InitHints read(Mapping file, Problems problems) {
    return read(new MappingReader(file, problems), problems);
  }

  static InitHints read(MappingReader component, Problems problems) {
    Mapping map = component.section("init");
    MappingReader keys = new MappingReader(map, problems).allowing(Level.INIT);
    return new InitHints(
        keys.oneOf("kind", List.of(Kind.values())).orElse(Kind.PLATFORM),
        keys.text("id"),
        keys.text("adds-to"),
        keys.text("joins"),
        keys.flag("scales", false),
        keys.flag("used-by-pods", false),
        keys.someScalars("requests").stream()
            .map(one -> parsed(one.text().strip(), keys, "requests"))
            .toList(),
        query(keys, "members"),
        names(keys, "replaces"),
        query(keys, "clients"),
        query(keys, "single"),
        query(keys, "left-out"),
        query(keys, AbsentTargets.KEY),
        names(keys, "clusters-by"),
        names(keys, "roles-by"),
        query(keys, "labels-of"),
        query(keys, "membership"),
        names(keys, "disable"),
        names(keys, "require-all"),
        query(keys, "when"),
        keys.text("reason"),
        lists(keys.section("lists"), problems));
  }

  private static Map<String, String> lists(Mapping map, Problems problems) {
    MappingReader lists = new MappingReader(map, problems);
    return map.keys().stream()
        .collect(Collectors.toUnmodifiableMap(name -> name, name -> query(lists, name)));
  }

  private static List<String> names(MappingReader keys, String key) {
    return keys.scalars(key).stream().map(Scalar::text).map(String::strip).toList();
  }

  private static String query(MappingReader keys, String key) {
    return parsed(keys.text(key), keys, key);
  }

  private static String parsed(String text, MappingReader keys, String key) {
    try {
      if (!text.isEmpty()) {
        ParsedQuery.parse(text);
      }
    } catch (PromqlException wrong) {
      keys.report(
          Code.QUERY,
          key,
          "'%s' must be a PromQL selector or query: %s".formatted(key, wrong.getMessage()));
    }
    return text;
  }
}
