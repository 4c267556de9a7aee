package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Lets quiet services, routes and instances recover before their failures have left the window.
 *
 * <p>Their long windows hold the failures of an outage for up to half an hour. A long run of
 * successes shows the repair, and so does a short one after an outage of most requests. Once the
 * requests of the whole service have shown it, a few successes of a route or an instance are
 * evidence enough.
 *
 * @param before the state of the previous round
 * @param part a check that may count the component's requests by route or instance
 */
record EndedOutage(TrackerState before, Component component, Check part, Instant at) {
  private static final String REQUESTS = Window.recent(Duration.ZERO).name(Window.REQUESTS);
  private static final String FAILED = Window.recent(Duration.ZERO).name(Window.FAILED);

  /** Returns whether a voter succeeds now, and its failures belong to an outage that is over. */
  boolean clears(VoterStatus voter) {
    return recoversWithItsService(voter) || hasRunOfSuccesses(voter) || isStray(voter);
  }

  /** Returns whether a check that has just recovered fails again only because of stray failures. */
  boolean failsByStrays(CheckStatus measured) {
    if (measured.rating().isHealthy() || !hasJustRecovered()) {
      return false;
    }
    List<VoterStatus> failing =
        measured.voters().stream().filter(voter -> !voter.rating().isHealthy()).toList();
    return !failing.isEmpty() && failing.stream().allMatch(this::isStray);
  }

  /**
   * While five minutes still hold an outage, a single new failure would bring all of it back. So
   * would the end of all requests, as when the proxy that counts them stops.
   */
  private boolean isStray(VoterStatus voter) {
    return hasJustRecovered()
        && (showsInShortWindow(voter, FailureRule::hasAtMostOneFailure)
            || (part.question().names().contains(FAILED)
                && voter.values().getOrDefault(REQUESTS, 0.0) <= FailureRule.NOTHING));
  }

  private boolean hasJustRecovered() {
    Tracked own = before.subjects().get(subject(part));
    return own != null
        && own.inEffect().rating().isHealthy()
        && own.ended().filter(was -> was.rating() != Rating.UNKNOWN).isPresent()
        && at.isBefore(own.inEffect().since().plus(Window.MEDIUM.length()));
  }

  /** Asks the rule about a voter that is otherwise rated by its last five minutes. */
  private boolean showsInShortWindow(
      VoterStatus voter, BiPredicate<FailureRule, Map<String, Double>> finding) {
    return Window.ofQuietVoter(voter.values()).equals(Window.MEDIUM.length())
        && part.requests()
            .filter(rated ->
                rated.rule() instanceof FailureRule rule && finding.test(rule, voter.values()))
            .isPresent();
  }

  private boolean hasRunOfSuccesses(VoterStatus voter) {
    if (showsInShortWindow(voter, FailureRule::haveFailuresJustStopped)) {
      return true;
    }
    return Window.ofQuietVoter(voter.values()).equals(Window.LONG.length())
        && ownFault()
            .anyMatch(fault ->
                FailureRule.haveFailuresStopped(
                    voter.values(),
                    fault.isFirstSeen()
                        ? Window.LONG.length()
                        : Duration.between(fault.since(), at)));
  }

  private boolean recoversWithItsService(VoterStatus voter) {
    Duration window = Window.ofQuietVoter(voter.values());
    return !window.isZero()
        && part.question().names().contains(FAILED)
        && voter.values().getOrDefault(REQUESTS, 0.0) > FailureRule.NOTHING
        && voter.values().getOrDefault(FAILED, 0.0) <= FailureRule.NOTHING
        && component.checks().stream()
            .filter(whole -> SameOutage.isBreakdown(part, whole) && passes(whole))
            .anyMatch(whole -> failedWith(whole, window) || hasRepairedCause());
  }

  private boolean passes(Check whole) {
    CheckMemory memory = before.checks().get(subject(whole));
    return memory != null && memory.measured().isHealthy() && memory.evidence() == Evidence.PROVED;
  }

  /** A fault that took effect before or after the outage of the whole service is a separate one. */
  private boolean failedWith(Check whole, Duration window) {
    Tracked service = before.subjects().get(subject(whole));
    Tracked own = before.subjects().get(subject(part));
    if (service == null || own == null) {
      return false;
    }
    Standing now = service.inEffect();
    boolean isHeld = now.rating() == Rating.CRITICAL;
    Instant end = isHeld ? at : now.since();
    return at.isBefore(end.plus(window))
        && (isHeld ? Optional.of(now) : service.ended())
            .filter(outage -> outage.rating() == Rating.CRITICAL)
            .filter(outage -> isHealthyOrBeganIn(outage.since(), end, own.inEffect()))
            .isPresent();
  }

  private static boolean isHealthyOrBeganIn(Instant start, Instant end, Standing own) {
    return own.rating().isHealthy() || (!own.since().isBefore(start) && !own.since().isAfter(end));
  }

  private boolean hasRepairedCause() {
    return ownFault().anyMatch(FaultHistory::hasEndedCause);
  }

  private Stream<Fault> ownFault() {
    return before.faults().stream()
        .filter(
            fault -> fault.component().equals(component.id()) && fault.check().equals(part.id()));
  }

  private Subject subject(Check check) {
    return Subject.check(component.id(), check.id());
  }
}
