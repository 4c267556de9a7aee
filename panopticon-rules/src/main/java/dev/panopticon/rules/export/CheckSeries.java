package dev.panopticon.rules.export;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The series of some checks in one metric.
 *
 * @param selectors one or more, which may overlap
 */
record CheckSeries(List<Series> selectors) {
  /** The labels that identify a check. */
  static final List<String> ID = List.of(Series.COMPONENT, Series.CHECK);

  CheckSeries withVotes(List<String> kinds) {
    return narrowed(series -> series.with(VotesRule.VOTE, kinds));
  }

  CheckSeries narrowed(UnaryOperator<Series> narrow) {
    return new CheckSeries(selectors.stream().map(narrow).toList());
  }

  Promql select() {
    return each(Series::select);
  }

  /** Returns the union of an expression for each selector. */
  Promql each(Function<Series, Promql> read) {
    return Promql.union(selectors.stream().map(read).toList());
  }
}
