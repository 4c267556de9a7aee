package dev.panopticon.core.internal.promql;

import java.util.List;
import java.util.stream.Stream;

/** Finds the metrics that a query reads. Label values and comments do not count. */
public final class ReadMetrics {
  private ReadMetrics() {}

  /** Returns the selectors of a query whose metric has this text in its name. */
  public static List<PromqlExpression.Selector> named(String part, String query) {
    if (!query.contains(part)) {
      return List.of(); // spares most queries the parser
    }
    return selectors(query).stream().filter(selector -> isNamed(part, selector)).toList();
  }

  /** Returns the selectors of a query, or none if it is not PromQL. */
  public static List<PromqlExpression.Selector> selectors(String query) {
    return PromqlParser.tryParse(query).map(PromqlExpression::selectors).orElse(List.of());
  }

  /** Returns the matchers of all selectors of a query. */
  public static Stream<PromqlExpression.Matcher> matchers(String query) {
    return selectors(query).stream().flatMap(one -> one.matchers().stream());
  }

  /** Returns the jobs that a query selects by their exact names. */
  public static List<String> jobs(String query) {
    return matchers(query)
        .filter(one -> one.operator().equals("=") && one.unquotedLabel().equals("job"))
        .map(PromqlExpression.Matcher::unquotedValue)
        .filter(job -> !job.isEmpty())
        .distinct()
        .toList();
  }

  private static boolean isNamed(String part, PromqlExpression.Selector selector) {
    return selector.name().orElse("").contains(part)
        || selector.matchers().stream()
            .anyMatch(
                one ->
                    one.unquotedLabel().equals("__name__") && one.unquotedValue().contains(part));
  }
}
