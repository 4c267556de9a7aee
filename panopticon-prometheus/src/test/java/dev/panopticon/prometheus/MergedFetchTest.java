package dev.panopticon.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.FakeServer.Request;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests a source sends when a merged query goes wrong. */
class MergedFetchTest {
  private static final List<Query> QUERIES =
      IntStream.range(10, 42).mapToObj(i -> Query.of("load{app=\"" + i + "\"}")).toList();
  private static final String BAD_JOB = "17";
  private static final Query BAD = Query.of("load{app=\"17\"}");

  /** The reply to a query that selects these jobs. */
  private interface Engine {
    byte[] reply(List<String> jobs) throws InterruptedException;
  }

  @Test
  void fetch_serverThatEvaluatesQueries_isProbedOnceAndAskedOnceARound() throws IOException {
    try (FakeServer server = engine(MergedFetchTest::samples)) {
      PrometheusSource source = source(server);

      assertAnswered(source.fetch(QUERIES), QUERIES);
      assertAnswered(source.fetch(QUERIES), QUERIES);
      assertThat(server.requests()).hasSize(3);
    }
  }

  @Test
  void fetch_mergingTurnedOff_sendsEachQueryAsWritten() throws IOException {
    try (FakeServer server = engine(MergedFetchTest::samples)) {
      assertAnswered(source(server).withQueryMerging(false).fetch(QUERIES), QUERIES);

      assertThat(server.requests())
          .extracting(request -> Query.of(request.query()))
          .containsExactlyInAnyOrderElementsOf(QUERIES);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"empty", "the same sample", "404"})
  void fetch_mockThatKnowsOnlyTheWrittenQueries_getsThem(String otherwise) throws IOException {
    byte[] unknown =
        switch (otherwise) {
          case "empty" -> samples(List.of());
          case "404" -> FakeServer.reply("404 Not Found", "text/plain", "no stub");
          default -> samples(List.of("1"));
        };
    try (FakeServer server =
        FakeServer.replying(request ->
            QUERIES.contains(Query.of(request.query())) ? samples(jobs(request)) : unknown)) {
      assertAnswered(source(server).fetch(QUERIES), QUERIES);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"400", "413", "422", "500", "503", "cut", "partial", "warning"})
  void fetch_oneBadMember_affectsOnlyItself(String fault) throws IOException {
    try (FakeServer server =
        engine(jobs -> jobs.contains(BAD_JOB) ? faulty(fault, jobs) : samples(jobs))) {
      Snapshot merged = source(server).fetch(QUERIES);
      long distinct = server.requests().stream().map(Request::query).distinct().count();

      assertThat(merged.answers())
          .isEqualTo(source(server).withQueryMerging(false).fetch(QUERIES).answers());
      assertAnswered(merged, others());
      assertThat(distinct)
          .as("two probes, the whole, and five pairs of halves")
          .isBetween(12L, 13L);
    }
  }

  @Test
  void fetch_serverThatLimitsTheSizeOfResults_isAskedInPartsThatFit() throws IOException {
    try (FakeServer server =
        engine(jobs -> jobs.size() > 8 ? faulty("422", jobs) : samples(jobs))) {
      assertAnswered(source(server).fetch(QUERIES), QUERIES);
      assertThat(server.requests())
          .as("the probe, the whole, its halves, one member, and the quarters")
          .hasSize(1 + 1 + 2 + 1 + 4);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"400", "422", "warning"})
  void fetch_bothHalvesFailLikeTheWhole_stopsSplitting(String fault) throws IOException {
    try (FakeServer server = engine(jobs -> faulty(fault, jobs))) {
      Snapshot merged = source(server).withMaxInFlight(1).fetch(QUERIES);

      assertThat(server.requests())
          .as("the probe, the whole, its halves, the quarters of the first, and each member")
          .hasSizeLessThanOrEqualTo(1 + 1 + 2 + 2 + QUERIES.size());
      assertThat(merged.answers())
          .isEqualTo(source(server).withQueryMerging(false).fetch(QUERIES).answers());
    }
  }

  @ParameterizedTest
  @CsvSource({"422, 30m, 6", "422, 1d, 6", "503, 30m, 1", "503, 1d, 1"})
  void fetch_expensiveQueriesThatAreRefused_areNotSentAlone(String status, String range, int max)
      throws IOException {
    List<Query> queries =
        QUERIES.stream().map(one -> Query.of("increase(%s[%s])".formatted(one, range))).toList();
    try (FakeServer server = engine(jobs -> faulty(status, jobs))) {
      Snapshot refused = source(server).withMaxInFlight(1).fetch(queries);

      assertThat(refused.answers().values()).allMatch(Answer.Failed.class::isInstance);
      assertThat(server.requests().stream().map(Request::query).distinct())
          .filteredOn(query -> query.contains("increase"))
          .hasSizeBetween(1, max);
    }
  }

  @Test
  void fetch_badMemberInEachHalf_affectsOnlyThese() throws IOException {
    try (FakeServer server =
        engine(jobs ->
            jobs.contains("10") || jobs.contains("41") ? faulty("422", jobs) : samples(jobs))) {
      assertAnswered(source(server).fetch(QUERIES), QUERIES.subList(1, QUERIES.size() - 1));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Orders Invoices", "Orders invoices", "Orders orders"})
  void fetch_serverThatAnswersInLowerCase_givesEachMemberItsSamples(String names)
      throws IOException {
    List<Query> queries =
        Stream.of(names.split(" ", -1)).map(job -> Query.of("load{app=\"" + job + "\"}")).toList();
    Engine ignoringCase =
        jobs ->
            FakeServer.json(
                FakeServer.vector(
                    jobs.stream()
                        .map(job -> job.toLowerCase(Locale.ROOT))
                        .distinct()
                        .map("{\"metric\":{\"app\":\"%s\"},\"value\":[1,\"5\"]}"::formatted)
                        .collect(Collectors.joining(","))));
    try (FakeServer server = engine(ignoringCase)) {
      assertThat(source(server).fetch(queries).answers().values())
          .hasSize(2)
          .allSatisfy(answer -> assertThat(((Answer.Samples) answer).samples()).hasSize(1));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"401", "429", "503"})
  void fetch_serverThatHasStoppedAnswering_isNotAskedInHalves(String status) throws IOException {
    AtomicBoolean isDown = new AtomicBoolean();
    try (FakeServer server =
        FakeServer.replying(request ->
            isDown.get() ? faulty(status, List.of()) : reply(request, MergedFetchTest::samples))) {
      PrometheusSource source = source(server);
      assertAnswered(source.fetch(QUERIES), QUERIES);
      isDown.set(true);

      assertThat(source.fetch(QUERIES).answers().values())
          .allSatisfy(answer -> assertThat(((Answer.Failed) answer).cause()).contains(status));
      assertThat(server.requests().stream().map(Request::query).distinct()).hasSizeLessThan(4);
    }
  }

  @Test
  void fetch_mergedQueryThatTimesOut_isNeitherRepeatedNorSplit() throws IOException {
    AtomicLong nanos = new AtomicLong();
    try (FakeServer server =
        engine(jobs -> {
          nanos.addAndGet(Duration.ofMinutes(6).toNanos());
          return faulty("503", jobs);
        })) {
      PrometheusSource source =
          source(server).withRetries(new RetryPolicy(nanos::get, () -> 0, pause -> {}));

      assertThat(source.fetch(QUERIES).answers().values())
          .hasOnlyElementsOfType(Answer.Failed.class);
      assertThat(server.requests()).as("the probe and the whole").hasSize(2);
    }
  }

  @Test
  void fetchEach_clustersWithAndWithoutData_areJudgedSeparately() throws IOException {
    try (FakeServer server =
        FakeServer.writing((request, out) ->
            out.write(
                reply(
                    request,
                    jobs ->
                        samples(jobs.stream().filter(job -> !job.equals(BAD_JOB)).toList()))))) {
      List<Snapshot> snapshots = source(server).fetchEach(List.of(others(), List.of(BAD)));

      assertThat(snapshots.get(0).answers().keySet()).containsExactlyElementsOf(others());
      assertAnswered(snapshots.get(0), others());
      assertThat(snapshots.get(1).answers().keySet()).containsExactly(BAD);
      assertThat(snapshots.get(1).isEmpty()).isTrue();
      assertThat(server.requests()).hasSize(2);
    }
  }

  private static List<Query> others() {
    return QUERIES.stream().filter(query -> !query.equals(BAD)).toList();
  }

  private static void assertAnswered(Snapshot snapshot, List<Query> queries) {
    for (Query query : queries) {
      assertThat(snapshot.answer(query))
          .as(query.text())
          .isInstanceOfSatisfying(
              Answer.Samples.class,
              answer -> {
                assertThat(answer.warnings()).isEmpty();
                assertThat(answer.samples())
                    .extracting(sample -> "load{app=\"%.0f\"}".formatted(sample.value()))
                    .containsExactly(query.text());
              });
    }
  }

  private static PrometheusSource source(FakeServer server) {
    return FakeServer.source(server.base())
        .withDeadline(Duration.ofMinutes(10))
        .withRetries(new RetryPolicy(System::nanoTime, () -> 0, pause -> {}));
  }

  private static FakeServer engine(Engine engine) throws IOException {
    return FakeServer.replying(request -> reply(request, engine));
  }

  private static byte[] reply(Request request, Engine engine) throws InterruptedException {
    if (request.query().contains("load{")) {
      return engine.reply(jobs(request));
    }
    return FakeServer.json(
        FakeServer.vector("{\"metric\":{\"panopticon\":\"merges\"},\"value\":[1,\"1\"]}"));
  }

  private static List<String> jobs(Request request) {
    return List.of(request.query().replaceAll(".*\"(.*)\".*", "$1").split("\\|"));
  }

  private static byte[] samples(List<String> jobs) {
    return FakeServer.json(vector(jobs));
  }

  private static String vector(List<String> jobs) {
    return FakeServer.vector(
        jobs.stream()
            .map("{\"metric\":{\"app\":\"%1$s\"},\"value\":[1,\"%1$s\"]}"::formatted)
            .collect(Collectors.joining(",")));
  }

  private static byte[] faulty(String fault, List<String> jobs) {
    return switch (fault) {
      case "cut" -> FakeServer.json(vector(jobs).substring(0, 70));
      case "partial" -> warned(jobs.subList(0, 1), "results truncated due to limit");
      case "warning" -> warned(jobs, "PromQL warning: bucket label le is missing");
      default ->
          FakeServer.reply(
              fault + " Error",
              "application/json",
              "{\"status\":\"error\",\"errorType\":\"execution\",\"error\":\"too many samples\"}");
    };
  }

  private static byte[] warned(List<String> jobs, String warning) {
    return FakeServer.json("{\"warnings\":[\"" + warning + "\"]," + vector(jobs).substring(1));
  }
}
