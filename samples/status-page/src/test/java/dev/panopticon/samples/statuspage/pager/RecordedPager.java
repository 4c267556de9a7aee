package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts;
import dev.panopticon.prometheus.internal.alerting.AlertSender;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends the alerts of recorded rounds through the recommended routes, with one receiver for all
 * teams. Each notification must have one summary for all its alerts.
 */
public final class RecordedPager {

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

  /** Delivers these rounds. */
  public RecordedPager(List<Round> rounds) {
    rounds.forEach(this::deliver);
  }

  public List<String> received() {
    return received;
  }

  public List<String> summaries() {
    return summaries;
  }

  private void deliver(Round round) {
    now = round.status().at();
    alerts.update(round, List.of(), now);
    try {
      sender.sendIfDue();
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
    alertmanager.flush().forEach(this::receive);
  }

  private void receive(Notification notification) {
    List<String> severities =
        notification.firing().stream().map(one -> one.get("severity")).toList();
    String worst =
        Stream.of("critical", "unknown", "warning")
            .filter(severities::contains)
            .findFirst()
            .orElse("resolved");
    received.add(
        notification.group().labels().get("service").replaceFirst("[^/]+/", "") + " " + worst);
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
