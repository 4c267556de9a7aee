package dev.panopticon.samples.statuspage;

import static dev.panopticon.samples.statuspage.RunningPage.each;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.prometheus.Silences;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Alerts and silences of the page in a real Alertmanager. */
class SilencesIT {
  private static final String ACKNOWLEDGEMENTS = "/api/v1/acknowledgements";
  private static final String NODE =
      "{\"cause\":\"lost_nodes\",\"by\":\"ann\",\"comment\":\"a \\\"b\\\"\"}";

  @TempDir Path folder;
  private Path program;
  private int port;

  @BeforeEach
  void prepare() throws IOException {
    program = Programs.require("prometheus-alertmanager");
    port = ServerProcess.freePort();
  }

  private ServerProcess alertmanager() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            "route: { receiver: none }\nreceivers: [name: none]\n");
    return ServerProcess.start(
        List.of(
            program.toString(),
            "--config.file=" + config,
            "--storage.path=" + folder.resolve("data"),
            "--cluster.listen-address=",
            "--web.listen-address=127.0.0.1:" + port),
        port,
        "/-/ready",
        folder.resolve("log"));
  }

  /** An alert leads to its incident, which knows when it was sent. */
  private static void followTheLink(RunningPage page, JsonNode alert) throws Exception {
    String component = alert.at("/labels/component").asString();
    Instant start = Instant.parse(alert.path("startsAt").asString());
    assertThat(alert.path("generatorURL").asString()).contains("&alert=" + component + "&start=");
    String id =
        page.awaitJson(
                "alert?component=%s&start=%s".formatted(component, start),
                found -> found.path("incident").isString())
            .path("incident")
            .asString();
    JsonNode incident = page.awaitJson("incidents/" + id, one -> one.path("alerted").isString());
    assertThat(incident.path("headline").asString()).isEqualTo("node3 is gone");
  }

  private RunningPage page(String fault) throws Exception {
    return RunningPage.command(
        folder,
        RunningPage.RULES,
        "--samples",
        "../lab/" + fault,
        "--alertmanager",
        "http://127.0.0.1:" + port,
        "--external-url",
        "https://status.example.org");
  }

  private static JsonNode get(ServerProcess server, String what) throws Exception {
    return RunningPage.get(server.uri().resolve("/api/v2/" + what)).json();
  }

  private static void awaitAll(ServerProcess server, String what, String state) throws Exception {
    Polling.await(
        () -> Set.copyOf(get(server, what).findValuesAsString("state")).equals(Set.of(state)),
        () -> "all " + what + " must become " + state);
  }

  @Test
  void acknowledgement_silencesItsAlerts_untilItIsUndoneOrTheIncidentEnds() throws Exception {
    try (ServerProcess server = alertmanager()) {
      try (RunningPage page = page("node-crashed")) {
        awaitAll(server, "alerts", "active");
        assertThat(each(get(server, "alerts"), "generatorURL"))
            .allMatch(url -> url.startsWith("https://status.example.org/?cluster=docker-swarm&"));
        followTheLink(page, get(server, "alerts").get(0));

        JsonNode given = page.post(ACKNOWLEDGEMENTS, NODE).json();
        awaitAll(server, "alerts", "suppressed");
        page.awaitJson("status", "/causes/0/acknowledgement/silenced", "true");
        JsonNode silence = get(server, "silences").get(0);
        assertThat(silence.path("createdBy").asString()).isEqualTo("ann");
        assertThat(silence.path("comment").asString())
            .matches("Acknowledged on status page \\w{8}: a \"b\"");
        assertThat(Instant.parse(silence.path("endsAt").asString()))
            .isBefore(Instant.now().plusSeconds(301));

        page.delete(ACKNOWLEDGEMENTS + "/" + given.path("id"));
        awaitAll(server, "alerts", "active");
        page.post(ACKNOWLEDGEMENTS, NODE);
        page.awaitJson("status", "/causes/0/acknowledgement/silenced", "true");
      }
      try (RunningPage page = page("healthy")) {
        awaitAll(server, "silences", "expired");
        String id =
            page.awaitJson("incidents", json -> json.at("/incidents/0/to").isString())
                .at("/incidents/0/id")
                .asString();
        assertThat(each(page.get("/api/v1/incidents/" + id).json().path("actions"), "kind"))
            .containsExactlyInAnyOrder("acknowledgement", "silence", "acknowledgement", "silence");
      }
    }
  }

  @Test
  void silences_areReadBack_withThoseOfOtherPeople() throws Exception {
    try (ServerProcess server = alertmanager();
        RunningPage page = page("node-crashed")) {
      page.awaitRating("critical");
      page.post(ACKNOWLEDGEMENTS, NODE.replace("ann", "a\\u001bnn"));
      page.awaitJson("status", "/causes/0/acknowledgement/silenced", "true");
      JsonNode own = get(server, "silences").get(0);
      assertThat(own.path("createdBy").asString()).isEqualToIgnoringCase("a\\u001bnn");

      Silences byHand = Alertmanager.at(server.uri()).silences();
      Instant now = Instant.now();
      byHand.expire(own.path("id").asString());
      byHand.create(
          new Silences.Silence(
              "docker-swarm", List.of("host"), now, now.plusSeconds(600), "bob", "x"));

      page.awaitJson("status", "/causes/0/acknowledgement/silenced", "false");
      page.awaitJson("status", "/silences/0/by", "bob");
    }
  }

  @Test
  void acknowledgement_whileAlertmanagerIsDown_isSilencedLater() throws Exception {
    try (RunningPage page = page("node-crashed")) {
      page.awaitRating("critical");
      assertThat(page.post(ACKNOWLEDGEMENTS, NODE).code()).isEqualTo(201);
      for (String remark : List.of("alerts were not sent: ", "silences are not up to date: ")) {
        page.awaitJson("status", status -> status.path("remarks").toString().contains(remark));
      }

      try (ServerProcess server = alertmanager()) {
        awaitAll(server, "silences", "active");
      }
    }
  }

  @Test
  void silence_goesToTheFirstThatAnswers_andMayEndTwice() throws Exception {
    try (ServerProcess server = alertmanager()) {
      Silences silences =
          Alertmanager.at(List.of(server.uri().resolve("/nothing"), server.uri())).silences();
      Instant now = Instant.now();

      String id =
          silences.create(
              new Silences.Silence(
                  "shop", List.of("db"), now, now.plusSeconds(600), "ann", "on it"));
      assertThat(each(get(server, "silence/" + id).path("matchers"), "value"))
          .containsExactly("ClusterTrouble", "shop", "db");

      silences.expire(id);
      awaitAll(server, "silences", "expired");
      silences.expire(id);
      silences.expire("00000000-0000-4000-8000-000000000000");
      assertThatThrownBy(() -> new Silences.Silence("shop", List.of(".*"), now, now, "ann", ""))
          .hasMessage("a silence needs ids of components, was [.*]");
    }
  }
}
