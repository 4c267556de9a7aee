package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The labels that remain after the outermost aggregation of a PromQL query.
 *
 * <p>Functions such as {@code absent()}, which make a sample of their own, count as aggregations.
 *
 * @param keeps whether the query keeps the labels ({@code by}), or drops them ({@code without})
 * @param labels the labels in the clause
 * @param maker the function that makes the sample, if any
 */
record Aggregation(boolean keeps, List<String> labels, Optional<String> maker) {
  /** Their samples have the labels that the selector says are equal to something, if any. */
  private static final Set<String> MAKERS = Set.of("absent", "absent_over_time", "vector");

  /** Copies the labels. */
  Aggregation {
    labels = List.copyOf(labels);
  }

  /** Returns the aggregation, or nothing where the query is anything else. */
  static Optional<Aggregation> of(String query) {
    return QueryFacts.of(query).tree().orElse(null) instanceof Call call
        ? of(call)
        : Optional.empty();
  }

  static Optional<Aggregation> of(Call call) {
    if (MAKERS.contains(call.name())) {
      return Optional.of(
          new Aggregation(true, equalLabels(call).toList(), Optional.of(call.name())));
    }
    if (!call.isAggregation()) {
      return Optional.empty();
    }
    Grouping named = call.grouping().orElse(new Grouping("by", List.of()));
    boolean keeps = !named.keyword().equalsIgnoreCase("without");
    return Optional.of(new Aggregation(keeps, named.labels(), Optional.empty()));
  }

  private static Stream<String> equalLabels(Call call) {
    return call.selectors().stream()
        .flatMap(selector -> selector.matchers().stream())
        .filter(matcher -> matcher.isEquality())
        .map(matcher -> matcher.label());
  }

  /** Returns whether its only sample has no labels. */
  boolean isTotal() {
    return keeps && labels.isEmpty();
  }

  /** Returns whether its samples may have a label. */
  boolean has(String label) {
    return labels.contains(label) == keeps;
  }
}
