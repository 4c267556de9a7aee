package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.HoldTimes;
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
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service answers 100 requests a minute. In some minutes, all of them fail. */
class BriefOutagesTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Cluster SHOP =
      Given.cluster(
          Component.builder("web")
              .check(
                  RequestCheck.builder("errors", Voters.wholeCluster())
                      .counter("served_total")
                      .failedCounter("failed_total")
                      .window(Duration.ofMinutes(1))
                      .failures(0.05)
                      .holdTimes(HoldTimes.of(Duration.ofMinutes(2)))
                      .build()));

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          two gaps                    | 10 20          | ''
          three gaps                  | 10 15 20       | 20 WARNING, 50 HEALTHY
          each further one            | 10 15 20 200   | 20 WARNING, 50 HEALTHY, 200 WARNING, 230 HEALTHY
          three releases in a day     | 10 300 1400    | 1400 WARNING, 1430 HEALTHY
          one release a day           | 10 1449 2888   | ''
          two gaps of two minutes     | 10 11 20 21    | ''
          the third is a real outage  | 10 15 20 21 22 | 20 WARNING, 22 CRITICAL, 23 HEALTHY
          a real outage is not brief  | 10 11 12 30 40 | 12 CRITICAL, 13 HEALTHY
          """)
  void gapsThatReturn_warnByTheThird(String name, String minutes, String expected) {
    List<Integer> gaps = Stream.of(minutes.split(" ", -1)).map(Integer::valueOf).toList();
    StatusTracker tracker = StatusTracker.create();
    List<String> changes = new ArrayList<>();
    List<IncidentEvent> events = new ArrayList<>();
    Rating last = Rating.HEALTHY;
    for (int minute = 0; minute < gaps.get(gaps.size() - 1) + 40; minute++) {
      Round round = tracker.track(SHOP, snapshot(minute, gaps)).orElseThrow();
      events.addAll(round.incidentEvents());
      if (round.status().rating() != last) {
        last = round.status().rating();
        changes.add(minute + " " + last);
      }
    }

    assertThat(String.join(", ", changes)).isEqualTo(expected);
    assertThat(events.stream().filter(one -> one.kind() == IncidentEvent.Kind.OPENED))
        .hasSize((int) changes.stream().filter(one -> one.endsWith("HEALTHY")).count());
  }

  private static Snapshot snapshot(int minute, List<Integer> gaps) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : SHOP.queries()) {
      String text = query.text();
      int window = text.contains("[30m]") ? 30 : text.contains("[5m]") ? 5 : 1;
      long minutes =
          text.contains("failed_total")
              ? gaps.stream().filter(gap -> gap <= minute && gap > minute - window).count()
              : window;
      double value = 100.0 * minutes / (text.contains("irate") ? 60 : 1);
      answers.put(query, Answer.of(List.of(Sample.of(Labels.of(Map.of()), value))));
    }
    return new Snapshot(START.plusSeconds(60L * minute), answers);
  }
}
