package dev.panopticon.core.watch;

import java.time.Duration;
import java.util.Arrays;

/**
 * Decides after how long a task of a pool counts as slow, and how many slow sources are called at
 * once. Thread-safe.
 *
 * <p>More threads help if some sources hang while others answer quickly. If all of them are slow,
 * the machine or the server is overloaded, and more threads would only make queries time out. So
 * the threshold for "slow" rises with the duration of the fastest recent answer, and slow sources
 * get more threads only while other calls are fast.
 */
final class SlowCalls {
  static final int MIN_THREADS = 12;
  private static final int MAX_THREADS = 1_000;
  private static final long MIN_LIMIT_NANOS = Duration.ofMillis(250).toNanos();
  private static final long MAX_LIMIT_NANOS = Duration.ofSeconds(2).toNanos();
  private static final int TIMES_THE_FASTEST = 8;

  private final long[] recentNanos = new long[16];
  private int next;
  private long limitNanos = MIN_LIMIT_NANOS;
  private int threads = MIN_THREADS;

  SlowCalls() {
    Arrays.fill(recentNanos, MAX_LIMIT_NANOS);
  }

  /**
   * Records a call of a source, and returns whether it was slow.
   *
   * @param isAnswered whether the source answered. The duration of a failed call says nothing about
   *     the load, because it may have timed out or been refused at once
   */
  synchronized boolean record(long nanos, boolean isAnswered, boolean wasKnownToBeSlow) {
    boolean isSlow = isSlow(nanos);
    if (isSlow && wasKnownToBeSlow) {
      return true;
    }
    if (isSlow) {
      threads = Math.max(MIN_THREADS, threads / 2);
    } else if (isAnswered) {
      threads = Math.min(MAX_THREADS, threads + 1);
    }
    if (isAnswered) {
      recentNanos[next] = nanos;
      next = (next + 1) % recentNanos.length;
      long scaled = TIMES_THE_FASTEST * Arrays.stream(recentNanos).min().orElseThrow();
      limitNanos = Math.max(MIN_LIMIT_NANOS, Math.min(scaled, MAX_LIMIT_NANOS));
    }
    return isSlow;
  }

  synchronized boolean isSlow(long nanos) {
    return nanos >= limitNanos;
  }

  /** Returns how many sources that are known to be slow may be called at once. */
  synchronized int threads() {
    return threads;
  }

  /**
   * Returns how many threads may replace those whose calls have only now become slow. While answers
   * are fast, that is more than one for each, so that the number grows exponentially if many
   * sources begin to hang at once.
   */
  synchronized long replacements(long overdueCalls) {
    return limitNanos < MAX_LIMIT_NANOS
        ? overdueCalls + overdueCalls / 2
        : Math.min(overdueCalls, MIN_THREADS);
  }
}
