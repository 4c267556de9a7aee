package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.DraftedShop;
import dev.panopticon.samples.statuspage.SimulatedPage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulated pager with the real packs, the edges of {@code init} and a real Prometheus. */
class DraftedRulesIT {
  private static final Duration STEP = Duration.ofSeconds(10);
  private static Instant outage;
  private static Cluster rules;
  private static List<Snapshot> snapshots;

  private Instant now = Instant.EPOCH;
  private String lastAlerts = "";

  @BeforeAll
  static void recordAnOutageOfFiveMinutes(@TempDir Path folder) throws Exception {
    outage = Instant.now().minusSeconds(900);
    try (DraftedShop shop = new DraftedShop(folder, outage, 300, 900)) {
      rules = RuleFiles.load(shop.rules);
      snapshots =
          shop.source
              .range(outage.minusSeconds(240), outage.plusSeconds(900), STEP)
              .snapshots(rules.queries())
              .toList();
    }
  }

  @ParameterizedTest(name = "acknowledged {0} steps after the page")
  @ValueSource(ints = {1, 3, 9, 18})
  void acknowledgedOutage_isOnePageAndOneResolved(int delay) {
    InstantSource clock = () -> now;
    AlertmanagerModel alertmanager =
        new AlertmanagerModel(Routing.DOCUMENTED, STEP.multipliedBy(3), clock);
    SimulatedPage page = new SimulatedPage(api(alertmanager), clock.withZone(ZoneOffset.UTC));
    List<Notification> received = new ArrayList<>();
    List<String> users = new ArrayList<>();
    int steps = 0;

    for (Snapshot snapshot : snapshots) {
      now = snapshot.at();
      ClusterStatus status = page.poll(rules, snapshot);
      users.add(StatusSummary.of(status).users());
      steps += received.isEmpty() ? 0 : 1;
      if (steps == delay) {
        assertThat(page.acknowledge("redis", now.plusSeconds(3_600)))
            .containsExactly("redis", "web");
      } else if (steps > delay && status.rating() == Rating.CRITICAL) {
        assertThat(alertmanager.firing()).as(status.explain()).allMatch(alertmanager::isMuted);
      }
      received.addAll(alertmanager.flush());
      if (now.isAfter(outage.plusSeconds(300 + 150))) {
        assertThat(received).as("150 s after the repair: %s", status.explain()).hasSize(2);
      }
    }

    assertThat(received)
        .map(Notification::toString)
        .containsExactly(
            "pager FIRING: redis critical, web critical",
            "pager RESOLVED: redis critical (resolved), web critical (resolved)");
    assertThat(lastAlerts)
        .contains("\"summary\":\"It is over: redis is healthy again.\"")
        .contains("\"explanation\":", "\"checks\":", "reachable is healthy")
        .doesNotContain("is critical", "rated critical");
    assertThat(users).contains("web serves its requests again, but not yet for long enough");
  }

  @Test
  void replay_countsOnePage() {
    NotificationCount count = new NotificationCount();
    StatusTracker tracker = StatusTracker.create();

    snapshots.forEach(snapshot -> tracker.track(rules, snapshot).ifPresent(count));

    assertThat(count.rows()).containsExactly(new NotificationCount.Row("redis/reachable", 1, 0));
  }

  private AlertmanagerApi api(AlertmanagerModel alertmanager) {
    return (method, path, body) -> {
      lastAlerts =
          path.equals("alerts") && body.length > "[]".length()
              ? new String(body, StandardCharsets.UTF_8)
              : lastAlerts;
      AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
      return new AlertmanagerApi.Reply(response.status(), response.body());
    };
  }
}
