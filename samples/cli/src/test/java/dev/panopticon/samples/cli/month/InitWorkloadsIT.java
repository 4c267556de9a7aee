package dev.panopticon.samples.cli.month;

import static dev.panopticon.samples.cli.month.Program.GRPC;
import static dev.panopticon.samples.cli.month.Program.HTTP;
import static dev.panopticon.samples.cli.month.Program.REDIS;
import static dev.panopticon.samples.cli.month.Program.SPRING;
import static dev.panopticon.samples.cli.month.Program.WITHOUT_METRICS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file from {@code init} describes the site, and not each of its workloads. */
@Sampled
class InitWorkloadsIT {
  private static final List<Program> PROGRAMS = List.of(HTTP, SPRING, GRPC, WITHOUT_METRICS);
  private static final int SERVICES_PER_TEAM = 10;

  @TempDir private Path folder;

  @Test
  void init_manyServices_writesNoMoreLinesThanFor20() throws Exception {
    List<String> few = init(20).lines().toList();

    assertThat(init(TestSize.isQuick() ? 100 : 400).lines()).hasSizeLessThanOrEqualTo(few.size());
    assertThat(few).hasSizeLessThanOrEqualTo(130);
  }

  @Test
  void init_storeThatLacksTheMetricsOfACheck_isQuiet() throws Exception {
    Site site = new Site();
    site.deploy("shop", "cart", HTTP);
    site.deploy("shop", "cache", Program.REDIS_WITHOUT_SNAPSHOTS).stateful();
    Month month = new Month(site);
    try (SiteServer server = new SiteServer(site, folder)) {
      List<Seen> rounds = server.replay(server.init(month.start()), month.start(), month.now());

      assertThat(rounds).isNotEmpty();
      assertThat(Expected.QUIET.mistakes(rounds)).as("%s", Seen.story(rounds)).isEmpty();
    }
  }

  /** Each team has a namespace, a store, and a service behind the proxy. */
  private String init(int services) throws Exception {
    Site site = new Site();
    List<Workload> routes = new ArrayList<>();
    for (int i = 0; i < services; i++) {
      String team = "team" + i / SERVICES_PER_TEAM;
      Workload service =
          site.deploy(team, "app" + i, PROGRAMS.get(i % PROGRAMS.size())).replicas(1);
      if (i % SERVICES_PER_TEAM == 0) {
        routes.add(service);
        site.deploy(team, team + "-cache", REDIS).stateful();
      }
    }
    site.deploy("ingress-nginx", "ingress-nginx-controller", Program.ingressNginx(routes));
    site.run(10);
    Instant at = site.scrapes.now().minus(Scrapes.INTERVAL);
    try (SiteServer server = new SiteServer(site, folder.resolve("site-" + services))) {
      String rules = server.init(at);
      Files.writeString(Files.createDirectories(Month.REPORTS).resolve(services + ".yaml"), rules);
      Cluster found = server.discover(rules, at);
      assertThat(IntStream.range(0, services))
          .allMatch(i -> found.component("app" + i).isPresent());
      return rules;
    }
  }
}
