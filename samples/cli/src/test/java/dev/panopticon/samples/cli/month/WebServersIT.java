package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.month.Observation.Sidecar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A blog with Apache's exporter, and a cart with that of nginx beside its own counter. */
class WebServersIT {
  private static final String WRITTEN =
      """
      panopticon: 1
      cluster: site
      ignored-jobs: []
      parameters: { short_window: 90s%s }
      components:
        workloads:
          extends: [classpath:service.yaml, classpath:workload.yaml]
        traefik:
          extends: [classpath:traefik.yaml, classpath:traefik-trends.yaml]
          with: { traefik_servers: 2, traefik_job: traefik }
          checks: { %s }
          stack: all
      """;
  private static final String APACHE =
      """
        apache:
          extends: [classpath:apache.yaml, classpath:kubernetes-pods.yaml]
          with: { apache_servers: 2, apache_job: blog-metrics, deployment: blog, deployment_job: blog-metrics }
          stack: all
      """;

  @TempDir private static Path folder;
  private static SiteServer server;
  private static Instant calm;
  private static Instant failing;
  private static Instant failingOutside;

  @BeforeAll
  static void failTenPercentOfTheBlog_andThenOfABackendOutside() throws Exception {
    Site site = new Site();
    Workload blog = site.deploy("news", "blog", Program.WITHOUT_METRICS);
    Workload cart = site.deploy("shop", "cart", Program.HTTP);
    blog.sidecars.add(Sidecar.APACHE);
    cart.sidecars.add(Sidecar.NGINX);
    Workload outside = new Workload("external", "archive", Program.WITHOUT_METRICS);
    outside.pods.add(new Workload.Pod());
    outside.pods.get(0).isReady = true;
    site.deploy("ingress", "traefik", Program.traefik(List.of(blog, cart, outside)));
    site.run(20);
    calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    site.fail(blog, 0.1, 4);
    failing = site.scrapes.now().minus(Scrapes.INTERVAL);
    site.run(6);
    site.fail(outside, 0.1, 4);
    failingOutside = site.scrapes.now().minus(Scrapes.INTERVAL);
    server = new SiteServer(site, folder);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void init_leavesThemToTheirWorkloads() throws Exception {
    Cluster found = server.discover(server.init(calm), calm);

    assertThat(found.components()).map(Component::id).doesNotContain("apache", "nginx");
    assertThat(found.component("blog").orElseThrow().stacks()).containsExactly("news");
    assertThat(found.component("blog").orElseThrow().checks()).map(Check::id).contains("workers");
    assertThat(found.component("cart").orElseThrow().checks())
        .map(Check::id)
        .contains("requests", "nginx-workloads-server");
    assertThat(server.draft(calm).summary())
        .anyMatch(line ->
            line.startsWith("no team") && line.contains("traefik") && !line.contains("blog"));
  }

  @Test
  void update_proposesToDeleteAWrittenOne_andThenAddsItsTemplate() throws Exception {
    String without = WRITTEN.formatted("", "");
    Path file = Files.writeString(folder.resolve("older.yaml"), without + APACHE);

    assertThat(server.draft(calm).comparedWith(file).toString())
        .contains("apache is part of the workload blog in news");
    Cluster updated = server.discover(server.update(without, calm), calm);
    assertThat(updated.component("blog").orElseThrow().checks()).map(Check::id).contains("workers");
    assertThat(updated.component("cart").orElseThrow().checks())
        .map(Check::id)
        .contains("nginx-workloads-server");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          '';                             '';                         CRITICAL
          , service_errors_warning: 20%;  '';                         WARNING
          , traefik_errors: 0.2;          '';                         HEALTHY
          , traefik_errors: 0.02;         '';                         WARNING
          '';                             errors: { warning: 30% };   WARNING
          """)
  void writtenApache_hasTheLimitsOfAService_unlessATeamWroteOthers(
      String parameter, String check, Rating rating) throws Exception {
    String rules = WRITTEN.formatted(parameter, check) + APACHE;

    ClusterStatus status = server.status(rules, failing);

    assertThat(status.component("apache").orElseThrow().own()).isEqualTo(rating);
    assertThat(status.rating()).as("the proxy is no stricter").isEqualTo(rating);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          '';                     '';                         CRITICAL
          , traefik_errors: 0.2;  '';                         HEALTHY
          , traefik_errors: 0.02; '';                         WARNING
          '';                     errors: { warning: 30% };   WARNING
          '';                     errors: { for: 2m };        CRITICAL
          """)
  void backendWithoutAComponent_hasThoseLimitsToo(String parameter, String check, Rating rating)
      throws Exception {
    ClusterStatus status = server.status(WRITTEN.formatted(parameter, check), failingOutside);

    assertThat(status.rating()).isEqualTo(rating);
    assertThat(status.causes()).allMatch(cause -> cause.id().equals("traefik"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test-namespaces: [news]",
        "  blog: { at-most: warning }",
        "  blog: { with: { service_errors_warning: 20% } }"
      })
  void milderRatingOfAService_isNotOverruledByItsProxy(String line) throws Exception {
    String rules = WRITTEN.formatted("", "") + line + "\n";

    assertThat(server.status(rules, failing).rating()).isEqualTo(Rating.WARNING);
  }
}
