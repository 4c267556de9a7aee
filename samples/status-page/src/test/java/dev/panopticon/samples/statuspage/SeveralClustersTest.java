package dev.panopticon.samples.statuspage;

import static dev.panopticon.samples.statuspage.RunningPage.each;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class SeveralClustersTest {
  private static final String MAIL =
      """
      panopticon: 1
      cluster: mail
      title: Mail <&>
      components:
        smtp: { jobs: smtp, voters: 2 }
      override:
        smtp: { group: Edge, links: { logs: "https://logs.example.org/?from={from}&to={to}" } }
      """;

  @TempDir static Path folder;
  private static RunningPage page;

  @BeforeAll
  static void start() throws Exception {
    Path samples =
        Files.writeString(
            folder.resolve("mail.prom"),
            """
            up{job="smtp",instance="m1:25",rack="A"} 1
            up{job="smtp",instance="m2:25",zone="west"} 1
            """);
    page =
        RunningPage.command(
            folder,
            Files.writeString(folder.resolve("mail.yaml"), MAIL),
            RunningPage.RULES,
            "--samples",
            "../lab/node-crashed",
            "--source",
            "mail=" + samples,
            "--frame-ancestor",
            "https://wiki.example.org/");
    page.awaitRating("healthy");
    page.awaitJson("clusters", "/rating", "critical");
  }

  @AfterAll
  static void end() {
    page.close();
  }

  @Test
  void clusters_areListedWorstFirst_andAcknowledgedOneByOne() throws Exception {
    page.post(
        "/api/v1/acknowledgements?cluster=docker-swarm",
        "{\"cause\":\"lost_nodes\",\"by\":\"ann\"}");
    JsonNode all = page.get("/api/v1/clusters").json();

    assertThat(all.path("headline").asString())
        .isEqualTo("Docker Swarm cluster is down: node3 is gone");
    assertThat(all.path("detail").asString())
        .isEqualTo("1 of 2 clusters is critical, 1 is healthy.");
    assertThat(each(all.path("clusters"), "id")).containsExactly("docker-swarm", "mail");
    assertThat(all.at("/clusters/0/acknowledgement/by").asString()).isEqualTo("ann");
    assertThat(page.get("/api/v1/incidents").json().path("acknowledgements")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          /api/v1/status?cluster=mial | 404 there is no cluster 'mial'; did you mean 'mail'?
          /badge.svg?component=smpt   | 404 there is no component 'smpt'; did you mean 'smtp'?
          /api/v1/history?from=today  | 400 from must be a time such as 2026-11-24T07:00:00Z, was 'today'
          /api/v1/history?from=2999-01-01T00:00:00Z | 400 from must be earlier than to, which defaults to now
          """)
  void mistake_isTold(String path, String error) throws Exception {
    assertThat(page.get(path).error()).isEqualTo(error);
  }

  @Test
  void groupsZonesAndLinks_comeFromRulesAndLabels() throws Exception {
    JsonNode smtp = page.get("/api/v1/components/smtp").json();

    assertThat(smtp.path("group").asString()).isEqualTo("Edge");
    assertThat(smtp.at("/links/0/kind").asString()).isEqualTo("logs");
    assertThat(smtp.at("/links/0/url").asString())
        .matches("https://logs.example.org/\\?from=\\d{13}&to=\\d{13}");
    assertThat(each(page.get("/api/v1/nodes").json().path("nodes"), "zone"))
        .containsExactly("Rack A", "Zone west");
  }

  @Test
  void metrics_haveTheLabelOfTheirCluster() throws Exception {
    assertThat(page.get("/metrics").text().lines().filter(line -> !line.startsWith("#")))
        .allMatch(line -> line.contains("cluster=\"") || line.startsWith("panopticon_login_"))
        .contains(
            "panopticon_component_rating{cluster=\"mail\",component=\"smtp\",rating=\"healthy\"} 1.0");
  }

  @Test
  void badgeAndFrame_areForOtherSites() throws Exception {
    Polling.await()
        .until(() ->
            page.get("/badge.svg").text().contains("<title>Mail &lt;&amp;&gt;: healthy</title>"));
    Polling.await()
        .until(() ->
            page.get("/badge.svg?cluster=docker-swarm&component=host")
                .text()
                .contains("<title>Hosts: warning</title>"));

    assertThat(page.get("/badge.svg").headers())
        .containsEntry("cross-origin-resource-policy", List.of("cross-origin"));
    Map<String, List<String>> headers = page.get("/").headers();
    assertThat(headers).doesNotContainKey("x-frame-options");
    assertThat(headers.get("content-security-policy").get(0))
        .endsWith("; frame-ancestors https://wiki.example.org");
  }

  @Test
  void brokenRules_areShownWithTheirLines() throws Exception {
    JsonNode loaded = page.get("/api/v1/status").json().at("/rules/loaded");
    Files.writeString(folder.resolve("mail.yaml"), MAIL.replace("title", "titel"));

    JsonNode status = page.awaitJson("status", "/rules/problems/0/lines/2/text", "titel: Mail <&>");

    assertThat(status.path("headline").asString())
        .isEqualTo("Mail <&> works, but new rules can’t be read");
    assertThat(status.at("/rules/problems/0/line").asInt()).isEqualTo(3);
    assertThat(status.at("/rules/loaded")).isEqualTo(loaded);
  }
}
