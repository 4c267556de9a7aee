package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.archive.ReplayedPast;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the history before the first round from Prometheus, while the page already runs. It listens
 * to saved rounds, and starts one interval after the first one that has samples. By then, the
 * alerts of that round have been sent.
 */
final class PastReplay {
  private static final Logger LOG = LoggerFactory.getLogger(PastReplay.class);

  private final Archive archive;
  private final Duration length;
  private final Executor executor;
  private final IntSupplier clusters;
  private final AtomicBoolean isStarted = new AtomicBoolean();

  /** Prepares a replay; an interrupt of the executor's thread ends it. */
  PastReplay(Archive archive, Duration length, Executor executor, IntSupplier clusters) {
    this.archive = archive;
    this.length = length;
    this.executor = executor;
    this.clusters = clusters;
  }

  void afterRound(LiveCluster live) {
    if (!length.isZero()
        && live.plan().verdicts().isEmpty()
        && live.plan().feed().source() instanceof PrometheusSource server
        && live.summary().state() == Summary.State.RATED
        && !isStarted.getAndSet(true)) {
      long firstReadNanos = System.nanoTime() + live.plan().interval().toNanos();
      executor.execute(() -> run(live, server, firstReadNanos));
    }
  }

  private void run(LiveCluster live, PrometheusSource server, long firstReadNanos) {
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
          if (!budget.allowsRanges()) {
            LOG.info(
                "{}: replaying only {}, because the cluster is large",
                cluster,
                Words.duration(replayed));
          }
          Duration interval = live.plan().interval().dividedBy(Math.max(1, clusters.getAsInt()));
          new PastReader(server, rules, interval, firstReadNanos)
              .read(past.end().minus(replayed), past.end(), budget.allowsRanges(), rate);
          TrackerState last = tracker.state();
          archive.prepend(past);
          if (past.isSeamless()) {
            live.tracker().change(state -> state.precededBy(last));
          }
          LOG.info("{}: replayed the {} before {}", cluster, Words.duration(replayed), past.end());
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (IOException | ArchiveException failed) {
      LOG.warn(
          "{}: history could not be replayed, and will be retried at the next start: {}",
          cluster,
          VisibleText.of(String.valueOf(failed.getMessage())));
    }
  }
}
