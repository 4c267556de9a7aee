package dev.panopticon.core.watch;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Prepares the rounds of one cluster, and rates and publishes their results. It must be called from
 * one thread at a time.
 */
final class WatchedCluster {
  /** This many older snapshots in a row mean that the source's clock was set back. */
  private static final int OLDER_UNTIL_SET_BACK = 3;

  private static final int SAME_UNTIL_STUCK = 3;

  private final String id;
  private final Settings settings;
  private final StatusTracker tracker;
  private final WatchResults results;
  private final UnmeasuredLog unmeasured = new UnmeasuredLog();

  private volatile boolean isStopped;

  private Cluster rules;

  /** The cluster of the last round: the rules with the components that were discovered. */
  private Cluster rated;

  private List<NodeMaintenance> maintenance = List.of();
  private int older;
  private int same;
  private long lastNanos;

  /** The settings of a watch. */
  record Settings(
      Supplier<? extends Cluster> rules,
      Supplier<? extends Collection<NodeMaintenance>> maintenance,
      WatchSource source,
      Duration every,
      ProblemHandler problems,
      WatchClock clock) {}

  WatchedCluster(Settings settings, StatusTracker tracker, Cluster first) {
    this.id = first.id();
    this.settings = settings;
    this.tracker = tracker;
    this.rules = first;
    this.rated = first;
    this.lastNanos = settings.clock().nanos();
    Snapshot nothing = failed(first.queries(), settings.clock().now(), "not asked yet");
    this.results =
        new WatchResults(tracker, first.evaluate(nothing), settings.problems(), settings.clock());
  }

  /** Returns the id that the cluster had when the watch started. */
  String id() {
    return id;
  }

  Settings settings() {
    return settings;
  }

  WatchResults results() {
    return results;
  }

  /** Discards the results that arrive from now on. */
  void stop() {
    isStopped = true;
  }

  boolean isStopped() {
    return isStopped;
  }

  /** Begins a round: reads the current rules and maintenance windows. */
  WatchSource.Request prepare() {
    refreshRules();
    refreshMaintenance();
    return new WatchSource.Request(rules, rated, maintenance, results.lastRound().isEmpty());
  }

  /**
   * Ends a round with the source's answer.
   *
   * @param isLate returns true if the lookup of what changed must wait for the next round
   */
  void complete(Reading reading, BooleanSupplier isLate) {
    if (isStopped) {
      return;
    }
    rated = reading.cluster();
    try {
      evaluate(reading)
          .map(round -> withChanges(round, isLate))
          .ifPresentOrElse(this::publish, () -> results.incidents().offer(afterLast()));
    } catch (Throwable thrown) {
      settings.problems().report(thrown);
      giveUp("the round failed: " + thrown);
    }
  }

  /**
   * Ends a round in which the source gave no answer. All queries count as failed, and the members
   * of families are kept.
   */
  void fail(String cause) {
    Instant at = afterLast();
    Cluster cluster = rules.discover(queries -> failed(queries, at, cause), rated);
    complete(Reading.of(cluster, failed(cluster.queries(), at, cause), List.of()), () -> true);
  }

  /** Adds what changed after the tracker has seen the round, so that it cannot affect a rating. */
  private Round withChanges(Round round, BooleanSupplier isLate) {
    if (!(settings.source() instanceof WatchSource.Samples samples)) {
      return round;
    }
    return tracker.lookUpChanges(round, samples.source(), isLate);
  }

  /** Keeps the previous rules if the supplier fails. */
  private void refreshRules() {
    try {
      rules =
          Objects.requireNonNull(settings.rules().get(), "the supplier of the rules returned null");
    } catch (Throwable thrown) {
      settings.problems().report(thrown);
    }
  }

  /** Keeps the previous windows if the supplier fails. */
  private void refreshMaintenance() {
    try {
      maintenance = List.copyOf(settings.maintenance().get());
    } catch (Throwable thrown) {
      settings.problems().report(thrown);
    }
  }

  static Snapshot failed(Collection<Query> queries, Instant at, String cause) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(query -> answers.put(query, Answer.failed(cause)));
    return new Snapshot(at, answers);
  }

  /** Estimates the current time on the source's clock, which may differ from the local one. */
  private Instant afterLast() {
    Duration passed = Duration.ofNanos(Math.max(1_000_000, settings.clock().nanos() - lastNanos));
    return tracker.state().at().map(last -> last.plus(passed)).orElseGet(settings.clock()::now);
  }

  private Optional<Round> evaluate(Reading reading) {
    Optional<Instant> last = tracker.state().at();
    reportStuckClock(last, reading);
    boolean isOlder = last.isPresent() && reading.at().isBefore(last.get());
    older = isOlder ? older + 1 : 0;
    if (older < OLDER_UNTIL_SET_BACK) {
      return reading.track().apply(tracker);
    }
    older = 0;
    tracker.change(state -> state.rewound(reading.at().minusMillis(1)));
    String remark = "the clock of the source was set back from %s to %s; hold times start again";
    return reading
        .track()
        .apply(tracker)
        .map(round -> round.with(remark.formatted(last.orElseThrow(), reading.at())));
  }

  /** Reports a source that keeps returning the same snapshot, which would hide new problems. */
  private void reportStuckClock(Optional<Instant> last, Reading reading) {
    boolean isSame = last.isPresent() && reading.at().equals(last.get());
    same = isSame ? same + 1 : 0;
    if (same == SAME_UNTIL_STUCK) {
      String message = "the source's clock is stuck at %s: %d rounds in a row were ignored";
      settings.problems().report(new IllegalStateException(message.formatted(reading.at(), same)));
    }
  }

  /** Treats all queries as failed, because the snapshot could not be rated. */
  private void giveUp(String cause) {
    try {
      tracker.track(rated, failed(rated.queries(), afterLast(), cause)).ifPresent(this::publish);
    } catch (Throwable thrown) {
      settings.problems().report(thrown);
      results.replace(rated.evaluate(failed(rated.queries(), settings.clock().now(), cause)));
    }
  }

  private void publish(Round round) {
    lastNanos = settings.clock().nanos();
    unmeasured.report(round.status());
    results.publish(round);
    if (settings.source() instanceof WatchSource.Samples samples) {
      rated.reviewer().accept(round.status(), samples.source());
    }
  }
}
