package dev.panopticon.samples.statuspage.live;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.samples.statuspage.summary.Nodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The fault tolerance of the latest status. For hundreds of nodes the search can take a second,
 * which a status must not wait for. Thread-safe.
 */
public final class ToleranceCache {
  /** Up to this many nodes and pods, the search is quick enough for every round. */
  private static final int FEW_NODES = 20;

  /** Numbers drift while the votes stay, so a result is renewed, and dropped at twice this age. */
  private static final Duration RENEWAL = Duration.ofMinutes(2);

  private final Executor background;
  private final AtomicBoolean isSearching = new AtomicBoolean();
  private volatile @Nullable Found last;

  private record Found(ClusterStatus status, List<Object> votes, FaultTolerance tolerance) {}

  /** Creates an empty cache whose slow searches run on an executor. */
  public ToleranceCache(Executor background) {
    this.background = background;
  }

  /**
   * Returns the tolerance of a status, however long that takes. Only one search runs at a time,
   * which bounds their memory.
   */
  public synchronized FaultTolerance exact(ClusterStatus status) {
    Found known = last;
    if (known == null || known.status() != status) {
      known = new Found(status, votes(status), FaultTolerance.of(status));
      last = known;
    }
    return known.tolerance();
  }

  /**
   * Returns the tolerance of this status, or of a recent one with the same votes; empty while it is
   * searched for.
   */
  public Optional<FaultTolerance> quick(ClusterStatus status) {
    if (Nodes.answering(status).size() + status.pods().size() <= FEW_NODES) {
      return Optional.of(exact(status));
    }
    Optional<Found> similar =
        Optional.ofNullable(last).filter(found -> found.votes().equals(votes(status)));
    long renewals =
        similar
            .map(found ->
                Duration.between(found.status().at(), status.at()).abs().dividedBy(RENEWAL))
            .orElse(Long.MAX_VALUE);
    if (renewals > 0 && !isSearching.getAndSet(true)) {
      background.execute(() -> {
        try {
          exact(status);
        } finally {
          isSearching.set(false);
        }
      });
    }
    return renewals < 2 ? similar.map(Found::tolerance) : Optional.empty();
  }

  private static List<Object> votes(ClusterStatus status) {
    List<Object> votes = new ArrayList<>(List.of(status.cluster(), Nodes.answering(status)));
    status
        .components()
        .forEach(component -> component.checks().forEach(check -> votes.add(check.votes())));
    return votes;
  }
}
