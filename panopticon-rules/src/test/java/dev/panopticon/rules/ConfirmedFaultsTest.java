package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which faults skip their hold time because they explain a symptom. */
class ConfirmedFaultsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      voters: 1
      components:
        web: { stack: a, checks: { it: { query: web, healthy: value == 1, symptom: true } } }
        db: { stack: a, checks: { it: { query: db, healthy: value == 1, for: 1m } } }
        cache: { stack: a, checks: { it: { query: cache, healthy: value == 1, for: 1m } } }
      """;

  /** Each word is a round, with the values of web, db and cache. */
  @ParameterizedTest
  @CsvSource({
    "111 011 010, CRITICAL",
    "111 000, CRITICAL",
    "111 001 000, HEALTHY",
    "111 001 000 000 000, CRITICAL"
  })
  void guessedCause_waits_ifTheSymptomAlreadyHasOne(String rounds, Rating ofCache) {
    Cluster cluster = RuleFiles.parse("site.yaml", RULES, Map.of());
    StatusTracker tracker = StatusTracker.create();
    List<Rating> ratings = new ArrayList<>();

    for (String values : rounds.split(" ", -1)) {
      String samples =
          "web@ %s\ndb@ %s\ncache@ %s"
              .formatted(values.charAt(0), values.charAt(1), values.charAt(2))
              .replace("@", "{instance=\"a\"}");
      Snapshot snapshot =
          RecordedSamples.of(SampleText.parse(samples), Instant.ofEpochSecond(30L * ratings.size()))
              .fetch(cluster.queries());
      ratings.add(tracker.track(cluster, snapshot).orElseThrow().status().ratingOf("cache"));
    }

    assertThat(ratings).endsWith(ofCache);
  }
}
