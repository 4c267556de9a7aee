package dev.panopticon.core.watch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * Runs the watches of many clusters on a few daemon threads. Add a cluster with {@link
 * Panopticon#start(WatchPool)} at any time, and remove it by closing its watch. Thread-safe.
 *
 * <pre>{@code
 * try (WatchPool pool = WatchPool.create()) {
 *   for (String tenant : tenants) {
 *     Panopticon.of(cluster.withId(tenant), sourceOf(tenant)).start(pool);
 *   }
 *   serve(pool.watches());
 * }
 * }</pre>
 *
 * <p><b>Schedule.</b> The first poll of a cluster begins at once. If many clusters are added
 * together, only a few of these first polls run at a time. After that, each cluster is polled at a
 * fixed offset within its polling interval, which spreads the load evenly. The second poll
 * therefore begins between 0.5 and 1.5 intervals after the cluster was added.
 *
 * <p><b>Threads.</b> The pool keeps 5 threads, and uses up to 13 while polls are behind schedule.
 * If a source or a listener blocks a thread for more than 250 milliseconds, the pool adds a thread,
 * so that other clusters are not delayed. If all sources are slow, the machine or the server is
 * probably overloaded. The pool then waits up to 2 seconds before it adds a thread, and polls start
 * late instead.
 *
 * <p><b>Merged queries.</b> Up to 100 clusters are polled together if they have the same interval
 * and the same source object, and that source {@linkplain
 * dev.panopticon.core.sample.SampleSource#mergesQueries() can combine their queries}. Each of them
 * that discovers components has a further thread while it does so. Their first poll costs more than
 * later ones, so those that lack answers are fetched again for as long as that gains some.
 */
public final class WatchPool implements AutoCloseable {
  private static final WatchClock CLOCK = WatchClock.OfTheMachine.INSTANCE;

  private final long createdNanos = CLOCK.nanos();
  private final SharedThreads threads = new SharedThreads();
  private final FirstRounds firstRounds = new FirstRounds(threads);
  private final Map<String, Watch> watches = new ConcurrentSkipListMap<>();
  private final Map<BatchKey, List<ClusterBatch>> batches = new HashMap<>();
  private final BitSet usedSlots = new BitSet();
  private boolean isClosed;

  /** Clusters with equal keys are polled in the same batch. */
  private record BatchKey(Object source, Duration interval) {}

  private WatchPool() {}

  /** Returns an empty pool. The caller must close it. */
  public static WatchPool create() {
    return new WatchPool();
  }

  /**
   * Returns an unmodifiable view of the open watches, sorted by the id that their cluster had when
   * it was added. The view follows later changes of the pool.
   */
  public Map<String, Watch> watches() {
    return Collections.unmodifiableMap(watches);
  }

  /**
   * Runs code that starts several watches, and begins their first polls after it, so that their
   * queries are merged from the start.
   */
  public void addTogether(Runnable starts) {
    firstRounds.pause();
    try {
      starts.run();
    } finally {
      firstRounds.resume();
    }
  }

  Worker newWorker() {
    return new PooledWorker(threads);
  }

  /** Creates the watch of a cluster, and then schedules its rounds. */
  synchronized Watch add(WatchedCluster cluster, Function<RoundScheduler, Watch> factory) {
    if (isClosed) {
      throw new IllegalStateException("the pool is closed");
    }
    if (watches.containsKey(cluster.id())) {
      String message =
          "the pool already watches a cluster with the id '%s'; close that watch first, or give"
              + " this cluster its own id with Cluster.withId";
      throw new IllegalArgumentException(message.formatted(cluster.id()));
    }
    WatchedCluster.Settings settings = cluster.settings();
    BatchKey key = new BatchKey(settings.source().batchKey(), settings.every());
    ClusterBatch batch = batchWithRoom(key, settings);
    Watch watch = factory.apply(() -> remove(cluster, key, batch));
    watches.put(cluster.id(), watch);
    batch.add(cluster);
    firstRounds.add(batch);
    return watch;
  }

  private ClusterBatch batchWithRoom(BatchKey key, WatchedCluster.Settings settings) {
    List<ClusterBatch> alike = batches.computeIfAbsent(key, absent -> new ArrayList<>());
    for (ClusterBatch batch : alike) {
      if (batch.size() < ClusterBatch.MAX_CLUSTERS) {
        return batch;
      }
    }
    Slot slot = new Slot(usedSlots.nextClearBit(0), key.interval());
    usedSlots.set(slot.index());
    ClusterBatch batch =
        new ClusterBatch(slot, settings, threads, () -> CLOCK.nanos() - createdNanos);
    alike.add(batch);
    return batch;
  }

  private synchronized CompletableFuture<?> remove(
      WatchedCluster cluster, BatchKey key, ClusterBatch batch) {
    watches.remove(cluster.id());
    CompletableFuture<?> stopped = batch.remove(cluster);
    if (batch.size() == 0) {
      firstRounds.remove(batch);
      usedSlots.clear(batch.slot().index());
      batches.computeIfPresent(
          key, (same, alike) -> alike.remove(batch) && alike.isEmpty() ? null : alike);
    }
    return stopped;
  }

  /**
   * {@linkplain Watch#close Closes} all watches at the same time, and ends the threads of the pool.
   * If a source or listener ignores the interrupt, its thread runs until that code returns. Sources
   * and listeners are not closed.
   *
   * <p>A listener may call this method. A second call has no effect.
   */
  @Override
  public void close() {
    synchronized (this) {
      if (isClosed) {
        return;
      }
      isClosed = true;
    }
    Watch.closeAll(List.copyOf(watches.values()), CLOCK);
    threads.close(Watch.CLOSING);
  }
}
