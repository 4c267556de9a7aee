package dev.panopticon.samples.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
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
          .allSatisfy(step ->
              assertThat(skipping.get(step).answers()).isSameAs(skipping.get(step + 1).answers()));
    }
  }

  /** No target is listed at any time, so only the searches of a discovery can find this job. */
  @Test
  void jobThatPushes_isFoundInTimeWithoutTargets(@TempDir Path folder) throws Exception {
    Instant first = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofDays(1));
    List<String> samples = new ArrayList<>();
    for (int code : List.of(200, 500)) {
      for (int minute = 0; minute < 40; minute++) {
        int count = 600 * (code == 200 ? Math.min(minute, 20) : Math.max(0, minute - 20));
        samples.add(
            "http_requests_total{job=\"mail\",instance=\"mail:1\",code=\"%d\"} %d %d"
                .formatted(code, count, first.getEpochSecond() + 60L * (150 + minute)));
      }
    }
    Backfill.write(samples, folder);
    String text = RULES + "ignored-jobs: []\nwarn-unrated-jobs: failing\n";
    Cluster rules = RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), text));

    try (ServerProcess server =
            ServerProcess.startPrometheus(Programs.require("prometheus"), "", folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Polling.PATIENCE)) {
      Replay past = source.range(first, first.plus(Duration.ofHours(5)), STEP);

      assertThat(
              Timeline.revising(rules, past::snapshots, past::snapshot, STEP, round -> round)
                  .transitions())
          .anySatisfy(entry -> assertThat(entry.transition().toString()).contains("mail"));
    }
  }

  private static Stream<Snapshot> snapshots(
      PrometheusSource source, Cluster rules, Instant from, int steps) {
    return source
        .range(from, from.plus(STEP.multipliedBy(steps - 1L)), STEP)
        .snapshots(rules.queries());
  }
}
