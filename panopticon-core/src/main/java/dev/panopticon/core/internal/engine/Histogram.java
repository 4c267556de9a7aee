package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.text.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The buckets of one classic histogram. Observations are taken to be even within a bucket. */
final class Histogram {
  static final String BOUND = "le";

  /** Counts that differ by less than this share differ only by rounding. */
  private static final double TOLERANCE = 1e-12;

  /** The upper bounds in ascending order, and the number of observations up to each. */
  private final double[] bounds;

  private final double[] counts;
  private final int last;

  private Histogram(Map<Double, Double> sortedBuckets) {
    this.bounds = sortedBuckets.keySet().stream().mapToDouble(Double::doubleValue).toArray();
    this.counts = sortedBuckets.values().stream().mapToDouble(Double::doubleValue).toArray();
    this.last = bounds.length - 1;
  }

  /** Computes a number for each histogram. Series without a numeric {@code le} are ignored. */
  static List<Element> each(List<Element> buckets, ToDoubleFunction<Histogram> function) {
    Map<LabelSet, Map<Double, Double>> histograms = new LinkedHashMap<>();
    for (Element bucket : buckets) {
      Double bound = Numbers.parse(bucket.labels().value(BOUND));
      if (bound != null) {
        // One bound can have several spellings, such as 1 and 1.0. Adding 0 turns -0 into 0.
        histograms
            .computeIfAbsent(bucket.labels().with(BOUND, ""), _ -> new TreeMap<>())
            .merge(bound + 0.0, bucket.value(), Double::sum);
      }
    }
    List<Element> results = new ArrayList<>();
    histograms.forEach((labels, own) ->
        results.add(new Element(labels, function.applyAsDouble(new Histogram(own)))));
    return Vectors.withoutNames(results);
  }

  /** Returns the value below which this share of the observations lies. */
  double quantile(double quantile) {
    if (!Statistics.isQuantile(quantile)) {
      return Statistics.beyondQuantiles(quantile);
    }
    double[] rising = risingCounts();
    if (last == 0 || bounds[last] != Double.POSITIVE_INFINITY || rising[last] == 0) {
      return Double.NaN;
    }
    double rank = quantile * rising[last];
    int bucket = 0;
    while (bucket < last && !(rising[bucket] >= rank)) {
      bucket++;
    }
    if (bucket == last) {
      return bounds[last - 1];
    }
    if (bucket == 0) {
      return bounds[0] <= 0 ? bounds[0] : bounds[0] * (rank / rising[0]);
    }
    double share = (rank - rising[bucket - 1]) / (rising[bucket] - rising[bucket - 1]);
    return bounds[bucket - 1] + (bounds[bucket] - bounds[bucket - 1]) * share;
  }

  /** Returns the counts without falls, and without rises that are only rounding errors. */
  private double[] risingCounts() {
    double[] rising = counts.clone();
    for (int i = 1; i <= last; i++) {
      double rise = rising[i] - rising[i - 1];
      if (rise < TOLERANCE * (Math.abs(rising[i]) + Math.abs(rising[i - 1]))) {
        rising[i] = rising[i - 1];
      }
    }
    return rising;
  }

  /** Returns the share of the observations that lie between two values. */
  double fraction(double lower, double upper) {
    if (bounds[last] != Double.POSITIVE_INFINITY
        || counts[last] == 0
        || Double.isNaN(lower)
        || Double.isNaN(upper)) {
      return Double.NaN;
    }
    return lower >= upper ? 0 : (countUpTo(upper) - countUpTo(lower)) / counts[last];
  }

  private double countUpTo(double value) {
    // The first bucket starts at 0, unless that is not below its upper bound.
    double start = bounds[0] > 0 ? 0 : Double.NEGATIVE_INFINITY;
    double before = 0;
    for (int i = 0; i <= last; i++) {
      if (value <= start) {
        return Math.min(before, counts[last]);
      }
      if (value < bounds[i]) {
        double share = Double.isInfinite(start) ? 1 : (value - start) / (bounds[i] - start);
        return Math.min(before + (counts[i] - before) * share, counts[last]);
      }
      start = bounds[i];
      before = counts[i];
    }
    return counts[last];
  }
}
