package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Series that show what a workload is, such as a counter of requests or a metric of Redis.
 *
 * @param selectors any of these is enough
 */
public record Sign(List<String> selectors) {

  /** Returns the sign that consists of the selectors in a query. */
  public static Sign of(String query) {
    return new Sign(
        QueryFacts.of(query).parsed().stream()
            .flatMap(parsed -> parsed.selectorTexts().stream())
            .distinct()
            .toList());
  }

  /** Returns a sign for each selector, if there are several. */
  public List<Sign> alternatives() {
    return selectors.size() < 2
        ? List.of()
        : selectors.stream().map(one -> new Sign(List.of(one))).toList();
  }

  /** Returns the name of the first metric in a query, or an empty string. */
  public static String metric(String query) {
    return QueryFacts.of(query).selectors().stream()
        .findFirst()
        .flatMap(PromqlExpression.Selector::name)
        .orElse("");
  }

  /** Returns the query for the combinations of some labels that its series have now. */
  Query grouped(List<String> labels) {
    return grouped(labels, UnaryOperator.identity());
  }

  Query grouped(List<String> labels, UnaryOperator<String> around) {
    return Query.of(
        selectors.stream()
            .map(around)
            .map(one -> "group by (%s) (%s)".formatted(Names.labels(labels), one))
            .collect(Collectors.joining(" or ")));
  }

  /** Returns this sign within a part of a site. */
  public Sign within(List<LabelMatcher> where) {
    return new Sign(selectors.stream().map(one -> ParsedQuery.addMatchers(where, one)).toList());
  }
}
