package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.archive.ReplayedPast;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Words;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the history before the first round from Prometheus, while the page already runs. It listens
 * to saved rounds, and starts after the first one that has samples.
 */
final class PastReplay {
  private static final Logger LOG = LoggerFactory.getLogger(PastReplay.class);

  /** The first instant reads a day of traffic, with one request at a time. */
  private static final Duration INSTANT_DEADLINE = Duration.ofMinutes(5);

  private final Archive archive;
  private final Duration length;
  private final Executor executor;
  private final AtomicBoolean isStarted = new AtomicBoolean();

  /** Prepares a replay; an interrupt of the executor's thread ends it. */
  PastReplay(Archive archive, Duration length, Executor executor) {
    this.archive = archive;
    this.length = length;
    this.executor = executor;
  }

  void afterRound(LiveCluster live) {
    if (!length.isZero()
        && live.plan().verdicts().isEmpty()
        && live.plan().feed().source() instanceof PrometheusSource server
        && live.summary().state() == Summary.State.RATED
        && !isStarted.getAndSet(true)) {
      executor.execute(() -> run(live, server));
    }
  }

  private void run(LiveCluster live, PrometheusSource server) {
    String cluster = live.status().cluster().id();
    try {
      ReplayBudget budget =
          ReplayBudget.of(live.status().scenario().snapshot(), Runtime.getRuntime().maxMemory());
      Duration replayed = budget.length(length);
      Optional<ReplayedPast> missing = archive.missingPast();
      if (missing.isPresent()) {
        try (ReplayedPast past = missing.get()) {
          Cluster rules = live.status().cluster();
          StatusTracker tracker = StatusTracker.create();
          Consumer<Snapshot> rate =
              snapshot ->
                  tracker
                      .track(rules, snapshot)
                      .ifPresent(round -> past.add(new Summary(round, live.plan().sourceName())));
          Instant from = past.end().minus(replayed);
          if (budget.allowsRanges()) {
            readRanges(server, rules, from, past.end(), rate);
          } else {
            LOG.info(
                "{}: replaying only {}, because the cluster is large",
                cluster,
                Words.duration(replayed));
            readInstants(server, rules, from, past.end(), rate);
          }
          TrackerState last = tracker.state();
          archive.prepend(past);
          if (past.isSeamless()) {
            live.tracker().change(state -> state.precededBy(last));
          }
          LOG.info("{}: replayed the {} before {}", cluster, Words.duration(replayed), past.end());
        }
      }

    } catch (IOException | ArchiveException failed) {
      LOG.warn(
          "{}: history could not be replayed, and will be retried at the next start: {}",
          cluster,
          VisibleText.of(String.valueOf(failed.getMessage())));
    }
  }

  private static void readRanges(
      PrometheusSource server, Cluster rules, Instant start, Instant end, Consumer<Snapshot> rate)
      throws IOException {
    for (Instant from = start; from.isBefore(end); from = from.plus(ReplayBudget.PART)) {
      Replay part =
          server.range(
              from, from.plus(ReplayBudget.PART).minus(ReplayedPast.STEP), ReplayedPast.STEP);
      for (Snapshot snapshot : part.snapshots(rules.queries()).toList()) {
        if (hasSamples(snapshot)) {
          rate.accept(snapshot);
        }
      }
    }
  }

  /** Sends one request at a time, to leave room for the rounds. */
  private static void readInstants(
      PrometheusSource server, Cluster rules, Instant start, Instant end, Consumer<Snapshot> rate)
      throws IOException {
    Function<Instant, Snapshot> past =
        server.withMaxInFlight(1).withDeadline(INSTANT_DEADLINE).pastRounds(rules.plan());
    for (Instant at = start; at.isBefore(end); at = at.plus(ReplayedPast.STEP)) {

      Snapshot snapshot = past.apply(at);
      if (hasSamples(snapshot)) {
        rate.accept(snapshot);
      }
    }
  }

  /**
   * Returns whether the server has anything of an instant. If not, it may have been down itself,
   * and the time stays unseen.
   *
   * @throws IOException if it fails now, which says nothing about the past
   */
  private static boolean hasSamples(Snapshot snapshot) throws IOException {
    boolean hasSamples = false;
    for (Answer answer : snapshot.answers().values()) {
      if (answer instanceof Answer.Failed failed
          && failed.trouble() != Answer.Trouble.NO_DATA
          && !failed.isWrongQuery()) {
        throw new IOException(failed.cause());
      }
      // The results of absent() and vector() are there without any stored series, and have no name.
      hasSamples |=
          answer instanceof Answer.Samples all
              && all.samples().stream()
                  .anyMatch(
                      sample ->
                          !sample.labels().metric().isEmpty()
                              || !sample.labels().value("instance").isEmpty());
    }
    return hasSamples;
  }
}
