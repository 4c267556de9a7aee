package dev.panopticon.samples.statuspage;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the deliveries of retired clusters open until Alertmanager has the end of their alerts. Not
 * thread-safe.
 */
final class LastAlerts {

  /** The end of an alert about the source can wait two minutes for another replica. */
  private static final Duration AT_LEAST = Duration.ofMinutes(5);

  /** By then, the alerts have expired. */
  private static final Duration AT_MOST = Duration.ofHours(1);

  private final Map<String, Entry> byCluster = new HashMap<>();

  private record Entry(RunningAlerts alerts, Instant since) {
    boolean isDone(Instant now) {
      boolean hasProblem =
          alerts.state().delivery().filter(one -> !one.problem().isEmpty()).isPresent();
      return now.isAfter(since.plus(hasProblem ? AT_MOST : AT_LEAST));
    }
  }

  void add(String cluster, RunningAlerts alerts, Instant now) {
    byCluster.put(cluster, new Entry(alerts, now));
  }

  void closeDelivered(Instant now) {
    Map.copyOf(byCluster)
        .forEach((cluster, entry) -> {
          if (entry.isDone(now)) {
            close(cluster);
          }
        });
  }

  /** Must be called before a cluster returns, or its new alerts would be ended too. */
  void close(String cluster) {
    Entry entry = byCluster.remove(cluster);
    if (entry != null) {
      entry.alerts().close();
    }
  }

  void closeAll() {
    List.copyOf(byCluster.keySet()).forEach(this::close);
  }
}
