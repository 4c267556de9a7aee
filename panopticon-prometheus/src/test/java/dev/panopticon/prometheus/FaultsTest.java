package dev.panopticon.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.FaultServer.Reply;
import dev.panopticon.prometheus.FaultServer.Timing;
import dev.panopticon.prometheus.internal.query.FailoverFetch;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What goes wrong between here and a server: status, body and timing. */
@Timeout(120)
class FaultsTest {
  private static final Query QUERY = Query.of("up");
  private static final String UP =
      FakeServer.vector("{\"metric\":{\"a\":\"b\"},\"value\":[1,\"1\"]}");
  private static final Answer ONE_UP = Answer.of(new Sample(Labels.of("", "a", "b"), 1, 1_000));
  private static final RetryPolicy AT_ONCE =
      new RetryPolicy(System::nanoTime, () -> 0, pause -> {});

  /** See the file for what its columns mean. */
  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvFileSource(resources = "/faults.txt", delimiter = '|')
  void fetch_fault_isToldAndAskedAgainOnlyWhereThatHelps(
      int status, String body, Timing timing, String expected, int asked) throws Exception {
    Reply reply = new Reply(head(status, body), body(body), timing);
    boolean hangs = expected.contains("deadline");
    try (FaultServer server = new FaultServer(query -> reply)) {
      Duration deadline = hangs ? Duration.ofMillis(300) : Duration.ofSeconds(30);
      PrometheusSource source =
          FakeServer.source(server.base()).withDeadline(deadline).withRetries(AT_ONCE);
      long start = System.nanoTime();
      Answer answer = source.fetch(List.of(QUERY)).answer(QUERY);
      Duration took = Duration.ofNanos(System.nanoTime() - start);

      if (expected.equals("up")) {
        assertThat(answer).isEqualTo(ONE_UP);
      } else {
        Answer.Failed failed = (Answer.Failed) answer;
        String kind = failed.trouble().name().toLowerCase(Locale.ROOT);
        assertThat(kind + ": " + failed.cause().replace(server.address(), "SERVER"))
            .contains(expected);
      }
      assertThat(server.requestCount()).isEqualTo(asked);
      if (hangs) {
        assertThat(took).isGreaterThanOrEqualTo(deadline);
      }
    }
  }

  @Test
  void fetch_refused_isTriedThreeTimes() throws Exception {
    URI nobody;
    try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      nobody = URI.create("http://127.0.0.1:" + closed.getLocalPort());
    }
    List<Duration> pauses = new ArrayList<>();
    Answer answer =
        PrometheusSource.at(nobody)
            .withRetries(new RetryPolicy(System::nanoTime, () -> 0, pauses::add))
            .fetch(List.of(QUERY))
            .answer(QUERY);

    assertThat(answer)
        .isEqualTo(
            Answer.failed("cannot connect to " + nobody.getAuthority() + ": connection refused"));
    assertThat(pauses).containsExactly(Duration.ofMillis(100), Duration.ofMillis(200));
  }

  @Test
  void fetch_requestHangsOnce_isAskedAgainAfterItsDeadline() throws Exception {
    List<Timing> timings = new ArrayList<>(List.of(Timing.STALLED, Timing.WHOLE));
    try (FaultServer server =
        new FaultServer(query -> new Reply(head(200, "up"), body("up"), timings.remove(0)))) {
      Answer answer =
          FakeServer.source(server.base())
              .withRequestDeadline(Duration.ofSeconds(1))
              .withRetries(AT_ONCE)
              .fetch(List.of(QUERY))
              .answer(QUERY);

      assertThat(answer).isEqualTo(ONE_UP);
    }
  }

  @Test
  void fetch_requestHangsTwice_saysSo() throws Exception {
    try (FaultServer server =
        new FaultServer(query -> new Reply(head(200, "up"), body("up"), Timing.SILENT))) {
      Answer answer =
          FakeServer.source(server.base())
              .withRequestDeadline(Duration.ofMillis(200))
              .withRetries(AT_ONCE)
              .fetch(List.of(QUERY))
              .answer(QUERY);

      assertThat(answer)
          .isEqualTo(
              Answer.failed(server.address() + " gave no answer to this query within 0.2 s"));
      assertThat(server.requestCount()).isEqualTo(2);
    }
  }

  @Test
  void fetch_postIsRefused_asksInTheAddress() throws Exception {
    Query longQuery = Query.of("up or ".repeat(1_000) + "up");
    for (String refusal : List.of("405 Method Not Allowed", "501 Not Implemented")) {
      try (FakeServer server =
          FakeServer.replying(request ->
              request.method().equals("POST")
                  ? FakeServer.reply(refusal, "text/plain", "GET only")
                  : FakeServer.json(UP))) {
        Answer answer =
            FakeServer.source(server.base()).fetch(List.of(longQuery)).answer(longQuery);

        assertThat(answer).isEqualTo(ONE_UP);
        assertThat(server.requests())
            .extracting(FakeServer.Request::method)
            .containsExactly("POST", "GET");
        assertThat(server.requests().get(1).query()).isEqualTo(longQuery.text());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"SILENT", "HEADERS_ONLY", "HALF_HEADERS", "DRIP", "STALLED", "ENDLESS", "RESET"})
  void fetch_serverTakesItsTime_theDeadlineHolds(Timing timing) throws Exception {
    Duration deadline = Duration.ofMillis(500);
    String padded = UP + " ".repeat(100_000);
    try (FaultServer server =
        new FaultServer(query -> new Reply(head(200, "up"), FakeServer.raw(padded), timing))) {
      List<Query> queries = List.of(QUERY, Query.of("b"), Query.of("c"), Query.of("d"));
      PrometheusSource source = FakeServer.source(server.base()).withDeadline(deadline);
      Snapshot snapshot = source.fetch(queries);

      assertThat(snapshot.answers().values()).allMatch(FailoverFetch::isMissing).hasSize(4);
    }
  }

  private static String head(int status, String body) {
    String type =
        switch (body) {
          case "html" -> "text/html";
          case "text" -> "text/plain; charset=utf-8";
          case "untyped" -> "";
          default -> "application/json";
        };
    String encoding =
        switch (body) {
          case "gzip",
              "gzip-none",
              "gzip-cut",
              "gzip-lie",
              "gzip-html",
              "gzip-deep",
              "gzip-flipped" ->
              "gzip";
          case "br" -> "br";
          default -> "";
        };
    return "HTTP/1.1 %d Status\r\n".formatted(status)
        + (type.isEmpty() ? "" : "Content-Type: " + type + "\r\n")
        + (encoding.isEmpty() ? "" : "Content-Encoding: " + encoding + "\r\n");
  }

  private static byte[] body(String name) {
    byte[] packed = FakeServer.gzip(FakeServer.raw(UP));
    return switch (name) {
      case "up", "untyped", "gzip-lie", "br" -> FakeServer.raw(UP);
      case "gzip", "gzip-unsaid" -> packed;
      case "gzip-cut" -> Arrays.copyOf(packed, packed.length - 12);
      case "gzip-flipped" -> flipped(packed);
      case "gzip-deep" -> FakeServer.gzip(FakeServer.raw("{\"x\":" + "[".repeat(1_000_000)));
      case "gzip-html", "html" -> FakeServer.raw("<html>Log in</html>");
      case "text" -> FakeServer.raw("oops");
      case "none", "gzip-none" -> new byte[0];
      case "half" -> FakeServer.raw(UP.substring(0, UP.length() / 2));
      case "twice" -> FakeServer.raw(UP + UP);
      case "error" ->
          FakeServer.raw("{\"status\":\"error\",\"errorType\":\"odd\",\"error\":\"why\"}");
      case "string" ->
          FakeServer.raw(
              "{\"status\":\"success\",\"data\":{\"resultType\":\"string\",\"result\":[1,\"a\"]}}");
      case "matrix" ->
          FakeServer.raw(
              "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[]}}");
      default -> throw new IllegalArgumentException("no body " + name);
    };
  }

  private static byte[] flipped(byte[] packed) {
    byte[] flipped = packed.clone();
    flipped[packed.length - 6] ^= 1;
    return flipped;
  }
}
