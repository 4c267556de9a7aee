package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The rule for steady traffic that stops. Requests are expected if they were steady at this time
 * yesterday or, without samples of yesterday, in the last hours. The fault lasts until they return.
 *
 * <p>The usual rate is the lowest of the hour around this time yesterday, or else the highest that
 * lasted half an hour within the last three hours. Traffic has stopped if it is below 2 % of that.
 * A service is busy if both its usual rate and that of the quietest tenth of a day reach {@code
 * criticalFrom}. Less than a quarter of the lower one is then critical.
 *
 * <p>With a limit of 0, requests are always expected. A counter that stands still has then stopped,
 * whatever its past was.
 *
 * @param limits the healthy limit is the number of requests a second from which traffic is steady
 * @param criticalFrom the requests a second in its quietest hours from which a service is busy, so
 *     that losing most of them is critical
 */
public record SteadyRule(Duration window, Limits limits, double criticalFrom)
    implements TrafficRule {
  /** The name of the query for the expected requests a second. */
  public static final String USUAL = "usual";

  /** The name of the query for the steady requests a second of the last hours. */
  public static final String EARLIER = "earlier";

  /** The name of the query that is 1 if traffic was not steady at this time a week ago. */
  public static final String QUIET_LAST_WEEK = "quiet_last_week";

  /** The name of the optional query for voters that are meant to get no requests. */
  public static final String UNLESS = "unless";

  /** The name of the optional query for the requests a second in the last day's quietest hours. */
  public static final String QUIETEST = "quietest";

  /** The inputs that read earlier hours or days. */
  public static final Set<String> ABOUT_THE_PAST =
      Set.of(USUAL, EARLIER, QUIET_LAST_WEEK, QUIETEST);

  /** Traffic has collapsed below this share of both the usual and the quietest. */
  public static final double COLLAPSED = 0.25;

  /** Traffic has stopped below this share of the usual. Health checks may still arrive. */
  public static final double STOPPED = 0.02;

  /** Health checks alone hardly reach half of this many requests a second. */
  private static final double BUSY = 2;

  @Override
  public Rating rate(Numbers numbers) {
    double usual = numbers.get(USUAL);
    boolean isDayOff = numbers.get(EARLIER) < limits.healthy() && numbers.get(QUIET_LAST_WEEK) > 0;
    boolean isExpected = usual >= limits.healthy() && !isDayOff && !(numbers.get(UNLESS) > 0);
    double floor = Math.min(usual, numbers.get(QUIETEST));
    if (isExpected && floor >= criticalFrom && value(numbers) < COLLAPSED * floor) {
      return Rating.CRITICAL;
    }
    boolean hasStopped = value(numbers) < STOPPED * usual || standsStill(numbers);
    return isExpected && hasStopped ? limits.otherwise() : Rating.HEALTHY;
  }

  /** A counter without series does not stand still: it may have another name. */
  private boolean standsStill(Numbers numbers) {
    return limits.healthy() == 0
        && numbers.has(Window.recent(window).name(Window.REQUESTS))
        && hasNoRequests(numbers);
  }

  @Override
  public Rating next(Rating last, Numbers numbers) {
    double usual = Math.max(numbers.get(USUAL), numbers.get(EARLIER));
    // A long loss becomes the quietest time of its day, so that cannot show a recovery.
    boolean isStillLow =
        last == Rating.CRITICAL
            && criticalFrom > 0
            && value(numbers) < COLLAPSED * numbers.get(USUAL);
    boolean hasEnded = (value(numbers) > STOPPED * usual && !isStillLow) || numbers.get(UNLESS) > 0;
    return hasEnded || isAsUsual(numbers) ? rate(numbers) : Rating.worst(last, rate(numbers));
  }

  /** Half of the usual traffic of a busy service is no loss, however high it was some hours ago. */
  private boolean isAsUsual(Numbers numbers) {
    return numbers.get(USUAL) >= BUSY && value(numbers) >= numbers.get(USUAL) / 2;
  }

  /**
   * Returns whether a shorter window has so many requests that they would be no loss. If it has far
   * more than the window of this rule, the two contradict each other and show nothing.
   *
   * @param values the results of a voter's queries, by name
   * @param requests the number of its requests in the shorter window
   */
  public boolean hasResumed(Map<String, Double> values, double requests, Duration shorter) {
    double perSecond = Window.recent(shorter).perSecond(requests);
    return perSecond > COLLAPSED * values.getOrDefault(USUAL, Double.POSITIVE_INFINITY)
        && requests <= 2 * values.getOrDefault(Window.recent(window).name(Window.REQUESTS), 0.0);
  }

  /**
   * Reads the past only where it can change the rating. The exact usual rate is needed when traffic
   * is below half of its upper bound. The last hours are needed below half of the usual rate, or if
   * that rate is below {@link #BUSY}. Last week and the quietest hours are needed only below {@link
   * #COLLAPSED} of the usual rate.
   */
  @Override
  public Need need(String name, Numbers numbers) {
    if (numbers.get(UNLESS) > 0) {
      return Need.NOTHING;
    }
    double usual = numbers.get(USUAL);
    boolean isNeeded =
        switch (name) {
          case USUAL -> !numbers.has(USUAL) || value(numbers) < usual / 2;
          case EARLIER -> !isAsUsual(numbers);
          case QUIET_LAST_WEEK -> value(numbers) < COLLAPSED * usual;
          case QUIETEST -> value(numbers) < COLLAPSED * usual && usual >= criticalFrom;
          case UNLESS -> !next(Rating.CRITICAL, numbers).isHealthy();
          default -> true;
        };
    if (!isNeeded) {
      return Need.NOTHING;
    }
    // Without a new fault, an excuse can only end an old one.
    return name.equals(UNLESS) && rate(numbers).isHealthy()
        ? Need.EARLIER_RESULT
        : Need.CURRENT_RESULT;
  }

  /** Returns whether no result of the other queries about the past could show a new loss. */
  public boolean excludesLoss(Numbers numbers) {
    double usual = numbers.get(USUAL);
    return numbers.get(UNLESS) > 0
        || (numbers.has(USUAL)
            && !standsStill(numbers)
            && (usual < limits.healthy() || value(numbers) >= COLLAPSED * usual));
  }

  @Override
  public boolean hasNoRequests(Numbers numbers) {
    return value(numbers) == 0;
  }

  @Override
  public double value(Numbers numbers) {
    Window recent = Window.recent(window);
    return recent.perSecond(recent.requests(numbers));
  }

  @Override
  public String describe(Rating rating, Numbers numbers) {
    String now =
        (hasNoRequests(numbers)
                ? "no request"
                : Digits.rounded(value(numbers)) + " requests a second")
            + " "
            + Window.recent(window).words();
    if (rating.isHealthy()) {
      return now;
    }
    if (standsStill(numbers) && numbers.get(USUAL) == 0) {
      return now;
    }
    return rate(numbers).isHealthy()
        ? now + ", since steady traffic stopped"
        : "%s, instead of %s a second".formatted(now, Digits.rounded(numbers.get(USUAL)));
  }

  @Override
  public String requirement(double limit) {
    return limit == 0
        ? "requests"
        : "requests, if at least %s a second are usual".formatted(Digits.exact(limit, 0));
  }
}
