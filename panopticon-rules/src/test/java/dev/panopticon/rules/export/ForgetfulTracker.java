package dev.panopticon.rules.export;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A tracker that remembers the ratings of checks, but nothing about their voters. So each vote is
 * that of a single evaluation, and a good round restarts {@code for}. Once {@code unknown-grace} is
 * over, it forgets the last answer too, so a gap is rated like any other unknown result.
 */
final class ForgetfulTracker {
  private TrackerState state = TrackerState.empty();

  /**
   * Returns rules that keep no fault either, for steps that have nothing to do with each other.
   * {@link KeptFaultsIT} tests that memory.
   */
  static String withoutKeptFaults(String rules) {
    return rules.replace("- record: " + Series.KEPT, "- record: unread");
  }

  ClusterStatus track(Cluster cluster, Snapshot snapshot) {
    Map<Subject, CheckMemory> checks = new LinkedHashMap<>(state.checks());
    for (ComponentStatus component : cluster.evaluate(snapshot).components()) {
      for (CheckStatus check : component.checks()) {
        checks.computeIfPresent(
            Subject.check(component.component().id(), check.check().id()),
            (subject, memory) -> withoutVoters(memory, check, snapshot.at()));
      }
    }
    Round round =
        new TrackerState(
                state.cluster(), state.at(), state.subjects(), checks, List.of(), state.faults())
            .step(cluster, snapshot)
            .orElseThrow();
    state = round.state();
    return round.status();
  }

  /**
   * Replaces the last votes with the new ones, so that they have no effect, and ends interrupted
   * waits.
   */
  private static CheckMemory withoutVoters(CheckMemory memory, CheckStatus now, Instant at) {
    Map<String, Rating> votes = new HashMap<>();
    now.voters().forEach(voter -> votes.put(voter.voter(), voter.rating()));
    Map<Rating, Instant> standing = new HashMap<>(memory.standing());
    standing.keySet().removeAll(memory.interrupted().keySet());
    return new CheckMemory(
        memory.measured(),
        memory.evidence(),
        memory
            .known()
            .filter(last -> at.isBefore(last.at().plus(now.check().holdTimes().unknownGrace()))),
        standing,
        memory.changes(),
        memory.voters(),
        votes,
        List.of(),
        Map.of());
  }
}
