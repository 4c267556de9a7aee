package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.JointDiscovery;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.WatchPool;
import dev.panopticon.rules.internal.loader.SmallerCluster;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FleetTest {

  private static final String RULES =
      """
      panopticon: 1
      cluster: company
      fleet: cluster
      for: 0
      unknown-grace: 0
      components:
        db: { jobs: db, voters: 2 }
        apps:
          each: { query: app_info, label: job, remember: 0 }
          jobs: "${name}"
          voters: 2
      """;

  @TempDir private Path folder;

  private final Store store = new Store();

  /** Has the samples of each cluster, and may change the answers about it. */
  private static final class Store implements SampleSource {
    final Map<String, List<Sample>> samples = new ConcurrentHashMap<>();
    final Map<String, UnaryOperator<Answer>> faults = new ConcurrentHashMap<>();
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    int calls;

    void put(String cluster, int instances, int up, String... jobs) {
      List<Sample> own = new ArrayList<>();
      for (String job : jobs) {
        for (int i = 0; i < instances; i++) {
          Labels target = Labels.of("up", "cluster", cluster, "job", job, "instance", job + i);
          own.add(Sample.of(target, up));
          if (!job.equals("db")) {
            own.add(Sample.of(target.with(Labels.NAME, "app_info"), 1));
          }
        }
      }
      samples.put(cluster, own);
    }

    @Override
    public Snapshot fetch(Collection<Query> queries) {
      return fetchEach(List.of(queries)).get(0);
    }

    @Override
    public List<Snapshot> fetchEach(List<? extends Collection<Query>> all) {
      calls++;
      RecordedSamples saved =
          RecordedSamples.of(samples.values().stream().flatMap(List::stream).toList(), now);
      return all.stream().map(saved::fetch).map(this::withFaults).toList();
    }

    private Snapshot withFaults(Snapshot snapshot) {
      Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
      faults.forEach((text, fault) ->
          answers.replaceAll(
              (query, answer) -> query.text().contains(text) ? fault.apply(answer) : answer));
      return snapshot.with(answers);
    }

    @Override
    public boolean mergesQueries() {
      return true;
    }
  }

  @Test
  void eachValue_isACluster_withWhatTheFileSaysAboutIt() throws IOException {
    store.put("prod", 2, 0, "db", "cart");
    store.put("EU_1", 2, 1, "db", "cart");
    store.put("eu.1", 1, 1, "cart");
    store.put("old", 2, 0, "db");
    Fleet fleet =
        fleet(
            "clusters: { old: { enabled: false }, eu.1: { components: { db: ~, apps: { voters: 1 } } } }");

    assertThat(rules(fleet))
        .extracting(one -> one.id() + " " + one.evaluate(store).rating())
        .containsExactly("eu-1 HEALTHY", "company-eu-1 HEALTHY", "prod CRITICAL");
  }

  @Test
  void cluster_thatJoins_pages_andStaysUntilTheFileLeavesItOut() throws IOException {
    store.put("prod", 2, 1, "db", "cart");
    RuleWatch file = file(RULES);
    Fleet fleet = Fleet.of(file, store);
    List<IncidentEvent> events = new CopyOnWriteArrayList<>();
    try (WatchPool pool = WatchPool.create()) {
      fleet.update(pool, each -> each);
      store.put("late", 2, 0, "db", "cart");
      fleet.update(pool, each -> each.onIncident(events::add));
      Polling.await()
          .until(
              () -> events.stream().anyMatch(one -> one.incident().severity() == Rating.CRITICAL));

      store.samples.remove("late");
      fleet.update(pool, each -> each);
      assertThat(pool.watches()).containsOnlyKeys("prod", "late");

      Files.writeString(
          folder.resolve("cluster.yaml"),
          RULES + "clusters: { late: { enabled: false }, prod: { title: Main } }");
      file.poll();
      file.poll();
      fleet.update(pool, each -> each);
      assertThat(pool.watches()).containsOnlyKeys("prod");
      Polling.await()
          .until(() -> events.stream().anyMatch(one -> one.kind() == IncidentEvent.Kind.RESOLVED));
      assertThat(rules(fleet).get(0).about().title()).isEqualTo("Main");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void cluster_thatNeverPages_onlyWarns(boolean answers) throws IOException {
    store.put("staging", 2, 0, "db", "cart");
    Cluster staging =
        rules(fleet("clusters: { staging: { pages: false } }")).get(0).discover(store);
    store.faults.put("", answer -> answers ? answer : Answer.failed("down"));
    StatusTracker tracker = StatusTracker.create();
    Set<Rating> severities = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      store.now = store.now.plusSeconds(60);
      Round round = tracker.track(staging, store.fetch(staging.plan())).orElseThrow();
      assertThat(round.status().rating()).isEqualTo(answers ? Rating.CRITICAL : Rating.UNKNOWN);
      round
          .state()
          .incidents()
          .forEach(one -> one.alerts().forEach(alert -> severities.add(alert.severity())));
    }
    assertThat(severities).containsExactly(Rating.WARNING);
  }

  @Test
  void clusters_thatMayBeMissing_areAnUnknownOneThatSaysWhy() throws IOException {
    assertThat(doubt(rules(fleet("")))).contains("no target has the label 'cluster'");

    IntStream.range(0, 201).forEach(i -> store.put("c" + i, 1, 1, "db"));
    assertThat(doubt(rules(fleet("")))).contains("at most 200 clusters, this one has 201");
    assertThat(rules(fleet("where: { cluster: [c1, c2] }")))
        .extracting(Cluster::id)
        .containsExactly("c1", "c2");

    store.faults.put("group by", any -> Answer.failed("too slow"));
    List<Cluster> named = rules(fleet("clusters: { c1: {} }"));
    assertThat(named).extracting(Cluster::id).containsExactly("c1", "company-fleet");
    assertThat(doubt(named)).contains("too slow");
  }

  /** Polls the clusters of a fleet as their watches do, in simulated time. */
  private final class Host {
    final Map<String, StatusTracker> trackers = new HashMap<>();
    final Set<String> paged = new HashSet<>();
    Fleet fleet;
    List<RuleWatch> clusters = List.of();
    boolean looksForClusters = true;

    void start(String more) throws IOException {
      fleet = Fleet.of(file(RULES + more), store, folder.resolve("data/clusters"));
      clusters = List.of();
    }

    /** Returns the alerts that fire after some minutes. */
    List<String> run(int minutes) {
      for (int i = 0; i < 4 * minutes; i++) {
        store.now = store.now.plusSeconds(15);
        List<RuleWatch> before = clusters;
        clusters = looksForClusters ? fleet.clusters(Set.of()) : before;
        Stream.concat(clusters.stream(), before.stream())
            .distinct()
            .map(RuleWatch::cluster)
            .toList()
            .forEach(this::poll);
        paged.addAll(firing());
      }
      return firing();
    }

    private void poll(Cluster rules) {
      Cluster found = rules.discover(store);
      trackers
          .computeIfAbsent(rules.id(), id -> StatusTracker.create())
          .track(found, store.fetch(found.plan()))
          .ifPresent(round -> found.reviewer().accept(round.status(), store));
    }

    private List<String> firing() {
      List<String> all = new ArrayList<>();
      trackers.forEach((id, tracker) ->
          tracker.state().incidents().stream()
              .flatMap(one -> one.alerts().stream())
              .forEach(alert -> all.add(id + "/" + alert.component())));
      return all;
    }
  }

  private Host threeClusters(String more) throws IOException {
    List.of("a", "b", "c").forEach(name -> store.put(name, 2, 1, "db", "cart"));
    Host host = new Host();
    host.start(more);
    assertThat(host.run(1)).isEmpty();
    return host;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deadStore_isOneAlert_throughARestartAndAnUnevenRecovery(boolean answers) throws IOException {
    Host host = threeClusters("");
    store.faults.put("", any -> answers ? Answer.noData("empty") : Answer.failed("refused"));
    assertThat(host.run(1)).containsExactly("company-fleet/source");
    host.start("");
    assertThat(host.run(5)).containsExactly("company-fleet/source");

    store.faults.clear();
    store.faults.put(
        "cluster=\"b",
        any -> new Answer.Failed("few", Answer.Trouble.NO_ANSWER, false, Answer.Gap.REFILLING));
    assertThat(host.run(4)).containsExactly("company-fleet/source");
    store.faults.clear();
    assertThat(host.run(1)).isEmpty();
    assertThat(host.paged).containsExactly("company-fleet/source");
  }

  @Test
  void deadStore_withholdsNoAlertThatSaysMore() throws IOException {
    Host host = threeClusters("clusters: { a: { labels: { team: edge } } }");
    store.faults.put("", any -> Answer.failed("refused"));
    assertThat(host.run(2)).containsOnly("company-fleet/source", "a/source");

    store.faults.clear();
    store.faults.put("cluster=\"b", any -> Answer.noData("gone"));
    store.put("c", 2, 0, "db", "cart");
    assertThat(host.run(2)).containsOnly("b/source", "c/db", "c/cart");
  }

  @Test
  void deadStore_withoutAWatchOfTheFleet_isReportedByEachCluster() throws IOException {
    Host host = threeClusters("");
    host.looksForClusters = false;
    store.faults.put("", any -> Answer.failed("refused"));

    assertThat(host.run(2)).containsOnly("a/source", "b/source", "c/source");
  }

  @Test
  void restart_keepsALostCluster_andEndsTheAlertsOfWhatIsGone() throws IOException {
    Host host = threeClusters("");
    store.samples.remove("b");
    store.faults.put("cluster=\"b", any -> Answer.noData("gone"));
    host.start("");
    assertThat(host.run(2)).containsExactly("b/source");
    store.faults.put("", any -> Answer.failed("refused"));
    assertThat(host.run(2)).containsOnly("b/source", "company-fleet/source");

    store.faults.clear();
    host.start("clusters: { b: { enabled: false } }");
    assertThat(host.run(1)).isEmpty();
    assertThat(rules(host.fleet)).extracting(Cluster::id).containsExactly("a", "c");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "clusters=x",
        "clusters=1\n0.id=../up\n0.value=z\nstate=SOUND\nselection=up by cluster"
      })
  void memory_thatIsDamaged_isReplaced(String text) throws IOException {
    Path memory =
        Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("clusters"), text);

    assertThat(threeClusters("").clusters).hasSize(3);
    assertThat(FleetMemory.read(memory).members()).hasSize(3);
  }

  @Test
  void memory_keepsAnyValue_withItsSizes() throws IOException {
    FleetMemory memory =
        new FleetMemory(
            "",
            FleetMemory.State.SOUND,
            List.of(
                new FleetMemory.Member(
                    " Zürich=1\n", "z", new SmallerCluster(Map.of("db/up", 1)))));
    memory.write(folder.resolve("memory"));

    assertThat(FleetMemory.read(folder.resolve("memory"))).isEqualTo(memory);
  }

  @Test
  void retiredCluster_offersItsEndAgain_toAListenerThatFailed() throws IOException {
    store.put("prod", 2, 1, "db", "cart");
    store.put("old", 2, 0, "db");
    RuleWatch file = file(RULES);
    Fleet fleet = Fleet.of(file, store);
    List<IncidentEvent.Kind> offered = new CopyOnWriteArrayList<>();
    Consumer<IncidentEvent> chat =
        event -> {
          if (event.incident().cause().equals("db")
              && offered.add(event.kind())
              && offered.size() == 2) {
            throw new IllegalStateException("the chat is down");
          }
        };
    try (WatchPool pool = WatchPool.create()) {
      fleet.update(pool, each -> each.onIncident(chat).onProblem(expected -> {}));
      Polling.await().until(() -> offered.size() == 1);
      Files.writeString(
          folder.resolve("cluster.yaml"), RULES + "clusters: { old: { enabled: false } }");
      file.poll();
      file.poll();

      Polling.await()
          .untilAsserted(() -> {
            fleet.update(pool, each -> each);
            assertThat(offered).endsWith(IncidentEvent.Kind.RESOLVED, IncidentEvent.Kind.RESOLVED);
          });
    }
  }

  @Test
  void file_ratedAsOneCluster_isUnknown_unlessOneIsSelected() {
    store.put("prod", 2, 0, "db", "cart");
    store.put("staging", 9, 1, "db", "cart");

    assertThat(doubt(List.of(RuleFiles.parse("fleet", RULES, Map.of()))))
        .contains("--set cluster=NAME");
    assertThat(RuleFiles.parse("fleet", RULES, Map.of("cluster", "prod")).evaluate(store).rating())
        .isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ page: false }",
        "{ pages: never }",
        "[a]",
        "{ components: { db: { voter: 1 } } }"
      })
  void mistake_aboutOneCluster_isFoundWhenTheFileLoads(String entry) {
    assertThatThrownBy(() -> fleet("clusters: { prod: " + entry + " }"))
        .isInstanceOf(RuleFilesException.class)
        .hasMessageContaining("cluster.yaml:12:");
  }

  @Test
  void unselected_namesTheClustersWithoutAFile() throws IOException {
    List.of("eu", "us", "asia").forEach(name -> store.put(name, 2, 1, "db"));
    String one = RULES.replace("fleet: cluster", "ignored-jobs: []\nwhere: { cluster: %s }");

    assertThat(
            Fleet.unselected(List.of(file(one.formatted("eu")), file(one.formatted("us"))), store))
        .containsExactly("asia");
  }

  @Test
  void discovery_ofManyClusters_callsTheSourceAsOftenAsThatOfOne() throws IOException {
    IntStream.range(0, 10).forEach(i -> store.put("c" + i, 2, 1, "db", "app" + i));
    List<Cluster> all = rules(fleet(""));
    store.calls = 0;
    assertThat(all.get(0).discover(store).component("app0")).isPresent();
    int ofOne = store.calls;

    assertThat(JointDiscovery.of(all, all, store).get(9).component("app9")).isPresent();
    assertThat(store.calls).isEqualTo(2 * ofOne);
  }

  @Test
  void discovery_ofCopiesThatShareTheirMemory_ends() throws IOException {
    store.put("prod", 2, 1, "db", "cart");
    Cluster found = rules(fleet("warn-unrated-jobs: paging")).get(0).discover(store);
    List<Cluster> copies = List.of(found, found.withId("copy"));
    store.now = store.now.plusSeconds(600);

    assertThat(JointDiscovery.of(copies, JointDiscovery.of(copies, copies, store), store))
        .allMatch(one -> one.component("cart").isPresent());
  }

  @Test
  void whateverHappensToOneCluster_theOthersAreAsTheyAreAlone() throws IOException {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    List<UnaryOperator<Answer>> faults =
        List.of(
            same -> same,
            any -> Answer.of(),
            any -> Answer.failed("slow"),
            any -> Answer.rejected("too large"),
            any -> Answer.noData("gone"),
            any -> new Answer.Samples(List.of(), List.of("a store failed"), true));
    List<Cluster> rules =
        rules(fleet("warn-unrated-jobs: paging\nclusters: { a: {}, b: {}, c: {} }"));
    List<Cluster> together = rules;
    List<Cluster> alone = new ArrayList<>(rules);
    for (int round = 0; round < 60; round++) {
      String victim = rules.get(random.nextInt(3)).id();
      store.now = store.now.plusSeconds(random.nextInt(1, 200));
      store.put(victim, random.nextInt(4), random.nextInt(2), "db", "app" + random.nextInt(3));
      store.faults.clear();
      store.faults.put("cluster=\"" + victim, faults.get(random.nextInt(faults.size())));
      together = JointDiscovery.of(rules, together, store);
      List<Snapshot> snapshots = store.fetchEach(together.stream().map(Cluster::plan).toList());
      for (int i = 0; i < rules.size(); i++) {
        String id = rules.get(i).id();
        Store own = new Store();
        own.now = store.now;
        own.samples.put(id, store.samples.getOrDefault(id, List.of()));
        own.faults.putAll(id.equals(victim) ? store.faults : Map.of());
        alone.set(i, rules.get(i).discover(own, alone.get(i)));
        if (!own.samples.get(id).isEmpty()) {
          assertThat(together.get(i).evaluate(snapshots.get(i)).explain())
              .as("%s in round %d with -Dseed=%d", id, round, seed)
              .isEqualTo(alone.get(i).evaluate(own.fetch(alone.get(i).plan())).explain());
        }
      }
    }
  }

  private static String doubt(List<Cluster> all) {
    Answer one = Answer.of(Sample.of(Labels.of(Map.of("fleet", "clusters")), 1));
    Cluster last = all.get(all.size() - 1);
    ClusterStatus status =
        last.evaluate(new Snapshot(Instant.EPOCH, Map.of(last.queries().iterator().next(), one)));
    assertThat(status.rating()).isEqualTo(Rating.UNKNOWN);
    return status.explain();
  }

  private RuleWatch file(String text) throws IOException {
    return RuleWatch.builder(Files.writeString(folder.resolve("cluster.yaml"), text)).load();
  }

  private Fleet fleet(String more) throws IOException {
    return Fleet.of(file(RULES + more), store);
  }

  private static List<Cluster> rules(Fleet fleet) {
    return fleet.clusters(Set.of()).stream().map(RuleWatch::cluster).toList();
  }
}
