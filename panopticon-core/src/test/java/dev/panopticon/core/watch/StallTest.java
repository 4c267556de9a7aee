package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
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

/** A service answers 100 requests a minute. Their duration changes at minute 0. */
class StallTest {
  private static final Cluster SHOP =
      Given.cluster(
          Component.builder("web")
              .check(
                  RequestCheck.builder("latency", Voters.wholeCluster())
                      .counter("served_total")
                      .secondsCounter("spent_total")
                      .window(Duration.ofMinutes(1))
                      .otherwise(Rating.WARNING)
                      .criticalFrom(10)
                      .latency(1)
                      .build()));

  @ParameterizedTest(name = "from {0} s to {1} s")
  @CsvSource({"0.1, 30, CRITICAL", "0.1, 3, WARNING", "30, 30, WARNING"})
  void onlyASuddenStall_pagesAsAnOutage(double before, double after, Rating expected) {
    StatusTracker tracker = StatusTracker.create();
    List<IncidentEvent> events = new ArrayList<>();
    for (int minute = -10; minute < 15; minute++) {
      events.addAll(
          tracker.track(SHOP, snapshot(minute, before, after)).orElseThrow().incidentEvents());
    }

    assertThat(events).extracting(IncidentEvent::kind).containsExactly(IncidentEvent.Kind.OPENED);
    assertThat(events.get(0).alerts().get(0).severity()).isEqualTo(expected);
  }

  @ParameterizedTest(name = "from {0} s to {1} s, {2} minutes ago")
  @CsvSource({
    "0.1, 30, 3, CRITICAL",
    "0.1, 30, 40, CRITICAL",
    "0.1, 3, 12, WARNING",
    "30, 30, 12, WARNING"
  })
  void lookBack_ratesAStallAsAWatchDoes(double before, double after, int now, Rating expected) {
    ClusterStatus present = SHOP.evaluate(snapshot(now, before, after));
    LookBack.Past past =
        (queries, from, to, step) ->
            IntStream.range(now - 60, now).mapToObj(minute -> snapshot(minute, before, after));

    for (boolean appliesHoldTimes : List.of(false, true)) {
      assertThat(LookBack.of(present, appliesHoldTimes, past, () -> false).rating())
          .isEqualTo(expected);
    }
  }

  private static Snapshot snapshot(int minute, double before, double after) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : SHOP.queries()) {
      int window = query.text().contains("[5m]") ? 5 : 1;
      double sum =
          IntStream.rangeClosed(minute - window + 1, minute)
              .mapToDouble(one -> one < 0 ? before : after)
              .sum();
      double value = 100 * (query.text().contains("spent_total") ? sum : window);
      answers.put(query, Answer.of(List.of(Sample.of(Labels.of(Map.of()), value))));
    }
    return new Snapshot(Instant.parse("2026-01-01T12:00:00Z").plusSeconds(60L * minute), answers);
  }
}
