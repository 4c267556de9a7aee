package dev.panopticon.samples.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays a real Prometheus that has no samples at first, for a night, and for over a day. */
class EmptyDaysIT {
  private static final Duration STEP = Duration.ofMinutes(1);
  private static final int MINUTES = 70 * 60;

  /** A replay of this many steps is one part, and skips nothing. */
  private static final int PART = 200;

  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      components:
        db: { jobs: db, voters: 1 }
      """;

  @Test
  void skippedTime_isRatedAsIfItWereRead(@TempDir Path folder) throws Exception {
    Instant first = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofDays(4));
    List<String> samples = new ArrayList<>();
    for (int start : List.of(1_507, 2_233, 4_100)) {
      for (int minute = start; minute < start + 30; minute++) {
        samples.add(
            "up{job=\"db\",instance=\"db:1\"} %d %d"
                .formatted(minute < start + 20 ? 1 : 0, first.getEpochSecond() + 60L * minute + 7));
      }
    }
    Backfill.write(samples, folder);
    Cluster rules = RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), RULES));

    try (ServerProcess server =
            ServerProcess.startPrometheus(Programs.require("prometheus"), "", folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Polling.PATIENCE)) {
      List<Snapshot> skipping = snapshots(source, rules, first, MINUTES).toList();
      List<Snapshot> reading =
          IntStream.range(0, MINUTES / PART)
              .mapToObj(part -> first.plus(STEP.multipliedBy((long) part * PART)))
              .flatMap(from -> snapshots(source, rules, from, PART))
              .toList();
      Timeline timeline = Timeline.of(rules, skipping.stream(), STEP);
      Timeline expected = Timeline.of(rules, reading.stream(), STEP);

      assertThat(skipping.stream().map(Snapshot::at).toList())
          .isEqualTo(reading.stream().map(Snapshot::at).toList());
      assertThat(timeline.transitions()).isEqualTo(expected.transitions());
      assertThat(timeline.explain()).isEqualTo(expected.explain());
      assertThat(timeline.time(Subject.component("db"), Rating.CRITICAL)).isPositive();
      assertThat(IntStream.of(1_000, 2_100, 3_900))
          .allSatisfy(
              step ->
                  assertThat(skipping.get(step).answers())
                      .isSameAs(skipping.get(step + 1).answers()));
    }
  }

  private static Stream<Snapshot> snapshots(
      PrometheusSource source, Cluster rules, Instant from, int steps) {
    return source
        .range(from, from.plus(STEP.multipliedBy(steps - 1L)), STEP)
        .snapshots(rules.queries());
  }
}
