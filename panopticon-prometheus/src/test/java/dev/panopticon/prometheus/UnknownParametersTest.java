package dev.panopticon.prometheus;

import static dev.panopticon.prometheus.FakeServer.json;
import static dev.panopticon.prometheus.FakeServer.number;
import static dev.panopticon.prometheus.FakeServer.reply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that reject request parameters which they do not know, as Google's does. */
class UnknownParametersTest {
  private static final Query UP = Query.of("up");
  private static final String GOOGLE =
      """
      {"error": {"code": 400, "status": "INVALID_ARGUMENT", "message": \
      "Invalid JSON payload received. Unknown name \\"%s\\": Cannot bind query parameter."}}\
      """;

  private final AtomicLong later = new AtomicLong();

  @ParameterizedTest
  @ValueSource(ints = {1, 3_000})
  void fetch_serverNamesOneAtATime_isAskedWithoutThemForTenMinutes(int length) throws Exception {
    Query query = Query.of("m".repeat(length));
    try (FakeServer server = knowing(Set.of("query", "time", "timeout"))) {
      PrometheusSource source = source(server);

      assertThat(source.fetch(List.of(query)).answer(query)).isInstanceOf(Answer.Samples.class);
      assertThat(server.requests()).hasSize(4);

      source.fetch(List.of(query));
      assertThat(server.requests()).hasSize(5);

      later.addAndGet(Duration.ofMinutes(10).toNanos());
      source.fetch(List.of(query));
      assertThat(server.requests().get(5).parameters()).containsKey("partial_response");
    }
  }

  @Test
  void fetch_serverRefusesOne_stillGetsTheOthers() throws Exception {
    try (FakeServer server =
        knowing(Set.of("query", "time", "timeout", "nocache", "partial_response"))) {
      source(server).fetch(List.of(UP));

      assertThat(server.requests()).hasSize(2);
      assertThat(server.requests().get(1).parameters())
          .containsOnlyKeys("query", "time", "timeout", "nocache", "partial_response");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up                             | 400 | parse error
          up                             | 400 | unknown host in /query?nocache=1&partial_response=false
          ab{a="unknown name nocache"}   | 400 | cannot parse ab{a="unknown name nocache"}
          up                             | 422 | unknown parameter partial_response
          """)
  void fetch_otherError_leavesNothingOut(String text, int status, String error) throws Exception {
    try (FakeServer server =
        FakeServer.replying(request -> reply(status + " No", "text/plain", error))) {
      Query query = Query.of(text);

      assertThat(source(server).fetch(List.of(query)).answer(query))
          .isInstanceOf(Answer.Failed.class);
      assertThat(server.requests()).hasSize(1);
    }
  }

  private PrometheusSource source(FakeServer server) {
    return FakeServer.source(server.base())
        .withDeadline(Duration.ofMinutes(1))
        .withRetries(new RetryPolicy(() -> System.nanoTime() + later.get(), () -> 0, pause -> {}));
  }

  private static FakeServer knowing(Set<String> known) throws Exception {
    return FakeServer.replying(request ->
        request.parameters().keySet().stream()
            .filter(name -> !known.contains(name))
            .findFirst()
            .map(name -> reply("400 Bad", "application/json", GOOGLE.formatted(name)))
            .orElseGet(() -> json(number("1"))));
  }
}
