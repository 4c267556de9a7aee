package dev.panopticon.core.internal.traffic;

import static dev.panopticon.core.internal.traffic.Window.MEDIUM;

import dev.panopticon.core.internal.text.Numbers;
import dev.panopticon.core.rating.Rating;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for latency. It rates the mean, which needs no buckets: many services lack them, or end
 * them at one second. The short window decides if it has 5 requests. Otherwise the last five
 * minutes do, if they have 20. Only new requests change a rating.
 *
 * @param limits mean durations in seconds
 * @param outliers the share of the requests that may take any time, if a bucket shows the others to
 *     be quick
 * @param criticalFrom the mean in seconds from which a service that was quick is critical, or 0
 */
public record LatencyRule(Duration window, Limits limits, double outliers, double criticalFrom)
    implements TrafficRule {
  /** The number of requests from which the short window decides. */
  public static final int FEW = 5;

  /** The name of the optional count of requests that are within the healthy limit. */
  public static final String QUICK = "quick";

  /** One slow request is always an outlier. Prometheus may extrapolate it to this many. */
  public static final double ONE_REQUEST = 1.6;

  /** A stalled service takes this many times as long as its limit allows, and as it did before. */
  private static final int STALLED = 10;

  /** The share of the requests from which those that hang are an outage, although others work. */
  private static final double HANGING = 0.2;

  private static final double NEARLY_ALWAYS = 0.9;

  @Override
  public Rating rate(Numbers numbers) {
    return isStalled(numbers) && wasQuick(numbers) ? Rating.CRITICAL : byLimits(numbers);
  }

  /** Returns whether many of the latest requests take so long that users give up. */
  public boolean isStalled(Numbers numbers) {
    Window recent = Window.recent(window);
    double requests = recent.requests(numbers);
    return criticalFrom > 0
        && requests > 0
        && (areMostStalled(recent, numbers) || doSomeHang(recent, numbers));
  }

  private boolean areMostStalled(Window in, Numbers numbers) {
    return in.seconds(numbers) >= stalledFrom() * in.requests(numbers)
        && numbers.get(in.name(QUICK)) < in.requests(numbers) / 2;
  }

  /** No client waits for minutes, so requests that last longer are streams that end together. */
  private boolean doSomeHang(Window in, Numbers numbers) {
    double slow = in.requests(numbers) - numbers.get(in.name(QUICK));
    return slow >= Math.max(FEW, HANGING * in.requests(numbers))
        && in.seconds(numbers) >= stalledFrom() * slow
        && in.seconds(numbers) <= MEDIUM.length().toSeconds() * slow;
  }

  /** Returns the mean in seconds from which users give up. */
  public double stalledFrom() {
    return Math.max(criticalFrom, STALLED * limits.healthy());
  }

  /**
   * Returns whether a mean is a stall, because the service was nearly always quick before it became
   * slow.
   *
   * @param earlier the means at regular times up to now, oldest first
   */
  public boolean isStallAfter(List<Double> earlier, double mean) {
    List<Boolean> wasQuick = earlier.stream().map(one -> STALLED * one <= mean).toList();
    int quick = Collections.frequency(wasQuick, true);
    int beforeTheRise = wasQuick.lastIndexOf(true) + 1;
    return mean >= HANGING * stalledFrom() && quick >= 2 && quick >= NEARLY_ALWAYS * beforeTheRise;
  }

  /** Compares with the minutes before the short window. Reports and long polls are always slow. */
  private boolean wasQuick(Numbers numbers) {
    Window recent = Window.recent(window);
    double requests = MEDIUM.requests(numbers) - recent.requests(numbers);
    double seconds = MEDIUM.seconds(numbers) - recent.seconds(numbers);
    return recent.requests(numbers) >= FEW
        && requests >= Window.ENOUGH
        && STALLED * seconds <= value(numbers) * requests;
  }

  private Rating byLimits(Numbers numbers) {
    Window in = latest(numbers);
    return in.equals(MEDIUM) && !MEDIUM.hasEnough(numbers) ? Rating.HEALTHY : rate(in, numbers);
  }

  private Rating rate(Window in, Numbers numbers) {
    Window recent = Window.recent(window);
    double quick = numbers.get(recent.name(QUICK));
    double requests = recent.requests(numbers);
    if (quick >= FEW && (quick + ONE_REQUEST >= requests || quick >= (1 - outliers) * requests)) {
      return Rating.HEALTHY;
    }
    return limits.rate(limit -> in.seconds(numbers) > limit * in.requests(numbers));
  }

  private Window latest(Numbers numbers) {
    Window recent = Window.recent(window);
    return recent.requests(numbers) >= FEW ? recent : MEDIUM;
  }

  /**
   * Returns whether a mean is at least twice that of the last five minutes.
   *
   * @param values the results of a voter's queries, by name
   */
  public static boolean hasJustDoubled(double mean, Map<String, Double> values) {
    double requests = values.getOrDefault(MEDIUM.name(Window.REQUESTS), 0.0);
    double seconds = values.getOrDefault(MEDIUM.name(Window.SECONDS), 0.0);
    return seconds > 0 && mean * requests >= 2 * seconds;
  }

  /** Returns the largest of the usual bounds of buckets that is within a limit. */
  public static Optional<BigDecimal> boundWithin(double seconds) {
    return Stream.of("10", "5", "1", "0.5", "0.1")
        .map(BigDecimal::new)
        .filter(bound -> bound.doubleValue() <= seconds)
        .findFirst();
  }

  @Override
  public Rating next(Rating last, Numbers numbers) {
    if (hasNoRequests(numbers)) {
      return last;
    }
    if (isStalled(numbers) && (last == Rating.CRITICAL || wasQuick(numbers))) {
      return Rating.CRITICAL;
    }
    Window newest = Window.newest(window, numbers);
    Rating ofNew = rate(newest, numbers);
    Rating proved = rate(numbers);
    if (proved.isWorseThan(last)) {
      return Rating.worst(last, Rating.best(proved, ofNew));
    }
    // If only the long window has series, its quick answers are from before the counter went.
    return newest.equals(Window.LONG)
        ? last
        : Rating.best(last, Rating.worst(rate(latest(numbers), numbers), ofNew));
  }

  @Override
  public Need need(String name, Numbers numbers) {
    return Window.recent(window).hasEnough(numbers)
            && numbers.has(MEDIUM.name(Window.REQUESTS))
            && !isStalled(numbers)
        ? Need.EARLIER_RESULT
        : Need.CURRENT_RESULT;
  }

  @Override
  public double value(Numbers numbers) {
    Window in = latest(numbers);
    return in.requests(numbers) > 0 ? in.seconds(numbers) / in.requests(numbers) : 0;
  }

  @Override
  public String describe(Rating rating, Numbers numbers) {
    Window in = latest(numbers);
    if (in.requests(numbers) == 0) {
      return rating.isHealthy()
          ? "no request " + in.words()
          : "requests were slow, and none has come since";
    }
    return "requests take %s s on average (%s %s)"
        .formatted(Digits.rounded(value(numbers)), Digits.count(in.requests(numbers)), in.words());
  }

  @Override
  public String requirement(double limit) {
    return "at most %s s on average".formatted(Digits.exact(limit, 0));
  }
}
