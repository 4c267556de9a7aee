package dev.panopticon.core.watch;

import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Calls a source in the background, for one or more clusters. If the source hangs or throws, all
 * their queries count as failed.
 *
 * <p>Calls never overlap: while the source hangs, further rounds fail without calling it.
 */
final class Poller {
  private static final Duration MIN_TIMEOUT = Duration.ofMinutes(1);
  private static final int TIMEOUT_INTERVALS = 5;

  /** Lookups of what changed delay the results, so none begins later than this in a round. */
  private static final Duration LOOKUP_TIME = Duration.ofSeconds(1);

  private final WatchSource source;
  private final WatchClock clock;
  private final Duration timeout;
  private final Worker worker;
  private volatile boolean isAnswered;
  private boolean isBusy;
  private CompletableFuture<List<Reading>> answer = CompletableFuture.completedFuture(List.of());

  Poller(WatchedCluster.Settings settings, Worker worker) {
    Duration intervals = settings.every().multipliedBy(TIMEOUT_INTERVALS);
    this.source = settings.source();
    this.clock = settings.clock();
    this.timeout = intervals.compareTo(MIN_TIMEOUT) < 0 ? MIN_TIMEOUT : intervals;
    this.worker = worker;
  }

  Worker worker() {
    return worker;
  }

  /** Returns whether the source answered the last call. */
  boolean isAnswered() {
    return isAnswered;
  }

  Duration timeout() {
    return timeout;
  }

  /**
   * Begins a poll. Call {@link #finish} when the future is complete, or after the timeout.
   *
   * @param beforeCall runs just before the source is called
   */
  CompletableFuture<?> begin(List<WatchSource.Request> requests, Runnable beforeCall) {
    isBusy = !answer.isDone();
    if (isBusy) {
      return CompletableFuture.completedFuture(List.of());
    }
    CompletableFuture<List<Reading>> next = new CompletableFuture<>();
    answer = next;
    worker.run(() -> {
      beforeCall.run();
      read(requests, next);
    });
    return next;
  }

  private void read(List<WatchSource.Request> requests, CompletableFuture<List<Reading>> result) {
    try {
      isAnswered = false;
      List<Reading> readings = sourceFor(requests).read(requests);
      isAnswered = readings.stream().anyMatch(Reading::isAnswered);
      result.complete(readings);
    } catch (Throwable thrown) {
      result.completeExceptionally(thrown);
    }
  }

  /** The last third of the timeout is left for an attempt that is still running. */
  private WatchSource sourceFor(List<WatchSource.Request> requests) {
    if (requests.stream().filter(WatchSource.Request::isFirst).count() < 2) {
      return source;
    }
    long endNanos = clock.nanos() + timeout.toNanos() / 3 * 2;
    return source.forFirstRound(() -> endNanos - clock.nanos() > 0);
  }

  /** Ends the round of the clusters that made the requests, in the same order. */
  void finish(List<WatchedCluster> clusters) {
    if (isBusy) {
      clusters.forEach(cluster -> cluster.fail("the source is still busy with an earlier round"));
    } else if (answer.isDone()) {
      deliver(clusters);
    } else {
      worker.interrupt();
      String cause = "the source did not answer within " + Durations.print(timeout);
      clusters.forEach(cluster -> cluster.fail(cause));
    }
  }

  private void deliver(List<WatchedCluster> clusters) {
    List<Reading> readings;
    try {
      readings = answer.join();
    } catch (CompletionException | CancellationException thrown) {
      Throwable cause = Objects.requireNonNullElse(thrown.getCause(), thrown);
      for (WatchedCluster cluster : clusters) {
        if (!cluster.isStopped()) {
          cluster.settings().problems().report(cause);
          cluster.fail("the source failed: " + cause);
        }
      }
      return;
    }
    long endNanos = clock.nanos() + LOOKUP_TIME.toNanos();
    for (int i = 0; i < clusters.size(); i++) {
      clusters.get(i).complete(readings.get(i), () -> clock.nanos() - endNanos > 0);
    }
  }
}
