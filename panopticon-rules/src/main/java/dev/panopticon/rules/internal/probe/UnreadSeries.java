package dev.panopticon.rules.internal.probe;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.problem.Suggestion;
import java.util.List;
import java.util.Optional;

/**
 * Finds the series of a test that no query reads because of a mistake. Such a test would pass
 * whatever the values are.
 */
public final class UnreadSeries {
  private final boolean mayReadAny;
  private final List<Selector> selectors;

  /** Reads the queries of a cluster. */
  public UnreadSeries(Cluster cluster) {
    selectors =
        cluster.queries().stream()
            .flatMap(query -> QueryFacts.of(query.text()).selectors().stream())
            .toList();
    mayReadAny =
        cluster.discovery().isPresent() || selectors.stream().anyMatch(one -> one.name().isEmpty());
  }

  /** Returns why no query reads a metric, or empty if one may. Every target has {@code up}. */
  public Optional<String> ofMetric(String metric) {
    if (mayReadAny || metric.equals("up") || selectors.stream().anyMatch(one -> one.isOf(metric))) {
      return Optional.empty();
    }
    List<String> read =
        selectors.stream().flatMap(one -> one.name().stream()).distinct().sorted().toList();
    return Optional.of(
        "no query of the rules reads '%s', so this changes nothing%s"
            .formatted(metric, Suggestion.of(metric, read)));
  }

  /**
   * Returns why no query reads a series, or empty if one may. Another value of a label is no
   * mistake, because a test may add a series to show that the queries leave it out. A missing label
   * and a misspelt job are.
   */
  public Optional<String> of(Labels series) {
    List<Optional<Matcher>> missed =
        selectors.stream()
            .filter(selector -> selector.isOf(series.metric()))
            .map(selector ->
                selector.labelMatchers().stream()
                    .filter(one -> isMissedByMistake(one, series))
                    .findFirst())
            .toList();
    if (mayReadAny || missed.isEmpty() || missed.contains(Optional.<Matcher>empty())) {
      return ofMetric(series.metric());
    }
    return missed
        .get(0)
        .map(matcher ->
            "no query of the rules reads %s, so this changes nothing; they select %s"
                .formatted(series, matcher.normalized()));
  }

  private static boolean isMissedByMistake(Matcher matcher, Labels series) {
    String value = series.value(matcher.label());
    return matcher.isEquality()
        && !value.equals(matcher.value())
        && (value.isEmpty()
            || (matcher.fixes("job")
                && Suggestion.nearest(value, List.of(matcher.value())).isPresent()));
  }
}
