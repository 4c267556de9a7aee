package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.internal.merge.JoinedQuery;
import dev.panopticon.prometheus.internal.merge.MergedQuery;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.GeneratedPods;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On real servers, a query gets the same samples whether it is merged or sent alone. */
@Sampled
class MergedQueriesIT {
  private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.MINUTES);
  private static final Duration STEP = Duration.ofMinutes(1);
  private static final int AGE = 240;
  private static final String PROMETHEUS = "Prometheus CURRENT";
  private static final String LIMITED = "Prometheus STABLE";
  private static final int MAX_SAMPLES = 20_000;
  private static final int SERVICES = TestSize.isQuick() ? 12 : 24;

  private static final Path RULES = Path.of("..", "..", "rules");
  private static final List<Query> OF_PACKS =
      RuleFiles.load(RULES.resolve("stack-cluster.yaml")).queries().stream()
          .filter(query -> TestSize.includes(query.text(), 10))
          .toList();

  /** The last one has no series, and the one before it matches another as a pattern. */
  private static final List<String> JOBS = List.of("cart", "mail", "c|d \"ü\\$", "c.rt", "none");

  private static final Map<String, ServerProcess> SERVERS = new LinkedHashMap<>();
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir private Path folder;

  @BeforeAll
  static void start(@TempDir Path temp) throws Exception {
    for (Generation generation : Generation.values()) {
      SERVERS.put(
          "Prometheus " + generation,
          ServerProcess.startPrometheus(
              generation.prometheus(),
              "storage: { tsdb: { out_of_order_time_window: 1d } }\n",
              Files.createTempDirectory(temp, "prometheus"),
              ServerProcess.freePort(),
              "--web.enable-remote-write-receiver",
              "--enable-feature=native-histograms",
              "--query.max-samples=" + MAX_SAMPLES));
      SERVERS.put(
          "VictoriaMetrics " + generation,
          Servers.startVictoriaMetrics(
              generation,
              Files.createTempDirectory(temp, "victoria"),
              "-search.latencyOffset=1ms"));
    }
    RemoteWrite common = new RemoteWrite(NOW);
    RemoteWrite current = new RemoteWrite(NOW);
    writeSmallSeries(common);
    writeServices(current);
    current.sendTo(SERVERS.get(PROMETHEUS).uri());
    send(common, "small_series", SERVERS.keySet());
  }

  /** Writes series, and waits until the servers show them. */
  private static void send(RemoteWrite request, String marker, Set<String> servers)
      throws Exception {
    request.add(marker, Map.of(), 0, 0, age -> 1);
    Query last = Query.of(marker);
    for (String name : servers) {
      request.sendTo(SERVERS.get(name).uri());
    }
    for (String name : servers) {
      Polling.await()
          .until(() -> {
            get(name, "/internal/force_flush"); // only VictoriaMetrics has and needs it
            return !isEmpty(ask(name, false, List.of(last)).answer(last));
          });
    }
  }

  @AfterAll
  static void stop() {
    SERVERS.values().forEach(ServerProcess::close);
  }

  static Set<String> servers() {
    return SERVERS.keySet();
  }

  /** Three clusters with the same instances: one is 0, one is 1, and one grows. */
  private static void writePackSeries(RemoteWrite request) {
    List<Query> queries =
        Place.ALL.stream().flatMap(place -> OF_PACKS.stream().map(place::of)).toList();
    for (int i = 0; i < 3; i++) {
      Set<PackSeries> all = new LinkedHashSet<>();
      for (PackSeries series : SelectedSeries.of(queries, "n" + i)) {
        all.add(series);
        if (series.name().endsWith("_bucket") && !series.labels().containsKey("le")) {
          all.remove(series);
          Stream.of("1", "+Inf").forEach(bound -> all.add(series.with("le", bound)));
        }
      }
      for (PackSeries series : all) {
        // Some queries select only requests that took several seconds.
        int factor =
            (series.name().endsWith("_sum") ? 10 : 1)
                * (series.labels().get("cluster").length() + series.labels().get("job").length());
        List<IntToDoubleFunction> values = List.of(age -> 0, age -> 1, age -> factor * (600 - age));
        request.add(series.name(), series.labels(), 420, 0, values.get(i));
      }
    }
  }

  /** Where a pack is used: in which cluster, and with which suffix on the names of its jobs. */
  private record Place(String cluster, String suffix) {
    static final List<Place> ALL =
        List.of(new Place("east", ""), new Place("east", "-b"), new Place("north", ""));

    Query of(Query query) {
      String renamed =
          query.text().replaceAll("(\\bjob=~?\"|=~\"\\((?=\\w+\\|\\)))([\\w-]+)", "$1$2" + suffix);
      return new Query(
          ParsedQuery.addMatchers(List.of(new LabelMatcher("cluster", List.of(cluster))), renamed),
          query.isTimed());
    }
  }

  /** The jobs have the same instances, and each lacks other series. */
  private static void writeSmallSeries(RemoteWrite request) {
    int number = 0;
    for (String job : JOBS.subList(0, 4)) {
      for (int i = 0; i < 8; i++) {
        Map<String, String> labels = new TreeMap<>();
        labels.put("job", job);
        labels.put("instance", "n" + i % 2);
        labels.put("code", i / 2 % 2 == 0 ? "200" : "500");
        labels.put("zone", i / 4 == 0 ? "east" : "west");
        labels.put("peer", JOBS.get((JOBS.indexOf(job) + i % 3) % 4));
        int own = ++number;
        if (own % 7 != 0) {
          request.add("m", labels, AGE, 0, age -> own * (300.0 - age) / 64);
        }
        if (own % 5 != 0) {
          request.add("n", labels, AGE, 0, age -> 50 - own + (AGE - age) / 15.0);
        }
        for (Map.Entry<String, Integer> bucket :
            Map.of("1", own, "2", 40 + own, "+Inf", 80).entrySet()) {
          labels.put("le", bucket.getKey());
          request.add("h_bucket", labels, AGE, 0, age -> bucket.getValue());
        }
      }
    }
  }

  /** Services are scraped or push, and have classic or native histograms. The third one is down. */
  private static void writeServices(RemoteWrite request) {
    String histogram = "http_server_request_duration_seconds";
    for (int i = 0; i < SERVICES; i++) {
      Map<String, String> labels = Map.of("job", "service-" + i, "instance", "n1");
      double up = i == 2 ? 0 : 1;
      request.add(i % 2 == 0 ? "up" : "target_info", labels, AGE, 0, age -> up);
      if (i % 3 == 0) {
        request.addNative(histogram, labels, AGE);
      } else {
        request.add(histogram + "_count", labels, AGE, 0, age -> AGE - age);
      }
      request.add(
          "http_client_requests_seconds_count",
          Map.of("job", "gate", "client_name", "service-" + i + (i % 2 == 0 ? "" : ".shop.svc")),
          AGE,
          0,
          age -> AGE - age);
    }
  }

  @Test
  void everyQueryOfThePacks_inSeveralClustersAndJobs_getsTheSameSamples() throws Exception {
    RemoteWrite request = new RemoteWrite(NOW);
    writePackSeries(request);
    send(request, "pack_series", SERVERS.keySet());
    Set<Query> queries = new LinkedHashSet<>();
    for (Place place : Place.ALL) {
      OF_PACKS.forEach(query -> queries.add(Query.of(place.of(query).text())));
    }

    for (String server : SERVERS.keySet()) {
      Compared compared = compare(server, List.of(queries));

      assertThat(compared.merged()).isGreaterThan(queries.size() * 99 / 100);
      assertThat(compared.joined()).isGreaterThan(OF_PACKS.size() / 2);
      // The servers have no samples of earlier hours and days.
      long ofNow =
          queries.stream()
              .filter(query -> !query.text().contains(":10m] offset"))
              // The probe for labels that do not fit `failed` has no result if they fit.
              .filter(query -> !query.text().contains(" >= 20 unless count("))
              .count();
      assertThat(compared.withSamples()).isGreaterThan((int) ofNow * 98 / 100);
    }
  }

  @ParameterizedTest
  @MethodSource("servers")
  void generatedQueries_getTheSameSamples(String server) {
    RandomQueries random = new RandomQueries(Long.getLong("seed", 36));
    List<Set<Query>> groups = new ArrayList<>();
    int count = TestSize.of(TestSize.ofSoakTest(3_000));
    while (groups.size() < count) {
      String template = random.next();
      Set<Query> queries = new LinkedHashSet<>();
      for (String job : JOBS) {
        String zone = job.equals("mail") ? "west" : "east";
        queries.add(Query.of(template.replace("\"JOB\"", Names.quoted(job)).replace("ZONE", zone)));
      }
      boolean isUndefined =
          server.equals("VictoriaMetrics STABLE") && isUndefinedInOldVictoriaMetrics(template);
      if (!isUndefined && MergedQuery.of(queries).size() < queries.size()) {
        groups.add(queries);
      }
    }

    Compared compared = compare(server, groups);
    assertThat(compared.withSamples()).isGreaterThan(count * 2);
    assertThat(compared.joined()).isGreaterThan(count / 2);
  }

  /**
   * Version 1.79 reads another label's value if label_replace writes a missing source. Its {@code
   * or on} also revives a series that a filter has dropped, with the value of a random partner, so
   * two requests for the same query differ.
   */
  private static boolean isUndefinedInOldVictoriaMetrics(String query) {
    return query.matches(".*\"(\\w+)\", \"x\\$1\", \"\\1\".*")
        || query.matches(".*\\) >=? .* or (on|ignoring) .*");
  }

  @Test
  void negatedClasses_thatASourceRewrites_selectTheSameSamples() throws Exception {
    RemoteWrite request = new RemoteWrite(NOW);
    for (String name : List.of("A", "a", "ü", "-", ".", "A-b", "bA.c", "bAAAA", "x-bAAAü")) {
      request.add("named", Map.of("name", name), AGE, 0, age -> 1);
    }
    send(request, "named_series", SERVERS.keySet());
    List<Query> queries =
        Stream.of("[^-]", "[^-]+", "[^.].*", "x-[^-]{5}", "(?i)B[^.]+", "[^.]+[.]c")
            .flatMap(pattern ->
                Stream.of("=~", "!~")
                    .map(operator -> Query.of("named{name%s'%s'}".formatted(operator, pattern))))
            .toList();

    for (String server : SERVERS.keySet()) {
      Snapshot rewritten = ask(server, true, queries);
      Snapshot written = ask(server, false, queries);
      assertThat(queries)
          .allSatisfy(query ->
              assertThat(text(rewritten.answer(query)))
                  .as("%s: %s", server, query)
                  .isNotEmpty()
                  .isEqualTo(text(written.answer(query))));
    }
  }

  @Test
  void podsOfWorkloads_withNamesThatOverlap_getTheSameSamples() throws Exception {
    RemoteWrite request = new RemoteWrite(NOW);
    Set<Query> queries = new LinkedHashSet<>();
    for (String name :
        List.of(
            "cart",
            "cart-api",
            "cart-db",
            "cart-v2",
            "cart-v3",
            "cart-blue",
            "cart-2024",
            "cart-v2-api")) {
      for (String ending : List.of("-0", "-x2x4b", "-7d9f8b6c5-x2x4b")) {
        request.add("of_pod", Map.of("pod", name + ending), AGE, 0, age -> name.length());
      }
      String selector = "of_pod{%s}".formatted(new LabelMatcher("pod", List.of(name + "-*")));
      queries.addAll(List.of(Query.of(selector), Query.of("sum(" + selector + ")")));
    }
    send(request, "pod_series", SERVERS.keySet());

    // The pattern for cart also selects pods of cart-v2 and cart-blue, so those are only merged
    // with names of their own length.
    assertThat(SERVERS.keySet())
        .allSatisfy(
            server -> assertThat(compare(server, List.of(queries)).withSamples()).isEqualTo(16));
  }

  @Test
  void podsOfWorkloads_withNamesThatAreCut_getTheSameSamples() throws Exception {
    Set<String> pods = new LinkedHashSet<>();
    Set<Query> queries = new LinkedHashSet<>();
    List<String> names =
        GeneratedPods.workloads().stream().filter(one -> one.length() > 42).toList();
    for (String name : names) {
      pods.addAll(GeneratedPods.ofDeployment(name));
      queries.add(
          Query.of("sum(of_cut_pod{%s})".formatted(new LabelMatcher("pod", List.of(name + "-*")))));
    }
    RemoteWrite request = new RemoteWrite(NOW);
    pods.forEach(
        pod -> request.add("of_cut_pod", Map.of("pod", pod), AGE, 0, age -> pod.hashCode() % 1000));
    send(request, "cut_pod_series", SERVERS.keySet());

    long mergeable = names.stream().filter(name -> name.length() <= 58).count();
    assertThat(SERVERS.keySet())
        .allSatisfy(server ->
            assertThat(compare(server, List.of(queries)).withSamples()).isEqualTo(mergeable));
  }

  /**
   * How many queries were compared.
   *
   * @param merged those whose merged query was answered
   * @param withSamples those of them that have samples
   * @param joined the merged queries that were also compared as parts of joined ones
   */
  private record Compared(int merged, int withSamples, int joined) {}

  /** Splits the answers itself, because a source would hide a failed merge by halving it. */
  private static Compared compare(String server, List<Set<Query>> groups) {
    List<MergedQuery> merges =
        groups.stream()
            .flatMap(group -> MergedQuery.of(group).stream())
            .filter(MergedQuery::isMerged)
            .toList();
    Snapshot together = ask(server, false, merges.stream().map(MergedQuery::query).toList());
    Snapshot alone =
        ask(server, false, merges.stream().flatMap(one -> one.members().stream()).toList());
    List<String> differences = new ArrayList<>();
    int merged = 0;
    int withSamples = 0;
    for (MergedQuery merge : merges) {
      if (together.answer(merge.query()) instanceof Answer.Samples all
          && all.warnings().isEmpty()) {
        List<Answer> parts = merge.split(all);
        for (int i = 0; i < parts.size(); i++) {
          Query member = merge.members().get(i);
          List<String> split = text(parts.get(i));
          List<String> expected = text(alone.answer(member));
          if (!split.equals(expected)) {
            differences.add(
                "%s%nmerged: %s%nalone: %s%nin %s".formatted(member, split, expected, merge));
          }
          merged++;
          withSamples += isEmpty(parts.get(i)) ? 0 : 1;
        }
      }
    }
    assertThat(differences).as(server).isEmpty();
    return new Compared(merged, withSamples, compareJoined(server, merges, together));
  }

  /** Joins the queries that have plain answers, and returns how many that are. */
  private static int compareJoined(String server, List<MergedQuery> queries, Snapshot apart) {
    List<MergedQuery> parts =
        queries.stream()
            .filter(MergedQuery::isJoinable)
            .filter(one ->
                apart.answer(one.query()) instanceof Answer.Samples all && all.warnings().isEmpty())
            .toList();
    List<JoinedQuery> joins = JoinedQuery.of(parts);
    Snapshot joined = ask(server, false, joins.stream().map(JoinedQuery::query).toList());
    for (JoinedQuery join : joins) {
      assertThat(joined.answer(join.query()))
          .as("%s: %s", server, join.query())
          .isInstanceOfSatisfying(
              Answer.Samples.class,
              all ->
                  assertThat(join.split(all).orElseThrow())
                      .as("%s: %s", server, join.query())
                      .map(MergedQueriesIT::text)
                      .containsExactlyElementsOf(
                          join.parts().stream()
                              .map(part -> text(apart.answer(part.query())))
                              .toList()));
    }
    return parts.size();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http-service.yaml", "jvm-service.yaml"})
  void services_scrapedOrPushing_needNoMoreQueriesWhenThereAreMore(String pack) throws Exception {
    List<Long> requests = new ArrayList<>();
    for (int count : List.of(SERVICES / 2, SERVICES)) {
      Cluster shop = shop(pack, count);
      long before = requests();
      // Without joining, which depends on the length of the queries, each has its own request.
      ask(source(PROMETHEUS).withMaxInFlight(4), shop.queries());
      requests.add(requests() - before);
      Snapshot merged = ask(PROMETHEUS, true, shop.queries());

      Snapshot alone = ask(PROMETHEUS, false, shop.queries());
      shop.queries()
          .forEach(query ->
              assertThat(text(merged.answer(query)))
                  .as(query.text())
                  .isEqualTo(text(alone.answer(query))));
      assertThat(shop.evaluate(merged).component("service-2").orElseThrow().rating())
          .isEqualTo(Rating.CRITICAL);
    }
    assertThat(requests.get(1)).isEqualTo(requests.get(0));
  }

  private Cluster shop(String pack, int services) throws IOException {
    String prefix = pack.startsWith("http") ? "http" : "service";
    StringBuilder rules = new StringBuilder("panopticon: 1\ncluster: shop\ninclude:\n");
    for (int i = 0; i < services; i++) {
      rules.append(
          "  - { file: %s, as: service-%2$d, with: { %3$s_job: service-%2$d, %3$s_instances: 1 } }\n"
              .formatted(pack, i, prefix));
    }
    for (String file : List.of(pack, "service.yaml")) {
      Files.copy(RULES.resolve(file), folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    return RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), rules));
  }

  @Test
  void mergedQuery_overThePrometheusLimitOfSamples_isAnsweredInHalves() {
    Set<Query> queries = new LinkedHashSet<>();
    for (String job : JOBS) {
      queries.add(
          Query.of("sum(count_over_time(m{job=%s}[3m:200ms]))".formatted(Names.quoted(job))));
    }
    Query whole = MergedQuery.of(queries).get(0).query();
    assertThat(text(ask(LIMITED, false, List.of(whole)).answer(whole)))
        .singleElement()
        .asString()
        .contains("too many samples");

    Snapshot merged = ask(LIMITED, true, queries);

    assertThat(merged.answers().values()).hasOnlyElementsOfType(Answer.Samples.class);
    assertThat(merged.answers()).isEqualTo(ask(LIMITED, false, queries).answers());
  }

  @ParameterizedTest
  @MethodSource("servers")
  void replay_ofSeveralStepsWithScrapeTimes_isTheSame(String server) {
    List<Query> queries = new ArrayList<>();
    for (String job : JOBS) {
      queries.add(Query.of("m{job=%s}".formatted(Names.quoted(job))).timed());
      queries.add(Query.of("max(n{job=%s})".formatted(Names.quoted(job))));
    }
    try (PrometheusSource source = source(server)) {
      List<Snapshot> merged =
          source.range(NOW.minusSeconds(120), NOW, STEP).snapshots(queries).toList();

      assertThat(merged).hasSize(3).noneMatch(snapshot -> isEmpty(snapshot.answer(queries.get(0))));
      assertThat(merged)
          .isEqualTo(
              source
                  .withQueryMerging(false)
                  .range(NOW.minusSeconds(120), NOW, STEP)
                  .snapshots(queries)
                  .toList());
    }
  }

  /** One target of two is down for a minute in the middle, while the other job has no fault. */
  @ParameterizedTest
  @MethodSource("servers")
  void queriesWithACheapPart_beforeDuringAndAfterAFault_getTheSameSamples(String server)
      throws Exception {
    RemoteWrite request = new RemoteWrite(NOW);
    List<Query> queries = new ArrayList<>();
    for (String job : List.of("faulty", "sound")) {
      request.add("up", Map.of("job", job, "instance", "n0"), AGE, 0, age -> 1);
      request.add(
          "up",
          Map.of("job", job, "instance", "n1"),
          AGE,
          0,
          age -> job.equals("faulty") && age > 45 && age <= 105 ? 0 : 1);
      Stream.of(
              "(%1$s + %1$s + %1$s + %1$s) and on () %1$s == 0",
              "%1$s unless (up == 0 and %1$s and %1$s and %1$s)",
              "count(%1$s == 0) > 0 unless count(%1$s == 2)")
          .forEach(form -> queries.add(Query.of(form.formatted("up{job=\"" + job + "\"}"))));
    }
    send(request, "gated_series", Set.of(server));

    try (PrometheusSource lasting = source(server)) {
      for (int age = 180; age >= 0; age -= 30) {
        Instant at = NOW.minusSeconds(age);
        Snapshot cheap = lasting.range(at, at, STEP).snapshots(queries).findFirst().orElseThrow();
        try (PrometheusSource plain = source(server).withQueryMerging(false)) {
          Snapshot whole = plain.range(at, at, STEP).snapshots(queries).findFirst().orElseThrow();
          assertThat(queries)
              .allSatisfy(query ->
                  assertThat(text(cheap.answer(query))).isEqualTo(text(whole.answer(query))));
        }
        assertThat(isEmpty(cheap.answer(queries.get(0)))).isEqualTo(age != 60 && age != 90);
      }
    }
  }

  @Test
  void fetchEach_clusterThatTheServerNeverHad_hasNoDataBesideOneThatHas() {
    List<List<Query>> clusters =
        Stream.of("cart", "never", "mail")
            .map(job ->
                List.of(Query.of("count(count_over_time(m{job=\"%s\"}[1h]))".formatted(job))))
            .toList();
    try (PrometheusSource source = source(PROMETHEUS)) {
      assertThat(source.fetchEach(clusters))
          .map(snapshot -> snapshot.answers().values().iterator().next())
          .map(answer ->
              answer instanceof Answer.Failed failed ? failed.trouble().name() : "samples")
          .containsExactly("samples", "NO_DATA", "samples");
    }
  }

  private static PrometheusSource source(String server) {
    return PrometheusSource.at(SERVERS.get(server).uri()).withDeadline(Duration.ofMinutes(10));
  }

  private static Snapshot ask(String server, boolean merges, Collection<Query> queries) {
    return ask(source(server).withQueryMerging(merges).withMaxInFlight(8), queries);
  }

  /** Uses a replay of one step, so that all queries are evaluated at the same instant. */
  private static Snapshot ask(PrometheusSource source, Collection<Query> queries) {
    try (source) {
      return source.range(NOW, NOW, STEP).snapshots(queries).findFirst().orElseThrow();
    }
  }

  private static boolean isEmpty(Answer answer) {
    return !(answer instanceof Answer.Samples found) || found.samples().isEmpty();
  }

  /** Rounds the values, because a server may add them up in another order. */
  private static List<String> text(Answer answer) {
    if (!(answer instanceof Answer.Samples found)) {
      return List.of(answer.toString());
    }
    Stream<String> samples =
        found.samples().stream().map(one -> "%s %.10g".formatted(one.labels(), one.value() + 0.0));
    return Stream.concat(samples, found.warnings().stream()).sorted().toList();
  }

  /** Returns how many queries Prometheus has evaluated. */
  private static long requests() throws IOException, InterruptedException {
    return get(PROMETHEUS, "/metrics")
        .lines()
        .filter(line ->
            line.startsWith("prometheus_engine_query_duration_seconds_count{slice=\"queue_time\"}"))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .findFirst()
        .orElseThrow();
  }

  private static String get(String server, String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(SERVERS.get(server).uri().resolve(path)).build();
    return CLIENT.send(request, BodyHandlers.ofString()).body();
  }
}
