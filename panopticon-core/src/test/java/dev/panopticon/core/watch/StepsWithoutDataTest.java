package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A timeline that skips steps without data is compared with one that rates each of them. */
class StepsWithoutDataTest {
  private static final Duration STEP = Duration.ofMinutes(1);

  /** A script has answers, each with its number of steps. A hole has no snapshots. */
  private static List<Snapshot> snapshots(String script) {
    List<Snapshot> snapshots = new ArrayList<>();
    long minute = 0;
    for (String part : script.split(", ", -1)) {
      String[] words = part.split(" ", -1);
      for (int i = 0; i < Integer.parseInt(words[1]); i++, minute++) {
        if (!words[0].equals("hole")) {
          Answer answer =
              words[0].equals("empty") ? Answer.noData("no series") : Given.answer(words[0]);
          snapshots.add(
              new Snapshot(
                  Given.at(60 * minute),
                  Map.of(Given.query("a", "c"), answer, Given.query("b", "c"), answer)));
        }
      }
    }
    return snapshots;
  }

  private static Cluster cluster(HoldTimes times) {
    return Given.cluster(
        Component.builder("a").check(Given.check("a", "c", times)),
        Component.builder("b").check(Given.check("b", "c", Given.times(120, 60, 0, 0))));
  }

  private static List<Round> ratedRounds(Cluster cluster, List<Snapshot> snapshots) {
    List<Round> rounds = new ArrayList<>();
    Timeline unused = skipping(cluster, snapshots, rounds);
    return rounds;
  }

  private static Timeline skipping(Cluster cluster, List<Snapshot> past, List<Round> rounds) {
    return Timeline.revising(
        cluster,
        queries -> past.stream(),
        STEP,
        round -> {
          rounds.add(round);
          return round;
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          empty 2000, healthy 5, critical 5, healthy 5      | 120   | 0     | 0     | 0
          healthy 5, empty 2000, critical 9                 | 20000 | 60    | 0     | 0
          healthy 5, empty 2000                             | 7000  | 60    | 31000 | 0
          critical 20, empty 2000, critical 5, healthy 20   | 120   | 45000 | 9000  | 0
          healthy 3, critical 9, healthy 2, empty 900       | 0     | 0     | 0     | 3600
          warning 9, empty 300, hole 50, empty 700, warning 3 | 25000 | 0   | 300   | 0
          critical 9, empty 500, failed 9, empty 500, healthy 9 | 60 | 60   | 600   | 0
          """)
  void skippedSteps_changeNothing(String script, int worse, int better, int grace, int flapping) {
    Cluster cluster = cluster(Given.times(worse, better, grace, flapping));
    List<Snapshot> past = snapshots(script);
    Map<Instant, Round> all = new HashMap<>();
    Timeline expected =
        Timeline.discovering(
            cluster, queries -> past.stream(), STEP, round -> all.put(round.status().at(), round));
    List<Round> rated = new ArrayList<>();

    Timeline timeline = skipping(cluster, past, rated);

    assertThat(all).hasSameSizeAs(past);
    assertThat(rated).hasSizeLessThan(past.size() / 4);
    assertThat(rated)
        .allSatisfy(
            round -> assertThat(round.state()).isEqualTo(all.get(round.status().at()).state()));
    assertThat(timeline.transitions()).isEqualTo(expected.transitions());
    assertThat(timeline.explain()).isEqualTo(expected.explain());
    assertThat(timeline.unseen()).isEqualTo(expected.unseen());
    for (Subject subject : List.of(Subject.cluster(), Subject.component("a"))) {
      assertThat(timeline.incidents(subject)).isEqualTo(expected.incidents(subject));
      for (Rating rating : Rating.values()) {
        assertThat(timeline.time(subject, rating)).isEqualTo(expected.time(subject, rating));
      }
    }
  }

  @Test
  void emptyWeek_isRatedAFewDozenTimes() {
    assertThat(ratedRounds(cluster(HoldTimes.none()), snapshots("empty 10080")))
        .hasSizeLessThan(50);
  }

  @Test
  void stepsOfAServerThatFails_areAllRated() {
    assertThat(ratedRounds(cluster(HoldTimes.none()), snapshots("failed 300"))).hasSize(300);
  }
}
