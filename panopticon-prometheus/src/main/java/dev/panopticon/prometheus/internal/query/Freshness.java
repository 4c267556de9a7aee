package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/**
 * Knows whether a server still stores samples. One that has stopped keeps answering with its last
 * samples for five minutes, and the answers do not show their age. Thread-safe.
 */
final class Freshness {
  private static final Query NEWEST = Query.of("max(timestamp(up))");
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private volatile double newestSeconds = Double.NEGATIVE_INFINITY;

  /**
   * Returns whether the server says that it has no sample from the minute before an instant. It is
   * only asked if the newest sample that is known is older than that.
   *
   * @param send sends a query for that instant
   */
  boolean isStale(Instant at, Function<Query, Answer> send) {
    double oldestSeconds = at.minus(MAX_AGE).toEpochMilli() / 1e3;
    if (newestSeconds >= oldestSeconds || !(send.apply(NEWEST) instanceof Answer.Samples answer)) {
      return false;
    }
    double newest =
        answer.samples().stream()
            .mapToDouble(Sample::value)
            .filter(Double::isFinite)
            .max()
            .orElse(Double.NEGATIVE_INFINITY);
    newestSeconds = newest;
    return newest < oldestSeconds;
  }
}
