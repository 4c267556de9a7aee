package dev.panopticon.rules.internal.draft.pack;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The series that show a system although the selector in its {@code found-by} matches nothing. They
 * are weaker evidence, so they only count for an instance in which no pack has found anything, and
 * only if one of them has been above zero in its job.
 */
public final class OtherSigns {
  private static final String CONNECTION = "_up";

  private final Set<String> collected;
  private final List<Pack> systems;

  /** The selectors that find the jobs in which packs read a metric. */
  private final Map<String, Set<String>> readers = new HashMap<>();

  /**
   * Indexes the metrics of all packs.
   *
   * @param collected the selectors that have series somewhere. A job that lacks those is no such
   *     system
   */
  public OtherSigns(Catalogue catalogue, Set<String> collected) {
    this.collected = collected;
    // A probe has nothing to rate without its result, nor a proxy without the requests that find
    // it.
    systems =
        catalogue.packs().stream()
            .filter(one -> one.isSystem() && one.kind() != Kind.PROBE)
            .filter(one -> one.kind() != Kind.PROXY || !isFoundByDurations(one))
            .toList();
    for (Pack pack : catalogue.packs()) {
      for (Pack.Parameter job : jobs(pack)) {
        rated(pack, job)
            .forEach(
                name -> readers.computeIfAbsent(name, key -> new HashSet<>()).add(job.foundBy()));
      }
    }
  }

  private static boolean isFoundByDurations(Pack pack) {
    return pack.selectors().stream()
        .flatMap(selector -> QueryFacts.of(selector).metrics().stream())
        .anyMatch(metric -> metric.endsWith("_seconds_count"));
  }

  /**
   * Returns queries for the metrics that only one system has, by the selector that they stand for.
   */
  public Map<String, String> distinctive() {
    return queries((pack, metric) -> readers.getOrDefault(metric, Set.of()).size() == 1);
  }

  /**
   * Returns queries for the metrics that several packs rate, such as those of Redis and of Redis
   * Cluster. They stand for the plain pack, after which they are named.
   */
  public Map<String, String> shared() {
    return queries((pack, metric) ->
        metric.startsWith(pack.name() + "_") && readers.getOrDefault(metric, Set.of()).size() > 1);
  }

  private Map<String, String> queries(BiPredicate<Pack, String> counts) {
    Map<String, Set<String>> signs = new TreeMap<>();
    for (Pack pack : systems) {
      for (Pack.Parameter job : jobs(pack)) {
        String usual = pack.hints().single().isEmpty() ? job.foundBy() : pack.hints().single();
        List<String> metrics =
            candidates(pack, job)
                .filter(one -> !collected.contains(usual) && counts.test(pack, one))
                .toList();
        for (Selector selector : QueryFacts.of(usual).selectors()) {
          Stream.concat(withEmptyLabel(selector), inPlaceOf(selector, usual, pack, metrics))
              .forEach(one -> signs.computeIfAbsent(usual, key -> new TreeSet<>()).add(one));
        }
      }
    }
    Map<String, String> queries = new TreeMap<>();
    signs.forEach((selector, own) -> {
      // An exporter whose connection no pack rates is another one, such as haproxy_exporter.
      String connection = selector.replaceFirst("(?s)[^a-zA-Z].*", "") + CONNECTION;
      String any = String.join(" or ", own);
      queries.put(selector, readers.containsKey(connection) ? any : unless(any, connection));
    });
    return queries;
  }

  /**
   * Clients often have the counters that trends read, so those only count if a pack has no others.
   */
  private Stream<String> candidates(Pack pack, Pack.Parameter job) {
    Set<String> own = new TreeSet<>(rated(pack, job));
    own.removeAll(List.of("up", job.foundBy()));
    return own.isEmpty()
        ? readers.entrySet().stream()
            .filter(one -> one.getValue().contains(job.foundBy()))
            .map(Map.Entry::getKey)
        : own.stream();
  }

  /** A matcher still applies if its label is empty, as {@code redis_mode} is for Valkey. */
  private static Stream<String> withEmptyLabel(Selector selector) {
    return selector.matchers().stream()
        .filter(one -> selector.matchers().size() == 1 && one.isEquality() && !one.isQuotedName())
        .map(one -> "%s{%s=\"\"}".formatted(selector.name().orElse(""), one.writtenLabel()));
  }

  /**
   * The connection is all that is left of any kind of dead system, so the past tells its pack. An
   * unknown exporter may have a counter of requests with status codes, which is better rated as
   * such.
   */
  private static Stream<String> inPlaceOf(
      Selector selector, String usual, Pack pack, List<String> metrics) {
    String name = selector.name().orElse("");
    String prefix = name.replaceFirst("_.*", "_");
    return metrics.stream()
        .filter(
            one -> one.startsWith(prefix) || one.toLowerCase(Locale.ROOT).startsWith(pack.name()))
        .filter(one -> !one.equals(name) && !one.equals(prefix + "up"))
        .filter(one -> !(name.endsWith(CONNECTION) && one.endsWith("_total")))
        // Matchers tell the system from others that have the same metrics.
        .map(one ->
            selector.matchers().isEmpty()
                ? one
                : withSameLabels(selector, usual)
                    .reduce(one + absentLabels(selector), OtherSigns::unless));
  }

  /** Any of these metrics shows another program if its labels differ, as in a sidecar of Istio. */
  private static Stream<String> withSameLabels(Selector selector, String alternatives) {
    return QueryFacts.of(alternatives).selectors().stream()
        .filter(one -> labels(one).equals(labels(selector)))
        .map(one -> one.name().orElse(""));
  }

  private static List<String> labels(Selector selector) {
    return selector.matchers().stream().map(one -> one.label()).toList();
  }

  /** A label that must be absent tells programs apart in any metric, as cAdvisor from a kubelet. */
  private static String absentLabels(Selector selector) {
    List<String> matchers =
        selector.matchers().stream()
            .filter(one -> one.isEquality() && one.value().isEmpty())
            .map(Matcher::normalized)
            .toList();
    return matchers.isEmpty() ? "" : "{" + String.join(",", matchers) + "}";
  }

  private static String unless(String query, String metric) {
    return "(%s) unless on (job, instance) %s".formatted(query, metric);
  }

  private static List<Pack.Parameter> jobs(Pack pack) {
    return pack.parameters().stream().filter(Pack.Parameter::isJob).toList();
  }

  private static Set<String> rated(Pack pack, Pack.Parameter job) {
    return pack.metrics().getOrDefault(pack.selectsJob() ? "${" + job.name() + "}" : "", Set.of());
  }
}
