package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Some requests of a service take long, and the others 40 ms. Their share changes at minute 0. */
class HangingRequestsTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Cluster SHOP =
      Given.cluster(
          Component.builder("web")
              .check(
                  RequestCheck.builder("latency", Voters.wholeCluster())
                      .histogram("served_seconds")
                      .window(Duration.ofMinutes(1))
                      .otherwise(Rating.WARNING)
                      .outliers(0.02)
                      .criticalFrom(10)
                      .latency(1)
                      .build()));

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one in three is given up after 30 s     | 300 |   0 | 100 |   30 | CRITICAL
          one in three is given up after 10 s     | 300 |   0 | 100 |   10 | CRITICAL
          one in four is given up after a minute  | 300 |   0 |  75 |   60 | CRITICAL
          one in ten hangs                        | 300 |   0 |  30 |   30 | WARNING
          one in three is only slow               | 300 |   0 | 100 |    5 | WARNING
          four reports on a quiet service         |  12 |   0 |   4 |   30 | WARNING
          idle connections are always closed      | 300 | 100 | 100 |   60 | WARNING
          a few more idle connections are closed  | 300 |  40 | 100 |   60 | WARNING
          streams end together                    | 300 |   0 | 100 | 3600 | WARNING
          clients leave early                     | 300 |   0 | 100 |  0.5 | HEALTHY
          """)
  void shareOfSlowRequests(
      String name, int requests, int slowBefore, int slowAfter, double seconds, Rating expected) {
    StatusTracker tracker = StatusTracker.create();
    List<Rating> ratings = new ArrayList<>();
    for (int minute = -10; minute < 15; minute++) {
      Map<Query, Answer> answers = new HashMap<>();
      for (Query query : SHOP.queries()) {
        String text = query.text();
        int window = text.contains("[5m]") ? 5 : 1;
        int slow =
            IntStream.rangeClosed(minute - window + 1, minute)
                .map(one -> one < 0 ? slowBefore : slowAfter)
                .sum();
        int others = window * requests - slow;
        double value =
            text.contains("_bucket")
                ? others + (seconds <= 1 ? slow : 0)
                : text.contains("_sum") ? 0.04 * others + seconds * slow : others + slow;
        answers.put(query, Answer.of(List.of(Sample.of(Labels.of(Map.of()), value))));
      }
      Snapshot snapshot = new Snapshot(START.plusSeconds(60L * minute), answers);
      ratings.add(tracker.track(SHOP, snapshot).orElseThrow().status().rating());
    }

    assertThat(ratings).isSorted().endsWith(expected);
  }
}
