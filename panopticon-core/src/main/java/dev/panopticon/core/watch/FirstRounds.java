package dev.panopticon.core.watch;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Starts the first rounds of a pool's new clusters as soon as possible, but only a few at a time.
 * Otherwise an application that adds all its clusters at startup would overload its source, and the
 * queries would time out. Thread-safe.
 */
final class FirstRounds {
  private static final int AT_ONCE = 4;

  /** If a first round takes longer than this, the next one starts without waiting for it. */
  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  private final SharedThreads threads;
  private final Set<ClusterBatch> waiting = new LinkedHashSet<>();
  private int inProgress;
  private int pauses;

  FirstRounds(SharedThreads threads) {
    this.threads = threads;
  }

  synchronized void add(ClusterBatch batch) {
    waiting.add(batch);
    startNext();
  }

  synchronized void remove(ClusterBatch batch) {
    waiting.remove(batch);
  }

  synchronized void pause() {
    pauses++;
  }

  synchronized void resume() {
    pauses--;
    startNext();
  }

  private void startNext() {
    Iterator<ClusterBatch> batches = waiting.iterator();
    while (pauses == 0 && inProgress < AT_ONCE && batches.hasNext()) {
      ClusterBatch batch = batches.next();
      batches.remove();
      inProgress++;
      var _ = threads.schedule(() -> start(batch), 0);
    }
  }

  private void start(ClusterBatch batch) {
    CompletableFuture<Object> done = new CompletableFuture<>();
    Future<?> patience = threads.schedule(() -> done.complete(batch), MAX_WAIT.toNanos());
    Future<?> unused = done.thenRun(() -> finished(patience));
    unused = batch.pollNewcomers().thenRun(() -> done.complete(batch));
  }

  private synchronized void finished(Future<?> patience) {
    patience.cancel(false);
    inProgress--;
    startNext();
  }
}
