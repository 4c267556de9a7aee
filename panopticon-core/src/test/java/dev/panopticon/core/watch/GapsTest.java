package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapsTest {
  private static final Bands ONE = Bands.healthy(Condition.equalTo(1));
  private static final Query WORKS = Query.of("works");
  private static final Query REFUSED = Query.of("increase(refused[4m])");

  /** The store is down from 40 to 200, and the range holds its refusals from 180 to 420. */
  @ParameterizedTest
  @CsvSource({"10", "20", "50"})
  void gapAnywhereInAnOutageAndItsAftermath_addsNoPage(int length) {
    Cluster cluster =
        Cluster.of(
            "shop",
            Component.builder("db")
                .check(check("works", WORKS, ONE, 30, 0))
                .check(check("refused", REFUSED, ONE, 90, 0))
                .build());

    for (int gap = 80; gap < 440; gap += 10) {
      StatusTracker tracker = StatusTracker.create();
      List<Integer> pages = new ArrayList<>();
      for (int second = 0; second < 700; second += 10) {
        boolean isGap = second >= gap && second < gap + length;
        Map<Query, Answer> answers =
            Map.of(
                WORKS, answer(isGap, second < 40 || second >= 200),
                REFUSED, answer(isGap, second < 180 || second >= 420));
        Round round =
            tracker
                .track(cluster, new Snapshot(Instant.ofEpochSecond(second), answers))
                .orElseThrow();
        if (round.incidentEvents().stream().anyMatch(GapsTest::isPage)) {
          pages.add(second);
        }
      }
      assertThat(pages).as("with a gap at %d", gap).containsExactly(70);
    }
  }

  @Test
  void warningThatEndsInAGap_isNotShownAgain() {
    Cluster cluster =
        Cluster.of(
            "shop",
            Component.builder("db")
                .check(check("works", WORKS, ONE.withOtherwise(Rating.WARNING), 0, 30))
                .build());
    StatusTracker tracker = StatusTracker.create();
    List<String> shown = new ArrayList<>();

    for (char poll : "ww??....".toCharArray()) {
      Snapshot snapshot =
          new Snapshot(
              Instant.ofEpochSecond(15L * shown.size()),
              Map.of(WORKS, answer(poll == '?', poll == '.')));
      shown.add(tracker.track(cluster, snapshot).orElseThrow().status().rating().word());
    }

    assertThat(String.join(" ", shown))
        .isEqualTo("warning warning unknown unknown unknown unknown healthy healthy");
  }

  private static boolean isPage(IncidentEvent event) {
    return (event.kind() == IncidentEvent.Kind.OPENED || event.kind() == IncidentEvent.Kind.WORSE)
        && event.alerts().stream().anyMatch(alert -> alert.severity() == Rating.CRITICAL);
  }

  private static Check check(String id, Query query, Bands bands, int worse, int better) {
    return Check.builder(id, query.text(), Voters.hosts(1), bands)
        .holdTimes(
            new HoldTimes(
                Duration.ofSeconds(worse),
                Duration.ofSeconds(better),
                Duration.ZERO,
                Duration.ZERO))
        .build();
  }

  private static Answer answer(boolean isGap, boolean passes) {
    return isGap
        ? Answer.failed("timeout")
        : Answer.of(Sample.of(Labels.of("metric", "instance", "a:80"), passes ? 1 : 0));
  }
}
