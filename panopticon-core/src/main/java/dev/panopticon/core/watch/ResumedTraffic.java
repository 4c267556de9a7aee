package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.List;

/**
 * Keeps a loss of traffic from taking effect after the requests have returned.
 *
 * <p>The window of a check on steady traffic shows a loss for more than a minute after its end,
 * which can outlast the hold time. The checks on failures and latency count the same requests in a
 * shorter window, so they show the return even if no round has seen the outage.
 */
record ResumedTraffic(Component component, Snapshot snapshot, String hostLabel) {
  private static final String REQUESTS = Window.recent(Duration.ZERO).name(Window.REQUESTS);

  /**
   * Returns whether a check measures a new loss, but each voter that has it gets requests again.
   */
  boolean holds(CheckStatus measured, Rating inEffect) {
    RatedRequests steady = measured.check().requests().orElse(null);
    if (steady == null
        || !(steady.rule() instanceof SteadyRule rule)
        || !measured.rating().isWorseThan(inEffect)
        || measured.check().holdTimes().worse().isZero()) {
      return false;
    }
    List<VoterStatus> lost =
        measured.voters().stream().filter(voter -> voter.rating().isWorseThan(inEffect)).toList();
    if (lost.isEmpty() || !lost.stream().allMatch(VoterStatus::provesFault)) {
      return false;
    }
    List<Check> shorter =
        component.checks().stream().filter(other -> countsSooner(other, steady)).toList();
    return Check.rateAll(shorter, snapshot, hostLabel).stream()
        .anyMatch(other ->
            lost.stream().allMatch(voter -> hasResumed(rule, measured.check(), voter, other)));
  }

  private static boolean countsSooner(Check check, RatedRequests steady) {
    return check
        .requests()
        .filter(one -> one.rule().window().compareTo(steady.rule().window()) < 0)
        .map(one -> one.definition().requests().alternatives())
        .filter(steady.definition().requests().alternatives()::equals)
        .isPresent();
  }

  private static boolean hasResumed(
      SteadyRule rule, Check steady, VoterStatus voter, CheckStatus shorter) {
    double requests =
        shorter.voters().stream()
            .filter(part ->
                steady.voters().by().stream()
                    .allMatch(label -> part.label(label).equals(voter.label(label))))
            .mapToDouble(part -> part.values().getOrDefault(REQUESTS, 0.0))
            .sum();
    Duration window = shorter.check().requests().orElseThrow().rule().window();
    return rule.hasResumed(voter.values(), requests, window);
  }
}
