package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.samples.lab.EventScore.Verdict;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Scores the recorded game days as a new user would meet them: a draft at a calm moment, no edits,
 * then a watch.
 */
class RecordedDaysIT {
  /** The events that are not yet rated rightly. Remove one when it is. */
  private static final Map<String, Verdict> KNOWN_WRONG =
      Map.of(
          "forge/1.5",
          Verdict.WRONG_CAUSE,
          "forge/3.4",
          Verdict.TOO_GOOD,
          "forge/3.5",
          Verdict.WRONG_CAUSE,
          "forge/5.2",
          Verdict.SECOND_ALARM);

  private static final Duration INTERVAL = Duration.ofSeconds(EventScore.INTERVAL_SECONDS);
  private static final Map<String, List<Verdict>> VERDICTS = new TreeMap<>();

  @TempDir Path folder;

  static Stream<RecordedLane> lanes() throws IOException {
    return Stream.concat(RecordedLane.of("hotel").stream(), RecordedLane.of("forge").stream());
  }

  @AfterAll
  static void printScores() {
    VERDICTS.forEach(
        (day, all) ->
            System.out.printf(
                "%s: %d of %d right%n",
                day, Collections.frequency(all, Verdict.RIGHT), all.size()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lanes")
  void events_keepTheirVerdicts(RecordedLane lane) throws Exception {
    List<ScoredRound> rounds;
    try (ServerProcess server = serve(lane);
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(5))) {
      rounds = watch(lane, draft(lane, source), source);
    }

    assertThat(lane.events()).isNotEmpty();
    SoftAssertions softly = new SoftAssertions();
    for (RecordedLane.Event event : lane.events()) {
      String id = lane.day() + "/" + event.id();
      EventScore score = new EventScore(lane, rounds, event);
      VERDICTS.computeIfAbsent(lane.day(), day -> new ArrayList<>()).add(score.verdict());
      System.out.printf("%-10s %-13s %s%n", id, score.verdict(), event.name());
      softly
          .assertThat(score.verdict())
          .as("%s, %s:%n%s", id, event.name(), score.course())
          .isEqualTo(KNOWN_WRONG.getOrDefault(id, Verdict.RIGHT));
    }
    softly.assertAll();
  }

  private ServerProcess serve(RecordedLane lane) throws IOException, InterruptedException {
    Path prometheus = Generation.CURRENT.prometheus();
    Path data = Files.createDirectory(folder.resolve("data"));
    Process tar =
        new ProcessBuilder(
                Programs.require("tar").toString(),
                "--use-compress-program=" + Programs.require("xz", "xz-utils"),
                "-xf",
                lane.file().toString(),
                "-C",
                data.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(tar.waitFor()).as(output).isZero();
    return ServerProcess.startPrometheus(
        prometheus, "", folder, ServerProcess.freePort(), "--storage.tsdb.retention.time=100y");
  }

  /** Takes the steps of {@code panopticon init}, with the calm moment as the present. */
  private Cluster draft(RecordedLane lane, PrometheusSource source) throws Exception {
    Instant calm = Instant.ofEpochSecond(lane.calm());
    SampleSource then =
        queries -> source.range(calm, calm, INTERVAL).snapshots(queries).findFirst().orElseThrow();
    ClusterDraft first = ClusterDraft.of(lane.day(), then, Map.of());
    Cluster loaded = load(first);
    return load(first.fittedTo(loaded, then.fetch(loaded.queries())));
  }

  private Cluster load(ClusterDraft draft) throws IOException {
    return RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), draft.text()));
  }

  private static List<ScoredRound> watch(
      RecordedLane lane, Cluster cluster, PrometheusSource source) {
    StatusTracker tracker = StatusTracker.create();
    return source
        .range(Instant.ofEpochSecond(lane.calm()), Instant.ofEpochSecond(lane.end()), INTERVAL)
        .snapshots(cluster.queries())
        .map(snapshot -> ScoredRound.of(tracker.track(cluster, snapshot).orElseThrow().status()))
        .toList();
  }
}
