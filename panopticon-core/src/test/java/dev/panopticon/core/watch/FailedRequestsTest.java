package dev.panopticon.core.watch;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.WARNING;
import static dev.panopticon.core.watch.SimulatedRequests.STEP_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rule for failed requests in a watch, against seeded random traffic. */
class FailedRequestsTest {
  private static final int MINUTE = 60;
  private static final int HOUR = 3_600;
  private static final int TRIALS = 21;
  private static final int LONG_TRIALS = TestSize.isQuick() ? 3 : TRIALS;

  private static final Check WHOLE =
      check(Voters.wholeCluster()).warning(0.05).failures(0.01).build();

  private static RequestCheck check(Voters voters) {
    return RequestCheck.builder("errors", voters)
        .counter("requests_total")
        .failedIf("code=~\"5..\"")
        .window(Duration.ofSeconds(45));
  }

  private static SimulatedRequests sound(double perSecond, int seed) {
    return new SimulatedRequests(WHOLE, perSecond, seed);
  }

  private static List<Rating> ratings(List<ClusterStatus> statuses) {
    return statuses.stream().map(ClusterStatus::rating).toList();
  }

  private static int secondsUntil(Rating wanted, List<ClusterStatus> statuses) {
    int round = ratings(statuses).indexOf(wanted);
    return round < 0 ? Integer.MAX_VALUE : (round + 1) * STEP_SECONDS;
  }

  private static int alarms(List<ClusterStatus> statuses) {
    List<Rating> all = ratings(statuses);
    return (int)
        IntStream.range(0, all.size())
            .filter(i -> all.get(i) == CRITICAL && (i == 0 || all.get(i - 1) != CRITICAL))
            .count();
  }

  private static int median(int trials, IntUnaryOperator trial) {
    return IntStream.range(0, trials).map(trial).sorted().toArray()[trials / 2];
  }

  @ParameterizedTest
  @ValueSource(doubles = {20.0 / HOUR, 0.1, 1, 20})
  void soundService_forAWeek_raisesNoAlarm(double perSecond) {
    int seconds = TestSize.current() == TestSize.QUICK ? 6 * HOUR : 7 * 24 * HOUR;

    sound(perSecond, 1)
        .traffic(perSecond, 0.003)
        .run(seconds, status -> assertThat(status.rating()).isEqualTo(HEALTHY));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.3, 1})
  void busyService_thatFails_isCriticalAndRecoversQuickly(double share) {
    for (int seed = 0; seed < TRIALS; seed++) {
      SimulatedRequests web = sound(3, seed);

      assertThat(secondsUntil(CRITICAL, web.traffic(3, share).run(5 * MINUTE)))
          .isLessThanOrEqualTo(45);
      assertThat(secondsUntil(HEALTHY, web.traffic(3, 0).run(2 * MINUTE))).isLessThanOrEqualTo(90);
    }
  }

  @ParameterizedTest
  @CsvSource({"10800, 0.1, 90", "360, 0.3, 300", "20, 1, 900"})
  void faultOfTwoHours_isUsuallyCriticalInTime_andOneAlarm(int perHour, double share, int seconds) {
    double rate = (double) perHour / HOUR;
    IntFunction<SimulatedRequests> failing = seed -> sound(rate, seed).traffic(rate, share);

    assertThat(median(TRIALS, seed -> secondsUntil(CRITICAL, failing.apply(seed).run(seconds))))
        .isLessThanOrEqualTo(seconds);
    assertThat(median(LONG_TRIALS, seed -> alarms(failing.apply(seed).run(2 * HOUR)))).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.005})
  void quietService_afterAnOutage_recoversSoon_andAStrayFailureRarelyUndoesThat(double usual) {
    List<List<ClusterStatus>> recoveries =
        IntStream.range(0, TRIALS).mapToObj(seed -> afterOutage(0.3, seed, 0.3, usual)).toList();

    assertThat(median(TRIALS, seed -> secondsUntil(HEALTHY, recoveries.get(seed))))
        .isLessThanOrEqualTo(90);
    assertThat(recoveries).filteredOn(one -> alarms(one) > 1).hasSizeLessThanOrEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.3, 0.6})
  void quietService_thatGoesOnFailingSomeRequests_doesNotRecover(double share) {
    for (int seed = 0; seed < TRIALS; seed++) {
      SimulatedRequests web = sound(0.25, seed).traffic(0.25, share);
      web.run(10 * MINUTE);

      assertThat(ratings(web.run(10 * MINUTE))).as("seed %d", seed).doesNotContain(HEALTHY);
    }
  }

  @Test
  void quietService_thatFailsAgainJustAfterItsRecovery_isCriticalAtOnce() {
    SimulatedRequests web = sound(0.3, 1).traffic(0.3, 1);
    web.run(3 * MINUTE);
    assertThat(ratings(web.traffic(0.3, 0).run(2 * MINUTE))).endsWith(HEALTHY);

    assertThat(secondsUntil(CRITICAL, web.traffic(0.3, 1).run(MINUTE))).isLessThanOrEqualTo(45);
  }

  @Test
  void healthChecks_thatRemainAfterAnOutage_doNotEndItEarly() {
    assertThat(ratings(afterOutage(3, 1, 0.25, 0)).subList(0, 12)).containsOnly(CRITICAL);
  }

  /** Returns the seven minutes that follow three minutes in which all requests fail. */
  private static List<ClusterStatus> afterOutage(
      double perSecond, int seed, double perSecondAfter, double failingAfter) {
    SimulatedRequests web = sound(perSecond, seed).traffic(perSecond, 1);
    web.run(3 * MINUTE);
    return web.traffic(perSecondAfter, failingAfter).run(7 * MINUTE);
  }

  @Test
  void outage_thenNoRequest_isCriticalUntilRequestsSucceed_alsoAfterARestart() {
    SimulatedRequests web = sound(20, 1);
    assertThat(ratings(web.traffic(20, 1).run(5 * MINUTE))).endsWith(CRITICAL);

    assertThat(ratings(web.traffic(0, 0).run(2 * HOUR))).containsOnly(CRITICAL);
    List<ClusterStatus> later = web.restart().run(2 * HOUR);
    assertThat(ratings(later)).containsOnly(CRITICAL);
    assertThat(later.get(0).explain()).contains("requests failed, and none has come since");
    assertThat(ratings(web.traffic(0.1, 0).run(2 * MINUTE))).endsWith(HEALTHY);
  }

  @Test
  void outage_ofTenSecondsAfterWhichCallersGiveUp_takesEffect() {
    SimulatedRequests web = sound(20, 1);
    List<ClusterStatus> unused = web.traffic(20, 1).run(10);

    assertThat(ratings(web.traffic(0, 0).run(2 * MINUTE))).endsWith(CRITICAL);
  }

  @Test
  void outage_thenSuccesses_thenNoRequest_raisesNoSecondAlarm() {
    SimulatedRequests web = sound(20, 1);
    assertThat(ratings(web.traffic(20, 1).run(5 * MINUTE))).endsWith(CRITICAL);
    assertThat(ratings(web.traffic(20, 0).run(2 * MINUTE))).endsWith(HEALTHY);

    assertThat(ratings(web.traffic(0, 0).run(HOUR))).containsOnly(HEALTHY);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void outage_whileTheServerIsAway_isNeverResolved(int perSecondMeanwhile) {
    SimulatedRequests web = sound(20, 1);
    assertThat(ratings(web.traffic(20, 1).run(2 * MINUTE))).endsWith(CRITICAL);

    assertThat(ratings(web.traffic(perSecondMeanwhile, 1).away(true).run(40 * MINUTE)))
        .doesNotContain(HEALTHY, WARNING);
    assertThat(ratings(web.away(false).run(MINUTE))).doesNotContain(HEALTHY).endsWith(CRITICAL);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 20, 200})
  void restart_thatFailsAllRequestsForFiveSeconds_rarelyPages(int perSecond) {
    int trials = TestSize.isQuick() ? 60 : 150;
    int pages = 0;
    for (int seed = 0; seed < trials; seed++) {
      SimulatedRequests web = sound(perSecond, seed);
      List<ClusterStatus> statuses = new ArrayList<>(web.run(seed % STEP_SECONDS));
      statuses.addAll(web.traffic(perSecond, 1).run(5));
      statuses.addAll(web.traffic(perSecond, 0).run(2 * MINUTE));
      pages += Math.min(1, alarms(statuses));
    }

    assertThat(pages).isLessThanOrEqualTo(trials / 10);
  }

  @Test
  void route_thatAlwaysFailsBesideABusyOne_isNamed_andStaysWhenItsCallersGiveUp() {
    Voters routes = Voters.hosts(1).withBy("route").withMore();
    SimulatedRequests web =
        new SimulatedRequests(check(routes).otherwise(WARNING).failures(0.5).build(), 100, 1);
    assertThat(ratings(web.traffic("/pay", 0.6, 1).run(2 * MINUTE))).endsWith(WARNING);

    List<ClusterStatus> later = web.traffic("/pay", 0, 0).run(HOUR);
    assertThat(ratings(later)).containsOnly(WARNING);
    assertThat(later.get(0).explain())
        .contains("web answers with errors for /pay", "/pay: 100 % of the requests fail (")
        .doesNotContain("loss");
  }

  @Test
  void trickle_thatFailsAfterBusyTraffic_isCritical() {
    assertThat(ratings(sound(100, 1).traffic(0.05, 1).run(10 * MINUTE))).endsWith(CRITICAL);
  }

  @Test
  void healthChecks_afterTheRealRequestsHaveEnded_proveNothing() {
    SimulatedRequests web = sound(20, 1);
    assertThat(web.run(STEP_SECONDS).get(0).service()).isEqualTo(ServiceState.WORKING);

    assertThat(web.traffic(0.2, 0).run(MINUTE).get(3).service())
        .isEqualTo(ServiceState.NOT_MEASURED);
  }
}
