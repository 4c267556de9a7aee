package dev.panopticon.rules;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.sample.Answer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the alert of a fleet stands for those of its clusters about their source. That
 * begins when the source fails for all of them. Whenever it is in doubt, each cluster has its own
 * alert. All times are those of the rounds. Thread-safe.
 */
final class StoreOutage {

  /**
   * The time that the fleet's own watch has to start, and that clusters have to recover together.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private enum Source {
    NOT_ASKED,
    WORKS,
    /** Samples have resumed, and the ranges are filling again. */
    REFILLS,
    FAILS
  }

  private final Map<String, Source> clusters = new HashMap<>();

  /** The clusters that have not recovered from the outage; empty if there is none. */
  private final Set<String> affected = new HashSet<>();

  /** The time of the first round since the fleet's own watch last had one. */
  private @Nullable Instant unreportedSince;

  private @Nullable Instant backSince;
  private Instant now = Instant.EPOCH;
  private boolean hasSearchFailed;

  /** Sets the ids of the clusters, and whether the search for further ones has failed. */
  synchronized void follow(Collection<String> ids, boolean searchFailed) {
    clusters.keySet().retainAll(ids);
    affected.retainAll(ids);
    ids.forEach(id -> clusters.putIfAbsent(id, Source.NOT_ASKED));
    hasSearchFailed = searchFailed;
  }

  /** Begins an outage, or continues the one that a restart has interrupted. */
  synchronized void begin() {
    if (affected.isEmpty()) {
      unreportedSince = null;
    }
    affected.addAll(clusters.keySet());
    backSince = null;
  }

  /** Takes note of a round of a cluster. */
  void noteCluster(ClusterStatus status) {
    note(status.cluster().id(), sourceOf(status), status.at());
  }

  private synchronized void note(String id, Source source, Instant at) {
    now = at;
    clusters.replace(id, source);
    // A single cluster speaks for itself, unless the fleet has an alert anyway.
    if (clusters.values().stream().allMatch(Source.FAILS::equals)
        && (clusters.size() > 1 || hasSearchFailed)) {
      begin();
    } else if (source != Source.FAILS && backSince == null) {
      backSince = at;
    }
    if (source == Source.WORKS || (source == Source.FAILS && isLongAgo(backSince))) {
      affected.remove(id);
    }
    if (unreportedSince == null) {
      unreportedSince = at;
    }
  }

  /** Takes note of a round in which the fleet's own watch has reported the outage. */
  synchronized void noteReported() {
    unreportedSince = null;
  }

  synchronized boolean lasts() {
    return !affected.isEmpty();
  }

  /** Returns whether the alert of the fleet stands for that of a cluster. */
  synchronized boolean isReportedFor(String id) {
    return affected.contains(id) && !isLongAgo(unreportedSince);
  }

  private boolean isLongAgo(@Nullable Instant time) {
    return time != null && Duration.between(time, now).abs().compareTo(PATIENCE) > 0;
  }

  private static Source sourceOf(ClusterStatus status) {
    if (status.isHealthy()
        || status.rootCauses().stream().noneMatch(one -> one.id().equals(RootCause.SOURCE))) {
      return Source.WORKS;
    }
    return status.scenario().snapshot().answers().values().stream()
            .anyMatch(one -> one.gap() == Answer.Gap.REFILLING)
        ? Source.REFILLS
        : Source.FAILS;
  }
}
