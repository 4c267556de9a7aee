package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts;
import dev.panopticon.prometheus.internal.alerting.AlertSender;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.DraftedShop;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Recordings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plays recorded faults through the unedited rules of {@code init} to the recommended routes, with
 * one receiver for all teams. Each notification must have one summary for all its alerts.
 */
class RecordedPagerIT {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final String LONG_DAY_CALM = "22:52:00";
  private static final String LONG_DAY_END = "00:10:00";

  @TempDir Path folder;

  private Instant now = Instant.EPOCH;
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(
          Routing.DOCUMENTED, Duration.ofSeconds(30), Duration.ofMinutes(1), clock);
  private final ActiveAlerts alerts = new ActiveAlerts(AlertSettings.DEFAULT);
  private final AlertSender sender =
      new AlertSender(alerts, this::answer, clock.withZone(ZoneOffset.UTC), problem -> {});
  private final Map<Map<String, String>, String> summaryByAlert = new HashMap<>();

  /** The group and the worst severity of each notification. */
  private final List<String> received = new ArrayList<>();

  private final List<String> summaries = new ArrayList<>();

  /** The pods of a node fail one after the other, so it matters when the rounds fall. */
  @ParameterizedTest
  @CsvSource({"00:01:00", "00:01:07"})
  void deadNode_isOneIncident(String firstRound) throws Exception {
    play("cluster/cluster", "00:01:00", firstRound, "00:12:45");

    assertThat(received)
        .containsExactly("node/node-3 critical", "node/node-3 warning", "node/node-3 resolved");
    assertThat(summaries.get(0)).startsWith("node-3 is gone.");
    assertThat(summaries).endsWith("It is over: node-3 is back.");
  }

  /** The second notification adds a service, whose alert may be routed by its name. */
  @Test
  void frozenStore_isOneIncident() throws Exception {
    play("cluster/shop", "23:08:30", "23:27:30", "23:34:30");

    assertThat(received)
        .containsExactly("postgres critical", "postgres critical", "postgres resolved");
  }

  @Test
  void longFault_isNotRepeatedForTheSymptomsOfASecondOne() throws Exception {
    play("long/billing", LONG_DAY_CALM, LONG_DAY_CALM, "23:36:00");

    assertThat(received)
        .containsExactly(
            "billing-api critical",
            "billing-api critical", // most of its requests fail now
            "postgres critical",
            "postgres resolved",
            "billing-api resolved");
  }

  @Test
  void flappingStore_andOutageInAGap_areOneIncidentEach() throws Exception {
    play("long/search", LONG_DAY_CALM, "23:35:00", LONG_DAY_END);

    assertThat(received)
        .containsExactly(
            "redis critical",
            "redis critical", // the probe
            "redis resolved",
            "source unknown",
            "search-api critical",
            "search-api critical", // the probe
            "source resolved",
            "search-api resolved");
    assertThat(summaries.get(4)).startsWith("No answer from search-api");
  }

  private void play(String lane, String calm, String from, String to) throws Exception {
    Path prometheus = Generation.CURRENT.prometheus();
    Recordings.unpack(Path.of("../../testing/recorded-days", lane + ".tar.xz"), folder);
    try (ServerProcess server =
            ServerProcess.startPrometheus(
                prometheus, "", folder, ServerProcess.freePort(), Recordings.RETENTION);
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(5))) {
      Cluster rules =
          RuleFiles.load(DraftedShop.draft(source, time(calm), folder.resolve("cluster.yaml")));
      Replay replay = source.range(time(from), time(to), STEP);
      StatusTracker changes = StatusTracker.create();
      Timeline.revising(
          rules,
          queries -> replay.snapshots(queries).map(one -> asSeenLive(lane, one)),
          replay::snapshot,
          STEP,
          round -> deliver(changes.lookUpChanges(round, source, () -> false)));
    }
  }

  /** Prometheus was stopped for eight minutes of the long day. */
  private static Snapshot asSeenLive(String lane, Snapshot snapshot) {
    Instant at = snapshot.at();
    return lane.startsWith("long/")
            && !at.isBefore(time("23:51:00"))
            && at.isBefore(time("23:59:00"))
        ? Shop.noAnswers(snapshot.answers().keySet(), at)
        : snapshot;
  }

  /** Both days were recorded around the same midnight. */
  private static Instant time(String ofDay) {
    return Instant.parse((ofDay.startsWith("00") ? "2026-12-31T" : "2026-12-30T") + ofDay + "Z");
  }

  private Round deliver(Round round) {
    now = round.status().at();
    alerts.update(round, List.of(), now);
    try {
      sender.sendIfDue();
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
    alertmanager.flush().forEach(this::receive);
    return round;
  }

  private void receive(Notification notification) {
    List<String> severities =
        notification.firing().stream().map(one -> one.get("severity")).toList();
    String worst =
        Stream.of("critical", "unknown", "warning")
            .filter(severities::contains)
            .findFirst()
            .orElse("resolved");
    received.add(notification.group().labels().get("service").replace("shop/", "") + " " + worst);
    List<String> common =
        Stream.concat(notification.firing().stream(), notification.resolved().stream())
            .map(summaryByAlert::get)
            .distinct()
            .toList();
    assertThat(common).as("%s at %s", notification, now).hasSize(1);
    summaries.addAll(common);
  }

  private AlertmanagerApi.Reply answer(String method, String path, byte[] body) {
    if (method.equals("POST")) {
      for (JsonNode alert : JsonMapper.shared().readTree(body)) {
        summaryByAlert.put(
            AlertmanagerModel.labels(alert.path("labels")),
            alert.at("/annotations/summary").asString());
      }
    }
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }
}
