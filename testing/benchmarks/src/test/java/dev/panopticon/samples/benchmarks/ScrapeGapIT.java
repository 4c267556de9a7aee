package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Watches on a real Prometheus that has not scraped for a while. Second 0 is the end of the gap.
 */
class ScrapeGapIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      parameters: { short_window: %ds }
      components:
        services: { extends: classpath:spring-services.yaml }
      """;

  private final Instant end = Instant.now().minusSeconds(3600).truncatedTo(ChronoUnit.HOURS);
  private final List<String> samples = new ArrayList<>();
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"15, 600", "60, 600", "120, 600", "15, 240"})
  void gap_isAFaultOfTheSourceAlone_andRealFaultsFollow(int interval, int gap) throws Exception {
    IntPredicate scraped = second -> second < -gap || second >= 0;
    add("calm", interval, 0, scraped, second -> 0);
    add(
        "repaired",
        interval,
        interval / 3,
        scraped,
        second -> Math.max(0, Math.min(second + 1500, 300)));
    add("failing", interval, 1, scraped, second -> Math.max(0, second + 60));
    add("died", interval, 2, second -> second < -gap, second -> 0);

    Map<Integer, ClusterStatus> rounds = watch(interval, -gap - 30, 480);

    rounds.forEach(
        (second, status) -> {
          assertThat(causes(status))
              .as("%d s: %s", second, status.explain())
              .isSubsetOf(
                  second <= 0
                      ? List.of(RootCause.SOURCE)
                      : List.of(RootCause.SOURCE, "failing", "died"));
          assertThat(List.of(status.ratingOf("calm"), status.ratingOf("repaired")))
              .as("%d s: %s", second, status.explain())
              .isSubsetOf(Rating.HEALTHY, Rating.UNKNOWN);
        });
    assertThat(causes(rounds.get(0))).containsExactly(RootCause.SOURCE);
    assertThat(causes(rounds.get(240))).contains(RootCause.SOURCE, "died");
    assertThat(causes(rounds.get(2 * interval + (interval < 120 ? 60 : 180)))).contains("failing");
    assertThat(causes(rounds.get(480))).containsExactlyInAnyOrder("failing", "died");
  }

  @Test
  void removedJob_isNotLate_andANewOneHasNoGap() throws Exception {
    add("calm", 15, 0, second -> true, second -> 0);
    add("new", 15, 1, second -> second >= 0, second -> 0);
    add("removed", 15, 2, second -> second < 0, second -> 0);

    Map<Integer, ClusterStatus> rounds = watch(15, 120, 420);

    assertThat(rounds.values())
        .allSatisfy(
            status -> assertThat(causes(status)).as(status.explain()).isSubsetOf("removed"));
    assertThat(rounds.get(270).explain()).contains("the newest samples are over 4m old");
    assertThat(rounds.get(420).ratingOf("removed")).isEqualTo(Rating.CRITICAL);
  }

  private static List<String> causes(ClusterStatus status) {
    return status.rootCauses().stream().map(RootCause::id).toList();
  }

  private Map<Integer, ClusterStatus> watch(int interval, int from, int to) throws Exception {
    Path program = Programs.require("prometheus", "prometheus");
    Backfill.write(samples, folder);
    Path rules = Files.writeString(folder.resolve("site.yaml"), RULES.formatted(3 * interval));
    Map<Integer, ClusterStatus> rounds = new TreeMap<>();
    try (ServerProcess server = ServerProcess.startPrometheus(program, "", folder);
        SimulatedWatch watch =
            new SimulatedWatch(RuleFiles.load(rules), server.uri(), end.plusSeconds(from - 30L))) {
      for (int second = from; second <= to; second += 30) {
        rounds.put(second, watch.round(2));
      }
    }
    return rounds;
  }

  /** Adds two instances with ten requests a second, which are scraped half an interval apart. */
  private void add(
      String job,
      int interval,
      int offset,
      IntPredicate scraped,
      IntToDoubleFunction secondsOfOutage) {
    for (int instance = 0; instance < 2; instance++) {
      String target = "{job=\"%1$s\",instance=\"%1$s-%2$d:80\"".formatted(job, instance);
      String requests = "http_server_requests_seconds_count" + target + ",uri=\"/\",status=";
      int first = -26 * 3600 + offset + instance * interval / 2;
      // The distant past has few samples, which is quicker to write.
      int[] seconds =
          IntStream.iterate(first, at -> at < 600, at -> at + (at < -3600 ? 240 : interval))
              .filter(scraped)
              .toArray();
      add("up" + target + "}", seconds, at -> 1);
      add(
          requests + "\"200\",outcome=\"SUCCESS\"}",
          seconds,
          at -> 10 * (at - first - secondsOfOutage.applyAsDouble(at)));
      add(
          requests + "\"500\",outcome=\"SERVER_ERROR\"}",
          seconds,
          at -> 10 * secondsOfOutage.applyAsDouble(at));
    }
  }

  private void add(String series, int[] seconds, IntToDoubleFunction value) {
    for (int at : seconds) {
      samples.add(series + " " + value.applyAsDouble(at) + " " + (end.getEpochSecond() + at));
    }
  }
}
