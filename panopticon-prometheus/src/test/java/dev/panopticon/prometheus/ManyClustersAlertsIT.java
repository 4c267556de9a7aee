package dev.panopticon.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** One {@link Alertmanager} for many clusters with the same rules and different ids. */
class ManyClustersAlertsIT {
  private static final int TENANTS = 1_000;
  private static final Pattern ALERT =
      Pattern.compile("\"cluster\":\"([^\"]+)\".*?\"endsAt\":\"2026-01-01T(\\d\\d)");

  private final WatchedPair time = new WatchedPair();

  /** Whether the last alert of each cluster was firing. Resolved ones end in the hour of noon. */
  private final Map<String, Boolean> isFiring = new ConcurrentHashMap<>();

  @Test
  void deliveries_shareAFewThreads_whichEndWithTheLastOne() throws Exception {
    try (FakeServer server = recording()) {
      Set<Thread> before = Thread.getAllStackTraces().keySet();
      Alertmanager alertmanager = Alertmanager.at(server.base()).withClock(time.clock());
      List<AlertDelivery> deliveries = new ArrayList<>();
      WatchedPair first = new WatchedPair("tenant-0");
      try {
        for (int i = 0; i < TENANTS; i++) {
          WatchedPair tenant = i == 0 ? first : new WatchedPair("tenant-" + i);
          deliveries.add(alertmanager.onProblem(problem -> {}).start());
          deliveries.get(i).accept(tenant.round("critical", "healthy"));
        }
        Polling.await().until(() -> isFiring.size() == TENANTS);
        deliveries.get(1).close();
        deliveries.get(0).accept(first.round("healthy", "healthy"));
        Polling.await().until(() -> !isFiring.get("tenant-0"));
        alertmanager.silences().reconciler("tenant-0", "Seen").reconcile(List.of());

        assertThat(isFiring.values()).containsOnlyOnce(false);
        assertThat(threadsSince(before)).isNotEmpty().hasSizeLessThan(16);
      } finally {
        deliveries.forEach(AlertDelivery::close);
      }
      Polling.await().untilAsserted(() -> assertThat(threadsSince(before)).isEmpty());
    }
  }

  @Test
  void oneDelivery_keepsClustersApart_andDropsOneWhoseRoundsHaveStopped() throws Exception {
    WatchedPair one = new WatchedPair("one");
    WatchedPair other = new WatchedPair("other");
    try (FakeServer server = recording();
        AlertDelivery alerts = Alertmanager.at(server.base()).withClock(time.clock()).start()) {
      alerts.accept(one.round("critical", "healthy"));
      alerts.accept(other.round("critical", "healthy"));
      Polling.await().until(() -> isFiring.equals(Map.of("one", true, "other", true)));
      alerts.accept(other.round("healthy", "healthy"));
      Polling.await().until(() -> isFiring.equals(Map.of("one", true, "other", false)));

      assertThat(lookupsOfOne(server)).isOne();

      time.pass(Duration.ofMinutes(5));
      alerts.accept(other.round("healthy", "healthy"));
      alerts.accept(one.round("critical", "healthy"));

      // It starts afresh, and looks for the alerts that it has left behind.
      Polling.await().until(() -> lookupsOfOne(server) > 1);
      assertThat(isFiring).containsEntry("one", true);
    }
  }

  private static long lookupsOfOne(FakeServer server) {
    return List.copyOf(server.requests()).stream()
        .filter(request -> request.target().endsWith("cluster%3D%22one%22"))
        .count();
  }

  private static List<String> threadsSince(Set<Thread> before) {
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeAll(before);
    return threads.stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("panopticon") || name.startsWith("HttpClient"))
        .toList();
  }

  private FakeServer recording() throws IOException {
    return FakeServer.replying(request -> {
      for (Matcher alert = ALERT.matcher(request.form()); alert.find(); ) {
        isFiring.put(alert.group(1), !alert.group(2).equals("12"));
      }
      // An empty list would mean that the alerts were dropped, and they would be sent again.
      return FakeServer.json("");
    });
  }
}
