package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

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
   * That includes one that has returned before the fault could end.
   *
   * @param failsRequests whether the requests to the trouble's own component fail in this round
   */
  static boolean fits(
      Trouble trouble, Trouble fault, Duration together, BooleanSupplier failsRequests) {
    Fault cause = trouble.history();
    Fault effect = fault.history();
    if (cause == null
        || effect == null
        || !trouble.isOpen()
        || (cause.isFirstSeen() && effect.isFirstSeen())
        || remembered(trouble, fault).findAny().isPresent()) {
      return true;
    }
    Duration lead = Duration.between(cause.since(), effect.since());
    // A fault that was there from the beginning started before it was first seen.
    boolean isOld = lead.compareTo(together) > 0 || (cause.isFirstSeen() && lead.equals(together));
    if (!isOld) {
      return lead.negated().compareTo(MAX_CAUSE_DELAY) <= 0;
    }
    return fault.isSymptom()
        && !hasSpreadToAnother(fault, effect)
        && (failsRequests.getAsBoolean() || wasNotSeenWorking(fault, effect));
  }

  /** Returns whether a backend or probed target fails that worked while others already failed. */
  private static boolean hasSpreadToAnother(Trouble fault, Fault history) {
    CheckStatus check = fault.check();
    return check != null
        && history.recentInstances().size() < history.instances().size()
        && Signs.hasIndependentVoters(check.check())
        && fault
            .failingVoters()
            .map(VoterStatus::voter)
            .anyMatch(history.recentInstances()::contains);
  }

  /**
   * Returns whether a symptom has failed since it was first measured, or since the first requests
   * after a pause.
   */
  private static boolean wasNotSeenWorking(Trouble fault, Fault history) {
    List<VoterStatus> failing = fault.failingVoters().toList();
    return !failing.isEmpty()
        && (history.isFirstSeen()
            || failing.stream().allMatch(voter -> Window.hasOnlyFirstFailures(voter.values())));
  }

  /** Returns whether two faults began together, or nothing is known that speaks against it. */
  static boolean mayHaveBegunTogether(Trouble trouble, Trouble fault) {
    return trouble.history() == null
        || fault.history() == null
        || (trouble.isFirstSeen() && fault.isFirstSeen())
        || beganTogether(trouble, fault);
  }

  /** Returns whether a fault was seen to begin in the last two minutes. */
  static boolean hasJustBegun(Trouble fault, Instant now) {
    return !fault.isFirstSeen()
        && fault.since().filter(start -> followsAtOnce(start, now)).isPresent();
  }

  /** Returns whether a fault was seen to begin within about a scrape of another, or soon after. */
  static boolean followsAtOnce(Trouble trouble, Trouble fault) {
    Fault cause = trouble.history();
    Fault effect = fault.history();
    return cause != null && effect != null && followsAtOnce(cause, effect);
  }

  static boolean followsAtOnce(Fault cause, Fault effect) {
    return !cause.isFirstSeen()
        && !effect.isFirstSeen()
        && followsAtOnce(cause.since(), effect.since());
  }

  static boolean followsAtOnce(Instant cause, Instant effect) {
    Duration lead = Duration.between(cause, effect);
    return lead.compareTo(MAX_CAUSE_DELAY) <= 0
        && lead.negated().compareTo(USUAL_SCRAPE_INTERVAL) <= 0;
  }

  /** Returns whether a fault began in a later round than another, and within two minutes. */
  static boolean followsSoon(Trouble trouble, Trouble fault) {
    return followsAtOnce(trouble, fault)
        && trouble.since().orElseThrow().isBefore(fault.since().orElseThrow());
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
    return remembered(trouble, fault).anyMatch(known -> known.ended().isEmpty());
  }

  private static Stream<Fault.Cause> remembered(Trouble trouble, Trouble fault) {
    Fault cause = trouble.history();
    Fault effect = fault.history();
    return cause == null || effect == null
        ? Stream.empty()
        : effect.causes().stream()
            .filter(known ->
                known.component().equals(cause.component()) && known.check().equals(cause.check()));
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
   * Returns the time for which a check may keep failing after its cause has ended, at most {@code
   * together}. A check that only lacks samples gets no more time than a check which shows that
   * instances are down, and which is rated at least as badly.
   *
   * @param siblings the checks of the same component
   */
  static Duration aftermath(CheckStatus status, List<CheckStatus> siblings, Duration together) {
    return siblings.stream()
        .filter(other -> accountsForSilence(other, status))
        .map(Timing::rangeAndHoldTime)
        .reduce(min(rangeAndHoldTime(status), together), Timing::min);
  }

  private static boolean accountsForSilence(CheckStatus liveness, CheckStatus status) {
    Rating rating = status.measured().rating();
    return Signs.isLiveness(liveness.check())
        && Signs.provesFault(liveness.measured())
        && !rating.isWorseThan(liveness.rating())
        && !rating.isWorseThan(liveness.measured().rating())
        && !Signs.provesFault(status.measured());
  }

  /** The shortest range in the queries counts, or a longer one if there are few requests. */
  private static Duration rangeAndHoldTime(CheckStatus status) {
    Duration range =
        status.voters().stream()
            .filter(voter -> !voter.rating().isHealthy())
            .map(voter -> Window.ofQuietVoter(voter.values()))
            .reduce(
                Signs.shortestRange(status.check()),
                BinaryOperator.maxBy(Comparator.naturalOrder()));
    HoldTimes times = status.check().holdTimes();
    Duration hold = times.worse().compareTo(times.better()) > 0 ? times.worse() : times.better();
    return range.plus(hold);
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
