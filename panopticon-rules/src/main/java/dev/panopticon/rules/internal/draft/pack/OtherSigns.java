package dev.panopticon.rules.internal.draft.pack;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The series that show a system although the selector in its {@code found-by} matches nothing. They
 * are weaker evidence, so they only count for an instance in which no pack has found anything.
 */
public final class OtherSigns {
  private OtherSigns() {}

  /**
   * Returns a query for them, by the selector that they stand for.
   *
   * @param collected the selectors that have series somewhere. A job that lacks those is no such
   *     system
   */
  public static Map<String, String> of(Catalogue catalogue, Set<String> collected) {
    Map<String, Set<String>> readers = new HashMap<>();
    Map<String, Set<String>> signs = new TreeMap<>();
    for (Pack pack : catalogue.packs()) {
      for (Pack.Parameter job : pack.parameters().stream().filter(Pack.Parameter::isJob).toList()) {
        Set<String> rated = pack.metrics().getOrDefault("${" + job.name() + "}", Set.of());
        rated.forEach(
            name -> readers.computeIfAbsent(name, key -> new HashSet<>()).add(job.foundBy()));
        if (pack.isSystem() && pack.kind() != Kind.PROBE && pack.hints().single().isEmpty()) {
          Set<String> own = signs.computeIfAbsent(job.foundBy(), key -> new TreeSet<>());
          for (Selector selector : Queries.selectors(job.foundBy())) {
            own.addAll(signs(selector, collected.contains(job.foundBy()) ? Set.of() : rated));
          }
        }
      }
    }
    signs
        .values()
        .forEach(own -> own.removeIf(name -> readers.getOrDefault(name, Set.of()).size() > 1));
    signs.values().removeIf(Set::isEmpty);
    Map<String, String> queries = new TreeMap<>();
    signs.forEach(
        (selector, own) -> {
          // An exporter whose connection no pack rates is another one, such as haproxy_exporter.
          String connection = selector.replaceFirst("(?s)[^a-zA-Z].*", "") + "_up";
          String any = String.join(" or ", own);
          queries.put(
              selector,
              readers.containsKey(connection)
                  ? any
                  : "(%s) unless on (job, instance) %s".formatted(any, connection));
        });
    return queries;
  }

  /**
   * A selector with matchers tells the system from others with the same metrics. It still applies
   * if the label is empty, as {@code redis_mode} is for Valkey.
   */
  private static List<String> signs(Selector selector, Set<String> rated) {
    String name = selector.name().orElse("");
    if (name.endsWith("_up")) {
      return List.of(); // without it, the pack would miss the death of its system
    }
    if (selector.matchers().isEmpty()) {
      String prefix = name.replaceFirst("_.*", "_");
      return rated.stream().filter(one -> one.startsWith(prefix) && !one.equals(name)).toList();
    }
    return selector.matchers().stream()
        .filter(
            one ->
                selector.matchers().size() == 1
                    && one.operator().equals("=")
                    && !one.isMetricName())
        .map(one -> "%s{%s=\"\"}".formatted(name, one.label()))
        .toList();
  }
}
