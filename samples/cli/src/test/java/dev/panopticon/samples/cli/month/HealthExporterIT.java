package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application without metrics, on which an exporter in a separate pod reports. */
class HealthExporterIT {

  @ParameterizedTest
  @ValueSource(strings = {"docs-paperless", "docs-db"})
  void crash_hasTheWorkloadAsItsOnlyCause_andPagesItsTeam(String guilty, @TempDir Path folder)
      throws Exception {
    Site site = new Site();
    Workload database = site.deploy("office", "docs-db", Program.WITHOUT_METRICS).stateful();
    Workload application =
        site.deploy("office", "docs-paperless", Program.WITHOUT_METRICS).needs(database);
    site.deploy(
            "office",
            "docs-exporter",
            (out, target, self) ->
                out.gauge("paperless_up", target, application.failingShare() > 0 ? 0 : 1))
        .replicas(1);
    site.deploy("shop", "cart", Program.HTTP);
    site.run(20);
    Instant calm = site.scrapes.now();
    site.run(2);
    site.crash(guilty.equals(database.name) ? database : application, 3);

    try (SiteServer server = new SiteServer(site, folder)) {
      List<Seen> rounds = server.replay(server.init(calm), calm, site.scrapes.now());

      assertThat(rounds).flatMap(Seen::causes).containsOnly(guilty);
      assertThat(rounds).flatMap(Seen::pagedTeams).containsOnly("office");
      assertThat(rounds.get(rounds.size() - 1).teams()).isEqualTo(Map.of(guilty, "office"));
    }
  }
}
