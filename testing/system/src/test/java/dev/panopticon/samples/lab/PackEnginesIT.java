package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.StoredForms;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The packs give the same ratings however a server has received and stored their series. The label
 * {@code example} keeps the sets of series apart.
 */
class PackEnginesIT {
  private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.MINUTES);
  private static final int OLD_SECONDS = 600;
  private static final int YOUNG_SECONDS = 240;
  private static final String REQUESTS = "http_server_request_duration_seconds_count";
  private static final List<String> BOUNDS =
      List.of("0.1024", "0.256", "0.5", "0.512", "1.0", "1.024", "2.5", "4.096", "10.0");
  private static final List<String> HIGH_BOUNDS = List.of("1000.0", "86400.0", "604800.0");

  private static final Cluster STACK =
      RuleFiles.load(Path.of("..", "..", "rules", "stack-cluster.yaml"));
  private static final List<Query> OF_ALL_HISTOGRAMS =
      STACK.queries().stream()
          .filter(query -> !StoredForms.of(query.text()).isEmpty())
          .filter(query -> !query.text().contains("min_over_time")) // counts of summaries
          // Prometheus extrapolates to before the first sample differently for native histograms.
          .filter(query -> !query.text().contains("[30m]"))
          .toList();
  private static final List<Query> OF_HISTOGRAMS =
      OF_ALL_HISTOGRAMS.stream().filter(query -> TestSize.includes(query.text(), 4)).toList();
  private static final List<Query> OF_COMPONENTS =
      STACK.components().stream()
          // The plain HTTP service has the most complex queries.
          .filter(
              component -> component.id().equals("search") || TestSize.includes(component.id(), 4))
          .flatMap(component -> component.checks().stream())
          .flatMap(check -> check.queries().stream())
          .distinct()
          .toList();

  /** The first has native histograms and dotted names, which the others lack. */
  private static final List<ServerProcess> SERVERS = new ArrayList<>();

  @TempDir private Path folder;

  @BeforeAll
  static void start(@TempDir Path temp) throws Exception {
    for (Generation generation : List.of(Generation.CURRENT, Generation.STABLE)) {
      SERVERS.add(
          ServerProcess.startPrometheus(
              generation.prometheus(),
              "storage: { tsdb: { out_of_order_time_window: 1d } }\n",
              Files.createTempDirectory(temp, "prometheus"),
              ServerProcess.freePort(),
              "--web.enable-remote-write-receiver",
              "--enable-feature=native-histograms"));
      SERVERS.add(
          Servers.startVictoriaMetrics(
              generation,
              Files.createTempDirectory(temp, "victoria"),
              "-search.latencyOffset=1ms"));
    }
    RemoteWrite common = new RemoteWrite(NOW);
    RemoteWrite current = new RemoteWrite(NOW);
    writeHistograms(common, current);
    writeYoungSeries(common);
    writePushedJobs(common);
    writeRestarts(common);
    writeDottedNames(current);
    common.add("written_last", Map.of(), 0, 0, age -> 1);
    current.sendTo(SERVERS.get(0).uri());
    for (ServerProcess server : SERVERS) {
      common.sendTo(server.uri());
    }
    for (ServerProcess server : SERVERS) {
      Query last = Query.of("written_last");
      Polling.await()
          .until(() -> {
            flush(server);
            return fetch(server, List.of(last)).answer(last) instanceof Answer.Samples found
                && !found.samples().isEmpty();
          });
    }
  }

  /** Makes VictoriaMetrics show what it has received. Prometheus answers with 404. */
  private static void flush(ServerProcess server) throws IOException, InterruptedException {
    HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(server.uri().resolve("/internal/force_flush")).build(),
            BodyHandlers.discarding());
  }

  @AfterAll
  static void stop() {
    SERVERS.forEach(ServerProcess::close);
  }

  private static void writeHistograms(RemoteWrite common, RemoteWrite current) {
    PackSeries withoutFailures =
        new PackSeries(REQUESTS, Map.of("job", "caller", "instance", "one:80"));
    Stream.concat(PackSeries.of(OF_HISTOGRAMS).stream(), Stream.of(withoutFailures))
        .filter(series -> series.name().matches(".*_(count|sum|bucket)"))
        .map(series -> new PackSeries(series.name().replaceAll("_[a-z]+$", ""), series.labels()))
        .distinct()
        .forEach(histogram -> {
          writeClassic(common, histogram.with("example", "classic"));
          writeRanges(common, histogram.with("example", "ranges"));
          writeClassic(current, histogram.with("example", "both"));
          for (String example : List.of("native", "both")) {
            current.addNative(
                histogram.name(), histogram.with("example", example).labels(), OLD_SECONDS);
          }
        });
  }

  private static void writeClassic(RemoteWrite request, PackSeries histogram) {
    String name = histogram.name();
    double seconds = RemoteWrite.FAST_SECONDS + RemoteWrite.SLOW_SECONDS;
    request.add(name + "_count", histogram.labels(), OLD_SECONDS, 0, growing(2));
    request.add(name + "_sum", histogram.labels(), OLD_SECONDS, 0, growing(seconds));
    Map.of(1, BOUNDS, 2, HIGH_BOUNDS)
        .forEach((perSecond, bounds) -> {
          for (String bound : bounds) {
            Map<String, String> labels = histogram.with("le", bound).labels();
            request.add(name + "_bucket", labels, OLD_SECONDS, 0, growing(perSecond));
          }
        });
  }

  private static void writeRanges(RemoteWrite request, PackSeries histogram) {
    request.add(histogram.name() + "_count", histogram.labels(), OLD_SECONDS, 0, growing(2));
    for (String range : List.of("8.799e-04...1.000e-03", "5.995e+01...6.813e+01")) {
      Map<String, String> labels = histogram.with("vmrange", range).labels();
      request.add(histogram.name() + "_bucket", labels, OLD_SECONDS, 0, growing(1));
    }
  }

  private static IntToDoubleFunction growing(double perSecond) {
    return age -> perSecond * (OLD_SECONDS - age);
  }

  private static void writeYoungSeries(RemoteWrite request) {
    for (PackSeries series :
        PackSeries.of(OF_COMPONENTS).stream().flatMap(PackEnginesIT::withBounds).toList()) {
      // These tell whether an instance is there at all.
      boolean isState = series.name().matches("up|.*_(up|unsealed|manager|leader)");
      request.add(
          series.name(),
          series.with("example", "steady").labels(),
          YOUNG_SECONDS,
          0,
          age -> isState ? 1 : 5);
      request.add(
          series.name(),
          series.with("example", "event").labels(),
          YOUNG_SECONDS,
          0,
          age -> isState ? 1 : age > 150 ? 3 : 4);
    }
  }

  private static Stream<PackSeries> withBounds(PackSeries series) {
    return series.name().endsWith("_bucket")
        ? Stream.concat(BOUNDS.stream(), HIGH_BOUNDS.stream())
            .map(bound -> series.with("le", bound))
        : Stream.of(series);
  }

  private static void writePushedJobs(RemoteWrite request) {
    for (String kind : List.of("otlp", "plain", "gateway")) {
      for (String state : List.of("sound", "failing", "stopped", "restarted", "dead")) {
        for (String instance : List.of("a", "b", "c", "d")) {
          boolean hasEnded =
              state.equals("dead") || (instance.equals("c") && state.matches("stopped|restarted"));
          if (!instance.equals("d") || state.equals("restarted")) {
            writePushed(request, kind, state, instance, hasEnded ? 1_200 : 0);
          }
        }
      }
    }
    Map<String, String> removed = Map.of("job", "scraped/removed", "instance", "a");
    // Without this marker, the scraper would seem to have stopped.
    double staleness = Double.longBitsToDouble(0x7ff0000000000002L);
    request.add("up", removed, OLD_SECONDS, 360, age -> age == 360 ? staleness : 1);
    request.add("target_info", removed, OLD_SECONDS, 0, age -> 1);
  }

  private static void writePushed(
      RemoteWrite request, String kind, String state, String instance, int lastAge) {
    PackSeries target = new PackSeries("", Map.of("job", kind + "/" + state, "instance", instance));
    String status = state.equals("failing") ? "500" : "200";
    request.add(
        REQUESTS,
        target.with("http_response_status_code", status).labels(),
        1_800,
        kind.equals("gateway") ? 0 : lastAge,
        age -> 1_800 - Math.max(age, lastAge));
    if (kind.equals("otlp")) {
      request.add(
          "target_info", target.with("host_arch", "arm").labels(), 1_800, lastAge, age -> 1);
    } else if (kind.equals("gateway")) {
      request.add(
          "push_time_seconds",
          target.labels(),
          1_800,
          0,
          age -> NOW.getEpochSecond() - Math.max(age, lastAge));
    }
  }

  private static void writeRestarts(RemoteWrite request) {
    long now = NOW.getEpochSecond();
    Map<String, IntPredicate> isUp =
        Map.of(
            "dead", age -> age > 480,
            "crashing", age -> age > 240 || age % 60 < 30,
            "repaired", age -> age > 840 || age < 600 || age % 60 < 30);
    isUp.forEach((state, answers) -> {
      Map<String, String> target = Map.of("job", "restarts/" + state, "instance", "a");
      request.add("up", target, 1_800, 0, age -> answers.test(age) ? 1 : 0);
      int lastStart = state.equals("dead") ? 86_400 : state.equals("crashing") ? 20 : 620;
      request.add(
          "process_start_time_seconds",
          target,
          1_800,
          state.equals("dead") ? 495 : 0,
          age -> now - (age > lastStart ? 86_400 : lastStart));
    });
  }

  private static void writeDottedNames(RemoteWrite request) {
    for (String name : renamedHistograms().toList()) {
      String separator = name.contains(".") ? "." : "_";
      for (String job : List.of("classic/200", "classic/500", "native/200", "native/500")) {
        for (String instance : List.of("a", "b", "c")) {
          PackSeries series =
              new PackSeries(name, Map.of("job", name + "/" + job, "instance", instance))
                  .with(
                      String.join(separator, "http", "response", "status_code"),
                      job.replaceAll(".*/", ""));
          if (job.startsWith("native")) {
            request.addNative(name, series.labels(), OLD_SECONDS);
          } else {
            request.add(name + "_count", series.labels(), OLD_SECONDS, 0, growing(2));
          }
        }
      }
    }
  }

  static Stream<String> renamedHistograms() {
    return Stream.of(
        "http_server_request_duration_seconds",
        "http_server_request_duration",
        "http.server.request.duration_seconds",
        "http.server.request.duration");
  }

  @Test
  void histogramQueries_inEveryFormAndOnPrometheus2_haveTheSameAnswers() {
    Snapshot classic = fetch(SERVERS.get(2), "classic", OF_HISTOGRAMS);
    SoftAssertions all = new SoftAssertions();
    for (String example : List.of("native", "both")) {
      Snapshot other = fetch(SERVERS.get(0), example, OF_HISTOGRAMS);
      for (Query query : OF_HISTOGRAMS) {
        all.assertThat(values(other.answer(query)))
            .as("%s: %s", example, query)
            .isEqualTo(values(classic.answer(query)));
      }
    }
    all.assertAll();
    assertThat(OF_ALL_HISTOGRAMS).hasSizeGreaterThan(100);
    assertThat(OF_HISTOGRAMS)
        .isNotEmpty()
        .allSatisfy(
            query -> assertThat(values(classic.answer(query))).as("%s", query).isNotEmpty());
  }

  @Test
  void bucketQueries_withTheRangesOfVictoriaMetrics_haveTheSameAnswers() {
    List<Query> queries =
        OF_HISTOGRAMS.stream().filter(query -> query.text().contains("_bucket")).toList();
    Snapshot classic = fetch(SERVERS.get(2), "classic", queries);

    for (ServerProcess victoria : List.of(SERVERS.get(1), SERVERS.get(3))) {
      Snapshot ranges = fetch(victoria, "ranges", queries);

      assertThat(queries)
          .isNotEmpty()
          .allSatisfy(query ->
              assertThat(values(ranges.answer(query))).isEqualTo(values(classic.answer(query))));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"steady", "event"})
  void checks_withYoungSeries_haveTheSameVotesOnVictoriaMetrics(String example) {
    Snapshot prometheus = fetch(SERVERS.get(0), example, OF_COMPONENTS);
    Map<String, String> expected = votes(prometheus);
    List<Query> ofRanges =
        OF_COMPONENTS.stream().filter(query -> query.text().matches("(?s).*\\[\\d.*")).toList();

    for (ServerProcess victoria : List.of(SERVERS.get(1), SERVERS.get(3))) {
      Map<Query, Answer> answers = new LinkedHashMap<>(prometheus.answers());
      answers.putAll(fetch(victoria, example, ofRanges).answers());

      assertThat(answers.values()).allMatch(Answer.Samples.class::isInstance);
      Snapshot mixed = new Snapshot(NOW, answers);
      assertThat(ofFailedRequests(mixed))
          .zipSatisfy(
              ofFailedRequests(prometheus),
              (actual, least) -> assertThat(actual).isGreaterThanOrEqualTo(least));
      assertThat(votes(mixed).entrySet())
          .filteredOn(check -> !check.getValue().equals(expected.get(check.getKey())))
          .extracting(check -> check + " instead of " + expected.get(check.getKey()))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "sound,     HEALTHY,  HEALTHY,",
    "failing,   HEALTHY,  CRITICAL,",
    "stopped,   WARNING,  HEALTHY,  c stopped pushing",
    "restarted, HEALTHY,  HEALTHY,  c stopped pushing",
    "dead,      CRITICAL, UNKNOWN,  'a, b, c stopped pushing'"
  })
  void httpService_thatPushes_isRatedWithoutUp(
      String state, Rating up, Rating requests, String remark) throws IOException {
    for (String kind : List.of("otlp", "plain", "gateway")) {
      for (ServerProcess server : SERVERS.subList(0, kind.equals("otlp") ? 4 : 2)) {
        Map<String, CheckStatus> checks = httpService(server, kind + "/" + state);
        String where = kind + " on server " + SERVERS.indexOf(server);

        assertThat(checks.get("up").rating()).as(where).isEqualTo(up);
        assertThat(checks.get("requests").rating()).as(where).isEqualTo(requests);
        assertThat(checks.get("up").remarks().stream().filter(one -> one.contains("pushing")))
            .as(where)
            .hasSize(remark == null ? 0 : 1)
            .allMatch(one -> one.contains(": " + remark));
      }
    }
  }

  /** In VictoriaMetrics, {@code or on} fills the gaps of a series with the values of another. */
  @ParameterizedTest(name = "{0}, replayed for {1} minutes")
  @CsvSource({
    "dead,     0,  HEALTHY",
    "crashing, 0,  CRITICAL",
    "crashing, 15, CRITICAL",
    "repaired, 0,  HEALTHY",
    "repaired, 15, HEALTHY"
  })
  void httpService_onEachServer_keepsRestartingOnlyInACrashLoop(
      String state, int minutes, Rating expected) throws IOException {
    Check restarts =
        httpService("restarts/" + state).components().get(0).checks().stream()
            .filter(one -> one.id().equals("restarts"))
            .findFirst()
            .orElseThrow();
    for (ServerProcess server : SERVERS) {
      List<Snapshot> steps = replay(server, restarts.queries(), minutes);

      assertThat(restarts.rate(steps.get(minutes), "instance").rating())
          .as("on server %d", SERVERS.indexOf(server))
          .isEqualTo(expected);
    }
  }

  @Test
  void httpService_thatWasScrapedWithinAnHour_isNotTakenForOneThatPushes() throws IOException {
    assertThat(httpService(SERVERS.get(0), "scraped/removed").get("up").rating())
        .isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest
  @MethodSource("renamedHistograms")
  void httpService_underEachNameOfOpenTelemetry_showsFailedRequests(String name)
      throws IOException {
    for (String form : List.of("classic", "native")) {
      String job = name + "/" + form;

      assertThat(httpService(SERVERS.get(0), job + "/200").get("errors").rating())
          .isEqualTo(Rating.HEALTHY);
      assertThat(httpService(SERVERS.get(0), job + "/500").get("requests").rating())
          .isEqualTo(Rating.CRITICAL);
    }
  }

  private Cluster httpService(String job) throws IOException {
    Path file = folder.resolve("shop.yaml");
    Files.writeString(file, "panopticon: 1\ncluster: shop\ninclude: classpath:http-service.yaml\n");
    return RuleFiles.load(file, Map.of("http_job", job, "http_instances", 3));
  }

  private Map<String, CheckStatus> httpService(ServerProcess server, String job)
      throws IOException {
    Cluster cluster = httpService(job);
    Map<String, CheckStatus> checks = new TreeMap<>();
    cluster.evaluate(fetch(server, cluster.queries())).components().stream()
        .flatMap(component -> component.checks().stream())
        .forEach(check -> checks.put(check.check().id(), check));
    return checks;
  }

  /** VictoriaMetrics counts the first sample of a series, so these checks can be worse there. */
  private static boolean countsFailedRequests(CheckStatus status) {
    return status.check().question().names().contains("failed_30m");
  }

  private static List<Rating> ofFailedRequests(Snapshot snapshot) {
    return STACK.evaluate(snapshot).components().stream()
        .flatMap(component -> component.checks().stream())
        .filter(PackEnginesIT::countsFailedRequests)
        .map(CheckStatus::rating)
        .toList();
  }

  private static Map<String, String> votes(Snapshot snapshot) {
    Map<String, String> votes = new TreeMap<>();
    for (ComponentStatus component : STACK.evaluate(snapshot).components()) {
      for (CheckStatus check : component.checks()) {
        if (!countsFailedRequests(check)) {
          votes.put(
              component.component().id() + "/" + check.check().id(),
              check.rating() + " " + check.votes());
        }
      }
    }
    return votes;
  }

  private static List<Long> values(Answer answer) {
    assertThat(answer).isInstanceOf(Answer.Samples.class);
    return ((Answer.Samples) answer)
        .samples().stream().map(Sample::value).map(one -> Math.round(one * 1e6)).sorted().toList();
  }

  private static Snapshot fetch(ServerProcess server, String example, Collection<Query> queries) {
    Map<Query, Query> limited = new LinkedHashMap<>();
    for (Query query : queries) {
      String text = ParsedQuery.addMatchers("example=\"" + example + "\"", query.text());
      limited.put(query, Query.of(text));
    }
    Snapshot snapshot = fetch(server, limited.values());
    Map<Query, Answer> answers = new LinkedHashMap<>();
    limited.forEach((query, sent) -> answers.put(query, snapshot.answer(sent)));
    return new Snapshot(NOW, answers);
  }

  private static Snapshot fetch(ServerProcess server, Collection<Query> queries) {
    return replay(server, queries, 0).get(0);
  }

  private static List<Snapshot> replay(
      ServerProcess server, Collection<Query> queries, int minutes) {
    return PrometheusSource.at(server.uri())
        .withDeadline(Duration.ofMinutes(2))
        .range(NOW.minus(Duration.ofMinutes(minutes)), NOW, Duration.ofMinutes(1))
        .snapshots(queries)
        .toList();
  }
}
