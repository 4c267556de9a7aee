package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.lab.UndatedRelay;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.SourceClocks;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code init} follows what the packs say about their systems, on a real Prometheus. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Sampled
class InitPacksIT {
  private static final Path TESTS = Path.of("../../rules/tests");
  private static final Catalogue PACKS = Catalogue.read();
  private static final Path LAB = Path.of("../lab/healthy");

  /** Matches the broken jobs by which a test shows that its pack reads only its own. */
  private static final Pattern OTHER_JOB =
      Pattern.compile("job=\"(another.*|other|something-else|cilium-lab|promtail)\"");

  /** The exporters of the lab whose samples stand in for those of a test. */
  private static final Map<String, String> OF_LAB =
      Map.of("consul.yaml", "consul", "glusterfs.yaml", "gluster", "weave-net.yaml", "weave");

  /**
   * The packs without queries, those for which {@code init} takes linux-host.yaml or
   * docker-services.yaml, the additions to other packs, and the families, which it takes only for
   * many services.
   */
  private static final Set<String> NOT_FOUND =
      Set.of(
          "application.yaml",
          "containers.yaml",
          "docker.yaml",
          "docker-swarm.yaml",
          "host.yaml",
          "mongodb-oplog.yaml",
          "kubernetes-deployments.yaml",
          "kubernetes-pod-reasons.yaml",
          "kubernetes-pods.yaml",
          "kubernetes-ready-pods.yaml",
          "kubernetes-stateful-sets.yaml",
          "spring-services.yaml",
          "workload.yaml");

  /**
   * The packs that cannot do without the metric that finds them: their checks build on it, their
   * other metrics have names that any program may use or are all zero, or another pack recognizes
   * their instances.
   */
  private static final String NEED_THEIR_METRIC =
      "caddy|cassandra-criteo|flux|glusterfs-space|istio|rabbitmq|weave-net"
          + "|bind|unbound|keycloak|zookeeper"
          + "|galera|glusterfs|kafka|kafka-kraft|mysql|systemd-units";

  /** The labels whose values differ between two clusters. */
  private static final String IDENTITIES =
      "instance|master_host|master_address|client_addr|server|scope|Local|Remote"
          + "|endpoint|node|zk_host|meta_leader|swarm_id|cluster|address"
          + "|rabbitmq_cluster|public_addr";

  /** For a metric of each instance, a further one and its label that names the cluster. */
  private static final Map<String, List<String>> IDENTITY_SERIES =
      Map.of(
          "rabbitmq_build_info", List.of("rabbitmq_identity_info", "rabbitmq_cluster"),
          "kafka_brokers", List.of("kafka_broker_info", "address"),
          "minio_cluster_health_status", List.of("minio_cluster_nodes_online_total", "server"),
          "ceph_health_status", List.of("ceph_mon_metadata", "public_addr"));

  private static final int MINIO_NODES = 4;

  /** The metrics by which jobs, packs and members are found. */
  private static final Set<String> FINDING_METRICS =
      Stream.concat(
              Stream.of("up", "kube_deployment_spec_replicas", "kube_statefulset_replicas"),
              PACKS.packs().stream()
                  .flatMap(pack ->
                      Stream.concat(
                          pack.selectors().stream(),
                          Stream.of(pack.hints().members(), pack.hints().single()))))
          .flatMap(selectors -> Stream.of(selectors.split(" or ", -1)))
          .map(selector -> selector.replaceFirst("\\{.*", ""))
          .collect(Collectors.toSet());

  @TempDir private Path folder;
  private ServerProcess prometheus;
  private UndatedRelay relay;

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    String config = "storage: { tsdb: { out_of_order_time_window: 1d } }";
    int port = ServerProcess.freePort();
    List<String> command =
        List.of(
            Generation.CURRENT.prometheus().toString(),
            "--config.file=" + Files.writeString(data.resolve("prometheus.yml"), config),
            "--storage.tsdb.path=" + data.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port,
            "--web.enable-remote-write-receiver");
    prometheus = ServerProcess.start(command, port, "/-/ready", data.resolve("log"));
    relay = new UndatedRelay(prometheus.uri());
  }

  @AfterAll
  void stop() throws IOException {
    if (prometheus != null) {
      relay.close();
      prometheus.close();
    }
  }

  /** With {@code -Dpacks=REGEX}, the tables run for exactly those packs. */
  private static boolean isIncluded(String file, int oneIn) {
    String packs = System.getProperty("packs");
    return packs == null ? TestSize.includes(file, oneIn) : file.matches(packs);
  }

  static Stream<String> basePacks() {
    return PACKS.packs().stream()
        .filter(pack -> !pack.about().component().isEmpty() && !pack.suitsAnyJob())
        .map(pack -> pack.about().file())
        .filter(file -> !file.endsWith("-trends.yaml") && !NOT_FOUND.contains(file))
        .filter(file -> isIncluded(file, 10));
  }

  @ParameterizedTest
  @MethodSource("basePacks")
  void init_samplesOfAPack_extendsItAndIsHealthyAndPassesCheck(String pack)
      throws IOException, InterruptedException {
    send(pack, samples(pack));

    String output = initOf(pack);

    assertThat(output).contains("classpath:" + pack, "shop: HEALTHY");
    assertThat(output.contains("no request metrics found for: nginx"))
        .as("only a plain nginx has no status codes:%n%s", output)
        .isEqualTo(pack.equals("nginx.yaml"));
    assertThatTheFileFits(pack);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"same-machines, p, false", "other-machines, q, true"})
  void init_twoPacksOfOneSystem_areJoinedOnTheSameMachines(
      String scene, String machines, boolean isSeparate) throws IOException, InterruptedException {
    send(scene, samples("postgres-exporter.yaml"));
    String patroni = sampleText("patroni.yaml").replace("instance=\"p", "instance=\"" + machines);
    send(scene, SampleText.parse(patroni));

    String output = initOf(scene);

    assertThat(output).contains("shop: HEALTHY", "classpath:patroni.yaml", "patroni, 3");
    assertThat(output.contains("\n  patroni:\n")).as(output).isEqualTo(isSeparate);
    assertThatTheFileFits(scene);
  }

  /** The packs whose instances say which cluster they are in. */
  static Stream<String> packsOfClusters() {
    return PACKS.packs().stream()
        .filter(pack -> !pack.hints().membership().isEmpty())
        .map(pack -> pack.about().file())
        .filter(file -> isIncluded(file, 8));
  }

  @ParameterizedTest
  @MethodSource("packsOfClusters")
  void init_twoClustersInOneJob_getAComponentEach(String pack)
      throws IOException, InterruptedException, DraftException {
    List<Sample> both = new ArrayList<>();
    for (String team : List.of("orders-", "search-")) {
      for (Sample sample : withIdentities(samples(pack))) {
        Map<String, String> labels = new HashMap<>(sample.labels().asMap());
        labels.replaceAll((label, value) ->
            (label.matches(IDENTITIES) && !value.isEmpty()) || value.endsWith(":27017")
                ? team + value
                : value);
        Sample renamed = Sample.of(Labels.of(labels), sample.value());
        both.add(sample.time().map(renamed::at).orElse(renamed));
      }
    }
    send("two-" + pack, both);

    ClusterStatus status = firstStatus("two-" + pack);

    assertThat(status.rating()).as(status + file()).isEqualTo(Rating.HEALTHY);
    assertThat(file().split(Pattern.quote("classpath:" + pack), -1)).as(file()).hasSize(3);
    assertThatDeathsStayInTheirCluster(status);
  }

  /** Lets each instance of one cluster die in turn, its master among them. */
  private static void assertThatDeathsStayInTheirCluster(ClusterStatus sound) {
    Snapshot before = sound.scenario().snapshot();
    Set<String> instances =
        Answers.samples(before)
            .map(one -> one.labels().value("instance"))
            .filter(one -> one.startsWith("orders-"))
            .collect(Collectors.toSet());
    for (String dead : instances) {
      assertThat(causes(sound, Set.of(dead))).as(dead).allMatch(id -> id.contains("orders"));
    }
    assertThat(causes(sound, instances)).isNotEmpty().allMatch(id -> id.contains("orders"));
  }

  private static List<String> causes(ClusterStatus sound, Set<String> dead) {
    Snapshot before = sound.scenario().snapshot();
    Map<Query, Answer> answers = new HashMap<>(before.answers());
    answers.replaceAll((query, answer) ->
        Answers.edited(answer, all -> all.flatMap(one -> afterDeathOf(dead, one))));
    return sound.cluster().evaluate(new Snapshot(before.at(), answers)).rootCauses().stream()
        .map(RootCause::id)
        .toList();
  }

  private static Stream<Sample> afterDeathOf(Set<String> instances, Sample sample) {
    if (!instances.contains(sample.labels().value("instance"))) {
      return Stream.of(sample);
    }
    return Stream.of(Sample.of(sample.labels(), 0))
        .filter(one -> one.labels().metric().equals("up"));
  }

  /** Adds the series that only name a cluster, which no check reads. */
  private static List<Sample> withIdentities(List<Sample> samples) {
    List<Sample> all = new ArrayList<>(samples);
    for (Sample sample : samples) {
      List<String> series = IDENTITY_SERIES.get(sample.labels().metric());
      if (series != null) {
        Labels labels = sample.labels().with(Labels.NAME, series.get(0));
        all.add(Sample.of(labels.with(series.get(1), "main"), MINIO_NODES));
      }
    }
    return all;
  }

  /** The packs are chosen once, so the metrics by which they are found stay. */
  @ParameterizedTest
  @MethodSource("basePacks")
  void init_eachMetricIsMissingInTurn_isHealthyAndNamesWhatIsNotMeasured(String pack)
      throws IOException, InterruptedException, DraftException {
    send("without-" + pack, samples(pack));
    Set<String> metrics = new TreeSet<>();
    samples(pack).forEach(sample -> metrics.add(sample.labels().metric()));
    metrics.removeAll(FINDING_METRICS);
    AtomicReference<String> missing = new AtomicReference<>("none");
    Map<String, String> faults = new TreeMap<>();
    try (PrometheusSource server = server()) {
      SampleSource source = queries -> without(missing.get(), server, queries);
      ClusterDraft draft = ClusterDraft.of("shop", source, Map.of("scene", "without-" + pack));
      Cluster first = load(draft);
      Cluster found = first.discover(source);
      for (String metric : metrics) {
        missing.set(metric);
        Snapshot snapshot = source.fetch(found.queries());
        if (!found.evaluate(snapshot).rating().isHealthy()) {
          ClusterDraft fitted = draft.fittedTo(first, snapshot);
          ClusterStatus status = load(fitted).evaluate(source);
          // A site without any check left is unknown.
          if (status.rating().isHealthy()
              || status.components().stream().allMatch(one -> one.checks().isEmpty())) {
            assertThat(fitted.summary()).anyMatch(line -> line.startsWith("switched off"));
          } else {
            faults.put(
                metric, status.rootCauses().stream().map(RootCause::reasons).toList().toString());
          }
        }
      }
      assertThat(faults).isEmpty();
    }
  }

  static Stream<String> packsWithSeveralSigns() {
    return PACKS.packs().stream()
        .filter(one -> one.isSystem() && one.kind() != Kind.PROBE && !one.selectors().isEmpty())
        .filter(one -> !one.name().matches(NEED_THEIR_METRIC))
        .map(one -> one.about().file())
        .filter(basePacks().toList()::contains);
  }

  @ParameterizedTest
  @MethodSource("packsWithSeveralSigns")
  void init_withoutTheMetricThatFindsAPack_findsItByAnother(String pack) throws Exception {
    Pack rules = PACKS.named(pack.replace(".yaml", "")).orElseThrow();

    List<String> usual = QueryFacts.of(rules.selectors().get(0)).metrics().stream().toList();
    send(
        "cut-" + pack,
        samples(pack).stream().filter(one -> !usual.contains(one.labels().metric())).toList());

    ClusterStatus status = firstStatus("cut-" + pack);

    assertThat(status.rating()).as(status.explain()).isEqualTo(Rating.HEALTHY);
    assertThat(file()).contains("classpath:" + pack);
  }

  /** Asks for a metric that does not exist in place of the given one. */
  private static Snapshot without(String metric, SampleSource source, Collection<Query> queries) {
    Map<Query, Query> asked = new HashMap<>();
    for (Query query : queries) {
      String text = query.text().replaceAll("\\b" + metric + "(?=[{\\[]|$)", "missing_metric");
      asked.put(query, text.equals(query.text()) ? query : Query.of(text));
    }
    Snapshot snapshot = source.fetch(Set.copyOf(asked.values()));
    Map<Query, Answer> answers = new HashMap<>();
    asked.forEach((query, other) -> answers.put(query, snapshot.answer(other)));
    return new Snapshot(snapshot.at(), answers);
  }

  private ClusterStatus firstStatus(String scene) throws IOException, DraftException {
    try (PrometheusSource source = server()) {
      ClusterDraft draft = ClusterDraft.of("shop", source, Map.of("scene", scene));
      Cluster first = load(draft);
      return load(draft.fittedTo(first, source.fetch(first.plan()))).evaluate(source);
    }
  }

  private PrometheusSource server() {
    return SourceClocks.pin(
        PrometheusSource.at(relay.uri()).withDeadline(Duration.ofMinutes(1)), Instant.now());
  }

  private Cluster load(ClusterDraft draft) throws IOException {
    return RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), draft.text()));
  }

  private String file() throws IOException {
    return Files.readString(folder.resolve("cluster.yaml"));
  }

  /** Sends samples as of now. Values that are moments keep their distance from the scrape. */
  private void send(String scene, List<Sample> samples) throws IOException, InterruptedException {
    Instant now = Instant.now();
    long scrape =
        samples.stream()
            .flatMap(sample -> sample.time().stream())
            .findFirst()
            .orElse(now)
            .getEpochSecond();
    // A command has the real clock, so the samples reach into the future.
    RemoteWrite request = new RemoteWrite(now.plusSeconds(540));
    for (Sample sample : samples) {
      Map<String, String> labels = new HashMap<>(sample.labels().asMap());
      labels.put("scene", scene);
      boolean isMoment = Math.abs(sample.value() - scrape) < Duration.ofDays(400).toSeconds();
      double value = isMoment ? sample.value() - scrape + now.getEpochSecond() : sample.value();
      request.add(sample.labels().metric(), labels, 600, 0, age -> value);
    }
    request.sendTo(prometheus.uri());
  }

  private static String sampleText(String pack) throws IOException {
    return Files.readAllLines(TESTS.resolve(pack)).stream()
        .dropWhile(line -> !line.startsWith("samples: |"))
        .skip(1)
        .takeWhile(line -> line.isEmpty() || line.startsWith(" "))
        .filter(line -> !OTHER_JOB.matcher(line).find())
        .filter(line -> !(pack.startsWith("pgbouncer") && line.contains("job=\"postgres\"")))
        // This volume is full, which is a measured fault unless its access mode is known.
        .filter(line -> !line.contains("persistentvolumeclaim=\"models\""))
        .map(String::strip)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static List<Sample> samples(String pack) throws IOException {
    StringBuilder text = new StringBuilder();
    String job = OF_LAB.get(pack);
    if (job == null) {
      text.append(sampleText(pack));
      String mark = "pack=\"%s\",".formatted(pack.replace(".yaml", ""));
      Files.readAllLines(Path.of("src/test/resources/samples-for-trends.prom")).stream()
          .filter(line -> line.contains(mark))
          .forEach(line -> text.append(line.replace(mark, "")).append('\n'));
    } else {
      try (Stream<Path> files = Files.list(LAB.resolve(job))) {
        for (Path file : files.toList()) {
          String instance = file.getFileName().toString().replace(".prom", "");
          text.append(
              (Files.readString(file) + "\nup 1\n")
                  .replaceAll("(?m)^#.*", "")
                  .replaceAll("(?m)^(\\w+) ", "$1{} ")
                  .replaceAll("(?m)^(\\w+)\\{", "$1{job=\"own\",instance=\"" + instance + "\","));
        }
      }
    }
    return SampleText.parse(text.toString());
  }

  private CommandRun run(String... args) {
    return CommandRun.inFolder(folder, Map.of("PROMETHEUS_URL", prometheus.uri().toString()), args);
  }

  /** Returns the output and the file for a scene of {@code written-systems.txt}. */
  private String init(String scene) throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>(List.of("= " + scene));
    Files.readAllLines(Path.of("src/test/resources/written-systems.txt")).stream()
        .dropWhile(line -> !line.equals("= " + scene))
        .skip(1)
        .takeWhile(line -> !line.isEmpty())
        .forEach(lines::add);
    WrittenClusters.send(prometheus.uri(), "scene", lines);
    return initOf(scene);
  }

  private String initOf(String scene) throws IOException {
    if (!scene.equals("own-pack")) { // its pack is not on the class path of other tests
      RecordedSite.record("packs", prometheus.uri(), "scene", scene);
    }
    CommandRun init = run("init", "--cluster=shop", "--where=scene=" + scene, "--deadline=1m");
    assertThat(init.err()).isEmpty();
    return init.out() + Files.readString(folder.resolve("cluster.yaml"));
  }

  private void assertThatTheFileFits(String scene) throws IOException {
    String file = folder.resolve("cluster.yaml").toString();
    CommandRun check = run("check", file, "--prometheus=" + prometheus.uri(), "--deadline=1m");
    assertThat(check.exitCode()).as(check.out() + check.err()).isZero();
    assertThat(run("init", "--where=scene=" + scene, "--deadline=1m").out())
        .as(file())
        .startsWith("cluster.yaml is up to date");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sidecar      | where: { endpoint: http-web }
          roles        | kafka_brokers: 3; kafka_controllers: 1; kafka-exporter.yaml
          two-clusters | cloudnative-pg-orders:; cloudnative-pg-users:; where: { pod: b-1 }
          two-jobs     | consul-east:; where: { job: west }
          managed-dns  | Left out: coredns never answered
          own-dns      | plugin: { enabled: unmeasured }
          pods         | stack: main
          failed-over  | redis-a:; redis-b:; instance: ["a1:9121", "a2:9121"]
          addresses    | postgres-orders:; postgres-search:; postgres-wiki:; where: { instance: "wiki:9187" }
          singles      | etcd-a:; etcd-b:; nats-a:; nats-b:; mongodb-a:; consul-servers-b:; rabbitmq-b:
          ensembles    | zookeeper-blue:; where: { ensemble: green }
          shop-stores  | shop-memcached:; title: "Memcached shop"; memcached-blog:
          renamed      | Left out: app; hosts: 1
          given-up     | voters: 1
          creeping     | service_job: shop
          only-tmpfs   | space: { enabled: unmeasured }
          no-kubelets  | kubelets: { enabled:; kubernetes_nodes: 1
          new-config   | Left out: prometheus
          reloaded     | Left out: app
          clock-steps  | service_job: shop
          no-users     | http-service.yaml; no requests yet
          unreadable   | unreadable_mounts: [
          valkey       | redis_job: kv
          few-metrics  | linux-host.yaml; allowed metrics, add:; node_timex_offset_seconds
          receivers    | postgres-ant:; postgres-cat:
          old-haproxy  | connection_metric: haproxy_up
          slow-gatus   | gatus_hold: 7m
          """)
  void init_soundSystem_isHealthyAndPassesCheck(String scene, String phrases)
      throws IOException, InterruptedException {
    TestSize.skipUnlessIncluded(scene, 4);
    assertThat(init(scene)).contains("shop: HEALTHY").contains(phrases.split("; ", -1));
    assertThatTheFileFits(scene);
  }

  @ParameterizedTest
  @CsvSource({
    "dead-dns",
    "failing",
    "split-brain",
    "fell-silent",
    "reloaded-earlier",
    "dead-master",
    "full-memory"
  })
  void init_fault_isCriticalAndNotOfferedToBeDisabled(String scene)
      throws IOException, InterruptedException {
    assertThat(init(scene)).contains("shop: CRITICAL").doesNotContain("If this is intended");
  }

  @Test
  void init_twoSingleServersInEachJob_getAComponentEach() throws IOException, InterruptedException {
    String output = init("more-singles");

    assertThat(output).contains("shop: HEALTHY");
    assertThat(IntStream.rangeClosed(9001, 9016))
        .allSatisfy(port -> assertThat(output).contains("where: { instance: \"b:" + port));
  }

  @Test
  void init_cadvisorWithoutItsVersion_getsItsPack() throws IOException, InterruptedException {
    assertThat(init("no-version")).contains("classpath:docker-services.yaml");
  }

  @Test
  void init_pairsThatCannotBeGrouped_asksForALabel() throws IOException, InterruptedException {
    assertThat(init("ungrouped")).contains("postgres seems to have several clusters");
  }

  @Test
  void init_readyDaemonSetThatIsNotScraped_isUnknown() throws IOException, InterruptedException {
    assertThat(init("unscraped")).contains("shop: UNKNOWN");
  }

  @Test
  void init_jobThatWasNeverUp_isAFaultWithoutUsers() throws IOException, InterruptedException {
    assertThat(init("never-up")).contains("shop: CRITICAL").doesNotContain("sers are affected");
  }

  @Test
  void check_serviceOfAPackHasNoRequestMetrics_warns() throws IOException, InterruptedException {
    WrittenClusters.send(
        prometheus.uri(), "scene", List.of("= mute", "[job=mute,instance=@ a:80]", "up 1"));
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: shop
            include: [{ file: "classpath:http-service.yaml", with: { http_job: mute, http_instances: 1 } }]
            """);

    CommandRun check =
        run("check", file.toString(), "--prometheus=" + prometheus.uri(), "--deadline=1m");

    assertThat(check.out() + check.err()).contains("PAN-079");
  }

  @Test
  void init_onlyOneServiceHasAPool_guessesTheDatabaseOnlyForIt()
      throws IOException, InterruptedException {
    assertThat(init("pools"))
        .containsOnlyOnce("mysql: none")
        .containsPattern("(?s)\n  web:.*mysql: none");
  }

  @Test
  void init_packsOfATeam_areUsedOrNamedAsUnreadable(@TempDir Path jar)
      throws IOException, InterruptedException {
    Path packs = Files.createDirectories(jar.resolve("META-INF/panopticon"));
    Files.writeString(
        packs.resolve("packs.txt"), "# our packs\n\nledger.yaml \nlost.yaml\nbare\nbroken.yaml\n");
    Files.writeString(
        packs.resolve("broken.yaml"), "panopticon: 1\ncomponent: broken\ninit: { kind: stor }\n");
    Files.writeString(
        packs.resolve("ledger.yaml"),
        """
        panopticon: 1
        component: ledger
        init: { kind: store, id: accounts }
        parameters:
          ledger_servers: { type: number }
          ledger_job: { type: text, found-by: ledger_open }
        voters: ledger_servers
        jobs: ${ledger_job}
        """);
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, before)) {
      thread.setContextClassLoader(loader);

      assertThat(init("own-pack"))
          .contains("shop: HEALTHY", "ledger_servers: 2", "ledger_job: books", "  accounts:")
          .contains(
              "left out: the pack lost.yaml; correct it or its line in packs.txt",
              "left out: the pack bare;")
          .containsPattern("left out: the pack broken.yaml; .*'stor'")
          .doesNotContain("our packs");
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Test
  void init_twoHundredServicesWithACacheEach_fitsTheLimitsOfVictoriaMetrics(@TempDir Path data)
      throws IOException, InterruptedException {
    TestSize.skipUnlessFull();
    int port = ServerProcess.freePort();
    List<String> command =
        List.of(
            Generation.STABLE.victoriaMetrics().toString(),
            "-httpListenAddr=127.0.0.1:" + port,
            "-storageDataPath=" + data.resolve("data"));
    try (ServerProcess server =
        ServerProcess.start(command, port, "/health", data.resolve("log"))) {
      String names =
          Stream.iterate(100, i -> i + 1)
              .limit(200)
              .map("order-service-%d"::formatted)
              .collect(Collectors.joining(","));
      WrittenClusters.send(
          server.uri(),
          "scene",
          List.of(
              "= many",
              "[job=@,instance=@:80 %s 5-0]".formatted(names),
              "up 1",
              "http_requests_total{status=\"200\"} +5",
              "[job=@-sessions,instance=@:9150 %s 5-0]".formatted(names),
              "up 1",
              "memcached_up 1"));
      server.uri().resolve("/internal/force_flush").toURL().openStream().close();

      CommandRun init =
          run("init", "--cluster=shop", "--prometheus=" + server.uri(), "--deadline=2m");

      assertThat(init.out()).as(init.err()).contains("shop: HEALTHY", "400 components are healthy");
      assertThat(init.out()).contains("all is one stack");
      assertThat(Files.readAllLines(folder.resolve("cluster.yaml")))
          .noneMatch(line -> line.contains(": maybe"));
    }
  }
}
