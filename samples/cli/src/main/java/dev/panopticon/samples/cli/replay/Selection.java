package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Selector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The series that one selector of a check reads.
 *
 * @param byLabel its matchers for each label, because an alert has only some of the labels
 */
record Selection(Map<String, Selector> byLabel) {
  private static final String METRIC = "series";

  /** Returns the selections in the queries of some checks. */
  static List<Selection> of(Stream<Check> checks) {
    return checks
        .flatMap(check -> check.queries().stream())
        .flatMap(query -> QueryFacts.of(query.text()).selectors().stream())
        .map(Selection::matchersByLabel)
        .distinct()
        .flatMap(matchers -> parse(matchers).stream())
        .toList();
  }

  /** Returns whether it accepts only certain values of a label, unlike {@code =~".+"}. */
  boolean names(String label) {
    Selector values = byLabel.get(label);
    return values != null && !values.matches(Labels.of(METRIC, label, "any other value"));
  }

  /** Returns whether none of these labels contradicts it. */
  boolean allows(Labels labels) {
    Labels series = labels.with(Labels.NAME, METRIC);
    return byLabel.entrySet().stream()
        .allMatch(one -> labels.value(one.getKey()).isEmpty() || one.getValue().matches(series));
  }

  private static Map<String, String> matchersByLabel(PromqlExpression.Selector selector) {
    return selector.labelMatchers().stream()
        .collect(
            Collectors.groupingBy(
                Matcher::label, Collectors.mapping(Matcher::text, Collectors.joining(","))));
  }

  private static Optional<Selection> parse(Map<String, String> matchers) {
    try {
      Map<String, Selector> byLabel = new HashMap<>();
      matchers.forEach(
          (label, text) -> byLabel.put(label, Selector.parse(METRIC + "{" + text + "}")));
      return Optional.of(new Selection(byLabel));
    } catch (IllegalArgumentException otherDialect) {
      return Optional.empty();
    }
  }
}
