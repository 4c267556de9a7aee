package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.ServiceSamples.Calls;
import dev.panopticon.samples.cli.ServiceSamples.Life;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.lab.UndatedRelay;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.SourceClocks;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The shipped families, {@code init} and the docs' shop, on a real Prometheus. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Sampled
class FamiliesIT {
  private static final Path PAGE = Path.of("../../docs/rules/many-services.md");
  private static final Pattern FILE =
      Pattern.compile("(?ms)^```yaml\\n(# (\\S+\\.yaml)\\n.*?)^```$");
  private static final List<String> TEAMS = List.of("checkout", "search", "stock", "web", "data");
  private static final List<String> BY_CALLS =
      List.of("service-graph", "istio-services", "linkerd-services");
  private static final String SPRING = "spring-services";

  private ServerProcess prometheus;
  private UndatedRelay relay;
  private PrometheusSource source;

  /** Returns the calls of user, web, checkout, payment and ledger, which form a chain. */
  private static List<Calls> chain(String event) {
    double failing = event.equals("failing") ? 0.3 : 0;
    double seconds = event.equals("slow") ? 3 : 0.1;
    double rate = event.equals("rare") ? 0.02 : 10;
    Life front =
        switch (event) {
          case "night", "rare", "dark" -> Life.STALLED;
          default -> Life.ALIVE;
        };
    Life back =
        switch (event) {
          case "vanished" -> Life.VANISHED;
          case "stalled", "hanging" -> Life.STALLED;
          default -> front;
        };
    return List.of(
        new Calls("user", "web", rate, failing, seconds, front),
        new Calls("web", "checkout", rate, failing, seconds, front),
        new Calls("checkout", "mail", rate, 0, 0.1, front),
        new Calls("checkout", "payment", rate, failing, seconds, back),
        new Calls("payment", "ledger", rate, 0, 0.1, back));
  }

  /** The events, each with the root causes and all components that are not healthy. */
  static Stream<Arguments> events() {
    Stream<List<String>> ofAll =
        Stream.of(
            List.of("calm", "", ""),
            List.of("failing", "payment", "checkout critical, payment critical, web critical"),
            List.of("slow", "payment", "checkout warning, payment warning, web warning"),
            List.of("rare", "", ""),
            List.of("night", "", ""));
    Stream<List<String>> ofCalls =
        Stream.of(
            List.of("vanished", "payment", "payment warning"),
            List.of("stalled", "payment", "payment warning"),
            List.of("dark", "web", "web warning"));
    return Stream.of(
            ofAll.flatMap(event ->
                Stream.concat(BY_CALLS.stream(), Stream.of(SPRING)).map(p -> of(p, event))),
            ofCalls.flatMap(event -> BY_CALLS.stream().map(pack -> of(pack, event))),
            Stream.of(
                of(
                    SPRING,
                    List.of("vanished", "ledger payment", "ledger critical, payment critical")),
                of(SPRING, List.of("stalled", "payment", "payment warning")),
                of(SPRING, List.of("hanging", "payment", "payment critical"))))
        .flatMap(all -> all)
        .filter(FamiliesIT::isRun);
  }

  /** The packs share their conditions, so all events with all packs are left to the long tests. */
  private static boolean isRun(Arguments event) {
    return TestSize.current() == TestSize.LONG
        || event.get()[0].equals("service-graph")
        || List.of("failing", "slow", "vanished", "hanging").contains(event.get()[1])
        || List.of(event.get()[0], event.get()[1]).equals(List.of(SPRING, "stalled"));
  }

  private static Arguments of(String pack, List<String> event) {
    return Arguments.of(pack, event.get(0), event.get(1), event.get(2));
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    int port = ServerProcess.freePort();
    String config = "storage: { tsdb: { out_of_order_time_window: 3d } }\n";
    List<String> command =
        List.of(
            Programs.require("prometheus", "prometheus").toString(),
            "--config.file=" + Files.writeString(data.resolve("prometheus.yml"), config),
            "--storage.tsdb.path=" + data.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port,
            "--web.enable-remote-write-receiver");
    prometheus = ServerProcess.start(command, port, "/-/ready", data.resolve("log"));
    relay = new UndatedRelay(prometheus.uri());
    source =
        SourceClocks.pin(
            PrometheusSource.at(relay.uri()).withDeadline(Duration.ofMinutes(1)), Instant.now());
    ServiceSamples samples = new ServiceSamples();
    events().forEach(event -> addEvent(samples, (String) event.get()[0], (String) event.get()[1]));
    addStacks(samples);
    addMeshes(samples);
    for (int i = 1; i <= 40; i++) {
      String name = i == 1 ? "payment" : "service-" + i;
      samples.in("namespace", "shop-prod").addDeployment(name, TEAMS.get(i % 5), i == 40 ? 0 : 2);
      samples.addSpringService(name, i == 40 ? Life.VANISHED : Life.ALIVE);
    }
    samples.gauge("up{job='postgres',instance='db:9187'}", 1, Life.ALIVE);
    samples.sendTo(prometheus.uri());
  }

  private static void addEvent(ServiceSamples samples, String pack, String event) {
    samples.in("stack", pack + "/" + event);
    for (Calls calls : chain(event)) {
      if (event.equals("night")) { // yesterday, the calls had stopped at this time too
        Life before = new Life(26 * 60 + 5, 25 * 60, 25 * 60);
        samples.add(pack, new Calls(calls.from(), calls.to(), 10, 0, 0.1, before));
      }
      samples.add(pack, calls);
    }
    if (event.equals("hanging")) {
      samples.gauge(
          "http_server_requests_active_seconds_count{job='payment',instance='payment-0:8080'}",
          200,
          Life.ALIVE);
    }
    if (!pack.equals(SPRING) && !pack.equals("linkerd-services")) {
      samples.add(pack, new Calls("web", "unknown", 1, 1, 0.1, Life.ALIVE));
    }
  }

  private static void addStacks(ServiceSamples samples) {
    samples.in("stack", "gone");
    samples.add("service-graph", new Calls("user", "web", 0.01, 0, 0.1, Life.VANISHED));
    for (String pack : List.of("service-graph", "linkerd-services")) {
      samples
          .in("stack", pack + "/nameless")
          .add(pack, new Calls("", "web", 10, 0, 0.1, Life.ALIVE));
      samples.add(pack, new Calls("", "mail", 10, 0.5, 0.1, Life.ALIVE));
    }
    samples.in("stack", "no-pods");
    samples.add("istio-services", new Calls("web", "payment", 10, 0, 0.1, Life.STALLED));
    samples.counter(
        "istio_requests_total{reporter='source',source_workload='web',destination_workload='unknown',"
            + "destination_service_name='payment',response_code='503',response_flags='UH'}",
        10,
        Life.ALIVE);
    samples.in("stack", "pushed-graph");
    for (String metric : List.of("total", "failed_total")) {
      samples.counter(
          "traces_service_graph_request_%s{job='otel',instance='a',client='user',server='web'}"
              .formatted(metric),
          10,
          Life.ALIVE);
    }
    samples.in("stack", "graph-and-jobs");
    chain("failing").forEach(calls -> samples.add("service-graph", calls));
    samples.addSpringService("shop/payment", Life.ALIVE);
    samples.addSpringService("checkout", Life.ALIVE);
    for (int i = 1; i <= 20; i++) {
      samples.in("stack", "many-jobs").addSpringService("app-" + i, Life.ALIVE);
      samples.in("stack", "many-deployments").addDeployment("app-" + i, "web", i == 7 ? 0 : 2);
    }
    samples.gauge("up{job='kube-state-metrics',instance='ksm:8080'}", 1, Life.ALIVE);
    samples.gauge("up{job='kubelet',instance='node1:10250'}", 1, Life.ALIVE);
    samples.gauge("kubelet_node_name{job='kubelet',instance='node1:10250'}", 1, Life.ALIVE);
    samples.gauge("kube_node_info{job='kube-state-metrics',instance='ksm:8080'}", 1, Life.ALIVE);
  }

  private static void addMeshes(ServiceSamples samples) {
    String istio = "istio_requests_total{request_protocol='http',%s}";
    String edge =
        "reporter='destination',source_workload='unknown',destination_workload='web',destination_service='web',response_code='%s'";
    String inbound =
        "response_total{direction='inbound',tls='no_identity',deployment='%s',classification='%s',route_name='%s'}";
    samples.in("stack", "edge-fails").counter(istio.formatted(edge.formatted(500)), 5, Life.ALIVE);
    samples.counter(inbound.formatted("web", "failure", "default"), 5, Life.ALIVE);
    samples.counter(inbound.formatted("cart", "failure", "probe"), 5, Life.ALIVE);
    samples.gauge("up{job='istiod',instance='istiod:15014'}", 1, Life.ALIVE);
    samples
        .in("stack", "edge-dies")
        .counter(istio.formatted(edge.formatted(200)), 5, Life.VANISHED);
    samples.counter(inbound.formatted("web", "success", "default"), 5, Life.VANISHED);
    for (String pack : List.of("istio-services", "linkerd-services")) {
      samples.in("stack", "edge-fails").add(pack, new Calls("web", "cart", 5, 0, 0.1, Life.ALIVE));
      samples
          .in("stack", "edge-dies")
          .add(pack, new Calls("web", "cart", 5, 0, 0.1, Life.VANISHED));
      samples.add(pack, new Calls("cron", "mail", 5, 0, 0.1, Life.ALIVE));
    }

    // The service reviews has the workloads reviews-v1 and reviews-v2.
    String toReviews =
        "reporter='source',source_workload='web',destination_service_name='reviews',destination_workload='%s',response_code='%s',response_flags='%s'";
    for (String stack : List.of("other-name", "other-subset")) {
      samples.in("stack", stack);
      samples.counter(
          istio.formatted(toReviews.formatted("reviews-v1", 200, "-")), 10, Life.STALLED);
      samples.counter(istio.formatted(toReviews.formatted("unknown", 503, "UH")), 10, Life.ALIVE);
      samples.counter(
          "response_total{direction='outbound',classification='success',deployment='web',dst_namespace='shop',dst_service='reviews',dst_deployment='reviews-v1'}",
          10,
          Life.STALLED);
      samples.counter(
          "outbound_http_route_request_statuses_total{deployment='web',parent_namespace='shop',parent_name='reviews',error='FAIL_FAST'}",
          10,
          Life.ALIVE);
    }
    samples.counter(istio.formatted(toReviews.formatted("reviews-v2", 200, "-")), 10, Life.ALIVE);
    samples
        .in("stack", "hangs")
        .counter(istio.formatted(toReviews.formatted("reviews-v1", 0, "DC")), 10, Life.ALIVE);

    String graph =
        "traces_service_graph_request_%s{client='web',server='%s',client_http_response_status_code='%s'}";
    for (String metric : List.of("total", "failed_total")) {
      samples
          .in("stack", "not-found")
          .counter(graph.formatted(metric, "cart", 404), 10, Life.ALIVE);
      samples.counter(graph.formatted(metric, "mail", 503), 10, Life.ALIVE);
    }

    samples
        .in("stack", "scaled-down")
        .gauge("up{job='istiod',instance='istiod:15014'}", 1, Life.ALIVE);
    for (String name : List.of("cart", "mail")) {
      samples.counter(
          istio.formatted(
              "reporter='source',response_code='200',source_workload='web',destination_workload='%s',destination_service='%1$s.shop.svc.cluster.local'"
                  .formatted(name)),
          10,
          Life.STALLED);
      samples.gauge(
          "kube_deployment_spec_replicas{namespace='shop',deployment='%s'}".formatted(name),
          name.equals("cart") ? 0 : 2,
          Life.ALIVE);
    }

    // Calls were steady for more than a day, and stopped twelve hours ago.
    samples
        .in("stack", "long-dead")
        .add("service-graph", new Calls("user", "web", 10, 0, 0.1, new Life(38 * 60, -9, -9)));
    Life dead = new Life(38 * 60, 12 * 60, 12 * 60);
    samples.add("service-graph", new Calls("web", "invoices", 0.3, 0, 0.1, dead));
    samples.add("service-graph", new Calls("invoices", "archive", 0.3, 0, 0.1, dead));
  }

  @AfterAll
  void stop() throws IOException {
    if (prometheus != null) {
      source.close();
      relay.close();
      prometheus.close();
    }
  }

  private static Path rules(Path folder, String pack, String stack) throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: shop\nwhere: { stack: %s }\ninclude: classpath:%s.yaml\n"
            .formatted(stack, pack));
  }

  private static String troubled(ClusterStatus status) {
    return status.components().stream()
        .filter(one -> !one.rating().isHealthy())
        .map(one -> one.component().id() + " " + one.rating().word())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("events")
  void family_ratesAChainOfCalls(
      String pack, String event, String causes, String troubled, @TempDir Path folder)
      throws IOException {
    ClusterStatus status = RuleFiles.load(rules(folder, pack, pack + "/" + event)).evaluate(source);

    assertThat(troubled(status)).as(status.explain()).isEqualTo(troubled);
    assertThat(
            status.rootCauses().stream()
                .map(RootCause::id)
                .sorted()
                .collect(Collectors.joining(" ")))
        .isEqualTo(causes);
    assertThat(status.cluster().discovery().orElseThrow().members().get(pack))
        .containsExactlyInAnyOrder("web", "checkout", "mail", "payment", "ledger");
  }

  @Test
  void istio_workloadWithoutPods_isCritical(@TempDir Path folder) throws IOException {
    Cluster cluster = RuleFiles.load(rules(folder, "istio-services", "no-pods"));

    assertThat(troubled(cluster.evaluate(source))).isEqualTo("payment critical");
  }

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          istio-services;   edge-fails;   web critical
          linkerd-services; edge-fails;   web critical
          istio-trends;     edge-fails;   istio-trends critical
          istio-services;   edge-dies;    web warning
          linkerd-services; edge-dies;    web warning
          istio-services;   other-name;   reviews-v1 critical
          linkerd-services; other-name;   reviews-v1 critical
          istio-services;   other-subset; reviews-v1 critical
          istio-services;   hangs;        reviews-v1 critical
          istio-services;   scaled-down;  mail warning
          service-graph;    not-found;    mail critical
          service-graph;    long-dead;    invoices warning
          """)
  void pack_namesOnlyTheServiceThatIsAtFault(
      String pack, String stack, String troubled, @TempDir Path folder) throws IOException {
    ClusterStatus status = RuleFiles.load(rules(folder, pack, stack)).evaluate(source);

    assertThat(troubled(status)).as(status.explain()).isEqualTo(troubled);
  }

  @Test
  void istioTrends_callsStop_namesOnlyTheServiceThatWantsPods(@TempDir Path folder)
      throws IOException {
    ClusterStatus status =
        RuleFiles.load(rules(folder, "istio-trends", "scaled-down")).evaluate(source);

    assertThat(status.rating()).isEqualTo(Rating.WARNING);
    assertThat(status.explain()).contains("mail.shop").doesNotContain("cart.shop");
  }

  @ParameterizedTest
  @CsvSource({"service-graph", "istio-services", "linkerd-services", SPRING})
  void family_inARound_readsNoWholeDay(String pack, @TempDir Path folder) throws IOException {
    Cluster found = RuleFiles.load(rules(folder, pack, pack + "/failing")).discover(source);

    assertThat(found.queries())
        .map(Query::text)
        .filteredOn(query -> !query.startsWith("quantile_over_time")) // only sent during a loss
        .anyMatch(query -> query.contains("payment"))
        .noneMatch(Pattern.compile("\\[(\\d+[dw]|\\d{2,}h)").asPredicate());
  }

  @Test
  void family_allSeriesGone_isUnknownAndKeepsItsMembers(@TempDir Path folder) throws IOException {
    ClusterStatus status = RuleFiles.load(rules(folder, "service-graph", "gone")).evaluate(source);

    assertThat(troubled(status)).isEqualTo("service-graph unknown");
    assertThat(status.component("web")).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"service-graph", "linkerd-services"})
  void family_callerWithoutAName_votesLikeAnyOther(String pack, @TempDir Path folder)
      throws IOException {
    Cluster cluster = RuleFiles.load(rules(folder, pack, pack + "/nameless"));

    assertThat(troubled(cluster.evaluate(source))).isEqualTo("mail critical");
  }

  private CommandRun run(Path folder, String... words) {
    return CommandRun.inFolder(
        folder, Map.of("PROMETHEUS_URL", prometheus.uri().toString()), words);
  }

  @Test
  void status_rejectedDiscovery_blamesTheQueryAndNotTheAddress(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        panopticon: 1
        cluster: shop
        components:
          services:
            extends: classpath:spring-services.yaml
            each: { query: up * on () up, remember: 0s }
        """);

    CommandRun status = run(folder, "status", "--deadline=1m");

    assertThat(status.out()).contains("HTTP 422", "First: correct the query in the rule file.");
    assertThat(status.err()).isEmpty();
    assertThat(status.exitCode()).isEqualTo(3);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "service-graph/failing,    service-graph,          payment, 6",
    "istio-services/failing,   istio-services,         payment, 6",
    "linkerd-services/failing, linkerd-services,       payment, 6",
    "graph-and-jobs,           service-graph,          payment, 6",
    "pushed-graph,             service-graph,          web,     2",
    "many-deployments,         workload,               app-7,   23",
    "many-jobs,                spring-services,        '',      21"
  })
  void init_writesAFamily_andRatesEachServiceOnce(
      String stack, String pack, String cause, int components, @TempDir Path folder)
      throws IOException {
    TestSize.skipUnlessFullOr(stack, "service-graph/failing", "pushed-graph", "many-deployments");
    RecordedSite.record("family", prometheus.uri(), "stack", stack);
    String[] words = {"init", "--cluster=shop", "--where=stack=" + stack, "--deadline=1m"};

    CommandRun init = run(folder, words);

    Path file = folder.resolve("cluster.yaml");
    assertThat(init.out())
        .as(init.err())
        .contains(pack.equals("workload") ? "Kubernetes lists 20" : "found by " + pack);
    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH)).isEmpty();
    ClusterStatus status = RuleFiles.load(file).evaluate(source);
    assertThat(status.components())
        .as(Files.readString(file))
        .filteredOn(one -> !one.component().id().equals("unrated-jobs"))
        .hasSize(components);
    assertThat(status.component("unrated-jobs").orElseThrow().checks())
        .as("a collector must go on pushing, but the calls in its graph are rated by the family")
        .map(one -> one.check().id())
        .isEqualTo(stack.equals("pushed-graph") ? List.of("job-otel-pushes") : List.of());
    assertThat(status.rootCauses().stream().filter(one -> one.rating() == Rating.CRITICAL))
        .as(status.explain())
        .map(RootCause::id)
        .isEqualTo(cause.isEmpty() ? List.of() : List.of(cause));
    assertThat(run(folder, "status", "--deadline=1m").out())
        .containsPattern(cause.isEmpty() ? "HEALTHY" : cause + " +critical +root cause");
    assertThat(run(folder, words).out()).startsWith("cluster.yaml is up to date");
  }

  @Test
  void graph_thatAFamilyRatesOnlyInPart_keepsTheBasicCheckOfItsCollector() {
    String file =
        """
        panopticon: 1
        cluster: shop
        where: { stack: pushed-graph }
        warn-unrated-jobs: paging
        components:
          services: { extends: classpath:service-graph.yaml, where: { job: tempo } }
        """;

    ClusterStatus status = RuleFiles.parse("shop.yaml", file, Map.of()).evaluate(source);

    assertThat(status.component("unrated-jobs").orElseThrow().troubled())
        .map(one -> one.check().id())
        .containsExactly("job-otel-requests");
  }

  @Test
  void check_namesTheJobsThatNothingRates(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: shop
            where: { stack: graph-and-jobs }
            components:
              checkout: { jobs: checkout, voters: 1, runbook: Read its log. }
            """);
    String[] words = {
      "check", file.toString(), "--prometheus=" + prometheus.uri(), "--deadline=1m"
    };

    CommandRun check = run(folder, words);

    assertThat(check.err()).contains("no component rates the job shop/payment\n");
    assertThat(check.exitCode()).as(check.out()).isZero();
    Files.writeString(file, Files.readString(file) + "warn-unrated-jobs: true\n");
    assertThat(troubled(RuleFiles.load(file).evaluate(source))).isEqualTo("unrated-jobs warning");

    rules(folder, "service-graph", "graph-and-jobs");
    CommandRun ofFamily = run(folder, words);
    assertThat(ofFamily.out() + ofFamily.err()).isEmpty();
  }

  @Test
  void shopOfTheDocs_findsANewService_andKeepsADeadOne(@TempDir Path folder) throws Exception {
    List<MatchResult> files = FILE.matcher(Files.readString(PAGE)).results().toList();
    for (MatchResult file : files) {
      Files.writeString(folder.resolve(file.group(2)), file.group(1));
    }
    assertThat(files.stream().mapToLong(file -> file.group(1).lines().count()).sum())
        .isLessThanOrEqualTo(60);
    assertThat(RuleFiles.lint(folder, Map.of(), LocalDate.EPOCH)).isEmpty();
    assertThat(Stream.of("dev", "staging", "prod"))
        .map(env -> RuleFiles.load(folder.resolve(env + ".yaml")).labels().get("env"))
        .containsExactly("dev", "staging", "prod");
    Cluster rules = RuleFiles.load(folder.resolve("prod.yaml"));

    ClusterStatus first = rules.evaluate(source);

    List<String> members = first.cluster().discovery().orElseThrow().members().get("services");
    assertThat(members).hasSize(40);
    assertThat(members.stream().map(id -> first.cluster().labelsOf(id).get("team")).distinct())
        .containsExactlyInAnyOrderElementsOf(TEAMS);
    assertThat(troubled(first)).isEqualTo("service-40 critical");

    ServiceSamples newcomer = new ServiceSamples().in("namespace", "shop-prod");
    newcomer.addDeployment("service-41", "search", 0); // it has never started
    newcomer.gauge("up{job='cron',instance='cron:80'}", 1, Life.ALIVE);
    newcomer.sendTo(prometheus.uri());
    ClusterStatus next = rules.discover(source, first.cluster()).evaluate(source);

    assertThat(troubled(next))
        .isEqualTo("service-40 critical, service-41 critical, unrated-jobs warning");
    assertThat(next.component("service-41").map(ComponentStatus::role).map(Object::toString))
        .contains("ROOT_CAUSE");
    assertThat(next.cluster().labelsOf("service-41"))
        .isEqualTo(Map.of("env", "prod", "team", "search"));
  }
}
