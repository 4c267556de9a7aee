package dev.panopticon.samples.statuspage.live;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.WatchPool;
import java.util.HashMap;
import java.util.Map;

/** Holds the pool of threads and the sources that the watched clusters of a page share. */
public final class LiveClusters implements AutoCloseable {
  private final WatchPool pool = WatchPool.create();
  private final Map<SampleSource, PolledSource> merging = new HashMap<>();

  /** Runs code that starts clusters, which then share their first round. */
  public void addTogether(Runnable starts) {
    pool.addTogether(starts);
  }

  WatchPool pool() {
    return pool;
  }

  /** Returns the same object for all clusters whose queries can be merged, as the pool requires. */
  synchronized PolledSource sourceOf(LiveCluster.Plan plan) {
    SampleSource source = plan.feed().source();
    return source.mergesQueries()
        ? merging.computeIfAbsent(source, shared -> new PolledSource(shared, plan.clock()))
        : new PolledSource(source, plan.clock());
  }

  /** Stops the rounds of all clusters. */
  @Override
  public void close() {
    pool.close();
  }
}
