package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.List;
import java.util.Set;

/**
 * Refuses a query that reads a histogram in the native form. Scraped text has only the classic
 * form, so the query would find no series however slow the requests are.
 */
final class NativeHistograms {
  private static final String BUCKET = "_bucket";
  private static final Set<String> FUNCTIONS = Set.of("histogram_quantile", "histogram_fraction");

  private NativeHistograms() {}

  /** Returns the compiled query, with a guard if it may read a native histogram. */
  static Node.Vector guard(PromqlExpression query, Node.Vector compiled) {
    List<List<SeriesFilter>> histograms =
        query.all().stream()
            .filter(part -> part instanceof Call call && FUNCTIONS.contains(call.name()))
            .map(call -> call.operands().get(call.operands().size() - 1).selectors())
            .filter(all -> !all.isEmpty() && all.stream().noneMatch(one -> isClassic(one, query)))
            .map(all -> all.stream().map(SeriesFilter::of).toList())
            .toList();
    if (histograms.isEmpty()) {
      return compiled;
    }
    return (evaluation, time) -> {
      if (evaluation.observations().isOfScrapedText()
          && !histograms.stream().allMatch(one -> hasBuckets(one, evaluation, time))) {
        throw new RefusalException(
            Result.Kind.UNSUPPORTED,
            "native histograms need a Prometheus: read the series that end in _bucket, and keep"
                + " their label 'le'");
      }
      return compiled.at(evaluation, time);
    };
  }

  /** A query may read both forms, and join the results with {@code or}. */
  private static boolean isClassic(Selector selector, PromqlExpression query) {
    return selector.names().stream()
        .anyMatch(name ->
            name.contains(BUCKET)
                || query.selectors().stream().anyMatch(other -> other.isOf(name + BUCKET)));
  }

  private static boolean hasBuckets(List<SeriesFilter> filters, Evaluation evaluation, long time) {
    return filters.stream()
        .flatMap(filter -> evaluation.select(filter, time).stream())
        .anyMatch(series -> !series.labels().value(Histogram.BOUND).isEmpty());
  }
}
