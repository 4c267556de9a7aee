package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.rating.Rating;
import java.time.Duration;

/** Rates one voter of a request check by the results of its queries. */
public sealed interface TrafficRule permits FailureRule, LatencyRule, SteadyRule {
  /** The name of the optional query that lists the voters. */
  String TARGETS = "targets";

  /** The results of the queries of one voter, by name. */
  interface Numbers {
    /** Returns the result of a query, or 0 if it has none. */
    double get(String name);

    /** Returns whether a query has a result. */
    boolean has(String name);
  }

  /** Returns the short window. */
  Duration window();

  /** Returns the limits. */
  Limits limits();

  /** Returns the rating that the numbers prove by themselves. */
  Rating rate(Numbers numbers);

  /** Returns the rating of a voter whose last rating is known. Only new requests change it. */
  Rating next(Rating last, Numbers numbers);

  /**
   * Returns the kind of result that a voter needs from this query, whatever its last rating was.
   *
   * @param numbers the results of the cheaper queries, and earlier results of the longer windows
   */
  Need need(String name, Numbers numbers);

  /** Returns the number that reports show. */
  double value(Numbers numbers);

  /** Describes the numbers of a voter that has the given rating. */
  String describe(Rating rating, Numbers numbers);

  /** Describes what a limit requires, such as {@code at most 1 % failed requests}. */
  String requirement(double limit);

  /** Returns whether there is no recent request to measure. */
  default boolean hasNoRequests(Numbers numbers) {
    return Window.newest(window(), numbers).requests(numbers) == 0;
  }

  /** Returns whether the numbers show that users are served. */
  default boolean provesWork(Numbers numbers) {
    return false;
  }

  /** Returns whether the fault seems to be ending, so that it should not take effect yet. */
  default boolean isFading(Numbers numbers) {
    return false;
  }
}
