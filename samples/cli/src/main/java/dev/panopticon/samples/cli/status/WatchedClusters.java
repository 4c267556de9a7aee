package dev.panopticon.samples.cli.status;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.JointDiscovery;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.PrometheusSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The trackers of all watched clusters, which share one snapshot in each round. Not thread-safe.
 */
public final class WatchedClusters {
  /** Lookups of what changed delay the results, so none begins later than this in a round. */
  private static final Duration LOOKUP_TIME = Duration.ofSeconds(1);

  private final List<StatusTracker> trackers = new ArrayList<>();
  private final Duration interval;
  private final Supplier<List<NodeMaintenance>> maintenance;
  private List<Cluster> discovered = List.of();
  private Instant last = Instant.MIN;

  /** Creates trackers for rounds that are at least this far apart. */
  public WatchedClusters(Duration interval) {
    this(interval, List::of);
  }

  /** Creates trackers that excuse and mute the nodes in maintenance, as of each fetch. */
  public WatchedClusters(Duration interval, Supplier<List<NodeMaintenance>> maintenance) {
    this.interval = interval;
    this.maintenance = maintenance;
  }

  /**
   * Discovers the members of families, fetches a snapshot, and evaluates all clusters.
   *
   * @param rules the current rules; clusters may come and go
   */
  public Result fetch(List<Cluster> rules, SampleSource source) {
    List<Cluster> clusters = JointDiscovery.of(rules, continued(rules), source);
    discovered = clusters;
    List<NodeMaintenance> windows = maintenance.get();
    Snapshot snapshot = advanced(snapshot(source, clusters));
    List<Round> rounds = new ArrayList<>();
    long endNanos = System.nanoTime() + LOOKUP_TIME.toNanos();
    for (int i = 0; i < clusters.size(); i++) {
      for (Round round : tracker(i).track(clusters.get(i), snapshot, windows).stream().toList()) {
        rounds.add(tracker(i).lookUpChanges(round, source, () -> System.nanoTime() - endNanos > 0));
      }
    }
    return new Result(snapshot, rounds);
  }

  /**
   * Takes recorded verdicts, whose hold times are applied already.
   *
   * @param statuses of the same clusters in each round, all of one instant
   */
  public Result track(List<ClusterStatus> statuses) {
    Snapshot snapshot = statuses.get(0).scenario().snapshot();
    if (!snapshot.at().isAfter(last)) {
      trackers.forEach(one -> one.change(state -> state.rewound(snapshot.at().minusMillis(1))));
    }
    last = snapshot.at();
    List<Round> rounds = new ArrayList<>();
    for (int i = 0; i < statuses.size(); i++) {
      rounds.add(tracker(i).track(statuses.get(i)).orElseThrow());
    }
    return new Result(snapshot, rounds);
  }

  /** Returns one snapshot for all clusters. The source can tell if only one of them is late. */
  static Snapshot snapshot(SampleSource source, List<Cluster> clusters) {

    if (clusters.isEmpty() || !(source instanceof PrometheusSource || source.mergesQueries())) {
      return source.fetch(clusters.stream().flatMap(one -> one.queries().stream()).toList());
    }
    List<Snapshot> each = source.fetchEach(clusters.stream().map(Cluster::plan).toList());
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Snapshot own : each) {
      // A query that is empty for a cluster with data has failed for a cluster without any.
      own.answers()
          .forEach((query, answer) ->
              answers.merge(
                  query, answer, (one, other) -> one instanceof Answer.Samples ? one : other));
    }
    return each.get(0).with(answers);
  }

  /**
   * Puts the trackers into the order of the rules, and returns the last result for each. Files may
   * share an id.
   */
  private List<Cluster> continued(List<Cluster> rules) {
    List<String> ids = new ArrayList<>(discovered.stream().map(Cluster::id).toList());
    List<StatusTracker> before = List.copyOf(trackers);
    List<Cluster> previous = new ArrayList<>();
    trackers.clear();
    for (Cluster one : rules) {
      int place = ids.indexOf(one.id());
      trackers.add(place < 0 ? StatusTracker.create() : before.get(place));
      previous.add(place < 0 ? one : discovered.get(place));
      if (place >= 0) {
        ids.set(place, "");
      }
    }
    return previous;
  }

  private StatusTracker tracker(int place) {
    if (place == trackers.size()) {
      trackers.add(StatusTracker.create());
    }
    return trackers.get(place);
  }

  /**
   * Makes time advance in each round, as recorded samples never get newer and clocks may be set
   * back.
   */
  private Snapshot advanced(Snapshot snapshot) {
    boolean isLater = snapshot.at().isAfter(last);
    last = isLater ? snapshot.at() : last.plus(interval);
    return isLater
        ? snapshot
        : new Snapshot(last, snapshot.answers(), snapshot.remarks(), snapshot.replicas());
  }

  /**
   * The result of a round.
   *
   * @param snapshot the answers of the source
   * @param rounds the result of each cluster
   */
  public record Result(Snapshot snapshot, List<Round> rounds) {
    /** Copies the list. */
    public Result {
      rounds = List.copyOf(rounds);
    }

    /** Returns the status of each cluster with the ratings in effect. */
    public List<ClusterStatus> statuses() {
      return rounds.stream().map(Round::status).toList();
    }
  }
}
