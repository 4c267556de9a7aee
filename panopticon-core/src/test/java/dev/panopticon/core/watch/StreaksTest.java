package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A check with {@code for: 1m} and no {@code recover-for}. Each letter is a round of 15 seconds.
 */
class StreaksTest {
  private static final Map<Character, String> WORDS =
      Map.of('.', "healthy", 'w', "warning", 'c', "critical", '?', "failed");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "three failures in four,   .ccc.ccc.ccc.ccc.........., .........ccccccccccccccc..",
    "two in three,             .cc.cc.cc.cc.cc.c,          ...........cccccc",
    "a pass after a timeout,   .ccc.ccc.ccc.cc?.ccc,       .........ccccccucccc",
    "every other round,        .c.c.c.c.c.c.c.c.c.c,       ....................",
    "two restarts,             .cccc.cccc..,               ............",
    "three that are far apart, .ccc....ccc....ccc.,        ...................",
    "an outage ends at once,   .cccccc..,                  .....cc..",
    "rare after an outage,     .cccccccccccccc......c....c., .....cccccccccc.............",
    "a value near its limit,   .www.www.www.www,           ................",
    "every fourth round fails, .ccc?ccc?ccc?ccc,           .....uccucccuccc"
  })
  void ratingInEffect(String name, String measured, String expected) {
    Cluster cluster =
        Given.cluster(
            Component.builder("a").check(Given.requests("a", "c", Given.times(60, 0, 0, 0))));
    assertThat(play(cluster, measured, letter -> Given.answer(WORDS.get(letter))))
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "queue_length,            .ccc.ccc.ccc, ............",
    "queue_length,            .cccccc.,     .....cc.",
    "min(probe_success),      .ccc.ccc.ccc, .........ccc",
    "probe_successes_pending, .ccc.ccc.ccc, ............"
  })
  void peaksOfAValueAreIgnored(String query, String measured, String expected) {
    Check plain = Given.check("a", "c", Given.times(60, 0, 0, 0));
    Check check = plain.toBuilder().id("c").question(Question.of(Query.of(query))).build();
    Cluster cluster = Given.cluster(Component.builder("a").check(check));
    assertThat(play(cluster, measured, letter -> Given.answer(WORDS.get(letter))))
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an outage,          .ssssss.,     .....cc.",
    "a crash loop,       .sss.sss.sss, .........ccc",
    "peaks and restarts, .ccs.ccs.ccs, ............"
  })
  void silenceAddsUpInTheCheckOfAValue(String name, String measured, String expected) {
    Check plain = Given.hosts("a", Voters.hosts(List.of("n1", "n2", "n3")));
    Check check =
        Check.builder("c", plain.question(), plain.voters(), plain.bands())
            .holdTimes(Given.times(60, 0, 0, 0))
            .build();
    Cluster cluster = Given.cluster(Component.builder("a").check(check));
    Map<Character, Map<String, Integer>> values =
        Map.of(
            '.',
            Map.of("n1", 1, "n2", 1, "n3", 1),
            'c',
            Map.of("n1", 0, "n2", 0, "n3", 1),
            's',
            Map.of("n3", 1));
    assertThat(play(cluster, measured, state -> Given.hosts(values.get(state))))
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one instance,      .111.111.111, .........ccc",
    "a rolling restart, .111.222.333, ............"
  })
  void onlyFailuresOfTheSameInstanceAddUp(String name, String down, String expected) {
    Check plain = Given.hosts("a", Voters.hosts(3));
    Check check =
        Check.builder("c", plain.question(), plain.voters(), plain.bands())
            .combine(Combination.worst())
            .symptom()
            .holdTimes(Given.times(60, 0, 0, 0))
            .build();
    Cluster cluster = Given.cluster(Component.builder("a").check(check));
    assertThat(
            play(
                cluster,
                down,
                node ->
                    Given.hosts(
                        Map.of(
                            "n1",
                            node == '1' ? 0 : 1,
                            "n2",
                            node == '2' ? 0 : 1,
                            "n3",
                            node == '3' ? 0 : 1))))
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one in three,     ..c,                     '[.]{1,30}c+'",
    "bursts,           .ccc.........,           '[.]{1,45}c+'",
    "a lucky spell,    .cc.cc.cc.cc....c........................, '[.]{1,12}c+'",
    "one in ten,       .........c,              '[.]+'",
    "separate outages, ............ccccccccc.,  '([.]+c{5,9}[.]?)+'"
  })
  void probe_isRatedByItsShareOfFailures(String name, String period, String expected) {
    Check plain = Given.check("a", "c", Given.times(60, 0, 0, 0));
    Check check =
        Check.builder("c", "min(probe_success)", plain.voters(), plain.bands())
            .holdTimes(plain.holdTimes())
            .symptom()
            .build();
    Cluster cluster = Given.cluster(Component.builder("a").check(check));

    assertThat(play(cluster, period.repeat(20), letter -> Given.answer(WORDS.get(letter))))
        .matches(expected);
  }

  /** Pauses of a round end a flaky probe after five minutes, and one of three minutes after ten. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no gap, ccc.ccc.ccc.ccc, 20",
    "a gap, ????????????ccc, 20",
    "a pass after the gap, ???????????.ccc, 20",
    "a measured pause, ............ccc, 40"
  })
  void flakyProbe_endsAfterItsMeasuredPauses(String name, String last, int rounds) {
    Check plain = Given.check("a", "c", Given.times(60, 0, 0, 0));
    Check check =
        Check.builder("c", "min(probe_success)", plain.voters(), plain.bands())
            .holdTimes(plain.holdTimes())
            .symptom()
            .build();
    String failing = ".ccc".repeat(5) + last;

    String shown =
        play(
            Given.cluster(Component.builder("a").check(check)),
            failing + ".".repeat(45),
            letter -> Given.answer(WORDS.get(letter)));

    assertThat(shown.substring(failing.length()))
        .isEqualTo("c".repeat(rounds) + ".".repeat(45 - rounds));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "only the probe fails, healthy, healthy, CRITICAL",
    "its cause is repaired, critical, healthy, HEALTHY",
    "a later outage does not end it, healthy, critical, CRITICAL"
  })
  void flakyProbe_isHeldUnlessAnotherCheckShowsTheRepair(
      String name, String store, String storeAfterwards, Rating expected) {
    Check plain = Given.check("store", "c", Given.times(60, 0, 0, 0));
    Check probe =
        Check.builder("c", "min(probe_success)", plain.voters(), plain.bands())
            .holdTimes(plain.holdTimes())
            .symptom()
            .build();
    Cluster cluster =
        Given.cluster(
            Component.builder("store").check(plain),
            Component.builder("probe").check(probe).dependsOn("store", Impact.maybe()));
    StatusTracker tracker = StatusTracker.create();
    String probes = "..c".repeat(20) + ".".repeat(10);
    Rating last = Rating.UNKNOWN;
    for (int i = 0; i < probes.length(); i++) {
      Map<Query, Answer> answers =
          Map.of(
              plain.queries().iterator().next(),
              Given.answer(i < 60 ? store : storeAfterwards),
              probe.queries().iterator().next(),
              Given.answer(WORDS.get(probes.charAt(i))));
      last =
          tracker
              .track(cluster, Given.snapshot(Given.at(15L * i), answers))
              .orElseThrow()
              .status()
              .ratingOf("probe");
    }

    assertThat(last).isEqualTo(expected);
  }

  private static String play(Cluster cluster, String rounds, Function<Character, Answer> answers) {
    StatusTracker tracker = StatusTracker.create();
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < rounds.length(); i++) {
      Snapshot snapshot =
          Given.snapshot(
              Given.at(15L * i),
              Map.of(cluster.queries().iterator().next(), answers.apply(rounds.charAt(i))));
      shown.append(
          tracker.track(cluster, snapshot).orElseThrow().status().ratingOf("a").word().charAt(0));
    }
    return shown.toString().replace('h', '.');
  }
}
