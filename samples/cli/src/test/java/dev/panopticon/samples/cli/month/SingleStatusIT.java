package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.testing.Sampled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that only the past tells from normal states, with the rules from {@code init}. */
@Sampled
class SingleStatusIT {
  private final Site site = new Site();
  private double abandonedShare;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "nginx, 0.3, 0.3, WARNING",
    "traefik, 0.3, 0.3, WARNING",
    "traefik, 0, 0.3, CRITICAL",
    "nginx, 0.25, 0.6, CRITICAL",
    "haproxy, 0.9, 0.9, WARNING"
  })
  void abandonedRequests_pageUnlessTheyAreUsual(
      String proxy, double usual, double now, Rating rating) throws Exception {
    site.deploy("chat", "chat", Program.WITHOUT_METRICS);
    Program gate =
        switch (proxy) {
          case "nginx" -> this::exposeNginx;
          case "haproxy" -> this::exposeHaproxy;
          default -> this::exposeTraefik;
        };
    site.deploy("ingress", "gate", gate).replicas(1);
    abandonedShare = usual;
    site.run(40);
    site.scrapes.skip(Duration.ofMinutes(22 * 60 + 10));
    site.run(100);
    Instant calm = last();
    abandonedShare = now;
    site.run(8);

    try (SiteServer server = new SiteServer(site, folder)) {
      ClusterStatus status = server.status(server.init(calm), last());

      assertThat(status.component("chat").orElseThrow().own())
          .as("%s", status.causes())
          .isEqualTo(rating);
    }
  }

  @Test
  void workloadOfTheStatusPage_isAtMostAWarning_unlikeItsNamesake() throws Exception {
    Workload own = site.deploy("ops", "status-page", Program.WITHOUT_METRICS).stateful();
    Workload namesake = site.deploy("shop", "status-page", Program.WITHOUT_METRICS);
    site.run(15);
    Instant calm = last();
    own.isCrashing = true;
    namesake.isCrashing = true;
    site.run(8);

    try (SiteServer server = new SiteServer(site, folder);
        RuleWatch rules =
            RuleWatch.builder(Files.writeString(folder.resolve("own.yaml"), server.init(calm)))
                .ownWorkload("ops", "status-page")
                .start()) {
      assertThat(rules.cluster().evaluate(server.sourceAt(last())).causes())
          .map(cause -> cause.id() + " " + cause.rating().word())
          .contains("status-page warning")
          .filteredOn(cause -> cause.endsWith("critical"))
          .containsExactly("status-page-shop critical");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "master, slave, one-master, HEALTHY",
    "master, master, one-master, CRITICAL",
    "slave, master, one-master, HEALTHY",
    "slave, slave, has-master, CRITICAL"
  })
  void restartedRedis_hasOnlyItsPresentMasters(
      String first, String second, String id, Rating rating) throws Exception {
    site.scrapes.hasMarkers = false;
    site.others = () -> scrapeRedis("a", "master", "slave");
    site.run(20);
    Instant calm = last();
    site.others = () -> scrapeRedis("b", first, second);
    site.run(2);

    try (SiteServer server = new SiteServer(site, folder)) {
      assertThat(server.status(server.init(calm), last()).component("redis").orElseThrow().checks())
          .filteredOn(check -> check.check().id().equals(id))
          .singleElement()
          .satisfies(check -> assertThat(check.rating()).isEqualTo(rating));
    }
  }

  /** A pattern has a character for each scrape, and is repeated. A probe fails at an x. */
  @ParameterizedTest
  @CsvSource({
    "x..., CRITICAL",
    "......................xxxxxxxxx........., HEALTHY",
    "......................x.............x..., HEALTHY"
  })
  void passingProbe_isAFault_onlyIfItKeepsFailingNowAndThen(String pattern, Rating rating)
      throws Exception {
    site.others = () -> probe(pattern.charAt(site.scrapes.count() % pattern.length()) != 'x');
    Instant first = site.scrapes.now();
    site.run(40);

    try (SiteServer server = new SiteServer(site, folder)) {
      ClusterStatus status = server.lookBack(server.init(first.plusSeconds(630)), last());

      assertThat(status.rating()).as("%s", status.causes()).isEqualTo(rating);
    }
  }

  private Instant last() {
    return site.scrapes.now().minus(Scrapes.INTERVAL);
  }

  private void probe(boolean works) {
    site.scrapes.gauges(
        "",
        "job=blackbox,instance=https://www.example.org",
        "up=1, probe_duration_seconds=0.1, probe_ip_protocol=4, probe_success=%d, probe_http_status_code=%d"
            .formatted(works ? 1 : 0, works ? 200 : 502));
  }

  private void scrapeRedis(String run, String first, String second) {
    for (String host : new String[] {"db1", "db2"}) {
      String target = "job=redis,instance=%s:9121".formatted(host);
      String role = host.equals("db1") ? first : second;
      site.scrapes.gauges("", target, "up=1, redis_up=1");
      site.scrapes.gauge(
          "redis_instance_info",
          "%s,redis_mode=standalone,master_replid=7,role=%s,run_id=%s%s"
              .formatted(target, role, host, run),
          1);
    }
  }

  private void exposeNginx(Scrapes out, String target, Workload self) {
    out.gauge("nginx_ingress_controller_config_last_reload_successful", target, 1);
    count(
        "nginx_ingress_controller_requests",
        "nginx_ingress_controller_request_duration_seconds",
        target + ",exported_namespace=chat,exported_service=chat,ingress=chat,status=");
  }

  private void exposeTraefik(Scrapes out, String target, Workload self) {
    out.gauge("traefik_config_reloads_total", target, 1);
    count(
        "traefik_service_requests_total",
        "traefik_service_request_duration_seconds",
        target + ",exported_service=chat-chat-80@kubernetes,protocol=http,code=");
  }

  private void exposeHaproxy(Scrapes out, String target, Workload self) {
    String backend = target + ",proxy=chat_svc_chat_http";
    out.gauge("haproxy_process_build_info", target + ",version=3.0", 1);
    out.gauge("haproxy_backend_status", backend + ",state=UP", 1);
    out.gauge("haproxy_backend_status", backend + ",state=DOWN", 0);
    out.counter("haproxy_backend_client_aborts_total", backend, 4 * abandonedShare);
    String responses = "haproxy_backend_http_responses_total";
    out.counter(responses, backend + ",code=2xx", 4 * (1 - abandonedShare));
    out.counter(responses, backend + ",code=4xx", 4 * abandonedShare);
  }

  /** Clients give up after six seconds. */
  private void count(String counter, String histogram, String labels) {
    site.scrapes.counter(counter, labels + 200, 4 * (1 - abandonedShare));
    site.scrapes.timer(histogram, labels + 200, 4 * (1 - abandonedShare), 0.1);
    site.scrapes.counter(counter, labels + 499, 4 * abandonedShare);
    site.scrapes.timer(histogram, labels + 499, 4 * abandonedShare, 6);
  }
}
