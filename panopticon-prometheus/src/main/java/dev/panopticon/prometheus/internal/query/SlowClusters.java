package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Remembers which clusters of a source held up the others, and are therefore fetched apart. One
 * that gave no answer at all only gets a trial query until it answers that. Thread-safe.
 */
public final class SlowClusters {
  private static final Duration PATIENT_TIME = Duration.ofMinutes(10);

  private final Set<ClusterScope> apart = new HashSet<>();
  private final Map<ClusterScope, Silence> silent = new HashMap<>();
  private OptionalLong uselessSplitNanos = OptionalLong.empty();

  /** The last failure of a cluster, and whether its latest trial query was answered. */
  record Silence(Answer failure, CompletableFuture<Boolean> trial) {}

  /** Starts without any slow cluster. */
  public SlowClusters() {}

  synchronized boolean isApart(ClusterScope scope) {
    return apart.contains(scope);
  }

  synchronized void setApart(ClusterScope scope) {
    apart.add(scope);
  }

  synchronized void rejoin(ClusterScope scope) {
    apart.remove(scope);
    silent.remove(scope);
  }

  synchronized void setSilent(ClusterScope scope, Silence silence) {
    silent.put(scope, silence);
  }

  synchronized Optional<Silence> silence(ClusterScope scope) {
    return Optional.ofNullable(silent.get(scope));
  }

  /** Notes that a slow fetch was split, but no cluster was to blame. */
  synchronized void noteUselessSplit(long nanos) {
    uselessSplitNanos = OptionalLong.of(nanos);
  }

  /** Returns when a request counts as slow. A server that is slow for all gets more time. */
  synchronized Duration patience(Duration deadline, long nanos) {
    boolean isSlowForAll =
        uselessSplitNanos.isPresent()
            && nanos - uselessSplitNanos.getAsLong() < PATIENT_TIME.toNanos();
    return deadline.dividedBy(isSlowForAll ? 2 : 5);
  }
}
