package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts;
import dev.panopticon.prometheus.internal.alerting.AlertSender;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerClient;
import dev.panopticon.prometheus.internal.exchange.Server;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A real Alertmanager that stores only one alert of each name. */
class AlertLimitIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      by: []
      components:
        cache: { checks: { c: { query: load, healthy: value < 1, else: warning } } }
        web: { checks: { c: { query: load, healthy: value < 2 } } }
      """;

  private final StatusTracker tracker = StatusTracker.create();
  private Instant now = Instant.now().minusSeconds(60);
  private final InstantSource clock = () -> now;

  @Test
  void droppedAlert_isAFailedDelivery_andArrivesOnceThereIsRoom(@TempDir Path folder)
      throws Exception {
    Cluster rules = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), RULES));
    ActiveAlerts alerts =
        new ActiveAlerts(new AlertSettings(false, Optional.empty(), Duration.ofMinutes(1), true));
    try (ServerProcess server = start(folder)) {
      AlertmanagerApi real =
          new AlertmanagerClient(Access.open(), Server.at(server.uri()), Duration.ofMinutes(1));
      Deque<String> posts = new ArrayDeque<>();
      AlertmanagerApi api =
          (method, path, body) -> {
            if (method.equals("POST")) {
              posts.add(new String(body, StandardCharsets.UTF_8));
            }
            return real.send(method, path, body);
          };
      AlertSender sender =
          new AlertSender(alerts, api, clock.withZone(ZoneOffset.UTC), problem -> {});

      alerts.update(round(rules, 2), List.of(), now);
      now = now.plus(sender.sendIfDue());
      sender.sendIfDue();
      assertThat(sender.problem().orElseThrow())
          .contains("dropped 1 of 2 alerts", "--alerts.per-alertname-limit");
      assertThat(stored(real)).as("the worse one").containsExactly("web");
      assertThat(posts.getLast()).doesNotContain("ClusterHeartbeat");

      alerts.update(round(rules, 1), List.of(), now);
      for (int attempt = 0; attempt < 3; attempt++) {
        now = now.plus(sender.sendIfDue());
      }
      assertThat(sender.problem()).isEmpty();
      assertThat(stored(real)).containsExactly("cache");
      assertThat(posts.getLast()).contains("ClusterHeartbeat");
    }
  }

  private Round round(Cluster rules, int load) {
    return tracker
        .track(
            rules,
            new Snapshot(now, Map.of(Query.of("load"), Answer.of(Sample.of(Labels.none(), load)))))
        .orElseThrow();
  }

  private static List<String> stored(AlertmanagerApi api) throws Exception {
    return JsonMapper.shared()
        .readTree(api.send("GET", "alerts", new byte[0]).text())
        .findValuesAsString("component");
  }

  private static ServerProcess start(Path folder) throws IOException {
    int port = ServerProcess.freePort();
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            "{ route: { receiver: none }, receivers: [name: none] }");
    return ServerProcess.start(
        List.of(
            Generation.CURRENT.alertmanager().toString(),
            "--config.file=" + config,
            "--storage.path=" + folder.resolve("data"),
            "--alerts.per-alertname-limit=1",
            "--cluster.listen-address=",
            "--web.listen-address=127.0.0.1:" + port),
        port,
        "/-/ready",
        folder.resolve("log"));
  }
}
