package dev.panopticon.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of a source that fetches the same queries in rounds. */
class RepeatedFetchTest {
  private static final Query PRESENT = Query.of("a");

  @ParameterizedTest
  @CsvSource({"1, 1", "16, 20"})
  void past_thatHangs_blocksNoRound_andIsSentOnce(int maxInFlight, int count) throws IOException {
    CountDownLatch read = new CountDownLatch(1);
    List<Query> past =
        IntStream.range(0, count).mapToObj(i -> Query.of("b" + i + " offset 1d")).toList();
    Collection<Query> all =
        PlannedQueries.of(
            Stream.concat(Stream.of(PRESENT), past.stream()).toList(),
            query -> past.contains(query) ? Age.LATEST_IF_QUICK : Age.NOW);
    try (FakeServer server =
            FakeServer.replying(request -> {
              if (request.query().contains("offset")) {
                read.await();
              }
              return FakeServer.json(FakeServer.number("1"));
            });
        PrometheusSource source = FakeServer.source(server.base()).withMaxInFlight(maxInFlight)) {
      assertThat(source.fetch(List.of(PRESENT)).answer(PRESENT)).isInstanceOf(Answer.Samples.class);

      for (int round = 0; round < 3; round++) {
        Snapshot snapshot = source.fetch(all);
        assertThat(snapshot.answer(PRESENT)).isInstanceOf(Answer.Samples.class);
        assertThat(snapshot.answer(past.get(0)))
            .isEqualTo(Answer.failed(server.address() + " is still reading older samples"));
      }
      read.countDown();

      Polling.await()
          .until(() ->
              source.fetch(all).answers().values().stream()
                  .allMatch(Answer.Samples.class::isInstance));
      assertThat(server.requests())
          .filteredOn(one -> one.query().contains("offset"))
          .hasSize(count);
    }
  }

  @ParameterizedTest
  @CsvSource({"500, identity", "501, gzip"})
  void answer_isCompressed_unlessTheLastOneWasSmall(int samples, String encoding)
      throws IOException {
    String body =
        IntStream.range(0, samples)
            .mapToObj("{\"metric\":{\"n\":\"%d\"},\"value\":[1,\"1\"]}"::formatted)
            .collect(Collectors.joining(","));
    try (FakeServer server =
            FakeServer.replying(request -> FakeServer.json(FakeServer.vector(body)));
        PrometheusSource source = FakeServer.source(server.base())) {
      assertThat(source.fetch(List.of(PRESENT))).isEqualTo(source.fetch(List.of(PRESENT)));
      assertThat(source.fetch(List.of(Query.of("other"))).isEmpty()).isFalse();

      assertThat(server.requests())
          .flatMap(FakeServer.Request::headers)
          .filteredOn(header -> header.startsWith("Accept-Encoding"))
          .map(header -> header.replace("Accept-Encoding: ", ""))
          .containsExactly("gzip", encoding, encoding);
    }
  }
}
