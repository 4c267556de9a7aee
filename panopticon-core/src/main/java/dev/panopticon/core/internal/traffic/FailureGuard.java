package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Keeps a check on failed requests from being healthy if it could not see a failure.
 *
 * @param probe the query that compares the conditions with the labels of the counter
 * @param impossibility the reason why no label value at all can meet a condition
 * @param failures the query for the failures in the longest window
 */
public record FailureGuard(
    FailedSeries series, Optional<Query> probe, Optional<String> impossibility, Query failures) {

  /** Returns the guard of a check that counts these series with this query. */
  public static FailureGuard of(FailedSeries series, Query failures) {
    return new FailureGuard(series, series.probe(), series.impossibility(), failures);
  }

  /** Returns why the check cannot see failures. A check that does see some is rated by them. */
  public Optional<String> objection(Snapshot snapshot) {
    return impossibility
        .or(() ->
            probe.filter(query -> isPositive(snapshot.answer(query))).map(query -> series.misfit()))
        .filter(reason -> !isPositive(snapshot.answer(failures)));
  }

  private static boolean isPositive(Answer answer) {
    return answer instanceof Answer.Samples all
        && all.samples().stream().anyMatch(sample -> sample.value() > 0);
  }

  /** Returns a copy with a change to the label values in all its queries. */
  public FailureGuard mapQueries(UnaryOperator<String> change) {
    return new FailureGuard(
        new FailedSeries(
            series.selections().stream()
                .map(one ->
                    new FailedSeries.Selection(change.apply(one.counter()), one.conditions()))
                .toList()),
        probe.map(one -> Query.of(change.apply(one.text()))),
        impossibility,
        Query.of(change.apply(failures.text())));
  }
}
