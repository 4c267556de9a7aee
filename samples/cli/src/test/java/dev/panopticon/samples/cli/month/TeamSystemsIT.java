package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workloads whose metrics are those of a known system, with the rules from {@code init}. */
class TeamSystemsIT {
  private static Cluster found;

  @BeforeAll
  static void discover(@TempDir Path folder) throws Exception {
    Site site = new Site();
    site.deploy("shop", "cart", Program.HTTP);
    site.deploy("shop", "orders-db", Program.POSTGRES).stateful();
    site.deploy("identity", "login", TeamSystemsIT::keycloak);
    site.deploy("identity", "accounts-db", Program.POSTGRES).stateful();
    site.deploy("partners", "portal", TeamSystemsIT::keycloak);
    site.deploy("office", "files", (out, target, self) -> out.gauge("nextcloud_up", target, 1));
    site.deploy("office", "files-db", Program.POSTGRES).stateful();
    site.deploy("news", "www", TeamSystemsIT::nginxVts);
    site.deploy("data", "events", TeamSystemsIT::clickHouse).stateful();
    site.run(10);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    try (SiteServer server = new SiteServer(site, folder)) {
      found = server.discover(server.init(calm), calm);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "login, identity, identity, database",
    "portal, partners, partners, database",
    "accounts-db, identity, identity, reachable",
    "files, office, office, answers",
    "files-db, office, office, reachable",
    "www, news, news, errors",
    "events, all, data, ready-pods"
  })
  void workload_keepsItsNameStackAndTeam(String id, String stack, String team, String check) {
    assertThat(found.components()).map(Component::id).contains(id);
    Component component = found.component(id).orElseThrow();

    assertThat(component.stacks()).containsExactly(stack);
    assertThat(component.labels()).containsEntry("team", team);
    assertThat(component.checks()).map(Check::id).contains(check);
  }

  @Test
  void store_isNeededOnlyByItsOwnTeam() {
    assertThat(found.component("login").orElseThrow().dependencies())
        .map(Dependency::on)
        .contains("accounts-db")
        .doesNotContain("orders-db", "files-db");
    assertThat(found.component("portal").orElseThrow().dependencies())
        .map(Dependency::on)
        .doesNotContain("accounts-db", "orders-db", "files-db");
    assertThat(found.component("cart").orElseThrow().dependencies())
        .map(Dependency::on)
        .doesNotContain("accounts-db", "files-db");
  }

  private static void keycloak(Scrapes out, String target, Workload self) {
    out.gauge("agroal_awaiting_count", target + ",datasource=default", 0);
    out.gauge("vendor_cluster_size", target + ",cache_manager=DefaultCacheManager", 2);
  }

  private static void nginxVts(Scrapes out, String target, Workload self) {
    out.gauge("nginx_vts_info", target + ",version=1.26", 1);
    out.counter("nginx_vts_server_requests_total", target + ",host=example.org,code=2xx", 5);
  }

  private static void clickHouse(Scrapes out, String target, Workload self) {
    out.gauges("ClickHouseMetrics_", target, "Query=1, ReadonlyReplica=0");
  }
}
