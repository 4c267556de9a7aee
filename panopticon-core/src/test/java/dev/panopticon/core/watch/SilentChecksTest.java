package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A server whose check {@code memory} has no samples while it is down. Each letter is a round of 15
 * seconds: the server is down (d), only that check is silent (s), or it fails (f).
 */
class SilentChecksTest {
  private static final Bands ONE = Bands.healthy(Condition.equalTo(1));

  @ParameterizedTest(name = "{0}")
  @CsvSource({"it ends with the outage, ...., false", "it goes on after the outage, sss., true"})
  void silenceInAFlakyOutage_doesNotOutlastIt(String name, String minute, boolean becomesCritical) {
    HoldTimes hold = Given.times(120, 0, 0, 0);
    Predicate<Round> isCritical = round -> round.status().rating() == Rating.CRITICAL;
    String outage = ".ddd".repeat(12) + ".".repeat(9);
    String withoutOutage = play(hold, "." + minute.repeat(6), isCritical).substring(1);

    String critical = play(hold, outage + minute.repeat(6), isCritical);

    assertThat(critical.substring(0, outage.length())).contains("c");
    assertThat(critical.substring(outage.length())).isEqualTo(withoutOutage);
    assertThat(critical.endsWith("c")).isEqualTo(becomesCritical);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a missed scrape,    .d......, ........",
    "the next outage,    .ddddddd, .....ccc",
    "the check fails,    .fffffff, .ccccccc",
    "it alone is silent, .sssssss, .ccccccc"
  })
  void ratingThatIsLeftFromAnOutage_pagesOnlyForAFault(String name, String after, String expected) {
    String outage = "." + "d".repeat(20) + ".".repeat(10);

    String paged =
        play(
            Given.times(120, 600, 0, 0),
            outage + after,
            round ->
                round.state().incidents().stream()
                    .map(Incident::severity)
                    .anyMatch(Rating.CRITICAL::equals));

    assertThat(paged.substring(outage.length())).isEqualTo(expected);
  }

  private static String play(HoldTimes ofMemory, String letters, Predicate<Round> isCritical) {
    Voters server = Voters.hosts(List.of("n1"));
    Cluster cluster =
        Given.cluster(
            Component.builder("db")
                .check(
                    Check.builder("up", "up", server, ONE)
                        .holdTimes(Given.times(60, 0, 0, 0))
                        .build())
                .check(Check.builder("memory", "memory", server, ONE).holdTimes(ofMemory).build()));
    StatusTracker tracker = StatusTracker.create();
    StringBuilder shown = new StringBuilder();
    for (int i = 0; i < letters.length(); i++) {
      char letter = letters.charAt(i);
      Map<Query, Answer> answers =
          Map.of(
              Query.of("up"),
              Given.hosts(Map.of("n1", letter == 'd' ? 0 : 1)),
              Query.of("memory"),
              Given.hosts(
                  letter == 'd' || letter == 's' ? Map.of() : Map.of("n1", letter == 'f' ? 0 : 1)));
      Round round =
          tracker.track(cluster, Given.snapshot(Given.at(15L * i), answers)).orElseThrow();
      shown.append(isCritical.test(round) ? 'c' : '.');
    }
    return shown.toString();
  }
}
