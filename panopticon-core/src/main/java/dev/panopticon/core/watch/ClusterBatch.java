package dev.panopticon.core.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;

/**
 * Runs the rounds of the clusters in a pool that are polled with one call of their source. That is
 * a single cluster, unless the source merges queries. It holds no thread between rounds.
 */
final class ClusterBatch {
  static final int MAX_CLUSTERS = 100;

  private final Slot slot;
  private final SharedThreads threads;
  private final LongSupplier nanos;
  private final Poller poller;

  /** Begins and finishes the rounds. */
  private final Worker worker;

  private final List<WatchedCluster> members = new ArrayList<>();
  private final List<WatchedCluster> newcomers = new ArrayList<>();
  private volatile Future<?> nextRound = CompletableFuture.completedFuture("none");
  private volatile Future<?> timeout = CompletableFuture.completedFuture("none");
  private boolean isEnded;

  /** Completes when the last requested round has finished. */
  private CompletableFuture<?> lastRound = CompletableFuture.completedFuture("none");

  ClusterBatch(
      Slot slot, WatchedCluster.Settings settings, SharedThreads threads, LongSupplier nanos) {
    this.slot = slot;
    this.threads = threads;
    this.nanos = nanos;
    this.poller = new Poller(settings, new PooledWorker(threads, this::isAnswered));
    this.worker = new PooledWorker(threads);
  }

  private boolean isAnswered() {
    return poller.isAnswered();
  }

  Slot slot() {
    return slot;
  }

  synchronized int size() {
    return members.size();
  }

  synchronized void add(WatchedCluster cluster) {
    members.add(cluster);
    newcomers.add(cluster);
    if (members.size() == 1) {
      scheduleAfter(nanos.getAsLong());
    }
  }

  /**
   * Removes a cluster, and ends the batch if that was the last one. The future completes when no
   * result of the cluster is being published.
   */
  synchronized CompletableFuture<?> remove(WatchedCluster cluster) {
    cluster.stop();
    members.remove(cluster);
    newcomers.remove(cluster);
    if (members.isEmpty()) {
      isEnded = true;
      nextRound.cancel(false);
      timeout.cancel(false);
      worker.endNow();
      poller.worker().endNow();
      return CompletableFuture.allOf(
          worker.endedUnlessThisThread(), poller.worker().endedUnlessThisThread());
    }
    CompletableFuture<Object> quiet = new CompletableFuture<>();
    if (worker.isThisThread()) {
      quiet.complete(this);
    } else {
      worker.run(() -> quiet.complete(this));
    }
    return CompletableFuture.anyOf(quiet, worker.ended());
  }

  /** Runs the first round of newly added clusters. The future completes when it is over. */
  CompletableFuture<?> pollNewcomers() {
    return enqueue(/* isRegular= */ false);
  }

  private void scheduleAfter(long beganNanos) {
    Runnable regular =
        () -> {
          var _ = enqueue(/* isRegular= */ true);
        };
    nextRound = threads.schedule(regular, slot.after(beganNanos) - nanos.getAsLong());
  }

  /** Runs a round after the one in progress, because rounds must not overlap. */
  private synchronized CompletableFuture<?> enqueue(boolean isRegular) {
    CompletableFuture<Object> over = new CompletableFuture<>();
    var _ = lastRound.thenRun(() -> worker.run(() -> begin(isRegular, over)));
    lastRound = over;
    return over;
  }

  private void begin(boolean isRegular, CompletableFuture<Object> over) {
    List<WatchedCluster> clusters = take(isRegular);
    if (clusters.isEmpty()) {
      over.complete(this);
      return;
    }
    CompletableFuture<Object> due = new CompletableFuture<>();
    CompletableFuture<?> unused = due.thenRun(() -> worker.run(() -> finish(clusters, over)));
    List<WatchSource.Request> requests = clusters.stream().map(WatchedCluster::prepare).toList();
    // The time that the poll waits for a thread does not count against the source.
    Runnable startTimeout =
        () -> timeout = threads.schedule(() -> due.complete(this), poller.timeout().toNanos());
    CompletableFuture<?> answer = poller.begin(requests, startTimeout);
    unused = answer.whenComplete((readings, thrown) -> due.complete(this));
  }

  private synchronized List<WatchedCluster> take(boolean isRegular) {
    List<WatchedCluster> clusters = List.copyOf(isRegular ? members : newcomers);
    newcomers.clear();
    if (isRegular && !isEnded) {
      scheduleAfter(nanos.getAsLong());
    }
    return clusters;
  }

  private void finish(List<WatchedCluster> clusters, CompletableFuture<Object> over) {
    try {
      timeout.cancel(false);
      poller.finish(clusters);
    } finally {
      over.complete(this);
    }
  }
}
