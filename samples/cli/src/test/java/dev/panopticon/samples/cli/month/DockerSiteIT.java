package dev.panopticon.samples.cli.month;

import static dev.panopticon.samples.cli.month.Expected.NO_PAGE;
import static dev.panopticon.samples.cli.month.Expected.QUIET;
import static dev.panopticon.samples.cli.month.Expected.after;
import static dev.panopticon.samples.cli.month.Expected.never;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.month.DockerSite.Service;
import dev.panopticon.samples.cli.month.DockerSite.Sight;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two projects on Docker, observed in different ways, with the rules from {@code init}. */
@Sampled
class DockerSiteIT {
  private static final int OUTAGE_MINUTES = 7;

  @TempDir private Path folder;
  private final List<Event> events = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"compose V0_38, false", "compose V0_60, true", "swarm V0_60, true"})
  void outages_pageTheTeamOfTheirProject(String engine, boolean hasExporter) throws Exception {
    DockerSite site = new DockerSite(engine);
    Service www = site.add("news", "www", "www:1");
    Service database = site.add("news", "db", "postgres:17");
    Service worker = site.add("shop", "worker", "worker:1");
    site.add("shop", "db", "mariadb:11");
    site.add("monitoring", "cadvisor", "cadvisor:1");
    site.others = out -> scrapeNews(out, database.runs, hasExporter);
    site.run(15);
    Instant calm = site.scrapes.now();

    event(site, "a deployment with a migration, and a job", QUIET, () -> deploy(site, www));
    event(site, "a worker stops", outage("worker", "shop"), () -> stop(site, worker));
    event(
        site,
        "a database stops",
        Expected.pages("postgres|db-news", OUTAGE_MINUTES)
            .and(Expected.onlyCause("postgres|db-news"))
            .and(onlyTeam("news")),
        () -> stop(site, database));
    event(
        site,
        "a worker keeps crashing",
        outage("worker", "shop"),
        () -> {
          worker.crashEvery(3);
          site.run(OUTAGE_MINUTES);
          worker.life = 0;
        });
    event(
        site,
        "cAdvisor stops",
        NO_PAGE.and(Expected.reported("containers", OUTAGE_MINUTES)),
        () -> {
          site.machines.get(0).isAgentUp = false;
          site.run(OUTAGE_MINUTES);
          site.machines.get(0).isAgentUp = true;
        });

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm);
      List<Seen> rounds = server.replay(rules, calm, site.scrapes.now());
      assertThat(events.stream().flatMap(event -> event.mistakes(rounds))).as(rules).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "compose V0_60, worker, docker compose -p shop logs --tail 50 worker",
    "swarm V0_60 unlabelled, shop-worker, docker service ps --no-trunc shop_worker"
  })
  void stoppedService_isCriticalHoursLater_untilItIsRetired(
      String engine, String id, String command) throws Exception {
    DockerSite site = new DockerSite(engine);
    Service worker = site.add("shop", "worker", "worker:1");
    Service migration = site.add("shop", "migrate", "worker:1");
    site.run(2);
    migration.runs = false;
    site.run(5);
    Instant calm = site.scrapes.now();
    site.add("shop", "grafana", "grafana:12");
    worker.runs = false;
    site.scrapes.skip(Duration.ofHours(5));
    site.run(10);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm.minus(Scrapes.INTERVAL));
      ClusterStatus status = server.status(rules, last(site));

      assertThat(status.rating()).isEqualTo(Rating.CRITICAL);
      assertThat(status.causes()).map(Cause::id).containsExactly(id);
      assertThat(status.causes().get(0).firstStep())
          .contains("`" + command + "`", "enabled: false");
      assertThat(
              server
                  .status(rules + "  %s: { enabled: false }\n".formatted(id), last(site))
                  .rating())
          .isEqualTo(Rating.HEALTHY);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, HEALTHY", "1, CRITICAL"})
  void missingService_wasRemoved_onlyIfTheEngineHasNoStoppedContainer(int stopped, Rating rating)
      throws Exception {
    DockerSite site = new DockerSite("compose V0_60");
    site.add("shop", "web", "web:1");
    Service console = site.add("shop", "console", "console:1");
    site.others =
        out -> {
          String engine = "job=docker,instance=host:9323";
          String states = "engine_daemon_container_states_containers";
          out.gauge("up", engine, 1);
          out.gauge(states, engine + ",state=running", console.runs ? 2 : 1);
          out.gauge(states, engine + ",state=stopped", console.runs ? 0 : stopped);
        };
    site.run(20);
    Instant calm = last(site);
    console.runs = false;
    site.run(10);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      assertThat(server.status(server.init(calm), last(site)).rating()).isEqualTo(rating);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "invoice-exporter, '', CRITICAL",
    "node, '', CRITICAL",
    "node-exporter, '', HEALTHY",
    "web, cadvisor, UNKNOWN"
  })
  void stoppedService_isAnOutage_unlessOnlyTheMonitoringLacksIt(
      String stopped, String alsoStopped, Rating rating) throws Exception {
    DockerSite site = new DockerSite("compose V0_60");
    List<Service> services =
        Stream.of(stopped, "cadvisor").map(name -> site.add("shop", name, "app:1")).toList();
    site.others = out -> out.gauge("up", "job=node,instance=10.0.0.1:9100", 1);
    site.run(20);
    Instant calm = last(site);
    services.forEach(one -> one.runs = !List.of(stopped, alsoStopped).contains(one.name));
    site.run(4);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      assertThat(server.status(server.init(calm), last(site)).rating()).isEqualTo(rating);
    }
  }

  @Test
  void failedHealthCheck_isTheReason_andAnOlderFileIsToldOfTheTemplate() throws Exception {
    DockerSite site = new DockerSite("compose V0_60");
    Service web = site.add("My_Shop", "web_1", "web:1");
    site.run(20);
    Instant calm = last(site);
    web.isHealthy = false;
    site.run(7);
    String older =
        """
        panopticon: 1
        cluster: site
        components:
          containers: { extends: classpath:containers.yaml, with: { containers: 1 } }
        """;

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm);

      assertThat(server.update(rules, calm)).isEqualTo(rules);
      assertThat(
              server.draft(calm).comparedWith(Files.writeString(folder.resolve("new.yaml"), rules)))
          .isEmpty();
      assertThat(server.discover(rules, calm).components()).map(Component::id).contains("web-1");
      assertThat(server.causes(rules, last(site)))
          .singleElement()
          .asString()
          .contains("its container My_Shop-web_1-1 does not pass its health check");
      assertThat(
              server.draft(calm).comparedWith(Files.writeString(folder.resolve("old.yaml"), older)))
          .asString()
          .contains("docker-services.yaml");
    }
  }

  @Test
  void watch_expectsWhatPassedAHealthCheckForDays_butNoAwaitedMigration() throws Exception {
    DockerSite site = new DockerSite("compose V0_60");
    site.add("shop", "web", "web:1").dependsOn = "migrate:service_completed_successfully:false";
    Service migration = site.add("shop", "migrate", "web:1");
    site.run(15);
    Instant calm = last(site);
    Service young = site.add("shop", "search", "search:1");
    site.run(1);
    Instant started = last(site);
    migration.runs = false;
    young.runs = false;
    site.scrapes.skip(Duration.ofHours(30));
    site.run(5);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      assertThat(
              server.watchedStatus(server.init(calm), List.of(calm, started, last(site))).causes())
          .map(cause -> cause.id() + " " + cause.rating().word())
          .containsExactly("search critical");
    }
  }

  /** This cAdvisor runs on the machine or inside Alloy, so it has no container of its own. */
  @ParameterizedTest
  @CsvSource({
    "compose V0_49, NAMELESS, false",
    "swarm V0_55, ROOT_ONLY, false",
    "compose ALLOY, NOTHING, false",
    "compose ALLOY, ROOT_ONLY, true"
  })
  void blindAgent_isOneFaultOfMonitoring(String engine, Sight sight, boolean isFromStart)
      throws Exception {
    TestSize.skipUnlessFullOr(sight.name(), "ROOT_ONLY");
    DockerSite site = new DockerSite(engine);
    Stream.of("web", "worker", "db").forEach(name -> site.add("shop", name, "app:1"));
    site.machines.get(0).sight = isFromStart ? sight : Sight.FULL;
    site.run(15);
    Instant calm = last(site);
    site.machines.get(0).sight = sight;
    site.run(7);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> rounds = server.replay(server.init(calm), calm, site.scrapes.now());

      assertThat(rounds).as(Seen.story(rounds)).noneMatch(one -> one.rating() == Rating.CRITICAL);
      assertThat(rounds.subList(4, rounds.size()))
          .allSatisfy(one -> {
            assertThat(one.rating()).isEqualTo(Rating.UNKNOWN);
            assertThat(one.causes()).containsExactly("containers");
            assertThat(one.sentences()).contains("sees no container on cadvisor");
          });
    }
  }

  @Test
  void containerThatStopsCrashing_butStaysUnhealthy_pagesAgain() throws Exception {
    DockerSite site = new DockerSite("compose V0_55");
    Service web = site.add("shop", "web", "web:1");
    site.run(7);
    Instant calm = last(site);
    web.crashEvery(40);
    site.run(3);
    web.life = 0;
    web.isHealthy = false;
    site.run(4);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      List<Seen> rounds = server.replay(server.init(calm), calm, site.scrapes.now());

      assertThat(rounds.get(rounds.size() - 1).faults())
          .as(Seen.story(rounds))
          .contains("web/container-health critical");
    }
  }

  @Test
  void emptyMachine_whoseOtherControlGroupsAreSeen_isAnOutage() throws Exception {
    DockerSite site = new DockerSite("compose ALLOY");
    Stream.of("web", "worker").forEach(name -> site.add("shop", name, "app:1"));
    site.run(15);
    Instant calm = last(site);
    site.services.forEach(one -> one.runs = false);
    site.run(7);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      assertThat(server.status(server.init(calm), last(site)).causes())
          .map(cause -> cause.id() + " " + cause.rating().word())
          .containsExactlyInAnyOrder("web critical", "worker critical");
    }
  }

  @Test
  void serviceThatEndedBeforeInit_mayEndAgain_untilItPassesAHealthCheck() throws Exception {
    DockerSite site = new DockerSite("compose V0_55");
    site.add("shop", "web", "web:1");
    Service backup = site.add("shop", "backup", "backup:1");
    Service search = site.add("shop", "search", "search:1");
    backup.hasHealthCheck = false;
    site.run(10);
    List<Service> both = List.of(backup, search);
    both.forEach(one -> one.runs = false);
    site.run(10);
    Instant calm = last(site);
    both.forEach(one -> one.runs = true);
    both.forEach(Service::recreate);
    site.run(10);
    Instant running = last(site);
    both.forEach(one -> one.runs = false);
    site.run(3);
    Instant ended = last(site);
    site.machines.get(0).sight = Sight.NAMELESS;
    site.run(7);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm);

      assertThat(rules).contains("docker_ended: [shop/backup, shop/search]");
      assertThat(server.status(rules, calm).rating()).isEqualTo(Rating.HEALTHY);
      assertThat(server.watchedStatus(rules, List.of(calm, running, ended)).causes())
          .map(Cause::id)
          .containsExactly("search");
      String earlier = server.init(running);
      assertThat(server.update(earlier, ended)).isEqualTo(earlier).doesNotContain("docker_ended");
      assertThat(server.init(last(site))).as("while it is blind").doesNotContain("shop/web");
    }
  }

  @Test
  void serviceWithAnUnusableName_goesByItsContainer_orIsReported() throws Exception {
    DockerSite site = new DockerSite("compose V0_55");
    Service hidden = site.add("shop", "_hidden", "app:1");
    site.add("shop", "web", "web:1");
    site.run(15);
    Instant calm = last(site);
    hidden.runs = false;
    site.run(3);
    Instant stopped = last(site);
    site.add("team/a", "cart", "cart:1");
    site.run(1);

    try (SiteServer server = new SiteServer(site.scrapes, folder)) {
      String rules = server.init(calm);

      assertThat(server.status(rules, stopped).causes())
          .map(cause -> cause.id() + " " + cause.rating().word())
          .containsExactly("shop--hidden-1 critical");
      assertThat(server.status(rules, last(site)).explain())
          .contains("no component can be named after 'team/a-cart-1'");
    }
  }

  private static Instant last(DockerSite site) {
    return site.scrapes.now().minus(Scrapes.INTERVAL);
  }

  private static Expected outage(String cause, String team) {
    return Expected.outage(cause, OUTAGE_MINUTES).and(onlyTeam(team));
  }

  private static Expected onlyTeam(String team) {
    return after(OUTAGE_MINUTES, "its team is not paged", one -> one.pagedTeams().contains(team))
        .and(never("a page for another team", one -> !Set.of(team).containsAll(one.pagedTeams())));
  }

  private void event(DockerSite site, String title, Expected expected, Runnable script) {
    Instant from = site.scrapes.now();
    script.run();
    site.run(11);
    events.add(new Event(title, expected, from, site.scrapes.now()));
  }

  private static void deploy(DockerSite site, Service service) {
    Service migration = site.add("news", "migrate", "www:2");
    Service job = site.add("news", "report", "www:2");
    migration.hasHealthCheck = false;
    job.isOneOff = true;
    job.runs = !site.isSwarm();
    site.run(2);
    migration.runs = false;
    service.image = "www:2";
    service.recreate();
    site.run(6);
    job.runs = false;
  }

  private static void stop(DockerSite site, Service service) {
    service.runs = false;
    site.run(OUTAGE_MINUTES);
    service.runs = true;
    service.recreate();
  }

  private static void scrapeNews(Scrapes out, boolean hasDatabase, boolean hasExporter) {
    String www = "job=www,instance=www:80";
    out.gauge("up", www, 1);
    out.counter("http_requests_total", www + ",code=200", hasDatabase ? 10 : 5);
    out.counter("http_requests_total", www + ",code=500", hasDatabase ? 0 : 5);
    if (hasExporter) {
      String exporter = "job=postgres,instance=postgres-exporter:9187";
      out.gauge("up", exporter, 1);
      if (hasDatabase) {
        Program.POSTGRES.expose(out, exporter, new Workload("", "", Program.POSTGRES));
      } else {
        out.gauge("pg_up", exporter, 0);
      }
    }
  }
}
