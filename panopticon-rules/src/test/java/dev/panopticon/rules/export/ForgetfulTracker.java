package dev.panopticon.rules.export;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A tracker that remembers what exported rules do: the ratings of checks, but nothing about their
 * voters. So an idle voter is healthy, and a good round restarts {@code for}.
 */
final class ForgetfulTracker {
  private TrackerState state = TrackerState.empty();

  ClusterStatus track(Cluster cluster, Snapshot snapshot) {
    Round round = state.step(cluster, snapshot).orElseThrow();
    TrackerState next = round.state();
    Map<Subject, CheckMemory> checks = new LinkedHashMap<>(next.checks());
    checks.replaceAll(
        (subject, all) ->
            new CheckMemory(
                all.measured(),
                all.evidence(),
                all.known(),
                all.standing(),
                all.changes(),
                all.voters()));
    state =
        new TrackerState(
            next.cluster(), next.at(), next.subjects(), checks, next.maintenance(), next.faults());
    return round.status();
  }
}
