package dev.panopticon.core.watch;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No verdict improves without evidence, in any check. A round is written as the values of the
 * instances: 1 is healthy, 0 critical, 2 idle, a hyphen no sample, and x a failed query. The result
 * has the first letter of each rating.
 */
class SilenceTest {
  private static Check.Builder check() {
    return Check.builder("c", "a_c", Voters.hosts(2), Bands.healthy(Condition.equalTo(1)))
        .combine(Combination.worst());
  }

  private static String ratings(Check check, String rounds) {
    Cluster cluster = Given.cluster(Component.builder("a").check(check));
    StatusTracker tracker = StatusTracker.create();
    String[] values = rounds.split(" ", -1);
    return IntStream.range(0, values.length)
        .mapToObj(i -> tracker.track(cluster, snapshot(15L * i, values[i])).orElseThrow())
        .map(round -> round.status().ratingOf("a").word().substring(0, 1))
        .collect(joining(" "));
  }

  private static Snapshot snapshot(long seconds, String round) {
    Map<String, Integer> hosts = new HashMap<>();
    for (int i = 0; i < round.length(); i++) {
      if (Character.isDigit(round.charAt(i))) {
        hosts.put("n" + i, round.charAt(i) - '0');
      }
    }
    Answer answer = round.equals("x") ? Given.answer("failed") : Given.hosts(hosts);
    return Given.snapshot(Given.at(seconds), Map.of(Given.query("a", "c"), answer));
  }

  @ParameterizedTest
  @CsvSource({
    "idle after a fault, 11 01 21 21 11 21, h c c c h h",
    "the server is away in between, 01 x x 21 11, c u u c h",
    "the instance is away in between, 01 -1 21 11, c u c h",
    "a sound instance returns at night, 11 -1 21, h u h",
    "another instance is idle, 01 12 22, c h h"
  })
  void idleVote_keepsTheLastOne(String story, String rounds, String expected) {
    assertThat(ratings(check().idle(Condition.equalTo(2)).build(), rounds))
        .as(story)
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "one good scrape, 11 01 01 11 01 01, h h h h h c",
    "two good scrapes, 11 01 11 11 01 01, h h h h h c",
    "health for recover-for, 11 01 11 11 11 01 01, h h h h h h h",
    "good when the time is over, 11 01 01 01 01 11 01, h h h h h h c",
    "a rolling restart, 11 01 01 01 11 10 10 10 11, h h h h h h h h h",
    "instances that crash in turns, 11 01 11 10 11 01 11 10, h h h h h h h c"
  })
  void fault_thatComesAndGoes_takesEffect(String story, String rounds, String expected) {
    assertThat(ratings(check().holdTimes(Given.times(60, 30, 0, 0)).build(), rounds))
        .as(story)
        .isEqualTo(expected);
  }
}
