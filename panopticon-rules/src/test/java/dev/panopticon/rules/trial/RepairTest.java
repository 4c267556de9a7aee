package dev.panopticon.rules.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.trial.RunningSite.Loss;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The counterpart of {@link LostMeasurementTest}. It repairs each failing check of the packs, after
 * which its series may have other labels, or have ended. The old fault must not be kept.
 */
class RepairTest {
  /** The longest time for which a range may be too empty after a gap. */
  private static final Duration REFILL = Duration.ofMinutes(16);

  /** The labels of voters that are members of a system. Their series do not end by a repair. */
  private static final Set<String> MEMBERS = Set.of("host", "instance", "node", "hostname");

  /**
   * The checks whose sites have too few things to delete. A real server always has another
   * database, topic, pool or pod, and the loss of all is a lost measurement. The last two rate the
   * deletion itself.
   */
  private static final Set<String> NOT_DELETED =
      Set.of(
          "transaction-ids",
          "lag",
          "answering",
          "pools",
          "crash-loops",
          "lost-services",
          "endpoints");

  /**
   * A fault of a check that can be idle ends only by a request, which {@code EndedOutageTest}
   * covers.
   */
  private static List<CheckOnSite> failing() {
    return CheckOnSite.ALL.stream()
        .filter(
            one -> one.fails() && one.check().requests().isEmpty() && one.check().idle().isEmpty())
        .toList();
  }

  @Test
  void failingCheck_becomesAsInAMilderTest_followsTheMeasurement() {
    Set<String> kept = new TreeSet<>();
    Set<String> tried = new TreeSet<>();
    Set<List<Object>> done = new HashSet<>();
    Map<String, List<CheckOnSite>> byName =
        CheckOnSite.ALL.stream().collect(Collectors.groupingBy(CheckOnSite::name));
    for (CheckOnSite failing : failing()) {
      for (CheckOnSite repaired : byName.get(failing.name())) {
        if (isRepair(failing, repaired)
            && done.add(
                List.of(
                    failing.name(),
                    failing.status().rating(),
                    repaired.status().rating(),
                    series(repaired)))) {
          tried.add(failing.name());
          for (Loss restart : restarts(failing)) {
            if (keepsFault(failing, restart, repaired.site().last())) {
              kept.add(
                  "%s: from '%s' to '%s', after %s"
                      .formatted(
                          failing.name(),
                          failing.site().test().name(),
                          repaired.site().test().name(),
                          restart.name()));
            }
          }
        }
      }
    }

    assertThat(tried).hasSizeGreaterThan(TestSize.isQuick() ? 20 : 400);
    assertThat(kept).isEmpty();
  }

  @Test
  void failingThings_areDeleted_faultEnds() {
    Set<String> kept = new TreeSet<>();
    Set<String> tried = new TreeSet<>();
    for (CheckOnSite failing : failing()) {
      List<String> by = failing.check().voters().by();
      if (!NOT_DELETED.contains(failing.check().id())
          && failing.check().voters().expected() == 0
          && Collections.disjoint(by, MEMBERS)
          && tried.add(failing.name())) {
        Set<List<String>> things =
            failing.status().voters().stream()
                .map(VoterStatus::identity)
                .collect(Collectors.toSet());
        Loss deletion =
            new Loss(
                "deletion",
                series ->
                    !series.metric().equals("up")
                        && things.contains(by.stream().map(series::value).toList()),
                RunningSite.LONGEST);
        if (keepsFault(
            failing, Loss.NONE, failing.site().with(deletion).apply(RunningSite.LONGEST))) {
          kept.add(failing.name());
        }
      }
    }

    assertThat(tried).hasSizeGreaterThan(TestSize.isQuick() ? 0 : 20);
    assertThat(kept).isEmpty();
  }

  /**
   * A site with other targets is another site. One that lacks a lasting metric, or has a new fault,
   * may only hide the old one.
   */
  private static boolean isRepair(CheckOnSite failing, CheckOnSite repaired) {
    return failing.check().equals(repaired.check())
        && failing.component().equals(repaired.component())
        && repaired.status().rating() != Rating.UNKNOWN
        && failing.status().rating().isWorseThan(repaired.status().rating())
        && lasting(failing).equals(lasting(repaired))
        && faults(failing).containsAll(faults(repaired))
        && !listsFault(repaired);
  }

  private static boolean listsFault(CheckOnSite one) {
    return one.check()
                .listedBy()
                .filter(query -> QueryFacts.of(query.text()).isFilter())
                .map(one.site().last()::answer)
                .orElse(null)
            instanceof Answer.Samples listed
        && !listed.samples().isEmpty();
  }

  private static Set<String> faults(CheckOnSite one) {
    return one.site().cluster().evaluate(one.site().last()).components().stream()
        .flatMap(component -> component.troubled().stream())
        .map(check -> check.check().id())
        .collect(Collectors.toSet());
  }

  /** Returns the targets, each with the lasting metrics of the check that it has. */
  private static Set<List<String>> lasting(CheckOnSite one) {
    Stream<Labels> targets =
        one.site().labels().stream().filter(series -> series.metric().equals("up"));
    return Stream.concat(
            targets, series(one).stream().filter(series -> !one.mayEnd(series.metric())))
        .map(series -> List.of(series.metric(), series.value("job"), series.value("instance")))
        .collect(Collectors.toSet());
  }

  private static Set<Labels> series(CheckOnSite one) {
    Set<String> metrics = new HashSet<>();
    one.check().queries().forEach(query -> metrics.addAll(QueryFacts.of(query.text()).metrics()));
    return one.site().labels().stream()
        .filter(series -> metrics.contains(series.metric()))
        .collect(Collectors.toSet());
  }

  private static List<Loss> restarts(CheckOnSite failing) {
    return Stream.concat(
            Stream.of(Loss.NONE),
            failing.site().losses(failing.check(), metric -> false).stream().limit(1))
        .toList();
  }

  /** Returns whether the check stays worse than it is measured, or stays in an incident. */
  private static boolean keepsFault(CheckOnSite whole, Loss restart, Snapshot repaired) {
    CheckOnSite failing = whole.alone();
    RunningSite site = failing.site();
    StatusTracker tracker = StatusTracker.create();
    Duration time = failing.check().holdTimes().worse().plusMinutes(1);
    tracker.track(site.cluster(), site.last());
    tracker.track(site.cluster(), site.repeated(site.last(), Loss.NONE, time));
    tracker.track(site.cluster(), site.repeated(site.last(), restart, time.plusMinutes(1)));
    Duration end =
        time.plus(refill(failing.check(), restart))
            .plus(failing.check().holdTimes().better())
            .plusMinutes(3);
    Round round;
    Snapshot snapshot;
    time = time.plusMinutes(1);
    do {
      time = time.plusMinutes(1);
      snapshot = site.repeated(repaired, Loss.NONE, time);
      round = tracker.track(site.cluster(), snapshot).orElseThrow();
    } while (time.compareTo(end) < 0);
    ClusterStatus measured = site.cluster().evaluate(snapshot);
    return failing.rating(round.status()).isWorseThan(failing.rating(measured))
        || (measured.rating().isHealthy() && !failing.severity(round).isHealthy());
  }

  /** A check on restarts has no gap when its target is down, because that is what it measures. */
  private static Duration refill(Check check, Loss restart) {
    return restart.equals(Loss.NONE) || check.id().equals("restarts") ? Duration.ZERO : REFILL;
  }
}
