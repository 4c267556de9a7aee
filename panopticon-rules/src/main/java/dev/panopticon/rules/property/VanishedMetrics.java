package dev.panopticon.rules.property;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The property that a metric which vanishes is not healthy. The queries are asked with another name
 * in its place, so the source computes what they give without it.
 */
final class VanishedMetrics {
  private static final String NO_METRIC = "panopticon_vanished_metric";

  private final SampleSource source;
  private final Cluster cluster;
  private final Snapshot healthy;

  private VanishedMetrics(Cluster rules, SampleSource source) {
    this.source = source;
    this.cluster = rules.discover(source);
    this.healthy = Recording.of(cluster, source.fetch(cluster.queries())).snapshot();
  }

  static void check(Cluster rules, SampleSource source, Collection<String> optional) {
    new VanishedMetrics(rules, source).check(optional);
  }

  private void check(Collection<String> optional) {
    Map<String, CheckStatus> before = StatusComparison.checks(cluster.evaluate(healthy));
    List<String> unnoticed = new ArrayList<>();
    for (String metric : presentMetrics()) {
      List<String> readers =
          before.entrySet().stream()
              .filter(check -> reads(check.getValue(), metric))
              .map(Map.Entry::getKey)
              .toList();
      if (optional.contains(metric) || readers.isEmpty()) {
        continue;
      }
      Map<String, CheckStatus> after =
          new LinkedHashMap<>(StatusComparison.checks(cluster.evaluate(without(metric))));
      after.keySet().retainAll(readers);
      if (after.values().stream().allMatch(check -> check.rating().isHealthy())) {
        unnoticed.add(
            "without %s, still healthy: %s".formatted(metric, String.join(", ", readers)));
      }
    }
    if (!unnoticed.isEmpty()) {
      throw new AssertionError(
          """
          falsified: a metric that vanishes is not healthy
          %s
          Look for 'or vector(0)', 'absent' and 'voters: 0'. If a working system may lack a metric, pass its name as a further argument.\
          """
              .formatted(String.join("\n", unnoticed)));
    }
  }

  private static boolean reads(CheckStatus check, String metric) {
    return check.check().queries().stream().anyMatch(query -> facts(query).reads(metric));
  }

  private static QueryFacts facts(Query query) {
    return QueryFacts.of(query.text());
  }

  /** A metric that has no series cannot vanish. It may be the name of another version. */
  private Set<String> presentMetrics() {
    Map<Query, String> selectors = new LinkedHashMap<>();
    for (Query query : cluster.queries()) {
      for (ParsedQuery parsed : facts(query).parsed().stream().toList()) {
        for (Selector selector : parsed.selectors()) {
          selector.name().ifPresent(name -> selectors.put(Query.of(parsed.text(selector)), name));
        }
      }
    }
    Snapshot found = source.fetch(selectors.keySet());
    selectors.keySet().removeIf(query -> Answers.samples(found.answer(query)).isEmpty());
    return new TreeSet<>(selectors.values());
  }

  private Snapshot without(String metric) {
    Map<Query, Query> renamed = new LinkedHashMap<>();
    for (Query query : cluster.queries()) {
      facts(query)
          .parsed()
          .filter(parsed -> facts(query).reads(metric))
          .ifPresent(
              parsed -> renamed.put(query, new Query(rename(parsed, metric), query.isTimed())));
    }
    // With the original queries, so that the source does not seem to have no data at all.
    List<Query> asked = new ArrayList<>(cluster.queries());
    asked.addAll(renamed.values());
    Snapshot changed = source.fetch(asked);
    Map<Query, Answer> answers = new LinkedHashMap<>(healthy.answers());
    renamed.forEach((query, other) -> {
      if (changed.answer(other) instanceof Answer.Failed failed) {
        throw new IllegalArgumentException(
            "the source cannot run %s without %s (%s): use a rule test with 'series'"
                .formatted(query, metric, failed.cause()));
      }
      answers.put(query, changed.answer(other));
    });
    return healthy.with(answers);
  }

  private static String rename(ParsedQuery query, String metric) {
    return query.withSelectors(selector ->
        selector.isOf(metric) ? query.renamed(selector, NO_METRIC) : query.text(selector));
  }
}
