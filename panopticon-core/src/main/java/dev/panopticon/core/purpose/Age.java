package dev.panopticon.core.purpose;

import java.time.Duration;
import java.time.Instant;

/** How old the answer to a query may be, from the strictest to the most lenient. */
public enum Age {
  /** Only an answer of this fetch counts. Every query that a user wrote has this age. */
  NOW(0, 0),
  /** Read in each fetch. While a slow store works on that, the last answer stands in. */
  LATEST(0, 2),
  /** Like {@link #LATEST}, for a caller that would rather have no answer than wait for one. */
  LATEST_IF_QUICK(0, 2),
  /** Read every five minutes. */
  MINUTES(5, 15),
  /** Read once in each ten minutes of the clock, because the query only has such steps. */
  STEP(10, 30);

  private final Duration refresh;
  private final Duration limit;

  Age(int refreshMinutes, int limitMinutes) {
    refresh = Duration.ofMinutes(refreshMinutes);
    limit = Duration.ofMinutes(limitMinutes);
  }

  /** Returns the time from which a query that was read at an instant should be read again. */
  public Instant due(Instant read) {
    long millis = read.toEpochMilli();
    return Instant.ofEpochMilli(this == STEP ? millis - millis % refresh.toMillis() : millis)
        .plus(refresh);
  }

  /** Returns the time between two reads, or zero if a query is sent in each fetch. */
  public Duration refresh() {
    return refresh;
  }

  /** Returns the age up to which an answer may stand in for a newer one. */
  public Duration limit() {
    return limit;
  }

  /** Returns whether the last answer is still good if reading it again fails. */
  public boolean survivesFailure() {
    return !refresh.isZero();
  }

  /** Returns the age that satisfies two readers of one query. */
  public Age stricter(Age other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
