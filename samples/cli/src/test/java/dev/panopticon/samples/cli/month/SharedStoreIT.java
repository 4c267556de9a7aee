package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.Fleet;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.month.ThanosProxy.Fault;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.lab.UndatedRelay;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.SourceClocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Several clusters behind one Thanos. All requests fail in prod, and all instances are down in
 * west.
 */
@Sampled
class SharedStoreIT {
  private static final List<String> NAMES = List.of("prod", "staging", "west");
  private static final List<Rating> ALONE =
      List.of(Rating.CRITICAL, Rating.HEALTHY, Rating.CRITICAL);
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      %s
      components:
        cart:
          extends: classpath:http-service.yaml
          with: { http_job: cart, http_instances: 2 }
      """;

  @TempDir private Path folder;
  private ServerProcess server;
  private ThanosProxy thanos;
  private UndatedRelay relay;
  private PrometheusSource source;

  @BeforeEach
  void start() throws Exception {
    server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "{}\n",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver",
            "--storage.tsdb.min-block-duration=200h");
    thanos = new ThanosProxy(server.uri());
    relay = new UndatedRelay(thanos.uri());
    source =
        SourceClocks.pin(
            PrometheusSource.at(relay.uri()).withDeadline(Duration.ofMinutes(2)), Instant.now());
    RemoteWrite samples = new RemoteWrite(Instant.now().plusSeconds(540));
    for (String name : NAMES) {
      for (String instance : List.of(name + "1:80", name + "2:80")) {
        Map<String, String> labels =
            new HashMap<>(Map.of("cluster", name, "job", "cart", "instance", instance));
        samples.add("up", labels, 7200, 0, age -> name.equals("west") ? 0 : 1);
        labels.put("code", name.equals("prod") ? "500" : "200");
        samples.add(
            "http_requests_total",
            labels,
            7200,
            name.equals("west") ? 7200 : 0,
            age -> 1e6 - 10.0 * age);
      }
    }
    samples.sendTo(server.uri());
  }

  @AfterEach
  void stop() throws IOException {
    source.close();
    relay.close();
    thanos.close();
    server.close();
  }

  @Test
  void faultOfOneCluster_leavesTheOthersAsTheyAreAlone() throws IOException {
    List<Cluster> clusters = clusters();
    Random random = new Random(Long.getLong("seed", 1));
    for (Fault fault : EnumSet.complementOf(EnumSet.of(Fault.HANGS))) {
      int victim = random.nextInt(NAMES.size());
      thanos.set(NAMES.get(victim), fault);

      List<Rating> ratings = ratings(clusters, source);

      assertThat(ratings.get(victim)).as("%s", fault).isIn(ALONE.get(victim), Rating.UNKNOWN);
      ratings.set(victim, ALONE.get(victim));
      assertThat(ratings).as("%s in %s", fault, NAMES.get(victim)).isEqualTo(ALONE);
    }
  }

  @Test
  void clusterThatHangs_blindsNoOther_andOnlyGetsTrialsUntilItAnswers() throws IOException {
    List<Cluster> clusters = clusters();

    // The pauses after failures only end on a running clock.
    PrometheusSource impatient =
        PrometheusSource.at(thanos.uri()).withDeadline(Duration.ofSeconds(20));
    assertThat(ratings(clusters, impatient.withDeadline(Duration.ofMinutes(2)))).isEqualTo(ALONE);

    for (int round = 0; round < 2; round++) {
      thanos.set("staging", Fault.HANGS);
      assertThat(ratings(clusters, impatient))
          .containsExactly(Rating.CRITICAL, Rating.UNKNOWN, Rating.CRITICAL);
    }
    assertThat(thanos.affected()).noneMatch(query -> query.contains("cart"));

    thanos.set("staging", Fault.NONE);
    Polling.await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(3))
        .until(() -> ratings(clusters, impatient).equals(ALONE));
  }

  @Test
  void partialAnswers_showFaults_andHealthOnlyWithAllKnownTargets() throws IOException {
    Cluster staging = load("where: { cluster: staging }");
    thanos.set("prod", Fault.DEAD_REPLICA);
    assertThat(load("where: { cluster: prod }").evaluate(source).rating())
        .isEqualTo(Rating.CRITICAL);

    List<Rating> ratings = new ArrayList<>();
    for (Fault fault :
        List.of(Fault.DEAD_REPLICA, Fault.NONE, Fault.DEAD_REPLICA, Fault.LOST_STORE)) {
      thanos.set("staging", fault);
      ratings.add(staging.evaluate(source).ratingOf("cart/requests"));
    }

    assertThat(ratings)
        .containsExactly(Rating.UNKNOWN, Rating.HEALTHY, Rating.HEALTHY, Rating.UNKNOWN);
    thanos.set("staging", Fault.FAILS);
    assertThat(staging.evaluate(source).explain())
        .contains("context canceled")
        .doesNotContain("not Prometheus's JSON");
  }

  @Test
  void deadShard_showsMeasuredFaults_butNeverHealth() throws IOException {
    List<Cluster> clusters = clusters();
    assertThat(ratings(clusters, source)).isEqualTo(ALONE);

    thanos.set("", Fault.DEAD_SHARD);
    assertThat(ratings(clusters, source))
        .containsExactly(Rating.CRITICAL, Rating.UNKNOWN, Rating.CRITICAL);

    assertThat(clusters.get(1).evaluate(source).rootCauses())
        .extracting(RootCause::id)
        .containsExactly(RootCause.SOURCE);

    thanos.set("", Fault.DEAD_SHARD_OF_COUNTERS);
    assertThat(ratings(clusters, source))
        .containsExactly(Rating.UNKNOWN, Rating.UNKNOWN, Rating.CRITICAL);
  }

  @Test
  void clusterThatVanishes_isAFaultOfTheSource_despiteKeptAnswersAndDefaults() throws IOException {
    String defaults =
        """
          gaps:
            by: []
            checks:
              none: { query: 'sum(absent(up{job="cart"})) or vector(0)', healthy: value == 0 }
              few: { query: 'sum(up{job="cart"}) or vector(0)', healthy: value == 2 }
        """;
    Cluster staging =
        RuleFiles.parse(
            "site", RULES.formatted("where: { cluster: staging }") + defaults, Map.of());
    assertThat(staging.evaluate(source).rating()).isEqualTo(Rating.HEALTHY);

    thanos.set("staging", Fault.VANISHED);

    assertThat(staging.evaluate(source).rootCauses())
        .extracting(RootCause::id)
        .containsExactly(RootCause.SOURCE);
  }

  @Test
  void file_thatBlendsClusters_doesNotHideTheOutageOfOne() throws IOException {
    ClusterStatus blended = load("").evaluate(source);

    assertThat(blended.ratingOf("cart/up")).isEqualTo(Rating.UNKNOWN);
    assertThat(blended.explain())
        .contains("all instances in west are down")
        .doesNotContain("rejects");
    assertThat(load("where: { cluster: [staging, west] }").evaluate(source).ratingOf("cart/up"))
        .isEqualTo(Rating.WARNING);
  }

  @Test
  void draft_forAnExistingFile_isOfItsCluster() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"), RULES.formatted("where: { cluster: staging }"));

    assertThat(ClusterDraft.whereOf(file)).isEqualTo(Map.of("cluster", "staging"));
  }

  @Test
  void draft_forAQuerier_expectsTheStoresThatItHas() throws Exception {
    RemoteWrite samples = new RemoteWrite(Instant.now().plusSeconds(300));
    Map<String, String> labels =
        new HashMap<>(Map.of("cluster", "hub", "job", "query", "instance", "q:10902"));
    samples.add("up", labels, 900, 0, age -> 1);
    samples.add("thanos_store_nodes_grpc_connections", labels, 900, 0, age -> 6);
    labels.putAll(Map.of("component", "query", "check", "ready"));
    samples.add("thanos_status", labels, 900, 0, age -> 1);
    samples.sendTo(server.uri());

    assertThat(ClusterDraft.of("hub", source, Map.of("cluster", "hub")).text())
        .contains("thanos_stores: 6");
  }

  @Test
  void init_writesAFleet_thatRatesALaterCluster() throws Exception {
    Path site = Files.createDirectory(folder.resolve("site"));
    addTarget(Map.of("cluster", "staging", "job", "preview"), 1);
    addTarget(Map.of("job", "hub"), 1);
    CommandRun init = run(site, "init", "--prometheus=" + server.uri());
    assertThat(init.exitCode()).as(init.err()).isZero();

    addTarget(Map.of("cluster", "late", "job", "mail"), 0);
    assertThat(run(site, "status", "-v").out())
        .contains(
            "prod: CRITICAL",
            "staging: HEALTHY",
            "west: CRITICAL",
            "unlabelled: HEALTHY",
            "late: CRITICAL");

    addTarget(Map.of("cluster", "prod", "job", "search"), 1);
    CommandRun update = run(site, "init", "--update");
    assertThat(update.out()).as(update.err()).contains("added to cluster.yaml");
    Map.of("prod", "search", "late", "mail", "staging", "preview")
        .forEach((cluster, job) ->
            assertThat(
                    RuleFiles.load(site.resolve("cluster.yaml"), Map.of("cluster", cluster))
                        .components())
                .extracting(Component::id)
                .filteredOn(id -> id.matches("search|mail|preview"))
                .containsExactly(job));
  }

  @Test
  void clusterWithoutAnEntry_isExpectedToKeepWhatItHasHad() throws Exception {
    Path site = Files.createDirectory(folder.resolve("site"));
    Path file =
        Files.writeString(
            site.resolve("cluster.yaml"),
            RULES.formatted("fleet: cluster\nwhere: { region: eu }\nclusters:\n  named: {}")
                + "    depends-on: { db: hard }\n  db: { jobs: db, voters: 3 }\n");
    for (String name : List.of("small", "named", "lost", "pushed")) {
      addTarget(Map.of("region", "eu", "cluster", name, "job", "cart"), 1);
    }
    addTarget(Map.of("region", "eu", "cluster", "bare", "job", "db"), 1);
    Map<String, String> db =
        new HashMap<>(Map.of("region", "eu", "job", "db", "instance", "db:80"));
    RemoteWrite past = new RemoteWrite(Instant.now());
    Map.of("lost", "up", "pushed", "db_rows")
        .forEach((name, metric) -> {
          db.put("cluster", name);
          past.add(metric, db, 6000, 5000, age -> 1);
        });
    past.sendTo(server.uri());
    String[] expected = {
      "small: HEALTHY", "bare: HEALTHY", "named: CRITICAL", "lost: CRITICAL", "pushed: CRITICAL"
    };
    Files.writeString(site.resolve("client.yaml"), "servers: [" + server.uri() + "]\n");

    assertThat(run(site, "status", "-v").out())
        .contains(expected)
        .contains("db has no working check");

    CommandRun update = run(site, "init", "--update");
    assertThat(update.out()).as(update.err()).contains("added to cluster.yaml");
    assertThat(run(site, "status", "-v").out()).as(Files.readString(file)).contains(expected);
  }

  @Test
  void init_ofUnequalClusters_sharesWhatMostHave() throws Exception {
    Path site = Files.createDirectory(folder.resolve("site"));
    addTarget(Map.of("cluster", "edge", "job", "preview"), 1);
    addTarget(Map.of("cluster", "prod", "job", "db"), 1);
    addTarget(Map.of("cluster", "staging", "job", "db"), 1);
    addTarget(Map.of("job", "hub"), 1);
    run(site, "init", "--prometheus=" + server.uri());
    assertThat(run(site, "status", "-v").out()).contains("edge: HEALTHY", "unlabelled: HEALTHY");
    Path file = site.resolve("cluster.yaml");
    assertThat(ids(file, "late")).contains("cart", "db").doesNotContain("preview", "hub");
    assertThat(ids(file, "edge")).doesNotContain("cart", "db");

    addTarget(Map.of("cluster", "edge", "job", "db"), 1);
    addTarget(Map.of("cluster", "late", "job", "db"), 1);
    run(site, "init", "--update");

    assertThat(List.of(ids(file, "edge"), ids(file, "late")))
        .allSatisfy(own -> assertThat(own).contains("db").doesNotContain("cart"));
  }

  private static List<String> ids(Path file, String cluster) {
    return RuleFiles.load(file, Map.of("cluster", cluster)).components().stream()
        .map(Component::id)
        .toList();
  }

  @Test
  void systemThatAClusterLacked_isRatedOnceItAppears() throws Exception {
    addTarget(Map.of("cluster", "late", "job", "db"), 1);
    String text =
        RULES.formatted("fleet: cluster\nwhere: { cluster: late }")
            + "  db: { jobs: db, voters: 1 }\n";
    try (RuleWatch rules =
        RuleFiles.watch(Files.writeString(folder.resolve("cluster.yaml"), text))) {
      Fleet fleet = Fleet.of(rules, source);
      RuleWatch late = fleet.clusters(Set.of()).get(0);
      assertThat(late.cluster().evaluate(source).rating()).isEqualTo(Rating.HEALTHY);

      addTarget(Map.of("cluster", "late", "job", "cart"), 0);

      assertThat(fleet.clusters(Set.of())).containsExactly(late);
      assertThat(late.cluster().evaluate(source).ratingOf("cart/up")).isEqualTo(Rating.CRITICAL);
    }
  }

  @Test
  void draft_ofDeduplicatedSamples_findsTheScrapeInterval() throws Exception {
    SampleSource deduplicating =
        queries -> {
          Snapshot snapshot = source.fetch(queries);
          Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
          answers.replaceAll((query, answer) ->
              query.text().contains("offset 5s")
                  ? Answer.of(Sample.of(Labels.of(Map.of("job", "cart")), 6))
                  : answer);
          return snapshot.with(answers);
        };

    assertThat(ClusterDraft.of("site", deduplicating, Map.of("cluster", "staging")).text())
        .contains("up to 15 s apart");
  }

  /** Adds a target that worked until some minutes ago, and has had this value since. */
  private void addTarget(Map<String, String> labels, int up) throws Exception {
    Map<String, String> all = new HashMap<>(labels);
    all.put("instance", labels.get("job") + ":80");
    RemoteWrite samples = new RemoteWrite(Instant.now().plusSeconds(540));
    samples.add("up", all, 7200, 0, age -> age > 1200 ? 1 : up);
    samples.sendTo(server.uri());
  }

  private static CommandRun run(Path site, String command, String option) {
    return CommandRun.inFolder(site, Map.of(), command, option, "--deadline=2m");
  }

  private List<Cluster> clusters() throws IOException {
    List<Cluster> clusters = new ArrayList<>();
    for (String name : NAMES) {
      clusters.add(load("where: { cluster: %s }".formatted(name)));
    }
    return clusters;
  }

  private Cluster load(String where) throws IOException {
    return RuleFiles.load(
        Files.writeString(folder.resolve("cluster.yaml"), RULES.formatted(where)));
  }

  private static List<Rating> ratings(List<Cluster> clusters, PrometheusSource source) {
    Iterator<Snapshot> snapshots =
        source.fetchEach(clusters.stream().map(Cluster::plan).toList()).iterator();
    List<Rating> ratings = new ArrayList<>();
    clusters.forEach(cluster -> ratings.add(cluster.evaluate(snapshots.next()).rating()));
    return ratings;
  }
}
