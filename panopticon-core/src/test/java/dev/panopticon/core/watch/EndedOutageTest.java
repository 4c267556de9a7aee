package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quiet route of a busy service, after an outage of ten minutes. */
class EndedOutageTest {
  private static final List<Check> CHECKS =
      List.of(
          check("requests", Voters.wholeCluster()).warning(0.05).failures(0.01).build(),
          check("routes", Voters.hosts(1).withBy("route").withMore())
              .otherwise(Rating.WARNING)
              .failures(0.5)
              .build());

  private static RequestCheck check(String id, Voters voters) {
    return RequestCheck.builder(id, voters)
        .counter("requests_total")
        .failedIf("code=~\"5..\"")
        .window(Duration.ofSeconds(45));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "it recovers with the service,   0, 1, 0.2, 0, HEALTHY",
    "it goes on failing,             0, 1, 0.2, 1, WARNING",
    "it gets no more requests,       0, 1, 0,   0, WARNING",
    "also with only a few requests,  0, 1, 0.06, 0, HEALTHY",
    "not if its fault is older,      1, 1, 0.06, 0, WARNING",
    "or the whole service worked,    0, 0, 0.06, 0, WARNING"
  })
  void route_twoMinutesAfterTheRepair(
      String name,
      double failedBefore,
      double othersFailed,
      double perSecondAfter,
      double failedAfter,
      Rating expected) {
    for (int seed = 0; seed < 5; seed++) {
      SimulatedRequests web = new SimulatedRequests(CHECKS, 100, seed);
      web.traffic("/gift", 0.2, failedBefore).run(300);
      web.traffic(100, othersFailed).traffic("/gift", 0.2, 1).run(600);

      List<ClusterStatus> after =
          web.traffic(100, 0).traffic("/gift", perSecondAfter, failedAfter).run(135);

      assertThat(after.subList(7, 9))
          .as("seed %d", seed)
          .extracting(ClusterStatus::rating)
          .containsOnly(expected);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "in the middle of the outage,     0, 300, 0, HEALTHY",
    "at its end,                      0, 0,   0, HEALTHY",
    "the route goes on failing,       0, 300, 1, WARNING",
    "it does so after a hidden end,   0, 0,   1, WARNING",
    "the fault of the route is older, 1, 300, 0, WARNING"
  })
  void gap_changesNothingTwoMinutesAfterTheRepair(
      String name, double failedBefore, int secondsAfterGap, double failedAfter, Rating expected) {
    for (int seed = 0; seed < 5; seed++) {
      SimulatedRequests web = new SimulatedRequests(CHECKS, 100, seed);
      web.traffic("/gift", 0.2, failedBefore).run(300);
      web.traffic(100, 1).traffic("/gift", 0.2, 1).run(300);
      web.away(true).run(60);
      web.away(false).run(secondsAfterGap);

      List<ClusterStatus> after = web.traffic(100, 0).traffic("/gift", 0.06, failedAfter).run(135);

      assertThat(after.subList(7, 9))
          .as("seed %d", seed)
          .extracting(ClusterStatus::rating)
          .containsOnly(expected);
    }
  }
}
