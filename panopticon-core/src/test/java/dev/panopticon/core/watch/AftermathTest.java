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
import java.util.Map;
import org.junit.jupiter.api.Test;

class AftermathTest {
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

  private static Answer answer(boolean isWell) {
    return Answer.of(Sample.of(Labels.of("up", "instance", "a:80"), isWell ? 1 : 0));
  }
}
