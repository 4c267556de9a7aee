package dev.panopticon.samples.statuspage.days;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Watches a recording from a moment on, as {@code replay} does. */
record LaneReplay(RecordedLane lane, Instant first, PrometheusSource source) {
  private static final Duration INTERVAL = Duration.ofSeconds(EventScore.INTERVAL_SECONDS);

  /** Returns the rounds with their changes. */
  List<Round> watch(Cluster cluster) {
    StatusTracker changes = StatusTracker.create();
    List<Round> rounds = new ArrayList<>();
    revise(
        cluster,
        tracked -> {
          Round round = changes.lookUpChanges(tracked, source, () -> false);
          rounds.add(round);
          return round;
        });
    return rounds;
  }

  void revise(Cluster cluster, UnaryOperator<Round> reviser) {
    Replay replay = source.range(first, Instant.ofEpochSecond(lane.end()), INTERVAL);
    Timeline.revising(
        cluster,
        queries ->
            replay.snapshots(queries).map(one -> lane.isAway(one.at()) ? unanswered(one) : one),
        replay::snapshot,
        INTERVAL,
        reviser);
  }

  private static Snapshot unanswered(Snapshot snapshot) {
    Map<Query, Answer> failed = new HashMap<>(snapshot.answers());
    failed.replaceAll(
        (query, answer) -> new Answer.Failed("the server is away", Answer.Trouble.NO_ANSWER));
    return snapshot.with(failed);
  }
}
