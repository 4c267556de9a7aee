package dev.panopticon.core.internal.engine;

import java.util.Arrays;

/** The statistics that aggregations and the functions over time share. */
final class Statistics {
  private Statistics() {}

  static double sum(Values values) {
    return scaledSum(values, 1);
  }

  static double mean(Values values) {
    double sum = sum(values);
    // The mean of large numbers can be finite although their sum overflows.
    return Double.isFinite(sum) ? sum / values.size() : scaledSum(values, values.size());
  }

  /** Adds with Neumaier's compensation, so that small values are not lost beside large ones. */
  private static double scaledSum(Values values, double divisor) {
    double sum = 0;
    double lost = 0;
    for (int i = 0; i < values.size(); i++) {
      double value = values.value(i) / divisor;
      double next = sum + value;
      lost += Math.abs(sum) >= Math.abs(value) ? (sum - next) + value : (value - next) + sum;
      sum = next;
    }
    return Double.isFinite(sum) ? sum + lost : sum;
  }

  /** Returns the smallest value, which is NaN only if all are. */
  static double min(Values values) {
    double min = values.value(0);
    for (int i = 1; i < values.size(); i++) {
      min = values.value(i) < min || Double.isNaN(min) ? values.value(i) : min;
    }
    return min;
  }

  /** Returns the largest value, which is NaN only if all are. */
  static double max(Values values) {
    double max = values.value(0);
    for (int i = 1; i < values.size(); i++) {
      max = values.value(i) > max || Double.isNaN(max) ? values.value(i) : max;
    }
    return max;
  }

  /** Returns the population variance, by Welford's method. */
  static double variance(Values values) {
    double mean = 0;
    double squares = 0;
    for (int i = 0; i < values.size(); i++) {
      double distance = values.value(i) - mean;
      mean += distance / (i + 1);
      squares += distance * (values.value(i) - mean);
    }
    return squares / values.size();
  }

  static double standardDeviation(Values values) {
    return Math.sqrt(variance(values));
  }

  /** Interpolates between the two nearest values. NaN counts as the smallest value. */
  static double quantile(double quantile, Values values) {
    if (!isQuantile(quantile)) {
      return beyondQuantiles(quantile);
    }
    // Java sorts NaN last, so the values are negated and read from the end.
    double[] negated = new double[values.size()];
    Arrays.setAll(negated, i -> -values.value(i));
    Arrays.sort(negated);
    int last = negated.length - 1;
    double rank = quantile * last;
    int below = (int) rank;
    int above = Math.min(below + 1, last);
    double weight = rank - below;
    return -negated[last - below] * (1 - weight) + -negated[last - above] * weight;
  }

  static boolean isQuantile(double quantile) {
    return quantile >= 0 && quantile <= 1;
  }

  /** Returns the result for a quantile that is not between 0 and 1: -Inf, +Inf or NaN. */
  static double beyondQuantiles(double quantile) {
    return quantile * Double.POSITIVE_INFINITY;
  }
}
