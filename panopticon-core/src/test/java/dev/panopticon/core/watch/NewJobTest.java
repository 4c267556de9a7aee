package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewJobTest {
  @ParameterizedTest
  @CsvSource({"45, HEALTHY", "60, WARNING"})
  void jobWithoutRules_thatAppearsInAWatch_hasTimeToStart(int seconds, Rating expected) {
    Cluster found = BlameScene.cluster("app; unrated-jobs for 60");
    Snapshot down = new BlameScene(found).set("unrated-jobs/up warning").snapshot();
    StatusTracker tracker = StatusTracker.create();
    tracker.track(BlameScene.cluster("app"), after(-15, down));
    tracker.track(found, down);

    assertThat(tracker.track(found, after(seconds, down)).orElseThrow().status().rating())
        .isEqualTo(expected);
  }

  private static Snapshot after(int seconds, Snapshot snapshot) {
    return new Snapshot(snapshot.at().plusSeconds(seconds), snapshot.answers());
  }
}
