package dev.panopticon.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.core.watch.WatchPool;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The code that the docs show for running watches. */
class WatchSnippetsTest {
  private final Cluster cluster = RuleFiles.load(Path.of("../../rules/swarm-cluster.yaml"));
  private final SampleSource source =
      RecordedSamples.read(Path.of("../lab/leader-lost"), Instant.EPOCH);

  WatchSnippetsTest() throws IOException {}

  @Test
  void firstRoundAndLateListener_seeTheOutage() throws InterruptedException {
    AtomicBoolean paused = new AtomicBoolean();
    try (Watch watch = Panopticon.of(cluster, source).start()) {
      ClusterStatus status = watch.awaitFirstRound(Duration.ofSeconds(30));
      boolean isDown = status.ratingOf("consul") == Rating.CRITICAL;

      assertThat(isDown).isTrue();

      watch.onTransition(transition -> {
        if (transition.became("consul", Rating.CRITICAL)) {
          paused.set(true);
        }
      });
    }
    assertThat(paused).isTrue();
  }

  @Test
  void tenant_isAddedAndRemoved() {
    try (WatchPool pool = WatchPool.create()) {
      Watch watch = Panopticon.of(cluster.withId("acme"), source).start(pool); // adds it
      ClusterStatus status = pool.watches().get("acme").status();
      watch.close(); // removes it

      assertThat(status.cluster().id()).isEqualTo("acme");
      assertThat(pool.watches()).isEmpty();
    }
  }
}
