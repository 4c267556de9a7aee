package dev.panopticon.samples.cli.past;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.samples.cli.output.Shell;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Rates the past of a server as a watch would have, and shows the progress. Not thread-safe. */
public final class PastWatch {
  /** The default interval of a watch. */
  public static final Duration INTERVAL = Duration.ofSeconds(15);

  /** A watch that began this much earlier knows the hold times and causes of a moment. */
  public static final Duration LEAD = Duration.ofHours(1);

  private static final Duration MAX_LEAD = Duration.ofHours(6);

  private final Shell shell;
  private final PrometheusSource prometheus;
  private final PatientHistory history;
  private final Consumer<Snapshot> answers;

  /**
   * A period, and how to rate it.
   *
   * @param isQuick whether steps may be skipped while nothing changes
   */
  public record Period(Instant first, Instant last, Duration step, boolean isQuick) {}

  /** Prepares replays, whose listener gets each snapshot that differs from the one before it. */
  public PastWatch(Shell shell, PrometheusSource prometheus, Consumer<Snapshot> answers) {
    this.shell = shell;
    this.prometheus = prometheus;
    this.history = new PatientHistory(prometheus);
    this.answers = answers;
  }

  /** Replays a cluster, and passes each round that is rated to a listener. */
  public Timeline replay(Cluster cluster, Period period, Consumer<Round> listener) {
    Instant first = period.first();
    Instant last = period.last();
    Duration step = period.step();
    Replay whole = prometheus.range(first, last, step);
    ReadAhead lookups = new ReadAhead(new PatientHistory(prometheus), history, last, step);
    StatusTracker changes = StatusTracker.create();
    UnaryOperator<Round> reviser =
        tracked -> {
          SampleSource source = lookups.advanceTo(tracked.status().at());
          Round round = changes.lookUpChanges(tracked, source, () -> false);
          listener.accept(round);
          return round;
        };
    try (ReplayProgress progress = new ReplayProgress(shell, cluster, first, last, answers)) {
      return period.isQuick()
          ? Timeline.quickly(
              cluster,
              (queries, from, to, each) ->
                  progress.follow(
                      queries, prometheus.range(from, to, each).plannedSnapshots(queries)),
              whole::snapshot,
              first,
              last,
              step,
              reviser)
          : Timeline.revising(
              cluster,
              queries -> progress.follow(queries, whole.snapshots(queries)),
              whole::snapshot,
              step,
              reviser);
    }
  }

  /** Returns the status that a watch would have had at a moment. */
  public ClusterStatus statusAt(Cluster cluster, Instant moment) {
    ClusterStatus status = statusAt(cluster, moment, LEAD);
    // The first ratings of a replay take effect at once, so a long hold time needs an earlier
    // start.
    Duration longestHold =
        status.components().stream()
            .flatMap(component -> component.checks().stream())
            .filter(check -> !check.rating().isHealthy())
            .map(CheckStatus::check)
            .map(check -> check.holdTimes().worse())
            .max(Duration::compareTo)
            .orElse(Duration.ZERO);
    Duration needed = longestHold.truncatedTo(ChronoUnit.MINUTES).plusMinutes(10);
    return needed.compareTo(LEAD) > 0
        ? statusAt(cluster, moment, Collections.min(List.of(needed, MAX_LEAD)))
        : status;
  }

  private ClusterStatus statusAt(Cluster cluster, Instant moment, Duration lead) {
    AtomicReference<ClusterStatus> latest = new AtomicReference<>();
    var _ =
        replay(
            cluster,
            new Period(moment.minus(lead), moment, INTERVAL, /* isQuick= */ false),
            round -> latest.set(round.status()));
    return Objects.requireNonNull(latest.get());
  }

  /** Returns a source whose history may take the whole deadline. */
  public SampleSource source() {
    return new PatientHistory(prometheus);
  }

  /** Returns a source that answers as at a moment. The server may have other series today. */
  public SampleSource sourceAt(Instant moment, Duration step) {
    return queries ->
        source()
            .history(Set.copyOf(queries), moment, moment, step)
            .findFirst()
            .orElseGet(() -> new Snapshot(moment, Map.of()));
  }

  /** Returns a warning if a lookup of what changed has had no answer. */
  public Optional<String> warning() {
    return history.warning();
  }
}
