package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import java.util.List;
import java.util.stream.Stream;

/** Finds the candidates of {@link BlameRule#SLOW_DEPENDENCY}. */
final class SlowServices {
  private final Topology topology;
  private final List<Trouble> slow;

  SlowServices(Topology topology, List<Trouble> faults) {
    this.topology = topology;
    this.slow = faults.stream().filter(Trouble::isLatency).toList();
  }

  /** Returns the faults of latency that may make the requests of a component time out. */
  Stream<Trouble> mayTimeOut(Trouble failures) {
    Component caller = failures.component();
    double own =
        slow.stream()
            .filter(one -> one.component().equals(caller))
            .mapToDouble(SlowServices::seconds)
            .max()
            .orElse(0);
    return slow.stream()
        .filter(one -> topology.mayNeed(caller, one.component()))
        .filter(
            one ->
                Timing.isKnownCause(one, failures)
                    || (isFarTooSlow(one) && Timing.mayHaveBegunTogether(one, failures)))
        .filter(
            one ->
                !topology.areOnCycle(caller.id(), one.component().id())
                    || (own > 0 && seconds(one) > own));
  }

  private static double seconds(Trouble latency) {
    return latency.failingVoters().mapToDouble(voter -> voter.value().orElse(0)).max().orElse(0);
  }

  /** The limits of a check with conditions are not known, so any fault of it counts. */
  private static boolean isFarTooSlow(Trouble latency) {
    CheckStatus check = latency.check();
    TrafficRule rule =
        check == null
            ? null
            : check
                .check()
                .question()
                .value()
                .flatMap(value -> TrafficRule.of(value.formula()))
                .orElse(null);
    return latency
        .failingVoters()
        .anyMatch(
            voter ->
                !(rule instanceof LatencyRule ofLatency)
                    || ofLatency.hasMultiplied(voter.value().orElse(0), voter.values()));
  }
}
