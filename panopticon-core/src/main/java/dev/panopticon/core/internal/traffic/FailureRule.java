package dev.panopticon.core.internal.traffic;

import static dev.panopticon.core.internal.traffic.Window.LONG;
import static dev.panopticon.core.internal.traffic.Window.MEDIUM;

import dev.panopticon.core.internal.text.Numbers;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rule for failed requests.
 *
 * <ol>
 *   <li>The short window decides. A longer one counts too, unless a shorter one has enough requests
 *       to contradict it. So five minutes count unless the short window has 20 requests and meets
 *       the limit, and thirty count if five have fewer than 20.
 *   <li>A limit is exceeded when chance cannot explain the failures. They must be two standard
 *       deviations above what the limit allows, plus two or three requests.
 *   <li>A rating gets worse only with a new failure, and better only with a new success. To get
 *       better, the latest 20 or more requests must meet the limit. A worse rating does not take
 *       effect while the failures are dying away.
 * </ol>
 *
 * @param limits shares of failed requests, from 0 to 1
 * @param criticalFrom the failures in half an hour below which those among successes only warn
 * @param successesProveWork false if the counter includes probes, or has failures of other kinds
 */
public record FailureRule(
    Duration window, Limits limits, boolean successesProveWork, double criticalFrom)
    implements TrafficRule {
  /** The name of the query for the failures a second between the last two scrapes. */
  public static final String FAILING = "failing";

  /** The name of the optional query for voters whose failures are retried. */
  public static final String RETRIED = "retried";

  /** The standard deviations by which failures must exceed the number that a limit allows. */
  public static final int DEVIATIONS = 2;

  /** The failures that are tolerated in addition, which matters when there are few requests. */
  public static final int TOLERATED = 2;

  /** The same in the short window, in which Prometheus extrapolates counts by up to a half. */
  public static final int TOLERATED_RECENTLY = 3;

  /** A count below this is a rounding error, and no request. */
  public static final double NOTHING = 0.001;

  /** A margin for extrapolated counts: half a request, or half of the usual pace. */
  public static final double HALF = 0.5;

  /** The share of the usual requests that must succeed to prove that a service works. */
  private static final double FAIR_SHARE = 0.25;

  /** Failures are fading if the last scrape has none, or this many standard deviations fewer. */
  private static final double FADING = 1.5;

  private static final int SCRAPES_PER_WINDOW = 3;

  /** A run of successes ends a fault if it is this long, and chance gives it this rarely. */
  private static final int MIN_SUCCESSES = 5;

  /** The same length for a run in the short window. */
  private static final int MIN_RECENT_SUCCESSES = Window.ENOUGH / 2;

  /** The most that one request counts for in the short window, which Prometheus extrapolates. */
  private static final double ONE_REQUEST = 1 + HALF;

  private static final double UNLIKELY = 0.001;

  @Override
  public Rating rate(Numbers numbers) {
    return softened(limits.rate(limit -> proof(limit, numbers).isPresent()), numbers);
  }

  /** Returns the window that proves a limit to be exceeded. */
  private Optional<Window> proof(double limit, Numbers numbers) {
    Window recent = Window.recent(window);
    if (isBeyondChance(recent, limit, TOLERATED_RECENTLY, numbers)) {
      return Optional.of(recent);
    }
    if (recent.hasEnough(numbers) && share(recent, numbers) <= limit) {
      return Optional.empty();
    }
    if (isBeyondChance(MEDIUM, limit, TOLERATED, numbers)) {
      return Optional.of(MEDIUM);
    }
    return !MEDIUM.hasEnough(numbers) && isBeyondChance(LONG, limit, TOLERATED, numbers)
        ? Optional.of(LONG)
        : Optional.empty();
  }

  private static boolean isBeyondChance(Window in, double limit, int tolerated, Numbers numbers) {
    double failed = in.failed(numbers);
    if (failed == 0) {
      return false;
    }
    double allowed = limit * in.requests(numbers);
    double deviation = Math.sqrt(allowed * (1 - limit));
    return failed > allowed + DEVIATIONS * deviation + tolerated * (1 - limit);
  }

  /** Failures that are retried, or only a handful, are a warning while other requests succeed. */
  private Rating softened(Rating rating, Numbers numbers) {
    boolean isRetried =
        numbers.get(RETRIED) > 0 && succeeded(Window.recent(window), numbers) > NOTHING;
    boolean isHandful =
        criticalFrom > 0
            && numbers.get(LONG.name(Window.FAILED)) < criticalFrom
            && !mayBeTotalOutage(numbers);
    return isRetried || isHandful ? Rating.best(rating, Rating.WARNING) : rating;
  }

  /** In a total outage no success follows a failure, and failures come as fast as requests. */
  private boolean mayBeTotalOutage(Numbers numbers) {
    Window recent = Window.recent(window);
    boolean hasSucceededSince =
        succeeded(MEDIUM, numbers) > NOTHING
            && numbers.get(LONG.name(Window.FAILED))
                > numbers.get(MEDIUM.name(Window.FAILED)) + HALF;
    boolean failsNow =
        succeeded(recent, numbers) <= NOTHING
            || numbers.get(FAILING) * window.toSeconds() > HALF * recent.requests(numbers);
    return failsNow && !hasSucceededSince;
  }

  @Override
  public Rating next(Rating last, Numbers numbers) {
    Rating proved = rate(numbers);
    if (proved.isWorseThan(last)) {
      return isNew(Window::failed, FailureRule::succeeded, numbers) ? proved : last;
    }
    // If only the long window has series, its successes are from before the counter went.
    boolean isGone = Window.newest(window, numbers).equals(LONG) && LONG.failed(numbers) > NOTHING;
    if (isGone || !isNew(FailureRule::succeeded, Window::failed, numbers)) {
      return last;
    }
    Rating possible = softened(limits.rate(limit -> !isClearlyMet(limit, numbers)), numbers);
    return Rating.best(last, Rating.worst(proved, possible));
  }

  /** Counts requests of one kind in a window. */
  private interface Kind {
    double in(Window window, Numbers numbers);
  }

  /**
   * Returns whether there is a new request of one kind. Rounds can be too far apart to see it in
   * the short window, so it also counts if the last requests were all of that kind.
   */
  private boolean isNew(Kind wanted, Kind other, Numbers numbers) {
    Window newest = Window.newest(window, numbers);
    for (Window in : List.of(newest, MEDIUM, LONG)) {
      if (in.requests(numbers) > 0) {
        return wanted.in(in, numbers) > NOTHING
            && (in.equals(newest) || other.in(in, numbers) <= NOTHING);
      }
    }
    return false;
  }

  /** A share just below the limit may be luck, unless it has lasted for five minutes. */
  private boolean isClearlyMet(double limit, Numbers numbers) {
    double share = share(latest(numbers), numbers);
    return share <= limit / 2 || (share <= limit && share(MEDIUM, numbers) <= limit);
  }

  /** Returns the shortest window that has enough requests, or else the longest. */
  private Window latest(Numbers numbers) {
    Window recent = Window.recent(window);
    if (recent.hasEnough(numbers)) {
      return recent;
    }
    return MEDIUM.hasEnough(numbers) ? MEDIUM : LONG;
  }

  private static double share(Window in, Numbers numbers) {
    return in.requests(numbers) > 0 ? in.failed(numbers) / in.requests(numbers) : 0;
  }

  private static double succeeded(Window in, Numbers numbers) {
    return in.requests(numbers) - in.failed(numbers);
  }

  /**
   * Returns whether the last five minutes have only successes, and so many that this would be very
   * unlikely if the failures before them had gone on.
   *
   * @param values the results of a voter's queries, by name
   * @param age the time since the fault was first measured
   */
  public static boolean haveFailuresStopped(Map<String, Double> values, Duration age) {
    double successes = values.getOrDefault(MEDIUM.name(Window.REQUESTS), 0.0);
    double failures = values.getOrDefault(LONG.name(Window.FAILED), 0.0);
    double all = values.getOrDefault(LONG.name(Window.REQUESTS), 0.0);
    if (successes < MIN_SUCCESSES
        || failures <= 0
        || values.getOrDefault(MEDIUM.name(Window.FAILED), 0.0) > NOTHING) {
      return false;
    }
    // The fault began some minutes before it was measured. Earlier requests say nothing about it.
    double part = (double) age.plus(MEDIUM.length()).toSeconds() / LONG.length().toSeconds();
    return isUnlikely(successes, failures, all * Math.min(1, part) - successes);
  }

  /**
   * Returns whether the short window has only successes, and so many that this would be very
   * unlikely if the outage before them had gone on. In the rest of the last five minutes, at least
   * half of the requests must have failed. The successes must come at half the pace of those
   * minutes or faster, or they may only be health checks.
   *
   * @param values the results of a voter's queries, by name
   */
  public boolean haveFailuresJustStopped(Map<String, Double> values) {
    Window recent = Window.recent(window);
    double successes = values.getOrDefault(recent.name(Window.REQUESTS), 0.0);
    double all = values.getOrDefault(MEDIUM.name(Window.REQUESTS), 0.0);
    double failures = values.getOrDefault(MEDIUM.name(Window.FAILED), 0.0);
    return successes >= MIN_RECENT_SUCCESSES
        && values.getOrDefault(recent.name(Window.FAILED), 0.0) <= NOTHING
        && failures >= HALF * (all - successes)
        && recent.perSecond(successes) >= HALF * MEDIUM.perSecond(all)
        && isUnlikely(successes / ONE_REQUEST, failures, all - successes);
  }

  /**
   * Returns whether the short window has at most one failure, among several successes.
   *
   * @param values the results of a voter's queries, by name
   */
  public boolean hasAtMostOneFailure(Map<String, Double> values) {
    Window recent = Window.recent(window);
    double failures = values.getOrDefault(recent.name(Window.FAILED), 0.0);
    return failures <= ONE_REQUEST
        && values.getOrDefault(recent.name(Window.REQUESTS), 0.0) - failures >= MIN_SUCCESSES;
  }

  /** Returns whether chance rarely gives a run of successes after so many failed requests. */
  private static boolean isUnlikely(double successes, double failures, double requests) {
    double share = (failures + 1) / (Math.max(failures, requests) + 2);
    return Math.pow(1 - share, successes) < UNLIKELY;
  }

  @Override
  public Need need(String name, Numbers numbers) {
    Window recent = Window.recent(window);
    boolean hasFailures = numbers.get(LONG.name(Window.FAILED)) > 0 || recent.failed(numbers) > 0;
    double lowestLimit = Math.min(limits.healthy(), limits.warning().orElse(1));
    boolean isClear =
        !hasFailures || (recent.hasEnough(numbers) && share(recent, numbers) <= lowestLimit / 2);
    if (name.equals(RETRIED)) {
      return isClear ? Need.NOTHING : Need.CURRENT_RESULT;
    }
    if (name.equals(FAILING) || name.equals(MEDIUM.name(Window.FAILED))) {
      return hasFailures ? Need.CURRENT_RESULT : Need.NOTHING;
    }
    if (name.equals(LONG.name(Window.FAILED))) {
      return !hasFailures && recent.hasEnough(numbers) ? Need.EARLIER_RESULT : Need.CURRENT_RESULT;
    }
    // An earlier result cannot stand in for a voter that is new, gone or suddenly much busier.
    boolean isComparable =
        numbers.has(recent.name(Window.REQUESTS)) == numbers.has(LONG.name(Window.REQUESTS))
            && recent.requests(numbers) <= LONG.requests(numbers);
    return isClear && isComparable ? Need.EARLIER_RESULT : Need.CURRENT_RESULT;
  }

  @Override
  public boolean provesWork(Numbers numbers) {
    Window newest = Window.newest(window, numbers);
    double succeeded = succeeded(newest, numbers);
    // If only the long window has series, the counter has been gone for minutes.
    return successesProveWork
        && !newest.equals(LONG)
        && succeeded > Math.max(NOTHING, newest.failed(numbers))
        && newest.perSecond(succeeded) >= FAIR_SHARE * LONG.perSecond(LONG.requests(numbers));
  }

  @Override
  public boolean isFading(Numbers numbers) {
    Window recent = Window.recent(window);
    double usual = recent.failed(numbers) / SCRAPES_PER_WINDOW;
    double last = numbers.get(FAILING) * window.toSeconds() / SCRAPES_PER_WINDOW;
    return last < usual - FADING * Math.sqrt(usual) || (last == 0 && recent.hasEnough(numbers));
  }

  @Override
  public double value(Numbers numbers) {
    return share(shown(numbers), numbers);
  }

  /** Returns the window that explains the rating. */
  private Window shown(Numbers numbers) {
    Window proving =
        proof(limits.warning().orElse(limits.healthy()), numbers)
            .or(() -> proof(limits.healthy(), numbers))
            .orElseGet(() -> latest(numbers));
    // After a repair, the share must not jump back to that of the whole outage.
    Window recent = Window.recent(window);
    boolean isEnding =
        recent.hasEnough(numbers) && share(recent, numbers) < share(proving, numbers) / 2;
    return isEnding ? recent : proving;
  }

  @Override
  public String describe(Rating rating, Numbers numbers) {
    Rating proved = rate(numbers);
    if (hasNoRequests(numbers) && (proved.isHealthy() || rating != proved)) {
      return rating.isHealthy()
          ? "no request " + Window.newest(window, numbers).words()
          : "requests failed, and none has come since";
    }
    Window in = shown(numbers);
    return "%s %% of the requests fail (%s of %s %s)%s"
        .formatted(
            Digits.rounded(100 * share(in, numbers)),
            Digits.count(in.failed(numbers)),
            Digits.count(in.requests(numbers)),
            in.words(),
            rating.isWorseThan(proved) ? ", which does not show a recovery yet" : "");
  }

  @Override
  public String requirement(double limit) {
    return "at most %s %% failed requests".formatted(Digits.exact(limit, 2));
  }
}
