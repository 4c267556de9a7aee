package dev.panopticon.samples.lab;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.sample.Query;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A series that a selector in a query of the packs selects. */
record PackSeries(String name, Map<String, String> labels) {
  private static final Map<String, String> TARGET = Map.of("job", "any", "instance", "one:80");

  /** Values for the patterns that are more than a list of alternatives. */
  private static final List<String> EXAMPLES =
      List.of("500", "2xx", "push", "api_traces", "api_v1_query", "loki_api_v1_query");

  /** Returns one series for each selector for which one is known, without the label {@code le}. */
  static List<PackSeries> of(Collection<Query> queries) {
    return queries.stream()
        .flatMap(query -> ParsedQuery.parse(query.text()).root().all().stream())
        .filter(Selector.class::isInstance)
        .map(Selector.class::cast)
        .flatMap(PackSeries::of)
        .distinct()
        .toList();
  }

  private static Stream<PackSeries> of(Selector selector) {
    Map<String, String> labels = new TreeMap<>();
    for (Matcher matcher : selector.matchers()) {
      String value = matcher.value();
      switch (matcher.operator()) {
        case EQUAL -> labels.put(matcher.label(), value);
        case MATCHES ->
            labels.merge(
                matcher.label(), example(value), (old, other) -> old.matches(value) ? old : other);
        case NOT_EQUAL ->
            labels.putIfAbsent(matcher.label(), TARGET.getOrDefault(matcher.label(), "other"));
        default -> {}
      }
    }
    TARGET.forEach(labels::putIfAbsent);
    labels.remove("le");
    labels.values().removeIf(String::isEmpty);
    return selector.metric().map(name -> new PackSeries(name, labels)).stream();
  }

  private static String example(String pattern) {
    return Stream.concat(Stream.of(pattern.split("[|()]")), EXAMPLES.stream())
        .filter(value -> !value.isEmpty() && !value.contains(".") && value.matches(pattern))
        .findFirst()
        .orElse("");
  }

  PackSeries with(String label, String value) {
    Map<String, String> more = new TreeMap<>(labels);
    more.put(label, value);
    return new PackSeries(name, more);
  }
}
