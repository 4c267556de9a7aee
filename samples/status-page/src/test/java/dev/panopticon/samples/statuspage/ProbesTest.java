package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.samples.options.SampleFeed;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.web.WebServerConfig;
import dev.panopticon.testing.Polling;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProbesTest {
  private volatile Duration ahead = Duration.ZERO;

  private final Clock clock =
      new Clock() {
        @Override
        public ZoneId getZone() {
          return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
          return this;
        }

        @Override
        public Instant instant() {
          return Instant.now().plus(ahead);
        }
      };

  @Test
  void probes_followThePolls_andNotTheirAnswers(@TempDir Path data) throws Exception {
    CompletableFuture<Boolean> asked = new CompletableFuture<>();
    CompletableFuture<SampleSource> answering = new CompletableFuture<>();
    SampleSource source =
        queries -> {
          asked.complete(true);
          return answering.join().fetch(queries);
        };
    SampleFeed feed = new SampleFeed(source, Optional.empty(), Duration.ZERO);
    try (RuleWatch rules = RuleWatch.builder(RunningPage.RULES).start();
        StatusPage page =
            RunningPage.start(
                new LiveCluster.Plan(RunningPage.RULES, rules, feed, Duration.ofSeconds(1), clock),
                data,
                WebServerConfig.ofThisMachine(0))) {
      try {
        asked.join();
        assertThat(codes(page.address())).as("during the first poll").isEqualTo("200 503");
        ahead = Duration.ofHours(1);
        assertThat(codes(page.address())).as("when the poll hangs").isEqualTo("503 503");
        ahead = Duration.ZERO;
      } finally {
        answering.complete(new RunningPage.SwitchedLab(clock, RunningPage.SwitchedLab.DOWN));
      }
      Polling.await().untilAsserted(() -> assertThat(codes(page.address())).isEqualTo("200 200"));
    }
  }

  private static String codes(URI page) throws Exception {
    return RunningPage.get(page.resolve("/-/healthy")).code()
        + " "
        + RunningPage.get(page.resolve("/-/ready")).code();
  }
}
