package dev.panopticon.core.watch;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The answer of a watch's source for one round: samples, or a status that was rated elsewhere.
 *
 * @param cluster the rules that the answer is for
 * @param at the instant of the answer
 * @param isAnswered false if all queries failed, or the status that was read is unknown
 * @param track passes the answer to a tracker
 */
record Reading(
    Cluster cluster,
    Instant at,
    boolean isAnswered,
    Function<StatusTracker, Optional<Round>> track) {
  static Reading of(Cluster cluster, Snapshot snapshot, List<NodeMaintenance> maintenance) {
    Objects.requireNonNull(snapshot, "the source returned no snapshot");
    return new Reading(
        cluster,
        snapshot.at(),
        snapshot.answers().values().stream().anyMatch(Answer.Samples.class::isInstance),
        tracker -> tracker.track(cluster, snapshot, maintenance));
  }

  static Reading of(ClusterStatus status) {
    Objects.requireNonNull(status, "the source returned no status");
    return new Reading(
        status.cluster(),
        status.at(),
        status.rating() != Rating.UNKNOWN,
        tracker -> tracker.track(status));
  }
}
