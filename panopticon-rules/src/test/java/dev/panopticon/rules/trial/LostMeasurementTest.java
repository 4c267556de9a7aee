package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.rules.trial.RunningSite.Loss;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Takes the measurement away from each check of the packs, on the sites of their rule tests: its
 * targets fail their scrapes, for good or for three minutes, or one of its metrics is dropped.
 */
class LostMeasurementTest {
  private static final List<Duration> ROUNDS =
      Stream.of(1, 2, 3, 4, 5, 7, 12, 20, 35, 70).map(Duration::ofMinutes).toList();

  private static final List<Duration> FEW_ROUNDS =
      Stream.of(1, 35, 70).map(Duration::ofMinutes).toList();

  /** A site for each check, by its name. */
  private static final Map<String, CheckOnSite> FAILING = new TreeMap<>();

  private static final Map<String, CheckOnSite> HEALTHY = new TreeMap<>();

  @BeforeAll
  static void chooseSites() {
    for (CheckOnSite one : CheckOnSite.ALL) {
      if (one.status().rating().isHealthy() && Signs.votes(one.status()).healthy() > 0) {
        HEALTHY.putIfAbsent(one.name(), one);
      } else if (one.fails()) {
        FAILING.merge(one.name(), one, LostMeasurementTest::worse);
      }
    }
  }

  private static CheckOnSite worse(CheckOnSite one, CheckOnSite other) {
    return other.status().rating().isWorseThan(one.status().rating()) ? other : one;
  }

  @Test
  void failingCheck_losesItsMeasurement_staysInItsIncident() {
    List<String> ended = new ArrayList<>();
    FAILING.forEach((name, whole) -> {
      CheckOnSite failing = whole.alone();
      List<Round> measured = failing.play(Loss.NONE, ROUNDS);
      for (Loss loss : losses(failing)) {
        List<Round> rounds = failing.play(loss, ROUNDS);
        Rating due = failing.severity(measured.get(0));
        for (int i = 1; i < rounds.size(); i++) {
          due = Rating.best(due, failing.severity(measured.get(i)));
          if (due.isWorseThan(failing.severity(rounds.get(i)))) {
            ended.add(name + ": " + loss.name());
            break;
          }
        }
      }
    });

    assertThat(FAILING).hasSizeGreaterThan(TestSize.isQuick() ? 20 : 500);
    assertThat(ended).isEmpty();
  }

  @Test
  void healthyCheck_losesItsMeasurement_isNoLongerSimplyHealthy() {
    List<String> unnoticed = new ArrayList<>();
    HEALTHY.forEach((name, healthy) -> {
      for (Loss loss : losses(healthy)) {
        if (loss.length().equals(RunningSite.LONGEST)) {
          List<Round> rounds = healthy.play(loss, FEW_ROUNDS);
          ClusterStatus status = rounds.get(rounds.size() - 1).status();
          if (status.rating().isHealthy()
              && status.unmeasured().equals(rounds.get(0).status().unmeasured())) {
            unnoticed.add(name + ": " + loss.name());
          }
        }
      }
    });

    assertThat(HEALTHY).hasSizeGreaterThan(TestSize.isQuick() ? 20 : 500);
    assertThat(unnoticed).isEmpty();
  }

  private static List<Loss> losses(CheckOnSite one) {
    return one.site().losses(one.check(), metric -> !one.mayEnd(metric));
  }
}
