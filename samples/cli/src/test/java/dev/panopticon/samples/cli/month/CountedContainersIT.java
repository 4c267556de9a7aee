package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.month.DockerSite.Service;
import dev.panopticon.samples.cli.month.DockerSite.Sight;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The packs that count containers, on the series of each exporter, in a real Prometheus. */
class CountedContainersIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      components:
        containers:
          extends: [classpath:containers.yaml, classpath:containers-trends.yaml]
          with: { container_job: %s, containers: 3 }
          checks: { health: { enabled: false } }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("dev.panopticon.samples.cli.month.DockerExcusesIT#engines")
  void crashLoop_isCritical_andBlindnessIsUnknown(String engine) throws Exception {
    TestSize.skipUnlessFullOr(engine, "compose ALLOY");
    DockerSite site = new DockerSite(engine);
    Service web = site.add("shop", "web", "app:1");
    Service worker = site.add("shop", "worker", "app:1");
    site.add("shop", "db", "db:1").hasHealthCheck = false;
    web.hasHealthCheck = false;
    site.run(7);
    Instant first = site.scrapes.now();
    worker.recreate();
    site.run(4);
    web.crashEvery(40);
    site.run(6);
    web.life = 0;
    site.run(8);
    site.machines.get(0).sight = Sight.ROOT_ONLY;
    site.run(9);

    List<Rating> ratings = new ArrayList<>();
    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      server.replay(
          RULES.formatted(engine.contains("ALLOY") ? "integrations/cadvisor" : "cadvisor"),
          first,
          site.scrapes.now().minus(Scrapes.INTERVAL),
          round -> ratings.add(round.status().rating()));
    }

    assertThat(ratings.subList(0, 4)).as("a release in %s", ratings).containsOnly(Rating.HEALTHY);
    assertThat(ratings.subList(7, 10)).as("crashes in %s", ratings).containsOnly(Rating.CRITICAL);
    assertThat(ratings.subList(15, 18)).as("a repair in %s", ratings).containsOnly(Rating.HEALTHY);
    assertThat(ratings.subList(18, 21)).as("%s", ratings).doesNotContain(Rating.CRITICAL);
    assertThat(ratings.subList(23, 27)).as("blind in %s", ratings).containsOnly(Rating.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"compose ALLOY, true", "compose V0_55, false"})
  void init_besideKubernetes_switchesOffHealthChecks_onlyIfTheExporterMisreportsThem(
      String engine, boolean isOff) throws Exception {
    DockerSite site = new DockerSite(engine);
    site.add("shop", "web", "app:1").hasHealthCheck = false;
    site.others =
        out -> {
          String target = "job=kube-state-metrics,instance=state:8080";
          out.gauge("up", target, 1);
          for (String metric : List.of("spec_replicas", "status_replicas_available")) {
            out.gauge("kube_deployment_" + metric, target + ",namespace=shop,deployment=cart", 1);
          }
        };
    site.run(7);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(site.scrapes.now().minus(Scrapes.INTERVAL));

      assertThat(rules).contains("classpath:containers.yaml");
      assertThat(rules.contains("health: { enabled: false }")).as(rules).isEqualTo(isOff);
    }
  }

  @Test
  void containersThatStop_besideABlindMachine_areCritical() throws Exception {
    DockerSite site = new DockerSite("compose V0_55");
    List<Service> services =
        Stream.of("web", "worker", "db").map(name -> site.add("shop", name, "app:1")).toList();
    site.addMachine("second:8080").sight = Sight.ROOT_ONLY;
    site.run(7);
    Instant first = site.scrapes.now();
    services.get(0).runs = false;
    services.get(1).runs = false;
    site.run(12);

    List<Rating> ratings = new ArrayList<>();
    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      server.replay(
          RULES.formatted("cadvisor"),
          first,
          site.scrapes.now().minus(Scrapes.INTERVAL),
          round -> ratings.add(round.status().rating()));
    }

    assertThat(ratings.subList(5, 12)).as("%s", ratings).containsOnly(Rating.CRITICAL);
  }
}
