package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A generated site gets its file from {@code init}. After a change to the site, and with a
 * plausible mistake in the file, the outage of each service is still a cause.
 */
@Sampled
class NothingFallsOutIT {
  private static final long SEED = Long.getLong("seed", 83);
  private static final List<String> NAMESPACES = List.of("shop", "payments", "search");
  private static final List<Program> PROGRAMS =
      List.of(Program.HTTP, Program.SPRING, Program.GRPC, Program.WITHOUT_METRICS);
  private static final String TEMPLATE = "(?m)^    extends: \\[[^]]*classpath:workload.yaml].*\\n";
  private static final String COMPONENTS = "(?m)^components:\\n";

  /** NAME and SPACE stand for the service that fails, and its namespace. */
  private static final List<UnaryOperator<String>> MISTAKES =
      List.of(
          file -> file,
          file -> file.replaceAll(TEMPLATE, "$0    where: { namespace: SPACEs }\n"),
          file -> file.replaceFirst(TEMPLATE, "$0    where: { namespace: staging }\n"),
          file -> file.replaceAll(TEMPLATE, "$0    init: { kind: platform }\n"),
          file -> file.replaceFirst("(?m)^  workloads:\\n(    .*\\n)+", ""),
          file -> file.replace("service_requests: grpc_server_", "service_requests: grcp_server_"),
          entry("NAME: { where: { namespace: staging }, enabled: false }"),
          entry("NAME: { where: { namespace: staging }, with: { service_latency: 3 } }"),
          entry("NAME-staging: { enabled: false }"));

  private static final List<UnaryOperator<String>> MISTAKES_ON_MACHINES =
      List.of(
          file -> file.replaceAll("(service_requests: \\W*\\w)\\w", "$1"),
          file -> file.replaceAll("(service_failed: \\W*\\w)\\w", "$1"),
          file -> file.replaceAll(" +service_requests: .*\\n", ""),
          file -> file.replace("_job: NAME", "_job: NAMEs"),
          file -> file.replace("  NAME:\n", "  NAME:\n    where: { env: prod }\n"),
          file -> file.replaceFirst("(?m)^  NAME:\\n(    .*\\n)+", ""));

  /** For each kind of counter, the series that grows with a success, and those of a failure. */
  private static final List<List<String>> COUNTERS =
      List.of(
          List.of("till_responses_total,code=200", "till_responses_total,code=500"),
          List.of(
              "grpc_server_handled_total,grpc_code=OK",
              "grpc_server_handled_total,grpc_code=Internal"),
          List.of("tasks_total,result=success", "tasks_total,result=failed"),
          List.of(
              "mail_jobs_total,queue=a",
              "mail_jobs_total,queue=a",
              "mail_jobs_failed_total,queue=a"));

  @TempDir private Path folder;
  private final Random random = new Random(SEED);
  private final Site site = new Site();
  private final List<Workload> services = new ArrayList<>();
  private final List<Workload> routes = new ArrayList<>();

  private static UnaryOperator<String> entry(String line) {
    return file -> file.replaceFirst(COMPONENTS, "$0  " + line + "\n");
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Workload deploy(String namespace, Program program) {
    Workload service = site.deploy(namespace, "app" + (char) ('a' + services.size()), program);
    services.add(service);
    return service;
  }

  /** Each change applies to one service, or adds one. */
  private List<Consumer<Workload>> changes() {
    return List.of(
        same -> {},
        one -> one.isRollout = true,
        one -> {
          one.isRollout = true;
          one.hasDeployment = false;
        },
        one -> one.service(one.name + "-svc"),
        one -> site.deploy("staging", one.name, one.program),
        one -> deploy("new", one.program),
        one ->
            deploy(one.namespace, Program.counting("till_responses_total", "code=", "200", "500")),
        one -> {
          Workload added = deploy(one.namespace, any(PROGRAMS));
          added.isRollout = true;
          added.hasDeployment = false;
        },
        one -> deploy(one.namespace, one.program).stateful());
  }

  @Test
  void applications_inTheJobOfAnExporter_areServices() throws Exception {
    Scrapes out = site.scrapes;
    for (int i = 0; i < 20; i++, out.next()) {
      for (String address : List.of("7:8080", "8:9121", "9:9121", "10:9122")) {
        out.gauge("up", "job=all,instance=172.18.0." + address, 1);
      }
      out.counter("http_requests_total", "job=all,instance=172.18.0.7:8080,code=200", 5);
      out.gauge("python_info", "job=all,instance=172.18.0.8:9121", 1);
      Program.REDIS.expose(out, "job=all,instance=172.18.0.9:9121", site.stateMetrics);
      out.gauge("redis_up", "job=all,instance=172.18.0.10:9122", 0);
    }

    try (SiteServer server = new SiteServer(site, folder)) {
      assertThat(server.init(out.now().minus(Scrapes.INTERVAL)))
          .contains("all-8080:", "all-9121:", "http-service.yaml")
          .doesNotContain("all-9122:");
    }
  }

  @Test
  void application_thatLaterJoinsTheJobOfAnExporter_getsBasicChecks() throws Exception {
    Scrapes out = site.scrapes;
    Instant start = out.now().plus(Scrapes.INTERVAL.multipliedBy(19));
    for (int i = 0; i < 30; i++, out.next()) {
      out.gauge("up", "job=all,instance=cache:9121", 1);
      Program.REDIS.expose(out, "job=all,instance=cache:9121", site.stateMetrics);
      if (i >= 20) {
        scrapeOne("all", true, true);
      }
    }

    try (SiteServer server = new SiteServer(site, folder)) {
      assertThat(
              failingChecks(server.status(server.init(start), out.now().minus(Scrapes.INTERVAL))))
          .containsExactly("job-all-at-all-80-requests");
    }
  }

  @Test
  void init_withoutHonorLabels_namesThatSetting() throws Exception {
    Scrapes out = site.scrapes;
    String target = "job=kube-state-metrics,instance=state:8080,namespace=monitoring";
    for (int i = 0; i < 20; i++, out.next()) {
      out.gauge("up", target, 1);
      out.gauge("kube_node_info", target + ",node=node-1", 1);
      out.gauge(
          "kube_deployment_spec_replicas", target + ",exported_namespace=shop,deployment=cart", 1);
    }

    try (SiteServer server = new SiteServer(site, folder)) {
      assertThat(server.draft(out.now().minus(Scrapes.INTERVAL)).summary())
          .anyMatch(line -> line.contains("honorLabels: true"));
    }
  }

  private static boolean names(RootCause cause, String service) {
    return cause.id().startsWith(service)
        || (cause.id().startsWith("unrated-job") && cause.reasons().toString().contains(service));
  }

  /** Scrapes some jobs on machines for four minutes, and returns the time of the last scrape. */
  private Instant scrape(List<String> jobs, String dead, String failing) {
    Scrapes out = site.scrapes;
    for (int i = 0; i < 8; i++, out.next()) {
      for (String job : jobs) {
        String target = "job=%s,instance=%1$s:80".formatted(job);
        out.gauge("up", target, job.equals(dead) ? 0 : 1);
        List<String> series = COUNTERS.get(jobs.indexOf(job) % COUNTERS.size());
        List<String> growing =
            job.equals(failing) ? series.subList(1, series.size()) : series.subList(0, 1);
        for (String one : job.equals(dead) ? Set.<String>of() : Set.copyOf(series)) {
          String[] parts = one.split(",", 2);
          out.counter(parts[0], target + "," + parts[1], growing.contains(one) ? 5 : 0.001);
        }
      }
    }
    return out.now().minus(Scrapes.INTERVAL);
  }

  @Test
  void outageOfAnyServiceOnMachines_isACause() throws Exception {
    List<String> jobs =
        new ArrayList<>(
            List.of("cart", "gifts", "mailer", "pay", "quotes", "search", "stock", "web"));
    Collections.shuffle(jobs, random);
    List<String> first = jobs.subList(0, COUNTERS.size());
    Instant start = scrape(first, "", "");
    Instant grown = scrape(jobs, "", "");
    Map<Instant, String> outages = new LinkedHashMap<>();
    jobs.forEach(job -> outages.put(scrape(jobs, "", job), job));

    for (String job : List.of(any(first), jobs.get(first.size()))) {
      outages.put(scrape(jobs, job, ""), job);
    }

    try (SiteServer server = new SiteServer(site, folder)) {
      String written = server.init(start);
      assertThat(server.status(written, start).component("unrated-jobs").orElseThrow().checks())
          .isEmpty();
      assertThat(server.status(written, grown).rootCauses()).isEmpty();
      assertThat(server.unmeasured(written, grown)).contains("no rule rates the jobs");
      for (Map.Entry<Instant, String> outage : outages.entrySet()) {
        String job = outage.getValue();
        for (UnaryOperator<String> mistake :
            first.contains(job)
                ? List.of(MISTAKES_ON_MACHINES.get(random.nextInt(2)), any(MISTAKES_ON_MACHINES))
                : List.of(UnaryOperator.<String>identity())) {
          String file = mistake.apply(written.replace(job, "NAME")).replace("NAME", job);
          assertThat(server.status(file, outage.getKey()).rootCauses())
              .as("with the seed %d, the causes of the outage of %s for%n%s", SEED, job, file)
              .anyMatch(cause -> names(cause, job));
        }
      }

      Instant end = site.scrapes.now().minus(Scrapes.INTERVAL);
      String dead = outages.get(end);
      for (String quiet :
          List.of(
              written.replaceFirst("warn-unrated-jobs: .*", ""),
              written.replace("ignored-jobs: []", "ignored-jobs: [" + dead + "]"),
              entry("toy: { jobs: " + dead + ", enabled: false }").apply(written))) {
        assertThat(server.status(quiet, end).rootCauses())
            .as(quiet)
            .noneMatch(cause -> names(cause, dead));
      }
    }
  }

  private void serve(String job, boolean fails) {
    String series = "job=%s,instance=%1$s:80,code=".formatted(job);
    site.scrapes.counter("till_responses_total", series + 200, fails ? 0.001 : 5);
    site.scrapes.counter("till_responses_total", series + 500, fails ? 5 : 0.001);
  }

  private void scrapeOne(String job, boolean isUp, boolean fails) {
    site.scrapes.gauge("up", "job=%s,instance=%1$s:80".formatted(job), isUp ? 1 : 0);
    if (isUp) {
      serve(job, fails);
    }
  }

  /** New jobs appear in minute 10, fail their requests from 50 to 60, and fall silent at 70. */
  private void runNewJobs(int minute, Instant start) {
    Scrapes out = site.scrapes;
    boolean fails = minute >= 50 && minute < 60;
    for (int i = 10; i < 40; i++) {
      scrapeOne("app" + i, i < 39 || minute < 70 || minute >= 100, i == 39 && fails);
    }
    out.gauge(
        "push_time_seconds",
        "job=gateway",
        (double) start.getEpochSecond() + 60 * Math.min(minute, 70));
    if (minute < 70) {
      out.gauge("target_info", "job=otlp,instance=otlp:80", 1);
      serve("otlp", fails);
      serve("written", fails);
      scrapeOne("retired", true, false);
    }
    if (minute < 30) {
      out.gauge("target_info", "job=migration,instance=a", 1);
    }
    if (minute % 15 < 2) {
      out.gauge("target_info", "job=cron,instance=run" + minute / 15, 1);
    }
  }

  private static List<String> failingChecks(ClusterStatus status) {
    return status.components().stream()
        .flatMap(one -> one.checks().stream())
        .filter(one -> !one.rating().isHealthy())
        .map(one -> one.check().id())
        .sorted()
        .toList();
  }

  /** Returns the jobs whose main checks fail. */
  private static List<String> failingJobs(ClusterStatus status) {
    return failingChecks(status).stream()
        .filter(id -> id.startsWith("job-"))
        .map(id -> id.split("-", 3)[1])
        .distinct()
        .toList();
  }

  @Test
  void outagesOfManyNewJobs_scrapedOrPushing_areFoundByAStatusAndAReplay() throws Exception {
    Instant start = site.scrapes.now();
    IntFunction<Instant> at = minute -> start.plusSeconds(60L * minute);
    for (int i = 0; i <= 2 * 150; i++, site.scrapes.next()) {
      scrapeOne("web", true, false);
      if (i >= 2 * 10) {
        runNewJobs(i / 2, start);
      }
    }
    List<String> failing = List.of("app39", "otlp", "written");
    List<String> silent = List.of("app39", "gateway", "otlp", "written");
    Map<Integer, List<String>> expected =
        Map.of(42, List.of(), 58, failing, 80, silent, 150, List.of());
    try (SiteServer server = new SiteServer(site, folder)) {
      String written = server.init(at.apply(9));
      Map<Instant, List<String>> replayed = new LinkedHashMap<>();
      Set<String> paged = new HashSet<>();
      server.replay(
          written,
          start,
          at.apply(150),
          round -> {
            replayed.put(round.status().at(), failingJobs(round.status()));
            round.status().faults().stream()
                .filter(fault -> fault.rating() == Rating.CRITICAL)
                .forEach(fault -> paged.add(fault.check()));
          });
      assertThat(paged)
          .contains(
              "job-app39-requests", "job-app39-up", "job-otlp-requests", "job-written-requests")
          .contains("job-otlp-pushes", "job-written-pushes")
          .doesNotContain("job-gateway-pushes");
      for (int minute : expected.keySet()) {
        assertThat(failingJobs(server.status(written, at.apply(minute))))
            .as("in minute %d", minute)
            .isEqualTo(expected.get(minute))
            .isEqualTo(replayed.get(at.apply(minute)));
      }
      assertThat(replayed.values().stream().flatMap(List::stream)).allMatch(silent::contains);
      String warning = written.replace("jobs: paging", "jobs: failing");
      String ignoring = warning.replace("ignored-jobs: []", "ignored-jobs: [gateway, written]");
      assertThat(server.status(warning, at.apply(72)).summary())
          .contains("Unrated jobs include app39, which does not answer scrapes.");
      assertThat(server.status(ignoring, at.apply(80)).rootCauses().get(0).reasons().toString())
          .contains(
              "include app39, which does not answer scrapes",
              "include otlp, which has stopped pushing")
          .doesNotContain("gateway", "written");
    }
  }

  @Test
  void newService_pagesItsTeam_onlyIfItHasWorked() throws Exception {
    Scrapes out = site.scrapes;
    Instant start = out.now().plusSeconds(9 * 60);
    for (int i = 0; i < 100; i++, out.next()) {
      scrapeOne("web", true, false);
      if (i >= 20) {
        out.gauge("up", "job=gifts,instance=gifts:80,team=R&D", 1);
        serve("gifts", i >= 80);
        scrapeOne("dies", i < 80, false);
        scrapeOne("unborn", false, false);
        scrapeOne("unfinished", true, true);
      }
    }
    Instant end = out.now().minus(Scrapes.INTERVAL);
    try (SiteServer server = new SiteServer(site, folder)) {
      String written = server.init(start);
      List<ClusterStatus> replayed = new ArrayList<>();
      server.replay(written, start, end, round -> replayed.add(round.status()));
      for (ClusterStatus status :
          List.of(server.status(written, end), replayed.get(replayed.size() - 1))) {
        assertThat(status.components())
            .filteredOn(one -> !one.rating().isHealthy())
            .map(one -> one.component().id() + " " + one.rating().word())
            .containsExactlyInAnyOrder(
                "unrated-job-gifts critical",
                "unrated-job-dies critical",
                "unrated-job-unfinished warning",
                "unrated-jobs warning");
        assertThat(status.cluster().labelsOf("unrated-job-gifts")).containsEntry("team", "R&D");
        assertThat(status.service()).isEqualTo(ServiceState.FAILING);
      }
      assertThat(server.status(written.replace("jobs: paging", "jobs: failing"), end).rating())
          .isEqualTo(Rating.WARNING);
      assertThat(
              server
                  .status(server.init(end), end)
                  .cluster()
                  .isDisabled("unrated-job-gifts/job-gifts-requests"))
          .isTrue();
    }
  }

  /** Adds a pod whose controller no template knows, and returns the labels of its target. */
  private String strayPod(Scrapes out, String job, String kind, String name, boolean isUp) {
    String pod = "namespace=shop,pod=%s-x2x4b".formatted(name);
    String target = "job=%s,instance=%s:80,%s".formatted(job, name, pod);
    out.gauge("kube_pod_owner", "%s,owner_kind=%s,owner_name=%s".formatted(pod, kind, name), 1);
    out.gauge("up", target, isUp ? 1 : 0);
    return target;
  }

  private void unscrapedPod(Scrapes out, String kind, String owner, String phase, int ready) {
    String pod = "job=kube-state-metrics,namespace=shop,pod=%s-%d".formatted(owner, ready);
    out.gauge("kube_pod_owner", "%s,owner_kind=%s,owner_name=%s".formatted(pod, kind, owner), 1);
    out.gauge("kube_pod_status_phase", pod + ",phase=" + phase, 1);
    out.gauge("kube_pod_status_ready", pod + ",condition=true", ready);
  }

  @Test
  void strayPods_newStores_andMistypedEntries_getBasicChecks() throws Exception {
    site.deploy("shop", "cart", Program.HTTP);
    Workload pay =
        site.deploy("shop", "pay", Program.counting("till_responses_total", "code=", "200", "500"));
    site.run(10);
    Instant start = site.scrapes.now().minus(Scrapes.INTERVAL);
    Program newcomers =
        (out, target, self) -> {
          out.gauge("redis_up", target, 0);
          strayPod(out, "ranker", "RayCluster", "ranker", false);
          strayPod(out, "cart", "Job", "migration", false);
          unscrapedPod(out, "ReplicationController", "legacy", "Running", 0);
          unscrapedPod(out, "RayCluster", "half", "Running", 0);
          unscrapedPod(out, "RayCluster", "half", "Running", 1);
          unscrapedPod(out, "SparkApplication", "report", "Succeeded", 0);
          String billing = strayPod(out, "cart", "ReplicationController", "billing", true);
          out.counter("http_requests_total", billing + ",code=500", 5);
        };
    site.deploy("data", "sessions", newcomers).stateful();
    site.fail(pay, 1, 10);
    Instant end = site.scrapes.now().minus(Scrapes.INTERVAL);

    try (SiteServer server = new SiteServer(site, folder)) {
      String written = server.init(start);
      for (String mistake : List.of("service_job: pya", "service_requests: til_total")) {
        String file = entry("pay: { with: { " + mistake + " } }").apply(written);
        assertThat(failingChecks(server.status(file, end)))
            .as(mistake)
            .containsExactly(
                "job-cart-shop-billing-requests",
                "job-pay-requests",
                "job-ranker-up",
                "job-sessions-connection",
                "job-shop-legacy-pods");
      }
      assertThat(
              failingChecks(
                  server.status(
                      written.replace("ignored-jobs: [", "ignored-jobs: [legacy, "), end)))
          .contains("job-ranker-up")
          .doesNotContain("job-shop-legacy-pods");
    }
  }

  @Test
  void outageOfAnyService_isACause() throws Exception {
    NAMESPACES.forEach(name -> site.monitors.put(name, any(List.of(Site.Monitor.values()))));
    for (int i = 0; i < changes().size(); i++) {
      Workload service = deploy(any(NAMESPACES), PROGRAMS.get(i % PROGRAMS.size()));
      if (random.nextBoolean()) {
        routes.add(service);
      }
    }
    site.deploy(
        "edge", "proxy", any(List.of(Program.traefik(routes), Program.ingressNginx(routes))));
    site.run(10);
    Instant start = site.scrapes.now().minus(Scrapes.INTERVAL);
    List<Consumer<Workload>> changes = new ArrayList<>(changes());
    Collections.shuffle(changes, random);
    IntStream.range(0, changes.size()).forEach(i -> changes.get(i).accept(services.get(i)));
    site.run(10);
    Instant changed = site.scrapes.now().minus(Scrapes.INTERVAL);
    Map<Workload, Instant> outages = new LinkedHashMap<>();
    for (Workload service : services) {
      boolean isCounted = service.program != Program.WITHOUT_METRICS || routes.contains(service);
      if (isCounted && random.nextInt(4) > 0) {
        site.fail(service, 1, 4);
      } else {
        site.crash(service, 4);
      }
      outages.put(service, site.scrapes.now().minus(Scrapes.INTERVAL));
      site.run(3);
    }

    try (SiteServer server = new SiteServer(site, folder)) {
      String written = server.init(start);
      ClusterStatus before = server.status(written, changed);
      assertThat(before.rootCauses()).as(before.summary()).isEmpty();
      assertThat(MISTAKES.stream().map(mistake -> mistake.apply(written))).doesNotHaveDuplicates();
      int next = random.nextInt(MISTAKES.size());
      for (Workload service : services) {
        for (int i = 0; i < (TestSize.isQuick() ? 1 : 2); i++) {
          String file =
              MISTAKES
                  .get(next++ % MISTAKES.size())
                  .apply(written)
                  .replace("NAME", service.name)
                  .replace("SPACE", service.namespace);
          assertThat(server.status(file, outages.get(service)).rootCauses())
              .as(
                  "with the seed %d, the causes of the outage of %s for%n%s",
                  SEED, service.name, file)
              .anyMatch(cause -> names(cause, service.name));
        }
      }
    }
  }
}
