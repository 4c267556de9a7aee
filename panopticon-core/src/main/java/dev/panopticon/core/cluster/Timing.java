package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.traffic.Window;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;

/** The rules about when one fault can explain another. */
final class Timing {
  /**
   * A cause may be noticed this much later than its effect, for example through a slower scrape.
   */
  private static final Duration MAX_CAUSE_DELAY = Duration.ofMinutes(2);

  private static final Duration USUAL_SCRAPE_INTERVAL = Duration.ofMinutes(1);

  private Timing() {}

  /**
   * Returns whether a trouble started at the right time, or is already known as the fault's cause.
   */
  static boolean fits(Trouble trouble, Trouble fault, Duration together) {
    Fault cause = trouble.history();
    Fault effect = fault.history();
    if (cause == null
        || effect == null
        || !trouble.isOpen()
        || (cause.isFirstSeen() && effect.isFirstSeen())) {
      return true;
    }
    Duration lead = Duration.between(cause.since(), effect.since());
    // A fault that was there from the beginning started before it was first seen.
    boolean isTooOld =
        lead.compareTo(together) > 0 || (cause.isFirstSeen() && lead.equals(together));
    return (!isTooOld && lead.negated().compareTo(MAX_CAUSE_DELAY) <= 0)
        || isKnownCause(trouble, fault);
  }

  /** Returns whether a fault was seen to begin within about a scrape of another, or soon after. */
  static boolean followsAtOnce(Trouble trouble, Trouble fault) {
    Fault cause = trouble.history();
    Fault effect = fault.history();
    if (cause == null || effect == null) {
      return false;
    }
    Duration lead = Duration.between(cause.since(), effect.since());
    return !cause.isFirstSeen()
        && !effect.isFirstSeen()
        && lead.compareTo(MAX_CAUSE_DELAY) <= 0
        && lead.negated().compareTo(USUAL_SCRAPE_INTERVAL) <= 0;
  }

  /**
   * Returns whether two faults began within two minutes, or the first already explains the second.
   */
  static boolean beganTogether(Trouble trouble, Trouble fault) {
    return followsAtOnce(trouble, fault)
        || followsAtOnce(/* trouble= */ fault, /* fault= */ trouble)
        || isKnownCause(trouble, fault);
  }

  /** Returns whether a trouble was a root cause of a fault in the last round. */
  static boolean isKnownCause(Trouble trouble, Trouble fault) {
    Fault cause = trouble.history();
    Fault effect = fault.history();
    return cause != null
        && effect != null
        && effect.causes().stream()
            .anyMatch(
                known ->
                    known.ended().isEmpty()
                        && known.component().equals(cause.component())
                        && known.check().equals(cause.check()));
  }

  /**
   * Returns the instances to which the start of a trouble applies, or none if any instance may
   * count.
   */
  static List<String> recentInstances(Trouble trouble, Trouble fault) {
    Fault cause = trouble.history();
    Fault effect = fault.history();
    return cause == null || effect == null || isKnownCause(trouble, fault)
        ? List.of()
        : cause.recentInstances();
  }

  /**
   * Returns how long a check may keep failing after its cause has ended: the shortest range in its
   * queries plus its hold time, but at most {@code together}. With few requests, a longer range
   * counts.
   */
  static Duration aftermath(CheckStatus status, Duration together) {
    Duration range =
        status.voters().stream()
            .filter(voter -> !voter.rating().isHealthy())
            .map(voter -> Window.ofQuietVoter(voter.values()))
            .reduce(
                Signs.shortestRange(status.check()),
                BinaryOperator.maxBy(Comparator.naturalOrder()));
    HoldTimes times = status.check().holdTimes();
    Duration hold = times.worse().compareTo(times.better()) > 0 ? times.worse() : times.better();
    return range.plus(hold).compareTo(together) < 0 ? range.plus(hold) : together;
  }
}
