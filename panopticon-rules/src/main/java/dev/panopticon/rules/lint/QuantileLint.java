package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;

/** Finds quantiles of histograms that are NaN without traffic, in checks that do not expect it. */
final class QuantileLint implements CheckLint {

  @Override
  public void inspect(LintedCheck check) {
    if (check.check().idle().isPresent()) {
      return;
    }
    QueryLocation.of(check.loaded()).stream()
        .filter(query -> failsWithoutTraffic(query, check))
        .findFirst()
        .ifPresent(query ->
            check.report(
                Code.QUANTILE_WITHOUT_IDLE,
                query.place(),
                "histogram_quantile is NaN while there are no requests, and the instance then counts as silent; query the request rate too, and add `idle: requests < 0.01`"));
  }

  /** A query that filters NaN out is safe only if its result may be missing. */
  private static boolean failsWithoutTraffic(QueryLocation query, LintedCheck check) {
    if (!QueryFacts.of(query.query().text()).uses("histogram_quantile")) {
      return false;
    }
    boolean mayBeMissing =
        QueryFacts.of(query.query().text()).uses("or")
            || query.input().alternatives().size() > 1
            || (query.isFirst()
                ? check.check().voters().expected() == 0
                : check.check().question().absent().isPresent());
    return !(mayBeMissing
        && QueryFacts.of(query.query().text()).uses("<", "<=", ">", ">=", "==", "and", "unless"));
  }
}
