package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.time;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.StoredForms;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.export.ExportOptions.Engine;
import java.util.List;
import java.util.Locale;

/**
 * The server that evaluates the rules of one cluster: its limits, and the delay of its results.
 *
 * @param cluster the value of the label {@code cluster}
 * @param options the engine and its groups
 */
record Ruler(String cluster, ExportOptions options) {
  private static final int VICTORIA_MAX_BYTES = 16_384;

  Series series(String metric) {
    return new Series(metric).with("cluster", cluster);
  }

  Series series(String metric, Component component) {
    return series(metric).with(Series.COMPONENT, component.id());
  }

  /** Returns whether each rule sees the results of the earlier rules of the same evaluation. */
  boolean isInOrder() {
    return options.delay().isZero();
  }

  /** Returns a selector of scraped series, with further matchers and those of the export. */
  Promql scraped(String selector, String matchers) {
    return UserQuery.of(UserQuery.of(selector, matchers).text(), options.match()).operand();
  }

  /** Returns a query that also reads native histograms, if the engine has them. */
  String withNativeHistograms(String query) {
    return options.engine() == Engine.VICTORIA
        ? query
        : StoredForms.extend(query, form -> form.kind() == StoredForms.Kind.NATIVE);
  }

  /** Returns a rule, or refuses one that is too long for the engine. */
  RecordingRule rule(Series result, Promql expression) {
    if (options.engine() != Engine.VICTORIA) {
      return new RecordingRule(result, PromqlPrinter.wrapped(expression));
    }
    String line = PromqlPrinter.oneLine(expression);
    int bytes = RuleGroups.bytes(line);
    if (bytes > VICTORIA_MAX_BYTES) {
      throw new NotExportableException(
          String.format(
              Locale.ROOT,
              "its rule has %,d bytes, VictoriaMetrics takes %,d (-search.maxQueryLen); divide it into smaller ones",
              bytes,
              VICTORIA_MAX_BYTES));
    }
    return new RecordingRule(result, line);
  }

  /**
   * Keeps the series that were written lately, with any values. A rule that fails writes nothing,
   * and its last result stays visible for five minutes.
   */
  Promql fresh(Series series) {
    return isInOrder()
        ? NumberSeries.ofThisInstant(series)
        : call("timestamp", series.select())
            .apply(">=", time().apply("-", options.delay().toMillis() / 1000.0));
  }

  /** Returns a sample while this many of the series are fresh. */
  Promql areFresh(Series series, int count) {
    return call("count", fresh(series)).apply(">=", count);
  }

  /** Returns the worst of the ratings with these ids; at least unknown if one is missing or old. */
  Promql worst(Series ratings, String label, List<String> ids) {
    Series all = ratings.with(label, ids);
    Promql current = ids.size() == 1 ? fresh(all) : areFresh(all, ids.size());
    return call("max", all.select().or(RatingValue.of(Rating.UNKNOWN).unless(on(), current)));
  }
}
