package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.SimulatedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Only a fault that was just measured pages. In a script, a number lets that many seconds pass, and
 * {@code query=01} gives the values of two instances: 1 passes, 0 fails, 2 is idle, and a dash is
 * missing. With a question mark, the query times out.
 */
class FreshFaultsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      voters: 2
      components:
        store:
          stack: main
          checks:
            answers: { query: 'answers{job="store"}', healthy: value == 1, exporter: connection, combine: &any { healthy: all, warning: any } }
            disk: { query: disk, healthy: value == 1, for: 1m }
            leader: { query: leader, healthy: value == 1, combine: worst }
            rejected: { query: rejected, healthy: value == 1, else: warning, silent: unknown, combine: *any }
        trends:
          depends-on: { store: none }
          checks:
            growth: { query: 'growth{job="store"}', healthy: value == 1, else: warning, silent: unknown, combine: worst }
        web:
          stack: main
          checks:
            requests: { query: requests, healthy: value == 1, idle: value == 2, symptom: true, recover-for: 2m }
            orders: { query: orders, healthy: value == 1, idle: value == 2, symptom: true, for: 1m }
            routes: { query: routes, healthy: value == 1, else: warning, symptom: true, recover-for: 4m }
        mail:
          stack: mail
          checks:
            up: { query: 'up{job="mail"}', healthy: value == 1, for: 30s, recover-for: 30s }
            traffic: { query: 'rate(traffic{job="mail"}[5m])', healthy: value == 1, idle: value == 2, symptom: true, for: 1m }
      """;

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(Routing.DOCUMENTED, Duration.ofSeconds(30), clock);
  private final SimulatedPage page =
      new SimulatedPage(this::answer, clock.withZone(ZoneOffset.UTC));
  private final Map<String, String> values = new HashMap<>();
  private final List<JsonNode> posted = new ArrayList<>();
  private final Pager pager = new Pager();
  private final List<String> pages = new ArrayList<>();
  private boolean mayRead = true;
  private Cluster rules;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    rules = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), RULES));
    play("30");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a timeout after the repair       | answers=00 15 requests=00 90 answers=11 requests=11 45 requests=? 30 requests=11 300 | store critical, web critical
          a symptom that outlasts it       | answers=00 15 requests=00 90 answers=11 900                   | store critical, web critical
          a held rating after a restart    | requests=00 90 requests=11 restart 300                        | web critical
          a remembered vote after one      | requests=00 90 requests=22 restart 300                        | web critical
          a measured fault after one       | requests=00 90 restart 300                                    | web critical, web critical
          a warning that is only held      | requests=00 routes=00 90 requests=11 routes=11 400            | web critical
          a warning that is measured       | requests=00 routes=00 90 requests=11 400                      | web critical, web warning
          a range runs empty               | answers=00 90 acknowledge 300 rejected=-- 300                 | store critical
          without a check of liveness      | leader=00 90 acknowledge 300 rejected=-- 300                  | store critical
          in a component of trends         | answers=00 90 acknowledge 300 growth=-- 300                   | store critical
          for one of its instances         | answers=01 90 acknowledge 300 growth=-1 300 answers=11 60 growth=11 60 | store warning
          a long range of one instance     | answers=01 900 rejected=-1 300                                | store warning
          it fills after the repair        | answers=00 300 rejected=-- 90 answers=11 60 rejected=11 90    | store critical
          it never fills again             | answers=00 300 rejected=-- 90 answers=11 300                  | store critical, store unknown
          another instance falls silent    | answers=01 90 acknowledge 300 rejected=1- 300                 | store warning, store warning
          another instance has a fault     | answers=01 90 acknowledge 300 rejected=-0 300                 | store warning, store warning
          a pause just after a restart     | disk=00 120 reboot disk=11 30 disk=00 200                     | store critical
          users give up within a hold time | orders=00 30 orders=22 300                                    | web critical
          they stay away after a silence   | orders=00 120 orders=22 take-web 900                          | web critical, web critical
          a new warning during a recovery  | requests=00 90 take-web 30 requests=11 routes=00 400          | web critical, web warning
          that recovery does not last      | requests=00 90 take-web 30 requests=11 routes=00 60 requests=00 90 | web critical, web critical
          a gap hides a repair             | up=00 traffic=00 300 up=? traffic=? 60 up=11 traffic=00 90 traffic=11 300 | mail critical, source unknown
          a gap comes just before a repair | up=00 traffic=00 300 up=? traffic=? 60 up=00 traffic=00 15 up=11 90 traffic=11 300 | mail critical
          traffic stays away after both    | up=00 traffic=00 300 up=? traffic=? 60 up=11 traffic=00 210   | mail critical, source unknown, mail critical
          it is lost in a later gap        | up=00 300 up=11 120 up=? traffic=? 120 up=11 traffic=00 105   | mail critical, source unknown, mail critical
          silence without an outage        | rejected=-- 90                                                | store unknown
          """)
  void script_givesThesePages(String name, String script, String expected) {
    play(script);
    assertThat(String.join(", ", pages)).isEqualTo(expected);
  }

  @Test
  void causeAndSymptom_shareASummary_andKeepTheirOwnExplanation() {
    play("answers=00 15 requests=00 90");
    assertThat(last("web", "summary")).isEqualTo(last("store", "summary")).contains("store", "web");
    assertThat(last("web", "explanation"))
        .contains("Failing at the same time: no answer from store");

    play("answers=11 requests=11 300");
    assertThat(last("web", "summary"))
        .isEqualTo(last("store", "summary"))
        .startsWith("It is over: store");
    assertThat(last("store", "checks")).isEqualTo("answers is healthy");
    assertThat(last("store", "explanation")).isEqualTo("answers passes again");
  }

  @Test
  void alertThatEndsWhileAnotherCheckHasNoAnswer_claimsNoFault() {
    play("disk=00 120 leader=? 60 disk=11 600");

    assertThat(last("store", "summary"))
        .isEqualTo("This alert has ended, but the state of store is unknown now.");
  }

  @Test
  void resolvedAlert_isOnlyRepeatedIfAlertmanagerHasLostIt() {
    play("answers=00 90 answers=11 15");
    posted.clear();
    play("300");
    assertThat(posted).isEmpty();

    play("answers=00 105 answers=11 15");
    alertmanager.restart(false);
    assertThat(pager.openAlerts()).hasSize(1);
    play("120");
    assertThat(pager.openAlerts()).isEmpty();
  }

  @Test
  void proxyThatForbidsReading_stillGetsEachOutageAndItsEnd() {
    mayRead = false;
    play("answers=00 90 answers=11 90 answers=00 90 answers=11 90");
    assertThat(pages).containsExactly("store critical", "store critical");
    assertThat(pager.openAlerts()).isEmpty();
  }

  private String last(String component, String annotation) {
    return posted.stream()
        .filter(alert -> alert.at("/labels/component").asString().equals(component))
        .reduce((earlier, later) -> later)
        .orElseThrow()
        .at("/annotations/" + annotation)
        .asString();
  }

  private void play(String script) {
    for (String word : script.split(" ", -1)) {
      if (word.contains("=")) {
        values.put(word.split("=", 2)[0], word.split("=", 2)[1]);
      } else if (word.equals("acknowledge")) {
        assertThat(page.acknowledge("store", now.plusSeconds(3_600))).contains("store");
      } else if (word.equals("take-web")) {
        page.acknowledge("web", now.plusSeconds(300));
      } else if (word.equals("reboot")) {
        page.setRunning(false);
        page.setRunning(true);
      } else if (word.equals("restart")) {
        restartWithoutAlerts();
      } else {
        IntStream.range(0, Integer.parseInt(word) / 15).forEach(round -> poll());
      }
    }
  }

  /** The page remembers its ratings, but its alerts have ended meanwhile. */
  private void restartWithoutAlerts() {
    page.setRunning(false);
    alertmanager.restart(true);
    pager
        .openAlerts()
        .forEach(alert ->
            pager.receive(
                new Notification(Routing.DOCUMENTED.group(alert), Set.of(), Set.of(alert))));
    page.setRunning(true);
  }

  private void poll() {
    now = now.plusSeconds(15);
    page.poll(
        rules,
        new Snapshot(
            now,
            rules.queries().stream().collect(Collectors.toMap(query -> query, this::samples))));
    for (Notification notification : alertmanager.flush()) {
      notification.firing().stream()
          .filter(alert -> !pager.openAlerts().contains(alert))
          .map(Notification::name)
          .sorted()
          .forEach(pages::add);
      pager.receive(notification);
    }
  }

  private Answer samples(Query query) {
    String metric = query.text().replace("rate(", "").split("\\{", 2)[0];
    String given = values.getOrDefault(metric, "11");
    return given.equals("?")
        ? Answer.failed("timed out")
        : Answer.of(
            IntStream.range(0, 2)
                .filter(i -> given.charAt(i) != '-')
                .mapToObj(
                    i -> Sample.of(Labels.of(metric, "instance", "n" + i), given.charAt(i) - '0'))
                .toList());
  }

  private AlertmanagerApi.Reply answer(String method, String path, byte[] body) {
    if (method.equals("GET") && !mayRead) {
      return new AlertmanagerApi.Reply(403, "");
    } else if (method.equals("POST") && path.equals("alerts")) {
      JsonMapper.shared().readTree(body).forEach(posted::add);
    }
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }
}
