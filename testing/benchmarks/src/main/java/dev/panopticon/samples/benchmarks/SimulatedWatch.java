package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.SourceClock;
import dev.panopticon.samples.lab.UndatedRelay;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

/** The rounds of a watch on a real server, with a clock that skips the time between them. */
final class SimulatedWatch implements AutoCloseable {
  static final Duration INTERVAL = Duration.ofSeconds(15);

  /** As long as the command looks for what has changed before a new fault. */
  private static final Duration LOOKUP_TIME = Duration.ofSeconds(1);

  private final StatusTracker tracker = StatusTracker.create();
  private final AtomicReference<Instant> now;
  private final Cluster rules;
  private final UndatedRelay relay;
  private final PrometheusSource source;
  private Cluster discovered;

  SimulatedWatch(Cluster rules, URI server, Instant start) throws IOException {
    this.rules = rules;
    this.discovered = rules;
    this.now = new AtomicReference<>(start);
    this.relay = new UndatedRelay(server);
    this.source =
        SourceClock.set(
            PrometheusSource.at(relay.uri()).withDeadline(ExportCost.PATIENCE), now::get);
  }

  /** Lets this many intervals pass, and runs a round. */
  ClusterStatus round(int intervals) {
    return track(intervals).status();
  }

  /** Does the same, and returns what a listener would get. */
  Round track(int intervals) {
    now.updateAndGet(time -> time.plus(INTERVAL.multipliedBy(intervals)));
    discovered = rules.discover(source, discovered);
    Round round = tracker.track(discovered, source.fetch(discovered.plan())).orElseThrow();
    long endNanos = System.nanoTime() + LOOKUP_TIME.toNanos();
    return tracker.lookUpChanges(round, source, () -> System.nanoTime() - endNanos > 0);
  }

  @Override
  public void close() throws IOException {
    source.close();
    relay.close();
  }
}
