package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Dashboard;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Grafana dashboard's queries on a real Prometheus, with the page and with exported rules. */
class DashboardIT {
  private static final String CONFIG =
      """
      global: { scrape_interval: 1s }
      rule_files: ["*.rules.yml"]
      scrape_configs:
        - { job_name: page, static_configs: [{ targets: ["%s"] }] }
      """;
  private static final String SAMPLES =
      """
      groups:
        - name: samples
          interval: 1s
          rules: [{ record: primary, expr: vector(0), labels: { instance: n1 } }]
      """;

  @TempDir Path folder;

  private Path rules(String id) throws IOException {
    return Files.writeString(
        folder.resolve(id + ".yaml"),
        """
        panopticon: 1
        cluster: %s
        components:
          db: { voters: 1, checks: { primary: { query: primary, healthy: value == 1 } } }
          web: { depends-on: [db] }
        """
            .formatted(id));
  }

  @Test
  void everyQuery_showsTheOutage() throws Exception {
    Path program = Programs.require("prometheus");
    Path exported = rules("exported");
    ExportOptions options = ExportOptions.defaults().withInterval(Duration.ofSeconds(1));
    Files.writeString(
        folder.resolve("exported.rules.yml"),
        RuleExport.of(List.of(exported), Map.of(), options).files().get("exported.rules.yml"));
    Files.writeString(folder.resolve("samples.rules.yml"), SAMPLES);
    Path samples = Files.writeString(folder.resolve("down.prom"), "primary{instance=\"n1\"} 0\n");

    try (RunningPage page =
            RunningPage.command(folder.resolve("page"), rules("served"), "--samples", samples);
        ServerProcess store =
            ServerProcess.startPrometheus(
                program, CONFIG.formatted(page.origin().getAuthority()), folder);
        RunningPage reader =
            RunningPage.command(folder.resolve("reader"), exported, "--verdicts", store.uri())) {
      for (String cluster : List.of("served", "exported")) {
        Polling.await().untilAsserted(() -> Dashboard.assertShows(store.uri(), cluster, "db"));
      }

      // A page that published the verdicts that it reads would keep them alive for ever.
      reader.awaitJson("status", "/rating", "critical");
      assertThat(reader.get("/metrics").text())
          .contains("panopticon_cluster_rating")
          .doesNotContain("panopticon:");
    }
  }
}
