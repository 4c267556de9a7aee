package dev.panopticon.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The caller decides how long the history may take. */
class HistoryDeadlineTest {
  private static final Query UP = Query.of("up");

  @ParameterizedTest
  @CsvSource({"PT10M, , false", "PT10M, PT5M, true", "PT30S, PT5M, false"})
  void history_ofAServerThatNeedsAMinute_isOnlyReadWithinBothDeadlines(
      Duration deadline, Duration ofHistory, boolean isAnswered) throws IOException {
    AtomicLong nanos = new AtomicLong();
    // The first reply lets the minute pass, and asks for a retry.
    try (FakeServer server =
        FakeServer.replying(request ->
            nanos.getAndSet(Duration.ofMinutes(1).toNanos()) == 0
                ? FakeServer.reply("502 Bad Gateway", "text/plain", "busy")
                : FakeServer.json(
                    "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[]}}"))) {
      PrometheusSource source =
          FakeServer.source(server.base())
              .withDeadline(deadline)
              .withRetries(new RetryPolicy(nanos::get, () -> 0, pause -> {}));
      PrometheusSource limited = ofHistory == null ? source : source.withHistoryDeadline(ofHistory);

      assertThat(limited.history(Set.of(UP), Instant.EPOCH, Instant.EPOCH, Duration.ofMinutes(1)))
          .map(one -> one.answer(UP) instanceof Answer.Samples)
          .containsExactly(isAnswered);
    }
  }
}
