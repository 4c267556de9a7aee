package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Generation;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A real Prometheus that has the series of two equal servers, a and b. */
@ParameterizedClass
@EnumSource(Generation.class)
class ReplicasIT {
  private static final Query SUM = Query.of("sum by (instance) (x)");
  private static final Query PLAIN = Query.of("x");

  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** The end of a block, in the past. */
  private final Instant end = Instant.ofEpochSecond(Instant.now().getEpochSecond() / 7200 * 7200);

  @Parameter Generation generation;
  @TempDir private Path folder;

  @Test
  void snapshots_ofTwoServers_haveTheAnswersOfEach() throws Exception {
    List<String> samples = new ArrayList<>();
    for (String metric : List.of("up", "x")) {
      String sample = metric + "{instance=\"n1:1\",job=\"node\",replica=\"%s\"} 4";
      samples.addAll(stored(sample.formatted("a"), 90, 1));
      samples.addAll(stored(sample.formatted("b"), 60, 30));
    }

    try (ServerProcess server = start(samples)) {
      Snapshot one = at(server, before(80));
      assertThat(one.replicas().all()).isEmpty();
      assertThat(samples(one, SUM)).containsExactly("{instance=\"n1:1\"} 4");

      Snapshot two = at(server, before(45));
      assertThat(two.replicas()).hasToString("replica: a, b");
      assertThat(samples(two, SUM))
          .containsExactly(
              "{instance=\"n1:1\",replica=\"a\"} 4", "{instance=\"n1:1\",replica=\"b\"} 4");

      Snapshot late = at(server, before(28));
      assertThat(late.remarks())
          .containsExactly(
              "left out, because its samples are more than a minute behind: replica: b");
      assertThat(samples(late, SUM)).containsExactly("{instance=\"n1:1\",replica=\"a\"} 4");
      assertThat(samples(late, PLAIN)).hasSize(1);
    }
  }

  @Test
  void snapshots_ofAServerWithoutALabelAndOneWithIt_haveARemark() throws Exception {
    List<String> samples = new ArrayList<>();
    samples.addAll(stored("up{instance=\"n1:1\",job=\"node\"} 1", 60, 30));
    samples.addAll(stored("up{instance=\"n1:1\",job=\"node\",replica=\"b\"} 1", 90, 1));
    samples.addAll(stored("x{instance=\"n1:1\",job=\"node\",replica=\"b\"} 1", 90, 1));

    try (ServerProcess server = start(samples)) {
      assertThat(at(server, before(80)).remarks()).isEmpty();
      assertThat(at(server, before(45)).remarks())
          .singleElement()
          .asString()
          .startsWith(
              "a server without a replica label stores the same targets as another (replica: b)");
    }
  }

  private List<String> stored(String sample, int firstMinute, int lastMinute) {
    return IntStream.iterate(firstMinute, minute -> minute >= lastMinute, minute -> minute - 1)
        .mapToObj(minute -> sample + " " + before(minute).getEpochSecond())
        .toList();
  }

  private ServerProcess start(List<String> samples) throws Exception {
    Path program = generation.prometheus();
    Backfill.write(samples, folder);
    return ServerProcess.startPrometheus(program, "scrape_configs: []\n", folder);
  }

  private Instant before(int minutes) {
    return end.minus(Duration.ofMinutes(minutes));
  }

  private static Snapshot at(ServerProcess server, Instant instant) {
    try (Stream<Snapshot> snapshots =
        PrometheusSource.at(server.uri())
            .withReplicaLabels(List.of("site"))
            .range(instant, instant, MINUTE)
            .snapshots(List.of(SUM, PLAIN))) {
      return snapshots.findFirst().orElseThrow();
    }
  }

  private static List<String> samples(Snapshot snapshot, Query query) {
    return ((Answer.Samples) snapshot.answer(query))
        .samples().stream()
            .map(sample -> sample.labels() + " " + Math.round(sample.value()))
            .toList();
  }
}
