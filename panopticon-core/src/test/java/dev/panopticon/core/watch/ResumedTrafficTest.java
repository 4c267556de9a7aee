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
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service usually gets 8 requests a second. Times are in seconds, and its loss begins at 0. */
class ResumedTrafficTest {
  private static final double USUAL = 8;
  private static final int STEP = 15;
  private static final int NEVER = -1;
  private static final int LATER = 9_999;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                             | rate in the loss | its end | gap until | critical at
          a loss that lasts                  | 0   | 9999 | 0   | 300
          the same, after a gap              | 0   | 9999 | 480 | 540
          a tenth of the requests are left   | 0.8 | 9999 | 480 | 540
          the gap ends with the loss         | 0   | 480  | 480 | -1
          it ends half a minute before that  | 0   | 510  | 480 | -1
          the loss ends within the hold time | 0   | 255  | 0   | -1
          """)
  void loss_takesEffect_onlyWhileItLasts(String name, double rate, int end, int gap, int expected) {
    IntToDoubleFunction traffic = second -> second >= 0 && second < end ? rate : USUAL;

    for (Voters voters : List.of(Voters.wholeCluster(), Voters.hosts(1))) {
      assertThat(firstCritical(cluster(voters, "requests"), gap, traffic)).isEqualTo(expected);
    }
  }

  @Test
  void burstWithinALoss_delaysItByAtMostTheShortWindow() {
    Cluster cluster = cluster(Voters.wholeCluster(), "requests");

    assertThat(firstCritical(cluster, 0, steadyIf(at -> at < 0 || (at >= 270 && at < 300))))
        .isBetween(300, 360);
  }

  @Test
  void requestsOfAnotherCounter_excuseNothing() {
    Cluster cluster = cluster(Voters.wholeCluster(), "calls");

    assertThat(firstCritical(cluster, 480, steadyIf(at -> at < 0 || at >= 480))).isEqualTo(540);
  }

  @Test
  void requestsOfAnotherInstance_excuseNothing() {
    Cluster cluster = cluster(Voters.hosts(2), "requests");

    assertThat(firstCritical(cluster, 480, steadyIf(at -> at < 0 || at >= 480), lostUntil(LATER)))
        .isEqualTo(540);
  }

  @Test
  void shortWindow_withMoreRequestsThanTheLongOne_excusesNothing() {
    BiFunction<Query, Integer, Answer> contradictory =
        (query, second) ->
            answer(query, second, query.text().contains("[5m]") ? lostUntil(LATER) : _ -> USUAL);

    assertThat(firstCritical(cluster(Voters.wholeCluster(), "requests"), contradictory))
        .isEqualTo(300);
  }

  private static IntToDoubleFunction lostUntil(int end) {
    return steadyIf(second -> second < 0 || second >= end);
  }

  private static IntToDoubleFunction steadyIf(IntPredicate isSteady) {
    return second -> isSteady.test(second) ? USUAL : 0;
  }

  private static Cluster cluster(Voters voters, String counterOfErrors) {
    RequestCheck traffic = RequestCheck.builder("traffic", voters).counter("requests");
    RequestCheck errors = RequestCheck.builder("errors", voters).counter(counterOfErrors);
    return Cluster.of(
        "shop",
        Component.builder("web")
            .check(traffic.criticalFrom(1).steady(0.2).build())
            .check(errors.failedCounter("failures").failures(0.01).build())
            .build());
  }

  /** Returns when the traffic is first critical, if no query is answered from 0 until some time. */
  private static int firstCritical(Cluster cluster, int gapEnd, IntToDoubleFunction... instances) {
    return firstCritical(
        cluster,
        (query, second) ->
            second >= 0 && second < gapEnd
                ? Answer.failed("timeout")
                : answer(query, second, instances));
  }

  private static int firstCritical(Cluster cluster, BiFunction<Query, Integer, Answer> source) {
    StatusTracker tracker = StatusTracker.create();
    for (int second = -60; second < 900; second += STEP) {
      Map<Query, Answer> answers = new HashMap<>();
      for (Query query : cluster.queries()) {
        answers.put(query, source.apply(query, second));
      }
      Snapshot snapshot = new Snapshot(Instant.ofEpochSecond(LATER + second), answers);
      Round round = tracker.track(cluster, snapshot).orElseThrow();
      if (round.status().ratingOf("web/traffic") == Rating.CRITICAL) {
        return second;
      }
    }
    return NEVER;
  }

  private static Answer answer(Query query, int second, IntToDoubleFunction... instances) {
    return Answer.of(
        IntStream.range(0, instances.length)
            .mapToObj(i ->
                Sample.of(
                    Labels.of(Map.of("instance", "web" + i + ":80")),
                    value(query.text(), second, instances[i])))
            .toList());
  }

  private static double value(String query, int second, IntToDoubleFunction rate) {
    if (query.contains("failures")) {
      return 0;
    }
    if (query.contains("_over_time")) {
      return USUAL;
    }
    int window = query.contains("[30m]") ? 1_800 : query.contains("[5m]") ? 300 : 60;
    return IntStream.range(second - window, second).mapToDouble(rate).sum();
  }
}
