package dev.panopticon.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unrelated queries share requests, but never a failure. */
class JoinedFetchTest {
  private static final List<Query> QUERIES =
      IntStream.range(10, 34).mapToObj(i -> Query.of("load_" + i)).toList();
  private static final String BAD = "load_17";
  private static final Pattern PART =
      Pattern.compile("load_(\\d+)(?:, \"panopticon_part\", \"(\\d+)\")?");

  private final AtomicLong nanos = new AtomicLong();

  private interface Engine {
    byte[] reply(String query) throws InterruptedException;
  }

  @Test
  void fetch_smallQueries_shareRequestsInEveryRound() throws IOException {
    try (FakeServer server = engine(JoinedFetchTest::sound)) {
      PrometheusSource source = source(server);
      Snapshot first = source.fetch(QUERIES);
      Snapshot second = source.fetch(QUERIES);

      assertThat(server.requests()).as("the probe, and two in each round").hasSize(5);
      assertThat(List.of(first.answers(), second.answers())).containsOnly(alone(server));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "400",
        "403",
        "422",
        "500",
        "503",
        "cut",
        "partial",
        "warning",
        "hint",
        "no label"
      })
  void fetch_oneBadPart_affectsOnlyItself(String fault) throws IOException {
    try (FakeServer server =
        engine(query -> query.contains(BAD) ? faulty(fault, query) : sound(query))) {
      Snapshot joined = source(server).fetch(QUERIES);

      assertThat(joined.answers()).isEqualTo(alone(server));
      assertThat(joined.answer(QUERIES.get(0))).isInstanceOf(Answer.Samples.class);
    }
  }

  @Test
  void fetch_afterAFailure_pausesAndThenLeavesOutTheBadPart() throws IOException {
    try (FakeServer server =
        engine(query -> query.contains(BAD) ? faulty("422", query) : sound(query))) {
      PrometheusSource source = source(server);
      List<Integer> requests = new ArrayList<>();
      for (int round = 0; round < 3; round++) {
        int before = server.requests().size();
        source.fetch(QUERIES);
        requests.add(server.requests().size() - before);
        nanos.addAndGet(Duration.ofMinutes(3).toNanos());
      }

      assertThat(requests).endsWith(QUERIES.size(), 3);
    }
  }

  @Test
  void fetch_joinedQueryThatHangs_isAnsweredByItsParts() throws IOException {
    CountDownLatch end = new CountDownLatch(1);
    Engine hanging =
        query -> {
          if (query.contains(BAD) && !query.equals(BAD)) {
            nanos.addAndGet(Duration.ofMinutes(2).toNanos());
            end.await();
          }
          return sound(query);
        };
    try (FakeServer server = engine(hanging)) {
      Snapshot joined = source(server).fetch(QUERIES);
      end.countDown();

      assertThat(joined.answers()).isEqualTo(alone(server));
    }
  }

  @Test
  void fetch_serverThatLimitsTheRate_isNotAskedForEachPart() throws IOException {
    try (FakeServer server = engine(query -> faulty("429", query))) {
      assertThat(source(server).fetch(QUERIES).answers().values())
          .hasOnlyElementsOfType(Answer.Failed.class);
      assertThat(server.requests().stream().map(FakeServer.Request::query).distinct()).hasSize(3);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "scalar(m)",
        "m[5m]",
        "m # note",
        "rate(m[30m])",
        "m default 0",
        "{__name__=~\"m|n\"}"
      })
  void fetch_queryThatCannotBeAPart_isSentAsWritten(String text) throws IOException {
    try (FakeServer server = engine(JoinedFetchTest::sound)) {
      source(server).fetch(Stream.concat(QUERIES.stream(), Stream.of(Query.of(text))).toList());

      assertThat(server.requests())
          .map(FakeServer.Request::query)
          .contains(text)
          .doesNotContain(BAD);
    }
  }

  private Map<Query, Answer> alone(FakeServer server) {
    return source(server).withQueryMerging(false).fetch(QUERIES).answers();
  }

  private PrometheusSource source(FakeServer server) {
    return FakeServer.source(server.base())
        .withDeadline(Duration.ofMinutes(10))
        .withRetries(new RetryPolicy(nanos::get, () -> 0, pause -> {}));
  }

  private static FakeServer engine(Engine engine) throws IOException {
    byte[] merges =
        FakeServer.json(
            FakeServer.vector("{\"metric\":{\"panopticon\":\"merges\"},\"value\":[1,\"1\"]}"));
    return FakeServer.replying(
        request -> request.query().contains("load_") ? engine.reply(request.query()) : merges);
  }

  private static byte[] sound(String query) {
    return FakeServer.json(vector(query));
  }

  /** Each metric has the number in its name as its value. */
  private static String vector(String query) {
    return FakeServer.vector(
        PART.matcher(query)
            .results()
            .map(part ->
                "{\"metric\":{\"panopticon_part\":\"%s\"},\"value\":[1,\"%s\"]}"
                    .formatted(Objects.toString(part.group(2), ""), part.group(1)))
            .collect(Collectors.joining(",")));
  }

  private static byte[] faulty(String fault, String query) {
    return switch (fault) {
      case "cut" -> FakeServer.json(vector(query).substring(0, 70));
      case "no label" -> sound(BAD);
      case "partial" -> annotated("warnings", "results truncated due to limit", BAD);
      case "warning" -> annotated("warnings", "PromQL warning: bucket label le is missing", query);
      case "hint" -> annotated("infos", "PromQL info: metric might not be a counter", query);
      default ->
          FakeServer.reply(
              fault + " Error",
              "application/json",
              "{\"status\":\"error\",\"errorType\":\"execution\",\"error\":\"no\"}");
    };
  }

  private static byte[] annotated(String kind, String text, String query) {
    return FakeServer.json("{\"%s\":[\"%s\"],".formatted(kind, text) + vector(query).substring(1));
  }
}
