package dev.panopticon.core.check;

import java.time.Duration;
import java.util.List;

/**
 * The times for which a new rating of a check must persist before it takes effect, like {@code for}
 * in a Prometheus alerting rule.
 *
 * <p>Hold times apply when a cluster is watched over time. A single evaluation ignores them.
 *
 * @param worse the time for which a worse rating must persist
 * @param better the time for which a better rating must persist
 * @param unknownGrace how long the check keeps its last rating when its queries fail, counted from
 *     their last success. After that, the check becomes unknown
 * @param flapping the time window for detecting that the rating changes too often (flapping), or
 *     zero to turn the detection off. It should be at least 20 times the polling interval
 */
public record HoldTimes(Duration worse, Duration better, Duration unknownGrace, Duration flapping) {
  private static final HoldTimes NONE =
      new HoldTimes(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO);

  /**
   * Creates the times for which a new rating must persist before it takes effect, like {@code for}
   * in a Prometheus alerting rule.
   *
   * @throws IllegalArgumentException if a duration is negative
   */
  public HoldTimes {
    for (Duration duration : List.of(worse, better, unknownGrace, flapping)) {
      if (duration.isNegative()) {
        throw new IllegalArgumentException("a hold time must be 0 or more, was " + duration);
      }
    }
  }

  /** Returns hold times of zero, so that every change of rating takes effect at once. */
  public static HoldTimes none() {
    return NONE;
  }

  /**
   * Returns hold times with which only a worse rating must persist, like {@code for} in a rule
   * file.
   */
  public static HoldTimes of(Duration worse) {
    return new HoldTimes(worse, Duration.ZERO, Duration.ZERO, Duration.ZERO);
  }

  /**
   * Returns a copy in which a better rating must persist for this time, like {@code recover-for}.
   */
  public HoldTimes withBetter(Duration time) {
    return new HoldTimes(worse, time, unknownGrace, flapping);
  }
}
