package dev.panopticon.samples.statuspage.days;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Watches a recording as {@code replay} does. It keeps the answers, so that it can do so again. */
final class CachedLane implements SampleSource {
  private static final Duration INTERVAL = Duration.ofSeconds(EventScore.INTERVAL_SECONDS);

  private final RecordedLane lane;
  private final PrometheusSource source;
  private final Replay replay;
  private final Map<List<Object>, List<Snapshot>> answers = new HashMap<>();

  CachedLane(RecordedLane lane, Instant first, PrometheusSource source) {
    this.lane = lane;
    this.source = source;
    this.replay = source.range(first, Instant.ofEpochSecond(lane.end()), INTERVAL);
  }

  /**
   * Returns the rounds with their changes. As soon as one is done, a listener gets it as it was
   * before they were looked up.
   */
  List<Round> watch(Cluster cluster, Consumer<Round> listener) {
    StatusTracker changes = StatusTracker.create();
    List<Round> rounds = new ArrayList<>();
    Timeline.revising(
        cluster,
        queries ->
            kept(() -> replay.snapshots(queries), queries)
                .map(one -> lane.isAway(one.at()) ? unanswered(one) : one),
        (queries, at) ->
            kept(() -> Stream.of(replay.snapshot(queries, at)), queries, at)
                .findFirst()
                .orElseThrow(),
        INTERVAL,
        tracked -> {
          Round round = changes.lookUpChanges(tracked, this, () -> false);
          rounds.add(round);
          listener.accept(tracked);
          return round;
        });
    return rounds;
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return source.fetch(queries);
  }

  @Override
  public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    return kept(() -> source.history(queries, from, to, step), queries, from, to, step);
  }

  private Stream<Snapshot> kept(
      Supplier<Stream<Snapshot>> read, Collection<Query> queries, Object... times) {
    return answers
        .computeIfAbsent(List.of(Set.copyOf(queries), List.of(times)), key -> read.get().toList())
        .stream();
  }

  private static Snapshot unanswered(Snapshot snapshot) {
    Map<Query, Answer> failed = new HashMap<>(snapshot.answers());
    failed.replaceAll(
        (query, answer) -> new Answer.Failed("the server is away", Answer.Trouble.NO_ANSWER));
    return snapshot.with(failed);
  }
}
