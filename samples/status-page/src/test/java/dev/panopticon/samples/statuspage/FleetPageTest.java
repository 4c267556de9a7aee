package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FleetPageTest {

  private static final String RULES =
      "panopticon: 1\ncluster: all\nfleet: cluster\ncomponents: { db: { jobs: db, voters: 1, for: 0 } }\n";

  @Test
  void clusters_joinAndLeave_whileThePageRuns(@TempDir Path folder) throws Exception {
    Path rules = Files.writeString(folder.resolve("cluster.yaml"), RULES);
    String up = "up{cluster=\"%s\",job=\"db\",instance=\"db1\"} %d\n";
    Path samples = Files.writeString(folder.resolve("samples.prom"), up.formatted("prod", 1));
    try (RunningPage page =
        RunningPage.command(folder.resolve("data"), rules, "--samples", samples)) {
      page.awaitJson("clusters", "/rating", "healthy");

      Files.writeString(samples, up.formatted("late", 0), StandardOpenOption.APPEND);
      page.awaitJson("status?cluster=late", "/rating", "critical");
      page.awaitJson("status?cluster=prod", "/rating", "healthy");
      assertThat(page.get("/metrics").text()).contains("panopticon_readers{cluster=\"late\"}");

      Files.writeString(rules, RULES + "clusters: { late: { enabled: false } }\n");
      page.awaitJson(
          "clusters", all -> RunningPage.each(all.path("clusters"), "id").equals(List.of("prod")));
      assertThat(page.get("/metrics").text())
          .doesNotContain("panopticon_readers{cluster=\"late\"}");
    }
  }
}
