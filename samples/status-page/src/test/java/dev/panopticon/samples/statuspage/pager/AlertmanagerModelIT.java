package dev.panopticon.samples.statuspage.pager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.prometheus.internal.alerting.AlertmanagerStatus;
import dev.panopticon.samples.statuspage.pager.AlertmanagerModel.Response;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The model and a real Alertmanager get the same requests, and must send the same notifications.
 */
@ParameterizedClass
@EnumSource(Generation.class)
class AlertmanagerModelIT {
  private static final Duration LONG = Duration.ofHours(1);

  private final AlertmanagerModel model =
      new AlertmanagerModel(Routing.KUBE_PROMETHEUS, Duration.ZERO, InstantSource.system());
  private final List<Notification> ofModel = new ArrayList<>();
  private final List<String> expected = new ArrayList<>();
  private final Instant start = Instant.now();
  private RealAlertmanager real;
  private List<Response> lastSilence;

  @Parameter Generation generation;
  @TempDir Path folder;

  @Test
  void alerts_groupedInhibitedAndResolved() throws Exception {
    run(
        """
        fire a db warning       | default FIRING: db warning
        fire a db warning       |
        fire a web warning      | default FIRING: db warning, web warning
        resolve a db warning    | default FIRING: web warning, db warning (resolved)
        resolve a web warning   | default RESOLVED: web warning (resolved)
        resolve a never warning |
        fire a db critical      | critical FIRING: db critical
        fire a mail warning     |
        fire b backup warning   | default FIRING: backup warning
        resolve a db critical   | critical RESOLVED: db critical (resolved); default FIRING: mail warning
        """);
  }

  @Test
  void silencesAndRestarts() throws Exception {
    run(
        """
        fire a db warning       | default FIRING: db warning
        silence db              |
        crash                   |
        fire a db warning       | default FIRING: db warning
        silence db              |
        end-silence             |
        restart                 |
        fire a db warning       |
        silence db              |
        restart                 |
        fire a db warning       |
        fire a web warning      | default FIRING: web warning
        resolve a web warning   | default RESOLVED: web warning (resolved)
        end-silence             | default FIRING: db warning
        """);
  }

  @ParameterizedTest
  @EnumSource
  void groupInterval_isKnownIfOurAlertsHaveTheirOwnRoute(Routing routing) throws Exception {
    Duration interval = Duration.ofSeconds(90);
    AlertmanagerModel routed = new AlertmanagerModel(routing, interval, InstantSource.system());

    try (RealAlertmanager server = new RealAlertmanager(generation, routing, interval, folder)) {
      assertThat(
              List.of(
                  routed.answer("GET", "status", new byte[0]),
                  server.answer("GET", "status", new byte[0])))
          .map(answer -> AlertmanagerStatus.parse(answer.body()).groupInterval())
          .containsOnly(routing == Routing.DOCUMENTED ? Optional.of(interval) : Optional.empty());
    }
  }

  private void run(String script) throws Exception {
    try (RealAlertmanager started =
        new RealAlertmanager(generation, Routing.KUBE_PROMETHEUS, Duration.ofMillis(50), folder)) {
      real = started;
      for (String line : script.lines().toList()) {
        String[] columns = line.split(" *\\| *", -1);
        perform(columns[0].split(" ", -1));
        if (columns[1].isEmpty()) {
          real.awaitGroupInterval();
        } else {
          expected.addAll(List.of(columns[1].split("; ", -1)));
        }
        awaitExpected(line);
      }
    }
  }

  private void awaitExpected(String step) {
    Polling.await(
        () -> {
          ofModel.addAll(model.flush());
          return Math.min(ofModel.size(), real.received().size()) >= expected.size();
        },
        () ->
            "after '%s': the model sent %s, the server %s"
                .formatted(step, ofModel, real.received()));
    assertThat(ofModel)
        .as(step)
        .containsExactlyInAnyOrderElementsOf(real.received())
        .map(Notification::toString)
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private void perform(String[] words) throws Exception {
    switch (words[0]) {
      case "fire" -> postAlert(words, LONG);
      case "resolve" -> postAlert(words, Duration.ZERO);
      case "silence" -> silence(words[1]);
      case "end-silence" -> {
        model.answer("DELETE", "silence/" + id(lastSilence.get(0)), new byte[0]);
        real.answer("DELETE", "silence/" + id(lastSilence.get(1)), new byte[0]);
      }
      case "crash", "restart" -> {
        model.restart(words[0].equals("crash"));
        real.restart(words[0].equals("crash"));
      }
      default -> throw new IllegalArgumentException("unknown step " + words[0]);
    }
  }

  private void postAlert(String[] words, Duration validity) throws Exception {
    post(
        "alerts",
        """
        [{"labels": {"alertname": "A", "namespace": "%s", "component": "%s", "severity": "%s"},
          "startsAt": "%s", "endsAt": "%s"}]
        """
            .formatted(words[1], words[2], words[3], start, Instant.now().plus(validity)));
  }

  private void silence(String component) throws Exception {
    lastSilence =
        post(
            "silences",
            """
            {"matchers": [{"name": "component", "value": "other|%s", "isRegex": true}],
             "startsAt": "%s", "endsAt": "%s", "createdBy": "ann", "comment": "on it"}
            """
                .formatted(component, start, start.plus(LONG)));
  }

  private List<Response> post(String path, String json) throws Exception {
    byte[] body = json.getBytes(UTF_8);
    List<Response> responses =
        List.of(model.answer("POST", path, body), real.answer("POST", path, body));
    assertThat(responses).allMatch(response -> response.status() == 200);
    return responses;
  }

  private static String id(Response created) {
    return JsonMapper.shared().readTree(created.body()).path("silenceID").asString();
  }
}
