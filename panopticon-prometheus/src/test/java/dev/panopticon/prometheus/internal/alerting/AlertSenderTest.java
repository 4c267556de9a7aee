package dev.panopticon.prometheus.internal.alerting;

import static dev.panopticon.prometheus.FakeServer.reply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.prometheus.FakeServer;
import dev.panopticon.prometheus.WatchedPair;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.internal.exchange.Server;
import dev.panopticon.testing.Uncaught;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertSenderTest {
  private static final byte[] TAKEN = reply("200 OK", "", "");
  private static final byte[] BUSY = reply("503 Busy", "text/plain", "not\nyet");
  private static final Duration RESEND = Duration.ofSeconds(60);

  private final WatchedPair pair = new WatchedPair();
  private final ActiveAlerts alerts = new ActiveAlerts(AlertSettings.DEFAULT);
  private final List<String> problems = new ArrayList<>();
  private volatile byte[] answer = TAKEN;
  private FakeServer server;
  private AlertSender sender;

  @BeforeEach
  void start() throws Exception {
    server = FakeServer.replying(request -> answer);
    sender = sender(server, Duration.ofSeconds(30), pair.clock());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private AlertSender sender(FakeServer to, Duration deadline, Clock clock) {
    AlertmanagerApi api = new AlertmanagerClient(Access.open(), Server.at(to.base()), deadline);
    return new AlertSender(alerts, api, clock, problems::add);
  }

  @Test
  void tell_nothingStands_stillNoticesABrokenConnection() throws Exception {
    take("healthy", "healthy");
    answer = BUSY;
    pair.pass(sender.sendIfDue());
    assertThat(sender.problem()).contains(problems.get(0));

    answer = TAKEN;
    sender.sendIfDue();
    assertThat(sender.problem()).isEmpty();
    assertThat(sender.failures()).isEqualTo(1);
    assertThat(posts()).extracting(FakeServer.Request::form).containsExactly("[]", "[]");
  }

  @Test
  void tell_outOfMemory_isAFailure_andReachesTheHandlerForUncaughtExceptions() throws Exception {
    OutOfMemoryError error = new OutOfMemoryError("made up");
    AlertmanagerApi api =
        (method, path, body) -> {
          throw error;
        };
    take("critical", "healthy");

    try (Uncaught uncaught = Uncaught.collect()) {
      new AlertSender(alerts, api, pair.clock(), problems::add).sendIfDue();

      assertThat(uncaught.received()).containsExactly(error);
    }
    assertThat(problems).containsExactly("the alerts could not be sent: " + error);
  }

  @Test
  void tell_news_isPostedAtOnceWithAnEnd() throws Exception {
    sender.sendIfDue();
    take("critical", "healthy");

    assertThat(sender.sendIfDue()).isEqualTo(RESEND);
    assertThat(posts()).hasSize(1);
    FakeServer.Request request = posts().get(0);
    assertThat(request.method() + " " + request.target()).isEqualTo("POST /api/v2/alerts");
    assertThat(request.headers())
        .contains("Content-Type: application/json", "User-Agent: panopticon");
    assertThat(request.form())
        .contains("\"startsAt\":\"2026-01-01T12:00:01Z\"", "\"endsAt\":\"2026-01-01T13:00:01Z\"");
  }

  @Test
  void tell_noNews_isSentAgainAtTheInterval() throws Exception {
    take("critical", "healthy");
    sender.sendIfDue();
    pair.pass(RESEND.minusSeconds(1));
    assertThat(sender.sendIfDue()).isEqualTo(Duration.ofSeconds(1));
    assertThat(posts()).hasSize(1);

    pair.pass(Duration.ofSeconds(1));
    assertThat(sender.sendIfDue()).isEqualTo(RESEND);
    assertThat(posts()).hasSize(2);
    assertThat(posts().get(1).form())
        .contains("\"startsAt\":\"2026-01-01T12:00:01Z\"", "\"endsAt\":\"2026-01-01T13:01:01Z\"");
  }

  @Test
  void tell_resolved_isSentForAWhile() throws Exception {
    take("critical", "healthy");
    sender.sendIfDue();
    take("healthy", "healthy");
    for (int minute = 0; minute < 20; minute++) {
      sender.sendIfDue();
      pair.pass(RESEND);
    }

    assertThat(posts().get(17).form()).isEqualTo("[]");
    assertThat(posts().subList(1, 17))
        .allSatisfy(
            request -> assertThat(request.form()).contains("\"endsAt\":\"2026-01-01T12:00:02Z\""));
  }

  @Test
  void tell_resolvedWhileItsGroupFires_isSentUntilItIsAccepted() throws Exception {
    take("critical", "healthy");
    sender.sendIfDue();
    take("warning", "healthy");
    for (byte[] next : List.of(BUSY, TAKEN, TAKEN)) {
      answer = next;
      pair.pass(sender.sendIfDue());
    }

    assertThat(posts())
        .extracting(request -> request.form().contains("\"severity\":\"critical\""))
        .containsExactly(true, true, true, false);
  }

  @Test
  void tell_failures_waitTwiceAsLongEachTimeAndNewsWaitToo() throws Exception {
    answer = BUSY;
    take("critical", "healthy");
    List<Long> waits = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      Duration wait = sender.sendIfDue();
      waits.add(wait.toSeconds());
      pair.pass(wait);
    }
    assertThat(waits).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
    assertThat(problems)
        .hasSize(8)
        .containsOnly(server.address() + " rejects the alerts, HTTP 503 (not ready): not yet");

    sender.sendIfDue();
    take("warning", "healthy");
    sender.sendIfDue();
    assertThat(posts()).hasSize(9);
  }

  @Test
  void tell_takenAfterFailures_knowsAllThatStandsAndWasResolved() throws Exception {
    answer = BUSY;
    take("critical", "healthy");
    sender.sendIfDue();
    take("healthy", "critical");
    sender.sendIfDue();
    pair.pass(Duration.ofSeconds(2));
    answer = TAKEN;

    assertThat(sender.sendIfDue()).isEqualTo(RESEND);
    String last = posts().get(posts().size() - 1).form();
    assertThat(last)
        .contains(
            "\"component\":\"application\"",
            "\"component\":\"consul\"",
            "\"endsAt\":\"2026-01-01T12:00:02Z\"");
    take("healthy", "healthy");
    sender.sendIfDue();
    assertThat(posts()).hasSize(4);
  }

  @Test
  void tell_resolvedDuringALongFailure_isSentAfterIt() throws Exception {
    take("critical", "healthy");
    sender.sendIfDue();
    answer = BUSY;
    take("healthy", "healthy");
    sender.sendIfDue();
    pair.pass(Duration.ofMinutes(40));
    take("healthy", "healthy");
    answer = TAKEN;
    sender.sendIfDue();

    assertThat(posts().get(2).form()).contains("\"endsAt\":\"2026-01-01T12:00:02Z\"");
  }

  @Test
  void tell_clockIsSetBack_isSentAgainAtOnce() throws Exception {
    take("critical", "healthy");
    sender.sendIfDue();
    pair.pass(Duration.ofHours(-1));

    assertThat(sender.sendIfDue()).isEqualTo(RESEND);
    assertThat(posts()).hasSize(2);
  }

  @Test
  void tell_noAnswer_failsAtTheDeadline() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    try (FakeServer deaf =
        FakeServer.writing((request, out) -> {
          out.write(FakeServer.raw("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n"));
          out.flush();
          never.await();
        })) {
      take("critical", "healthy");
      sender(deaf, Duration.ofMillis(300), pair.clock()).sendIfDue();

      assertThat(problems)
          .containsExactly(deaf.address() + " gave no answer within the deadline of 0.3 s");
    }
  }

  @Test
  void tell_nobodyListens_saysSo() throws Exception {
    server.close();
    take("critical", "healthy");

    assertThat(sender.sendIfDue()).isEqualTo(Duration.ofSeconds(1));
    assertThat(problems)
        .containsExactly("cannot connect to " + server.address() + ": connection refused");
  }

  @ParameterizedTest
  @CsvSource({
    "200 OK,      text/html,        <b>Log in</b>, 'answers HTTP 200, but not like an Alertmanager:"
        + " <b>Log in</b>'",
    "400 Bad,     application/json, '\"bad\"',     'rejects the alerts, HTTP 400: \"bad\"'",
    "404 Where,   text/plain,       '',            'rejects the alerts, HTTP 404 (no API at this"
        + " path)'",
    "302 Found,   text/plain,       '',            'rejects the alerts, HTTP 302'",
  })
  void tell_refused_saysWhy(String status, String type, String body, String problem)
      throws Exception {
    answer = reply(status, type, body);
    take("critical", "healthy");
    sender.sendIfDue();

    assertThat(problems).containsExactly(server.address() + " " + problem);
  }

  @Test
  void tell_redirected_saysWhereTo() throws Exception {
    answer =
        FakeServer.raw(
            "HTTP/1.1 302 Found\r\nLocation: https://u:p@sso/x?t=1\r\nContent-Length: 0\r\n"
                + "Connection: close\r\n\r\n");
    take("critical", "healthy");
    sender.sendIfDue();

    assertThat(problems)
        .containsExactly(
            server.address()
                + " answers HTTP 302 and redirects to https://sso/x: use that address instead");
  }

  @Test
  void tell_longReply_isReadToItsBeginning() throws Exception {
    answer = reply("500 Oops", "text/plain", "x".repeat(100_000));
    take("critical", "healthy");
    sender.sendIfDue();

    assertThat(problems).hasSize(1);
    assertThat(problems.get(0)).endsWith("x...").hasSizeLessThan(300);
  }

  @Test
  void tell_jsonReply_isTaken() throws Exception {
    answer = reply("202 Accepted", "application/json; charset=utf-8", "{\"status\":\"success\"}");
    take("critical", "healthy");

    assertThat(sender.sendIfDue()).isEqualTo(RESEND);
    assertThat(problems).isEmpty();
  }

  private List<FakeServer.Request> posts() {
    return server.requests().stream().filter(request -> request.method().equals("POST")).toList();
  }

  private void take(String consul, String application) {
    alerts.update(pair.round(consul, application), List.of(), pair.now());
  }
}
