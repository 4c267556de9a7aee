package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AftermathTest {
  private static final Bands ONE = Bands.healthy(Condition.equalTo(1));
  private static final HoldTimes MINUTE =
      new HoldTimes(Duration.ofMinutes(1), Duration.ZERO, Duration.ZERO, Duration.ZERO);

  @Test
  void proxyThatDies_whileItsErrorsEnd_isCriticalAfterItsHoldTime() {
    Query up = Query.of("up{job=\"door\"} unless (up == 0 unless max_over_time(up[5m]) == 1)");
    Query works = Query.of("works");
    Bands one = Bands.healthy(Condition.equalTo(1));
    Cluster cluster =
        Cluster.of(
            "shop",
            Component.builder("door")
                .check(
                    Check.builder("up", up.text(), Voters.hosts(1), one)
                        .holdTimes(
                            new HoldTimes(
                                Duration.ofMinutes(1), Duration.ZERO, Duration.ZERO, Duration.ZERO))
                        .build())
                .check(Check.builder("works", works.text(), Voters.hosts(1), one).build())
                .build());
    StatusTracker tracker = StatusTracker.create();
    Rating last = Rating.UNKNOWN;

    for (int second = 0; second <= 90; second += 15) {
      Snapshot snapshot =
          new Snapshot(
              Instant.ofEpochSecond(second),
              Map.of(up, answer(second < 30), works, answer(second > 30)));
      last = tracker.track(cluster, snapshot).orElseThrow().status().rating();
    }

    assertThat(last).isEqualTo(Rating.CRITICAL);
  }

  /** The outage lasts from 30 to 120. The fault begins at 105, and its hold time is a minute. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # query of the fault            | value | second instance from | critical at
          increase(refused[5m])           | fault | 9999 | 420
          increase(refused[5m])           | fault | 240  | 255
          increase(refused[5m])           | now   | 9999 | 165
          increase(refused[1h])           | fault | 9999 | 165
          max_over_time(ip[5m]) unless ip | fault | 9999 | 165
          max_over_time(ip[5m]) unless on () off | fault | 9999 | 420
          """)
  void faultThatBeganInAnOutage_waitsOnlyWhileItsRangeMayExplainIt(
      String query, String value, int spreadsAt, int expected) {
    Query fault = Query.of(query);
    Query now = Query.of("now");
    Question question =
        Question.of(Input.of("fault", fault), Input.of("now", now))
            .withValue(new Measure(value, row -> row.number(0)));
    Cluster cluster =
        Cluster.of(
            "shop",
            Component.builder("db")
                .check(Check.builder("works", "works", Voters.hosts(2), ONE).build())
                .check(
                    Check.builder("other", question, Voters.hosts(2), ONE)
                        .combine(Combination.worst())
                        .holdTimes(MINUTE)
                        .build())
                .build());

    int critical =
        firstChange(
            cluster,
            second -> {
              Answer other = answers(second < 105, second < spreadsAt);
              boolean works = second < 30 || second >= 120;
              return Map.of(Query.of("works"), answers(works, works), fault, other, now, other);
            });

    assertThat(critical).isEqualTo(expected);
  }

  /** The store is down from 30 to 120. Requests that waited for it have failed by 180. */
  @ParameterizedTest
  @CsvSource({"135, 480", "210, 270"})
  void warningAfterARepair_waitsOnlyIfItBeganWithTheLateRequests(int start, int expected) {
    Query errors = Query.of("rate(errors[5m])");
    Cluster cluster =
        Cluster.of(
            "shop",
            Component.builder("db")
                .check(Check.builder("works", "works", Voters.hosts(2), ONE).build())
                .build(),
            Component.builder("web")
                .dependsOn("db", Impact.maybe())
                .check(
                    Check.builder(
                            "other",
                            errors.text(),
                            Voters.hosts(2),
                            ONE.withOtherwise(Rating.WARNING))
                        .symptom()
                        .holdTimes(MINUTE)
                        .build())
                .build());

    int warning =
        firstChange(
            cluster,
            second -> {
              boolean works = second < 30 || second >= 120;
              return Map.of(
                  Query.of("works"),
                  answers(works, works),
                  errors,
                  answers(second < start, second < start));
            });

    assertThat(warning).isEqualTo(expected);
  }

  /** Returns the second at which the check {@code other} is no longer healthy. */
  private static int firstChange(Cluster cluster, IntFunction<Map<Query, Answer>> answers) {
    StatusTracker tracker = StatusTracker.create();
    for (int second = 0; second < 900; second += 15) {
      Snapshot snapshot = new Snapshot(Instant.ofEpochSecond(second), answers.apply(second));
      if (tracker.track(cluster, snapshot).orElseThrow().status().components().stream()
          .flatMap(component -> component.troubled().stream())
          .anyMatch(check -> check.check().id().equals("other"))) {
        return second;
      }
    }
    return -1;
  }

  private static Answer answers(boolean first, boolean second) {
    return Answer.of(
        Sample.of(Labels.of("metric", "instance", "a:80"), first ? 1 : 0),
        Sample.of(Labels.of("metric", "instance", "b:80"), second ? 1 : 0));
  }

  private static Answer answer(boolean isWell) {
    return Answer.of(Sample.of(Labels.of("up", "instance", "a:80"), isWell ? 1 : 0));
  }
}
