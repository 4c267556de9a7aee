package dev.panopticon.core.internal.promql;

import java.util.List;

/** Recognizes the queries that only show whether instances are there. */
public final class UpQueries {
  private UpQueries() {}

  /**
   * Returns whether a query reads nothing but the current value of {@code up}, or is a {@code group
   * by (instance)}, which shows the same for instances that push their samples. What {@code unless}
   * takes away from them does not matter.
   */
  public static boolean isUp(String query) {
    if (!query.contains("up")) { // "group" contains it too
      return false;
    }
    if (ReadMetrics.only("up", ExcusedTargets.withoutAnyExcuse(query)).isPresent()) {
      return true;
    }
    PromqlExpression whole = PromqlParser.tryParse(query).orElse(null);
    if (whole == null) {
      return false;
    }
    if (whole instanceof PromqlExpression.Binary filter && filter.operator().equals("unless")) {
      whole = filter.left();
    }
    if (whole instanceof PromqlExpression.Call call && call.name().equals("group")) {
      return call.grouping().filter(by -> by.labels().contains("instance")).isPresent();
    }
    return whole.all().stream().noneMatch(PromqlExpression.Range.class::isInstance)
        && whole.selectors().stream()
            .map(selector -> selector.name().orElse(""))
            .distinct()
            .toList()
            .equals(List.of("up"));
  }
}
