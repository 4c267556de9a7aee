package dev.panopticon.samples.statuspage.days;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.engine.LabelSet;
import dev.panopticon.core.internal.engine.Result;
import dev.panopticon.core.internal.engine.SeriesStore;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.testing.RemoteRead;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;

/** A recording whose queries are answered by the evaluator of the core, instead of Prometheus. */
final class EvaluatedDay {
  private static final Duration INTERVAL = Duration.ofSeconds(EventScore.INTERVAL_SECONDS);

  private final RecordedLane lane;
  private final SeriesStore store = new SeriesStore();

  /** Copies all samples and staleness markers from the server that has the recording. */
  EvaluatedDay(RecordedLane lane, URI server) throws IOException, InterruptedException {
    this.lane = lane;
    RemoteRead.all(
        server,
        (names, points) -> {
          LabelSet labels = LabelSet.of(names);
          for (RemoteRead.Point point : points) {
            if (point.isStale()) {
              store.markStale(labels, point.epochMillis());
            } else {
              store.add(labels, point.epochMillis(), point.value());
            }
          }
        });
  }

  /** Watches the day again, and compares each check and component in each round. */
  void assertSameRatings(Cluster rules, List<ClusterStatus> expected, SoftAssertions softly) {
    List<ClusterStatus> actual = new ArrayList<>();
    Timeline.revising(
        rules,
        queries -> expected.stream().map(round -> snapshot(queries, round.at())),
        this::snapshot,
        INTERVAL,
        round -> {
          actual.add(round.status());
          return round;
        });
    softly.assertThat(actual).as("the rounds of %s", lane).hasSameSizeAs(expected);
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
      Map<String, Rating> own = ratings(actual.get(i));
      Map<String, Rating> theirs = ratings(expected.get(i));
      Set<Map.Entry<String, Rating>> same = new HashSet<>(own.entrySet());
      same.retainAll(theirs.entrySet());
      List<String> shared = same.stream().map(Map.Entry::getKey).toList();
      shared.forEach(own::remove);
      shared.forEach(theirs::remove);
      if (!own.equals(theirs)) {
        differences.add("%s: %s instead of %s".formatted(expected.get(i).at(), own, theirs));
      }
    }
    softly.assertThat(differences).as("the evaluator's ratings of %s", lane).isEmpty();
  }

  private static Map<String, Rating> ratings(ClusterStatus status) {
    Map<String, Rating> ratings = new TreeMap<>(Map.of("the cluster", status.rating()));
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      ratings.put(id, component.rating());
      component.checks().forEach(one -> ratings.put(id + "/" + one.check().id(), one.rating()));
    }
    return ratings;
  }

  private Snapshot snapshot(Collection<Query> queries, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : queries) {
      answers.put(query, answer(CompiledQuery.of(query.text()).evaluate(store, at.toEpochMilli())));
    }
    return new Snapshot(at, answers);
  }

  private static Answer answer(Result result) {
    return result instanceof Result.Vector vector
        ? Answer.of(
            vector.elements().stream()
                .map(one ->
                    new Sample(Labels.of(one.labels().pairs()), one.value(), one.sampledAt()))
                .toList())
        : Answer.rejected(((Result.Refusal) result).reason());
  }
}
