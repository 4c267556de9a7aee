package dev.panopticon.core.check;

import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlParser;
import java.util.List;

/** Recognizes the queries that only show whether instances are there. */
final class UpQueries {
  private UpQueries() {}

  /**
   * Returns whether a query reads nothing but the current value of {@code up}, or is a {@code group
   * by (instance)}, which shows the same for instances that push their samples. What {@code unless}
   * takes away from them does not matter.
   */
  static boolean isUp(String query) {
    if (!query.contains("up")) { // "group" contains it too
      return false;
    }
    PromqlExpression whole;
    try {
      whole = PromqlParser.parse(query);
    } catch (PromqlException notPromql) {
      return false;
    }
    if (whole instanceof PromqlExpression.Binary filter && filter.operator().equals("unless")) {
      whole = filter.left();
    }
    if (whole instanceof PromqlExpression.Call call && call.name().equals("group")) {
      return call.grouping().filter(by -> by.labels().contains("instance")).isPresent();
    }
    List<PromqlExpression> parts = whole.all();
    return parts.stream().noneMatch(PromqlExpression.Range.class::isInstance)
        && parts.stream()
            .filter(PromqlExpression.Selector.class::isInstance)
            .map(part -> ((PromqlExpression.Selector) part).name().orElse(""))
            .distinct()
            .toList()
            .equals(List.of("up"));
  }
}
