package dev.panopticon.core.traffic;

import dev.panopticon.core.rating.Rating;
import java.time.Duration;

/**
 * The rule for steady traffic that stops. Requests are expected if they were steady at this time
 * yesterday or, without samples of yesterday, in the last hours. The fault lasts until they return.
 *
 * @param limits the healthy limit is the number of requests a second from which traffic is steady
 */
public record SteadyRule(Duration window, Limits limits) implements TrafficRule {
  /** The name of the query for the expected requests a second. */
  public static final String USUAL = "usual";

  /** The name of the query for the steady requests a second of the last hours. */
  public static final String EARLIER = "earlier";

  /** The name of the query that is 1 if traffic was not steady at this time a week ago. */
  public static final String QUIET_LAST_WEEK = "quiet_last_week";

  /** The name of the optional query for voters that are meant to get no requests. */
  public static final String UNLESS = "unless";

  /** Traffic has stopped below this share of the usual. Health checks may still arrive. */
  public static final double STOPPED = 0.02;

  @Override
  public Rating rate(Numbers numbers) {
    double usual = numbers.get(USUAL);
    boolean isDayOff = numbers.get(EARLIER) < limits.healthy() && numbers.get(QUIET_LAST_WEEK) > 0;
    boolean isExpected = usual >= limits.healthy() && !isDayOff && !(numbers.get(UNLESS) > 0);
    return isExpected && value(numbers) < STOPPED * usual ? limits.otherwise() : Rating.HEALTHY;
  }

  @Override
  public Rating next(Rating last, Numbers numbers) {
    double usual = Math.max(numbers.get(USUAL), numbers.get(EARLIER));
    boolean hasEnded = value(numbers) > STOPPED * usual || numbers.get(UNLESS) > 0;
    return hasEnded ? rate(numbers) : Rating.worst(last, rate(numbers));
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
    return rate(numbers).isHealthy()
        ? now + ", since steady traffic stopped"
        : "%s, instead of %s a second".formatted(now, Digits.rounded(numbers.get(USUAL)));
  }

  @Override
  public String requirement(double limit) {
    return "requests, if at least %s a second are usual".formatted(Digits.exact(limit, 0));
  }
}
