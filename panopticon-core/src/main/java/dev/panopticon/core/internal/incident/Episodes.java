package dev.panopticon.core.internal.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * The episodes of a fault that comes and goes. They determine how long its return is expected.
 *
 * @param latest the start of its latest episode
 * @param returns how often it has returned
 * @param longestPause the longest time between two episodes
 */
record Episodes(Instant latest, int returns, Duration longestPause) {
  /** A fault that returns later than this is another one. */
  static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  /** Limits how long a first fault delays the news of its end. */
  private static final Duration MAX_HOLD_TIME = Duration.ofMinutes(1);

  private static final int HOLD_TIMES_OF_A_BRIEF_FAULT = 3;

  static Episodes first(Instant start) {
    return new Episodes(start, 0, Duration.ZERO);
  }

  Episodes returned(Instant end, Instant at) {
    return new Episodes(
        at, returns + 1, Collections.max(List.of(longestPause, Duration.between(end, at))));
  }

  boolean keepsReturning() {
    return returns > 1;
  }

  /**
   * Returns how long to wait for the fault after an episode. A fault that ends before anybody could
   * have repaired it gets one and a half hold times, and one that has returned twice, or once for
   * minutes, gets two of its pauses.
   *
   * @param holdTime the {@code for} of the checks that have failed
   */
  Duration patience(Instant end, Duration holdTime) {
    Duration hold = Collections.min(List.of(holdTime, MAX_HOLD_TIME));
    boolean isBrief =
        Duration.between(latest, end).compareTo(hold.multipliedBy(HOLD_TIMES_OF_A_BRIEF_FAULT))
            <= 0;
    Duration least = isBrief || returns > 0 ? hold.plus(hold.dividedBy(2)) : Duration.ZERO;
    // A check without a hold time is meant to follow each sample.
    boolean isShort = !hold.isZero() && Duration.between(latest, end).compareTo(MAX_PAUSE) <= 0;
    Duration learned =
        keepsReturning() || (returns > 0 && isShort) ? longestPause.multipliedBy(2) : Duration.ZERO;
    return Collections.min(List.of(Collections.max(List.of(least, learned)), MAX_PAUSE));
  }
}
