package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.TrafficRule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the candidates of {@link BlameRule#SLOW_DEPENDENCY}. */
final class SlowServices {
  private final Topology topology;
  private final Map<String, List<CheckStatus>> checks;
  private final Duration together;
  private final Instant now;
  private final List<Trouble> slow;
  private final Map<String, List<Trouble>> failing;

  SlowServices(
      Cluster cluster, List<Trouble> faults, Map<String, List<CheckStatus>> checks, Instant now) {
    this.topology = cluster.topology();
    this.together = cluster.together();
    this.checks = checks;
    this.now = now;
    this.slow = faults.stream().filter(Trouble::isLatency).toList();
    this.failing =
        faults.stream()
            .filter(Trouble::countsFailures)
            .collect(Collectors.groupingBy(one -> one.component().id()));
  }

  /**
   * Returns the faults of latency that a component waits for, given its failures or its latency.
   */
  Stream<Trouble> awaitedBy(Trouble fault) {
    return slow.stream()
        .filter(one -> topology.mayNeed(fault.component(), one.component()))
        .filter(one ->
            Timing.isKnownCause(one, fault)
                || failuresLike(fault)
                    .anyMatch(own -> Timing.isKnownCause(one, own) || mayTimeOut(one, own)));
  }

  /**
   * The checks of a service see the same requests, although they cross their limits at different
   * times. Those of a proxy or probe may each be about another backend.
   */
  private Stream<Trouble> failuresLike(Trouble fault) {
    return fault.isOf(Kind.PROXY) || fault.isOf(Kind.PROBE)
        ? Stream.of(fault).filter(Trouble::countsFailures)
        : failing.getOrDefault(fault.component().id(), List.of()).stream();
  }

  private boolean mayTimeOut(Trouble latency, Trouble failures) {
    boolean givesUp = givesUpOn(failures, latency);
    if (!givesUp && topology.areOnCycle(failures.component().id(), latency.component().id())) {
      return false;
    }
    if (Timing.hasJustBegun(failures, now)
        && latency.failingVoters().anyMatch(SlowServices::hasJustDoubled)) {
      return true;
    }
    // A caller that is seen to wait can take minutes to run out of threads.
    return isFarTooSlow(latency)
        && (Timing.mayHaveBegunTogether(latency, failures)
            || (givesUp && Timing.fits(latency, failures, together, () -> false)));
  }

  /** A caller that gives up has become slower too, but answers sooner than its callee. */
  private boolean givesUpOn(Trouble failures, Trouble latency) {
    // Later, the mean also doubles when quick failures give way to successes.
    boolean isNew = Timing.hasJustBegun(failures, now);
    double own =
        seconds(
            checks.getOrDefault(failures.component().id(), List.of()).stream()
                .filter(check -> Signs.isLatency(check.check()))
                .flatMap(check -> check.measured().voters().stream())
                .filter(voter -> voter.provesFault() || (isNew && hasJustDoubled(voter))));
    return own > 0 && seconds(latency.failingVoters()) > own;
  }

  private static double seconds(Stream<VoterStatus> voters) {
    return voters.mapToDouble(voter -> voter.value().orElse(0)).max().orElse(0);
  }

  private static boolean hasJustDoubled(VoterStatus voter) {
    return LatencyRule.hasJustDoubled(voter.value().orElse(0), voter.values());
  }

  /** The limits of a check with conditions are not known, so any fault of it counts. */
  private static boolean isFarTooSlow(Trouble latency) {
    TrafficRule rule =
        Optional.ofNullable(latency.check())
            .flatMap(status -> status.check().requests())
            .map(RatedRequests::rule)
            .orElse(null);
    return latency
        .failingVoters()
        .anyMatch(voter ->
            !(rule instanceof LatencyRule ofLatency)
                || voter.value().orElse(0) >= 2 * ofLatency.limits().healthy()
                || hasJustDoubled(voter));
  }
}
