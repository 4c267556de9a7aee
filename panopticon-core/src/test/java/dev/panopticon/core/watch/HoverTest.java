package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value that hovers around its limit. Each letter is the rating of one minute. */
class HoverTest {
  private static final Map<Character, String> WORDS =
      Map.of('h', "healthy", 'w', "warning", 'c', "critical", 'u', "unknown");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a single warning ends at once,   hwwhh,        hwwhh",
    "a second one stays for a while,  hwhwhwhhhhhh, hwhwwwwwwhhh",
    "worse ratings are not delayed,   hwhwhch,      hwhwwch",
    "a missing value crosses nothing, huhwhh,       huhwhh"
  })
  void watch_withFiveMinutes(String name, String measured, String expected) {
    Check plain = Given.check("a", "c", Given.times(0, 0, 0, 0));
    Check check =
        Check.builder("c", plain.question(), plain.voters(), plain.bands())
            .hover(Duration.ofMinutes(5))
            .build();
    Cluster cluster = Given.cluster(Component.builder("a").check(check));
    StatusTracker tracker = StatusTracker.create();
    StringBuilder shown = new StringBuilder();

    for (int minute = 0; minute < measured.length(); minute++) {
      Snapshot snapshot = Given.single(60L * minute, WORDS.get(measured.charAt(minute)));
      shown.append(
          tracker.track(cluster, snapshot).orElseThrow().status().rating().word().charAt(0));
    }

    assertThat(shown).hasToString(expected);
  }
}
