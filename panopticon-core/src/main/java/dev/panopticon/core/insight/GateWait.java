package dev.panopticon.core.insight;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Tracks how long one call of a gate has waited, and when the call began on the source's clock. */
final class GateWait {
  /** A server reports its time in whole seconds, so a scrape can appear up to this much newer. */
  private static final Duration CLOCK_ERROR = Duration.ofSeconds(1);

  private static final Duration MIN_PAUSE = Duration.ofMillis(500);

  private final GateClock clock;
  private final Duration timeout;
  private final long beganNanos;
  private Duration roundBegan = Duration.ZERO;
  private Instant began = Instant.MIN;
  private boolean isInterrupted;

  GateWait(GateClock clock, Duration timeout) {
    this.clock = clock;
    this.timeout = timeout;
    this.beganNanos = clock.nanos();
  }

  private Duration elapsed() {
    return Duration.ofNanos(clock.nanos() - beganNanos);
  }

  /**
   * Returns empty if all targets were scraped after the call began, or else the reason for doubt.
   *
   * <p>Each round estimates when the call began on the source's clock, and the latest of these
   * times is used. An old scrape therefore does not look new if that clock is corrected or stuck.
   */
  Optional<String> doubt(ScrapeTimes times) {
    Instant estimate = times.at().minus(roundBegan).plus(CLOCK_ERROR);
    if (times.failure().isEmpty() && estimate.isAfter(began)) {
      began = estimate;
    }
    return times.doubtAfter(began);
  }

  /**
   * Pauses before the next round, for at least as long as the last one took. Returns false if the
   * time is up or the thread is interrupted.
   */
  boolean nextRound() {
    Duration now = elapsed();
    Duration left = timeout.minus(now);
    if (left.isNegative() || left.isZero()) {
      return false;
    }
    Duration took = now.minus(roundBegan);
    Duration pause = took.compareTo(MIN_PAUSE) > 0 ? took : MIN_PAUSE;
    isInterrupted = !clock.sleep(pause.compareTo(left) < 0 ? pause : left);
    roundBegan = elapsed();
    return !isInterrupted;
  }

  boolean isInterrupted() {
    return isInterrupted;
  }
}
