package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The votes that a warning needs also count if only a minimum of one instance is expected. */
class NeededInstancesTest {
  @ParameterizedTest
  @CsvSource({
    "1, 1 0,   WARNING",
    "2, 1 0,   CRITICAL",
    "2, 1 1,   HEALTHY",
    "2, 1 1 0, WARNING",
    "3, 1 1 0, CRITICAL",
    "2, 1,     HEALTHY",
    "2, 0,     CRITICAL"
  })
  void check_withAMinimumOfOne_needsTheStatedVotes(int needed, String values, Rating expected) {
    Cluster cluster =
        RuleFiles.parse(
            "shop.yaml",
            """
            panopticon: 1
            cluster: shop
            components:
              web:
                voters: { at-least: 1 }
                checks:
                  works: { query: works, healthy: value == 1, combine: { healthy: all, warning: %d } }
            """
                .formatted(needed),
            Map.of());
    String[] each = values.split(" ", -1);
    List<Sample> samples =
        IntStream.range(0, each.length)
            .mapToObj(
                i -> Sample.of(Labels.of("works", "instance", "n" + i), Integer.parseInt(each[i])))
            .toList();
    Snapshot snapshot = new Snapshot(Instant.EPOCH, Map.of(Query.of("works"), Answer.of(samples)));

    assertThat(cluster.evaluate(snapshot).rating()).isEqualTo(expected);
  }
}
