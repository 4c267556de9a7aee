package dev.panopticon.samples.statuspage;

import static dev.panopticon.samples.statuspage.RunningPage.each;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A new page beside a real Prometheus that has a past. */
@Sampled
class StoredSamplesIT {
  private static final Pattern REQUESTS =
      Pattern.compile("(?m)^prometheus_http_requests_total\\S*/api/v1/query\\S* (\\d+)");

  private static final String KUBERNETES =
      """
      panopticon: 1
      cluster: site
      components:
        db: { jobs: db, voters: 1 }
        host:
          extends: [classpath:linux-host.yaml, classpath:linux-host-trends.yaml]
          with: { hosts: 1 }
        kubernetes:
          extends: [classpath:kubernetes.yaml, classpath:kubernetes-trends.yaml]
          with: { kubernetes_servers: 1, kubernetes_nodes: 1 }
        workloads:
          extends: [classpath:kubernetes-workloads.yaml, classpath:kubernetes-workloads-trends.yaml]
        coredns:
          extends: [classpath:coredns.yaml, classpath:coredns-trends.yaml]
          with: { coredns_instances: 1 }
        traefik:
          extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml]
          with: { traefik_servers: 1 }
        prometheus:
          extends: [classpath:prometheus.yaml, classpath:prometheus-trends.yaml]
          with: { prometheus_servers: 1 }
      """;

  @TempDir Path folder;

  private Path rules(String id) throws IOException {
    return Files.writeString(
        folder.resolve(id + ".yaml"),
        "panopticon: 1\ncluster: %1$s\ncomponents: { db: { jobs: %1$s, voters: 1 } }\n"
            .formatted(id));
  }

  @Test
  void firstStart_onTenMinutesOfHistory_sendsAtMost2000Queries() throws Exception {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    List<String> samples = new ArrayList<>();
    // The samples reach into the future, because they get older while the test runs.
    for (int second = -600; second <= 300; second += 15) {
      samples.add("up{job=\"db\",instance=\"n1:1\"} 1 " + (now.getEpochSecond() + second));
    }
    Backfill.write(samples, folder);
    Path rules = Files.writeString(folder.resolve("site.yaml"), KUBERNETES);

    try (ServerProcess prometheus =
            ServerProcess.startPrometheus(Programs.require("prometheus"), "", folder);
        RunningPage page =
            RunningPage.command(
                folder,
                rules,
                "--prometheus",
                prometheus.uri(),
                "--interval",
                "5s",
                "--deadline",
                "1m")) {
      JsonNode unused =
          page.awaitJson(
              "history?from=" + now.minusSeconds(480) + "&to=" + now.minusSeconds(60),
              json -> !List.of("", "unseen").contains(json.at("/spans/0/rating").asString("")));

      assertThat(requests(prometheus)).isBetween(100L, 2_000L);
    }
  }

  private static long requests(ServerProcess server) throws IOException {
    try (InputStream metrics = server.uri().resolve("/metrics").toURL().openStream()) {
      return REQUESTS
          .matcher(new String(metrics.readAllBytes(), StandardCharsets.UTF_8))
          .results()
          .mapToLong(one -> Long.parseLong(one.group(1)))
          .sum();
    }
  }

  @Test
  void firstStart_replaysThePast_andNamesTheJobsThatAreMissing() throws Exception {
    Path program = Programs.require("prometheus");
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    List<String> samples = new ArrayList<>();
    for (int ago = 200; ago >= 0; ago--) {
      boolean isDown = ago <= 30 || (ago <= 90 && ago > 80);
      boolean isPrometheusDown = ago <= 150 && ago > 120;
      if (!isPrometheusDown) {
        samples.add(
            "up{job=\"shop\",instance=\"n1:1\"} "
                + (isDown ? 0 : 1)
                + " "
                + (now.getEpochSecond() - 60 * ago));
      }
    }
    Backfill.write(samples, folder);

    try (ServerProcess prometheus = ServerProcess.startPrometheus(program, "", folder);
        RunningPage page =
            RunningPage.command(
                folder, rules("shop"), rules("mail"), "--prometheus", prometheus.uri())) {
      JsonNode status =
          page.awaitJson(
              "status",
              json -> json.path("since").isString() && !json.path("sinceStart").asBoolean());

      assertThat(Instant.parse(status.path("since").asString()))
          .isBetween(now.minusSeconds(30 * 60), now.minusSeconds(29 * 60));
      JsonNode incidents = page.get("/api/v1/incidents").json().path("incidents");
      assertThat(incidents).hasSize(2);
      assertThat(incidents.at("/0/from")).isEqualTo(status.path("since"));
      assertThat(incidents.at("/1/length").asInt()).isEqualTo(600);
      assertThat(
              each(
                  page.get("/api/v1/history?from=" + now.minusSeconds(190 * 60) + "&to=" + now)
                      .json()
                      .path("spans"),
                  "rating"))
          .containsExactly("healthy", "unseen", "healthy", "critical", "healthy", "critical");
      assertThat(each(page.get("/api/v1/changes").json().path("changes"), "sentence"))
          .containsExactly("db can’t be reached", "db is healthy again", "db can’t be reached");

      JsonNode source = page.awaitJson("status?cluster=mail", "/state", "no-data").path("source");
      assertThat(source.path("missing"))
          .hasToString("[{\"job\":\"mail\",\"components\":[\"db\"]}]");
      assertThat(source.path("others")).hasToString("[{\"job\":\"shop\",\"up\":0,\"targets\":1}]");
    }
  }
}
