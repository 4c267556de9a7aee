package dev.panopticon.prometheus;

import static dev.panopticon.prometheus.FakeServer.json;
import static dev.panopticon.prometheus.FakeServer.number;
import static dev.panopticon.prometheus.FakeServer.reply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several equal servers, and what is learnt of each. */
@Timeout(120)
class ServersTest {
  private static final Instant NOW = Instant.parse("2026-11-23T04:59:54.315Z");
  private static final List<Query> QUERIES = List.of(Query.of("a"), Query.of("b"), Query.of("c"));

  /** So that breakers open and close when a test says so. */
  private final AtomicLong later = new AtomicLong();

  private final RetryPolicy retries =
      new RetryPolicy(() -> System.nanoTime() + later.get(), () -> 0, pause -> {});

  @Test
  void fetch_firstWorks_othersAreNotAsked() throws Exception {
    try (FakeServer one = giving("1");
        FakeServer two = giving("2")) {
      Snapshot snapshot = source(one, two).fetch(QUERIES);

      assertThat(snapshot.answers().values()).containsOnly(value(1));
      assertThat(snapshot.remarks()).isEmpty();
      assertThat(two.requests()).isEmpty();
    }
  }

  /** An age of -1 means that the server has no samples. */
  @ParameterizedTest
  @CsvSource({"120, 5, 2", "-1, 5, 2", "60, 5, 1", "120, 90, 1", "120, -1, 1", "-1, -1, 1"})
  void fetch_samplesOfSomeAge_comeFromTheFirstServerWithNewOnes(int first, int second, int used)
      throws Exception {
    try (FakeServer one = giving("1").withSampleAge(first);
        FakeServer two = giving("2").withSampleAge(second)) {
      Snapshot snapshot = source(one, two).fetch(QUERIES);

      assertThat(snapshot.answers().values()).containsOnly(value(used));
      if (used == 1) {
        assertThat(snapshot.remarks()).isEmpty();
        assertThat(two.requests()).isEmpty();
      } else {
        assertThat(snapshot.remarks())
            .containsExactly(
                "the answers come from %s: %s has no samples from the last minute"
                    .formatted(two.address(), one.address()));
      }
    }
  }

  @Test
  void fetch_oneHasOldSamplesAndTheOtherLacksAnAnswer_newSamplesCountInEitherOrder()
      throws Exception {
    try (FakeServer old = giving("1").withSampleAge(120);
        FakeServer current = failingFor("c", "2")) {
      for (PrometheusSource source : List.of(source(old, current), source(current, old))) {
        Snapshot snapshot = source.fetch(QUERIES);

        assertThat(snapshot.answer(Query.of("a"))).isEqualTo(value(2));
        assertThat(snapshot.answer(Query.of("c"))).isInstanceOf(Answer.Failed.class);
      }
    }
  }

  @Test
  void fetch_firstHasOldSamplesAndSecondIsDown_firstCounts() throws Exception {
    try (FakeServer one = giving("1").withSampleAge(120);
        FakeServer two = failingFor("a,b,c", "2")) {
      assertThat(source(one, two).fetch(QUERIES).answers().values()).containsOnly(value(1));
    }
  }

  @Test
  void fetch_firstStopsStoringAndResumes_isProbedOnlyWhenItsKnownSamplesAreOld() throws Exception {
    try (FakeServer one = FakeServer.replying(request -> json(number(request.time(), "1")));
        FakeServer two = FakeServer.replying(request -> json(number(request.time(), "2")))) {
      PrometheusSource source = source(one, two);
      assertThat(List.of(valueAt(source, 0), valueAt(source, 30), valueAt(source, 59)))
          .containsOnly(1.0);
      assertThat(one.freshnessProbes()).isEqualTo(1);
      assertThat(two.freshnessProbes()).isZero();

      one.withSampleAge(61);
      assertThat(valueAt(source, 61)).isEqualTo(2);
      one.withSampleAge(0);
      assertThat(valueAt(source, 62)).isEqualTo(1);
    }
  }

  @Test
  void fetch_onlyServer_isNotAskedForItsNewestSample() throws Exception {
    try (FakeServer one = giving("1").withSampleAge(120)) {
      assertThat(source(one).fetch(QUERIES).answers().values()).containsOnly(value(1));
      assertThat(one.freshnessProbes()).isZero();
    }
  }

  private static double valueAt(PrometheusSource source, int seconds) {
    Clock clock = Clock.fixed(NOW.plusSeconds(seconds), ZoneOffset.UTC);
    Answer answer = source.withClock(clock).fetch(QUERIES).answer(Query.of("a"));
    return ((Answer.Samples) answer).samples().get(0).value();
  }

  @Test
  void fetch_firstIsDown_secondAnswersAndARemarkSaysWhy() throws Exception {
    try (FakeServer one = FakeServer.replying(request -> reply("502 Oops", "text/plain", "x"));
        FakeServer two = giving("2")) {
      Snapshot snapshot = source(one, two).fetch(QUERIES);

      assertThat(snapshot.answers().values()).containsOnly(value(2));
      assertThat(snapshot.remarks())
          .containsExactly(
              "the answers come from %s: %s answers HTTP 502 (a proxy gets no answer), not"
                      .formatted(two.address(), one.address())
                  + " Prometheus's JSON: x");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "expanding series: proxy Series(): rpc error: code = Unavailable",
        "unavailable with Prometheus Agent",
        "cannot populate chunk 8 from block 01J: segment doesn't include enough bytes",
        "duplicate output timeseries",
      })
  void fetch_firstCannotCompute_secondAnswers(String error) throws Exception {
    try (FakeServer one = unableToCompute("b", error);
        FakeServer two = giving("2")) {
      Snapshot snapshot = source(one, two).fetch(QUERIES);

      assertThat(snapshot.answers().values()).containsOnly(value(2));
      assertThat(snapshot.remarks())
          .containsExactly(
              "the answers come from %s: %s answers HTTP 422 execution: %s"
                  .formatted(two.address(), one.address(), error));
    }
  }

  @Test
  void fetch_noServerCanCompute_theQueryIsRejectedAndNoServerIsBlamed() throws Exception {
    try (FakeServer one = unableToCompute("b", "many-to-many");
        FakeServer two = unableToCompute("b", "many-to-many")) {
      Snapshot snapshot = source(one, two).fetch(QUERIES);

      assertThat(snapshot.answers().values())
          .containsExactly(
              value(1),
              Answer.rejected(one.address() + " answers HTTP 422 execution: many-to-many"),
              value(1));
      assertThat(snapshot.remarks()).isEmpty();
    }
  }

  @Test
  void fetch_firstCannotComputeAndSecondIsDown_theQueryIsNotBlamed() throws Exception {
    try (FakeServer one = unableToCompute("b", "odd");
        FakeServer two = failingFor("a,b,c", "2")) {
      PrometheusSource source = source(one, two);
      Answer unanswered = Answer.failed(one.address() + " answers HTTP 422 execution: odd");

      assertThat(source.fetch(QUERIES).answers().values())
          .containsExactly(value(1), unanswered, value(1));
      assertThat(source.fetch(QUERIES).answers().values())
          .as("while the second is skipped")
          .containsExactly(value(1), unanswered, value(1));
    }
  }

  @Test
  void fetch_firstComputesNothingAndSecondRejectsOneQuery_secondCounts() throws Exception {
    try (FakeServer one = unableToCompute("a,b,c", "odd");
        FakeServer two = unableToCompute("b", "many-to-many")) {
      assertThat(source(one, two).fetch(QUERIES).answers().values())
          .containsExactly(
              value(1),
              Answer.rejected(two.address() + " answers HTTP 422 execution: many-to-many"),
              value(1));
    }
  }

  /** As tenants of one gateway are. */
  @Test
  void fetch_serversDifferInTheirPrefixOnly_areToldApart() throws Exception {
    try (FakeServer gateway =
        FakeServer.replying(request ->
            request.path().startsWith("/one/")
                ? reply("502 Oops", "text/plain", "")
                : json(number("2")))) {
      PrometheusSource source =
          FakeServer.source(gateway.base().resolve("/one/"), gateway.base().resolve("/two"))
              .withRetries(retries);

      String one = gateway.address() + "/one";
      assertThat(source.fetch(QUERIES).remarks())
          .containsExactly(
              "the answers come from %s/two: %s answers HTTP 502 (a proxy gets no answer), not"
                      .formatted(gateway.address(), one)
                  + " Prometheus's JSON");
      assertThat(source.fetch(QUERIES).remarks())
          .containsExactly(
              "%s is skipped for now: %s answers HTTP 502 (a proxy gets no answer), not"
                      .formatted(one, one)
                  + " Prometheus's JSON");
    }
  }

  @Test
  void fetch_firstLacksOneAnswer_allComeFromTheSecond() throws Exception {
    try (FakeServer one =
            FakeServer.replying(request ->
                request.query().equals("b")
                    ? reply("500 Oops", "text/plain", "x")
                    : json(number("1")));
        FakeServer two = giving("2")) {
      assertThat(source(one, two).fetch(QUERIES).answers().values()).containsOnly(value(2));
    }
  }

  @Test
  void fetch_bothLackAnswers_theOneWithMoreCountsAlone() throws Exception {
    try (FakeServer one = failingFor("a,b", "1");
        FakeServer two = failingFor("c", "2")) {
      Snapshot snapshot = source(one, two).fetch(QUERIES);

      assertThat(snapshot.answer(Query.of("a"))).isEqualTo(value(2));
      assertThat(snapshot.answer(Query.of("b"))).isEqualTo(value(2));
      assertThat(snapshot.answer(Query.of("c"))).isInstanceOf(Answer.Failed.class);
      assertThat(snapshot.remarks()).hasSize(1).first().asString().contains(one.address());
    }
  }

  @Test
  void fetch_beyondALimitOfMimir_isNoWrongQuery() throws Exception {
    String error =
        "the total query time range exceeds the limit (query length: 360h0m0s, limit: 24h0m0s)";
    String refusal =
        "{\"status\":\"error\",\"errorType\":\"bad_data\",\"error\":\"%s\"}".formatted(error);
    try (FakeServer one =
        FakeServer.replying(request -> reply("400 Bad", "application/json", refusal))) {
      assertThat(FakeServer.source(one.base()).fetch(QUERIES).answers().values())
          .containsOnly(Answer.rejected(one.address() + " answers HTTP 400 bad_data: " + error));
    }
  }

  @Test
  void fetch_refusedQuery_isAnAnswer() throws Exception {
    String refusal = "{\"status\":\"error\",\"errorType\":\"bad_data\",\"error\":\"no\"}";
    try (FakeServer one =
            FakeServer.replying(request -> reply("400 Bad", "application/json", refusal));
        FakeServer two = giving("2")) {
      assertThat(source(one, two).fetch(QUERIES).answers().values())
          .containsOnly(Answer.wrongQuery(one.address() + " answers HTTP 400 bad_data: no"));
      assertThat(two.requests()).isEmpty();
    }
  }

  @Test
  void fetch_allAreDown_causesNameEach() throws Exception {
    try (FakeServer one = FakeServer.replying(request -> reply("401 No", "text/plain", ""));
        FakeServer two = FakeServer.replying(request -> reply("403 No", "text/plain", ""))) {
      Snapshot snapshot = source(one, two).fetch(QUERIES);

      assertThat(snapshot.answers().values())
          .containsOnly(
              Answer.failed(
                  ("%s answers HTTP 401 (it requires credentials), not Prometheus's JSON; %s"
                          + " answers HTTP 403 (access denied), not Prometheus's JSON")
                      .formatted(one.address(), two.address())));
      assertThat(snapshot.remarks()).isEmpty();
    }
  }

  @Test
  void fetch_firstHangs_secondHasTheRestOfTheTime() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    try (FakeServer one = FakeServer.writing((request, out) -> never.await());
        FakeServer two = giving("2")) {
      PrometheusSource source = source(one, two).withDeadline(Duration.ofSeconds(10));
      long start = System.nanoTime();
      Snapshot snapshot = source.fetch(QUERIES);
      Duration took = Duration.ofNanos(System.nanoTime() - start);

      assertThat(snapshot.answers().values()).containsOnly(value(2));
      assertThat(took).isGreaterThanOrEqualTo(Duration.ofSeconds(5));
      assertThat(snapshot.remarks())
          .containsExactly(
              "the answers come from %s: %s gave no answer within the deadline of 5 s"
                  .formatted(two.address(), one.address()));

      Snapshot next = source.fetch(QUERIES);
      assertThat(next.answers().values()).containsOnly(value(2));
      assertThat(next.remarks())
          .containsExactly(
              "%s is skipped for now: %s gave no answer within the deadline of 5 s"
                  .formatted(one.address(), one.address()));
      assertThat(one.requests()).hasSize(1);
    }
  }

  @Test
  void fetch_deadServerIsBack_isProbedThenAskedEverything() throws Exception {
    AtomicBoolean isBack = new AtomicBoolean();
    try (FakeServer one =
            FakeServer.replying(
                request -> isBack.get() ? json(number("1")) : reply("401 No", "text/plain", ""));
        FakeServer two = giving("2")) {
      PrometheusSource source = source(one, two);
      source.fetch(QUERIES);
      assertThat(one.requests()).hasSize(3);

      source.fetch(QUERIES);
      assertThat(one.requests()).hasSize(3);

      pass(Duration.ofSeconds(16));
      assertThat(source.fetch(QUERIES).answers().values()).containsOnly(value(2));
      assertThat(one.requests()).hasSize(4);

      isBack.set(true);
      pass(Duration.ofSeconds(16));
      assertThat(source.fetch(QUERIES).answers().values()).containsOnly(value(2));
      assertThat(one.requests()).hasSize(4);

      pass(Duration.ofSeconds(16));
      Snapshot back = source.fetch(QUERIES);
      assertThat(back.answers().values()).containsOnly(value(1));
      assertThat(back.remarks()).isEmpty();
      assertThat(one.requests())
          .extracting(FakeServer.Request::query)
          .startsWith("a", "b", "c")
          .endsWith("1", "1", "a", "b", "c")
          .hasSize(8);
    }
  }

  @Test
  void fetch_onlyServerIsDead_isProbedInEveryFetch() throws Exception {
    AtomicBoolean isBack = new AtomicBoolean();
    try (FakeServer one =
        FakeServer.replying(
            request -> isBack.get() ? json(number("1")) : reply("401 No", "text/plain", ""))) {
      PrometheusSource source = source(one);
      source.fetch(QUERIES);
      Snapshot dead = source.fetch(QUERIES);

      assertThat(one.requests()).hasSize(4);
      assertThat(dead.answers().values())
          .hasSize(3)
          .containsOnly(
              Answer.failed(
                  one.address()
                      + " answers HTTP 401 (it requires credentials), not Prometheus's JSON"));

      isBack.set(true);
      assertThat(source.fetch(QUERIES).answers().values()).containsOnly(value(1));
      assertThat(one.requests()).hasSize(8);
    }
  }

  @Test
  void fetch_serverIsAMinuteAhead_asksAgainForItsTime() throws Exception {
    try (FakeServer server = FakeServer.replying(request -> dated(request, NOW.plusSeconds(60)))) {
      PrometheusSource source = source(server).withClock(Clock.fixed(NOW, ZoneOffset.UTC));
      Snapshot snapshot = source.fetch(List.of(Query.of("a")));

      assertThat(snapshot.at()).isBetween(NOW.plusSeconds(59), NOW.plusMillis(60_700));
      assertThat(server.requests())
          .extracting(request -> request.parameters().get("time"))
          .containsExactly(
              "1795409994.315", "%.3f".formatted(snapshot.at().toEpochMilli() / 1000.0));
      assertThat(snapshot.remarks())
          .containsExactly(
              "the clock of %s is 60.185 s ahead of this machine's: its time is used"
                  .formatted(server.address()));

      assertThat(source.fetch(List.of(Query.of("a"))).at()).isEqualTo(snapshot.at());
      assertThat(server.requests()).hasSize(3);
    }
  }

  @Test
  void fetch_serverIsFourSecondsBehind_isAskedForItsTimeFromThenOn() throws Exception {
    try (FakeServer server = FakeServer.replying(request -> dated(request, NOW.minusSeconds(4)))) {
      PrometheusSource source = source(server).withClock(Clock.fixed(NOW, ZoneOffset.UTC));

      assertThat(source.fetch(List.of(Query.of("a"))).at()).isEqualTo(NOW);
      Snapshot next = source.fetch(List.of(Query.of("a")));
      assertThat(next.at()).isEqualTo(NOW.minusMillis(3_815));
      assertThat(next.remarks()).isEmpty();
      assertThat(server.requests()).hasSize(2);
    }
  }

  @Test
  void at_sameServerTwice_isRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PrometheusSource.at(URI.create("http://a:1"), URI.create("http://a:1/")))
        .withMessage("the servers must differ, were http://a:1, http://a:1");
  }

  @Test
  void toString_severalServers_namesAll() {
    assertThat(PrometheusSource.at(URI.create("http://a:1"), URI.create("http://b:1/p/")))
        .hasToString("Prometheus at http://a:1, http://b:1/p");
  }

  /** For example because there is no thread to spare. */
  @Test
  void fetch_machineFailsWhileAServerIsTried_isToldAndTheServerTriedAgain() throws Exception {
    AtomicBoolean isUp = new AtomicBoolean();
    AtomicInteger readsUntilFailure = new AtomicInteger();
    InstantSource clock =
        () -> {
          if (readsUntilFailure.decrementAndGet() == 0) {
            throw new InternalError("no thread");
          }
          return NOW;
        };
    try (FakeServer one =
            FakeServer.replying(request ->
                isUp.get()
                    ? json(number(request.time(), "1"))
                    : reply("401 No", "text/plain", ""));
        FakeServer two = giving("2")) {
      PrometheusSource source = source(one, two).withClock(clock.withZone(ZoneOffset.UTC));
      source.fetch(QUERIES);
      pass(Duration.ofSeconds(15));
      readsUntilFailure.set(1);
      assertThat(source.fetch(QUERIES).answers().values())
          .containsOnly(
              Answer.failed(
                  "cannot send a request to %s: java.lang.InternalError: no thread"
                      .formatted(one.address())));

      isUp.set(true);
      assertThat(source.fetch(QUERIES).answers().values())
          .containsOnly(Answer.of(new Sample(Labels.none(), 1, NOW.toEpochMilli())));
    }
  }

  @ParameterizedTest
  @CsvSource({"429, 60, 60", "503, 45, 45", "429, 86400, 120"})
  void fetch_afterRetryAfter_sendsNothingForALimitedTime(int status, int wanted, int seconds)
      throws Exception {
    AtomicBoolean isBusy = new AtomicBoolean(true);
    try (FakeServer one =
        FakeServer.replying(request -> isBusy.get() ? busy(status, wanted) : json(number("1")))) {
      PrometheusSource source =
          source(one).withRetries(new RetryPolicy(later::get, () -> 0, pause -> {}));
      assertThat(source.fetch(QUERIES).answers().values()).doesNotContain(value(1));
      int sent = one.requests().size();
      isBusy.set(false);

      pass(Duration.ofSeconds(seconds - 1));
      assertThat(source.fetch(QUERIES).answers().values())
          .hasSize(3)
          .allSatisfy(answer ->
              assertThat(((Answer.Failed) answer).cause())
                  .contains("HTTP " + status, "Retry-After"));
      assertThat(one.requests()).hasSize(sent);
      assertThat(source.withHeader("X-Scope-OrgID", "other").fetch(QUERIES).answers().values())
          .containsOnly(value(1));

      pass(Duration.ofSeconds(1));
      assertThat(source.fetch(QUERIES).answers().values()).containsOnly(value(1));
    }
  }

  @Test
  void fetch_firstAsksForAPause_secondAnswersMeanwhile() throws Exception {
    try (FakeServer one = FakeServer.replying(request -> busy(429, 120));
        FakeServer two = giving("2")) {
      PrometheusSource source = source(one, two);
      assertThat(source.fetch(QUERIES).answers().values()).containsOnly(value(2));
      int sent = one.requests().size();

      pass(Duration.ofSeconds(20));
      assertThat(source.fetch(QUERIES).answers().values()).containsOnly(value(2));
      assertThat(one.requests()).hasSize(sent);
    }
  }

  @Test
  void fetch_retryAfterForOneQueryOrARange_othersAreStillAsked() throws Exception {
    try (FakeServer one =
        FakeServer.replying(
            request -> request.query().equals("c") ? busy(429, 120) : json(number("1")))) {
      PrometheusSource source = source(one);
      for (int poll = 0; poll < 2; poll++) {
        assertThat(source.fetch(QUERIES).answer(Query.of("a"))).isEqualTo(value(1));
        assertThat(source.range(NOW, NOW, Duration.ofMinutes(1)).snapshots(List.of(Query.of("c"))))
            .hasSize(1);
      }
    }
  }

  private static byte[] busy(int status, int seconds) {
    return reply(status + " Busy\r\nRetry-After: " + seconds, "text/plain", "");
  }

  private void pass(Duration time) {
    later.addAndGet(time.toNanos());
  }

  private PrometheusSource source(FakeServer first, FakeServer... others) {
    URI[] more = List.of(others).stream().map(FakeServer::base).toArray(URI[]::new);
    return FakeServer.source(first.base(), more).withRetries(retries).withMaxInFlight(1);
  }

  private static FakeServer giving(String value) throws Exception {
    return FakeServer.replying(request -> json(number(value)));
  }

  private static FakeServer unableToCompute(String queries, String error) throws Exception {
    String refusal =
        "{\"status\":\"error\",\"errorType\":\"execution\",\"error\":\"" + error + "\"}";
    return FakeServer.replying(request ->
        queries.contains(request.query())
            ? reply("422 No", "application/json", refusal)
            : json(number("1")));
  }

  private static FakeServer failingFor(String queries, String value) throws Exception {
    return FakeServer.replying(request ->
        queries.contains(request.query())
            ? reply("401 No", "text/plain", "")
            : json(number(value)));
  }

  private static byte[] dated(FakeServer.Request request, Instant date) {
    String text = DateTimeFormatter.RFC_1123_DATE_TIME.format(date.atZone(ZoneOffset.UTC));
    return new String(json(number(request.time(), "1")), StandardCharsets.UTF_8)
        .replace("Connection: close", "Connection: close\r\nDate: " + text)
        .getBytes(StandardCharsets.UTF_8);
  }

  private static Answer value(double value) {
    return Answer.of(new Sample(Labels.none(), value, 1_000));
  }
}
