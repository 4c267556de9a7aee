package dev.panopticon.core.internal.promql;

import java.util.List;

/** Finds the metrics that a query reads. Label values and comments do not count. */
public final class ReadMetrics {
  private ReadMetrics() {}

  /** Returns the selectors of a query whose metric has this text in its name. */
  public static List<PromqlExpression.Selector> named(String part, String query) {
    if (!query.contains(part)) {
      return List.of(); // spares most queries the parser
    }
    return PromqlParser.tryParse(query).stream()
        .flatMap(whole -> whole.selectors().stream())
        .filter(selector -> isNamed(part, selector))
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
