package dev.panopticon.prometheus.access;

import static dev.panopticon.prometheus.FakeServer.json;
import static dev.panopticon.prometheus.FakeServer.number;
import static dev.panopticon.prometheus.FakeServer.reply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.FakeServer;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerClient;
import dev.panopticon.prometheus.internal.exchange.Server;
import dev.panopticon.prometheus.scrape.ScrapeJob;
import dev.panopticon.prometheus.scrape.ScrapeSource;
import dev.panopticon.prometheus.scrape.TargetGroup;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens from an OAuth 2.0 server, with simulated time. */
class OAuth2Test {
  private static final List<Query> QUERIES =
      IntStream.range(0, 8).mapToObj(i -> Query.of("m" + i)).toList();

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger issued = new AtomicInteger();
  private volatile int oldestAccepted = 1;
  private volatile FakeServer.Replies grants = request -> grant("3600");
  private FakeServer login;
  private FakeServer server;
  private Access access;

  @BeforeEach
  void start() throws IOException {
    login = FakeServer.replying(request -> grants.reply(request));
    server = FakeServer.replying(this::answer);
    Map<String, String> form = Map.of("grant_type", "client_credentials");
    TokenEndpoint endpoint =
        new TokenEndpoint(
            login.base().resolve("/token"), "me", Secret.of("hunter2+/"), form, Access.open());
    access = Access.builder().with(new OAuth2Tokens(endpoint, nanos::get)).build();
  }

  @AfterEach
  void stop() {
    login.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3600", "\"3600\"", "3600.0", "null"})
  void token_isSharedAndRenewedBeforeItExpires(String lifetime) {
    grants = request -> grant(lifetime);
    assertAnswered();
    pass(Duration.ofMinutes(57));
    assertAnswered();
    assertThat(issued).hasValue(1);

    pass(Duration.ofMinutes(2));
    assertAnswered();
    assertThat(issued).hasValue(2);
    assertThat(login.requests().get(0).headers())
        .contains("Authorization: Basic bWU6aHVudGVyMiUyQiUyRg==");
  }

  @Test
  void token_expired_isNeverSent() {
    grants = request -> grant("10");
    assertAnswered();
    pass(Duration.ofSeconds(10));
    oldestAccepted = 2;
    assertAnswered();

    assertThat(server.requests()).hasSize(2 * QUERIES.size());
  }

  @Test
  void token_revoked_isRenewedOnceWithinTheFetch() {
    for (int round = 1; round <= 3; round++) {
      oldestAccepted = round;
      assertAnswered();
      assertThat(issued).hasValue(round);
    }
  }

  @Test
  void token_revokedAtAnExporter_isRenewedWithinTheScrape() {
    oldestAccepted = 2;
    TargetGroup target = new TargetGroup(List.of(server.address()), Map.of());
    Query up = Query.of("up");

    Answer answer =
        ScrapeSource.of(ScrapeJob.named("web").targets(target).access(access).build())
            .withDeadline(Polling.PATIENCE)
            .fetch(List.of(up))
            .answer(up);

    assertThat(((Answer.Samples) answer).samples().get(0).value()).isEqualTo(1);
  }

  @Test
  void token_revokedAtAnAlertmanager_isRenewedWithinTheRequest() throws Exception {
    oldestAccepted = 2;
    AlertmanagerClient client =
        new AlertmanagerClient(access, Server.at(server.base()), Duration.ofMinutes(1));

    assertThat(client.send("POST", "alerts", new byte[] {'[', ']'}).status()).isEqualTo(200);
  }

  @Test
  void serverRejectsEveryToken_isReportedWithoutAFloodOfRenewals() {
    oldestAccepted = Integer.MAX_VALUE;

    assertFailed("(it rejects the credentials), not Prometheus's JSON: no Bearer (secret)");
    assertFailed("(it rejects the credentials), not Prometheus's JSON: no Bearer (secret)");
    assertThat(issued).hasValue(2);
  }

  @Test
  void endpointIsDown_theTokenServesUntilItExpires() {
    assertAnswered();
    grants = request -> reply("503 Down", "text/plain", "");
    pass(Duration.ofMinutes(59));
    assertAnswered();

    pass(Duration.ofMinutes(1));
    assertFailed("it answers HTTP 503 without an access_token: check token_url");
    assertThat(login.requests()).hasSize(3);

    grants = request -> grant("3600");
    pass(OAuth2Tokens.PAUSE_AFTER_FAILURE);
    assertAnswered();
  }

  @Test
  void endpointWantsTheCredentialsInTheForm_getsThemThereFromThenOn() {
    grants =
        request ->
            "hunter2+/".equals(request.parameters().get("client_secret"))
                ? grant("3600")
                : reply("401 No", "application/json", "{\"error\": \"invalid_client\"}");
    assertAnswered();
    pass(Duration.ofHours(1));
    assertAnswered();

    assertThat(login.requests()).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          401 | {"error": "invalid_client", "error_description": "not hunter2%2B%2F"} | it answers HTTP 401: invalid_client not (secret)
          200 | {"token": "unknown-secret"}                                           | it answers HTTP 200 without an access_token: check token_url
          200 | {"access_token": "unknown-secret                                      | it answers HTTP 200 without an access_token: check token_url
          302 | <html>                                                                | it answers HTTP 302 without an access_token: check token_url
          """)
  void endpointGivesNoToken_nothingIsSentAndNoSecretIsShown(int status, String body, String cause) {
    grants = request -> reply(status + " So", "application/json", body);

    assertFailed("no OAuth 2.0 token from " + login.address() + ": " + cause);
    assertThat(server.requests()).isEmpty();
  }

  private byte[] grant(String lifetime) {
    return json(
        "{\"token_type\": \"Bearer\", \"expires_in\": %s, \"access_token\": \"token-%d\"}"
            .formatted(lifetime, issued.incrementAndGet()));
  }

  private byte[] answer(FakeServer.Request request) {
    String prefix = "Authorization: Bearer token-";
    String header =
        request.headers().stream()
            .filter(line -> line.startsWith(prefix))
            .findFirst()
            .orElseThrow();
    int token = Integer.parseInt(header.substring(prefix.length()));
    if (token < oldestAccepted) {
      return reply("401 No", "text/plain", "no Bearer token-" + token);
    }
    return request.target().equals("/metrics")
        ? reply("200 OK", "text/plain", "m 1\n")
        : json(number("1"));
  }

  private Collection<Answer> fetch() {
    PrometheusSource source = FakeServer.source(server.base()).withDeadline(Duration.ofMinutes(1));
    return source.withAccess(access).fetch(QUERIES).answers().values();
  }

  private void assertAnswered() {
    assertThat(fetch()).hasOnlyElementsOfType(Answer.Samples.class);
  }

  private void assertFailed(String cause) {
    assertThat(fetch())
        .allSatisfy(answer -> assertThat(((Answer.Failed) answer).cause()).endsWith(cause));
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
  }
}
