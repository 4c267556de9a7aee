package dev.panopticon.core.internal.engine;

/** Computes how the samples of a range change: rates, differences and regressions. */
final class Trends {
  /** A series is taken to reach an end of the range if it comes this many intervals close. */
  private static final double MAX_INTERVALS_TO_END = 1.1;

  private Trends() {}

  static double rate(Window window) {
    return growthPer(seconds(window.end() - window.start()), window);
  }

  static double increase(Window window) {
    return growthPer(1, window);
  }

  /** Returns the growth of a counter, which starts again at 0 whenever it falls. */
  private static double growthPer(double divisor, Window window) {
    double first = window.value(0);
    double growth = last(window) - first;
    for (int i = 1; window.mayFall() && i < window.size(); i++) {
      if (window.value(i) < window.value(i - 1)) {
        growth += window.value(i - 1);
      }
    }
    // A counter is not extrapolated to a time at which it would have been negative.
    double secondsSinceZero =
        growth > 0 && first >= 0
            ? sampledSeconds(window) * (first / growth)
            : Double.POSITIVE_INFINITY;
    // Prometheus divides first, which decides the last bit of a value that is just on a limit.
    return growth * (extrapolation(window, secondsSinceZero) / divisor);
  }

  static double delta(Window window) {
    return (last(window) - window.value(0)) * extrapolation(window, Double.POSITIVE_INFINITY);
  }

  /**
   * Returns the factor that extends a change from the first and last sample to the ends of the
   * range. A series that starts or ends well inside the range is extended by half an interval.
   */
  private static double extrapolation(Window window, double maxSecondsBefore) {
    double sampled = sampledSeconds(window);
    double interval = sampled / (window.size() - 1);
    double before = extension(seconds(window.time(0) - window.start()), interval);
    double after = extension(seconds(window.end() - window.time(window.size() - 1)), interval);
    return (sampled + (maxSecondsBefore < before ? maxSecondsBefore : before) + after) / sampled;
  }

  private static double extension(double secondsToEnd, double interval) {
    return secondsToEnd < interval * MAX_INTERVALS_TO_END ? secondsToEnd : interval / 2;
  }

  /** Returns the rate of a counter between its last two samples. */
  static double instantRate(Window window) {
    int last = window.size() - 1;
    boolean isReset = window.value(last) < window.value(last - 1);
    return (isReset ? window.value(last) : instantDelta(window))
        / seconds(window.time(last) - window.time(last - 1));
  }

  static double instantDelta(Window window) {
    return last(window) - window.value(window.size() - 2);
  }

  static double resets(Window window) {
    int resets = 0;
    for (int i = 1; i < window.size(); i++) {
      resets += window.value(i) < window.value(i - 1) ? 1 : 0;
    }
    return resets;
  }

  static double changes(Window window) {
    int changes = 0;
    for (int i = 1; i < window.size(); i++) {
      double before = window.value(i - 1);
      double after = window.value(i);
      changes += before == after || (Double.isNaN(before) && Double.isNaN(after)) ? 0 : 1;
    }
    return changes;
  }

  /** Returns the slope per second of the line that fits the samples by least squares. */
  static double slope(Window window) {
    double meanSeconds = meanSeconds(window);
    double covariance = 0;
    double variance = 0;
    for (int i = 0; i < window.size(); i++) {
      double distance = seconds(window.time(i) - window.time(0)) - meanSeconds;
      // Measuring from the first value makes the slope of a constant series exactly 0.
      covariance += distance * (window.value(i) - window.value(0));
      variance += distance * distance;
    }
    return Double.isFinite(covariance) ? covariance / variance : Double.NaN;
  }

  /** Returns the value of that line some seconds after a time. */
  static double predict(Window window, long time, double secondsAhead) {
    double slope = slope(window);
    double secondsFromMean = seconds(time - window.time(0)) - meanSeconds(window);
    return Statistics.mean(window) + slope * secondsFromMean + slope * secondsAhead;
  }

  /** Returns the mean time of the samples, in seconds after the first. */
  private static double meanSeconds(Window window) {
    double sum = 0;
    for (int i = 0; i < window.size(); i++) {
      sum += seconds(window.time(i) - window.time(0));
    }
    return sum / window.size();
  }

  static double last(Window window) {
    return window.value(window.size() - 1);
  }

  private static double sampledSeconds(Window window) {
    return seconds(window.time(window.size() - 1) - window.time(0));
  }

  static double seconds(long millis) {
    return millis / 1000.0;
  }
}
