package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Generation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A real Prometheus that has no samples of a cluster: only some of them mean an outage. */
@ParameterizedClass
@EnumSource(Generation.class)
class ServerWithoutDataIT {
  private static final String NOTHING = "scrape_configs: []\n";
  private static final String JOB =
      """
      global: { scrape_interval: 1s, scrape_timeout: 1s }
      scrape_configs: [{ job_name: %s, static_configs: [{ targets: ['127.0.0.1:%d'] }] }]
      """;
  private static final Duration STEP = Duration.ofMinutes(5);

  @Parameter Generation generation;
  @TempDir private Path temp;
  private Cluster cluster;
  private Path program;

  @BeforeEach
  void load() throws Exception {
    program = generation.prometheus();
    Path rules = temp.resolve("rules.yaml");
    Files.writeString(
        rules,
        """
        panopticon: 1
        cluster: shop
        voters: 1
        components: { web: { jobs: web, checks: { load: { query: 'rate(load[5m])', healthy: value < 5 } } } }
        """);
    cluster = RuleFiles.load(rules);
  }

  private ClusterStatus await(ServerProcess server, Predicate<ClusterStatus> wanted) {
    PrometheusSource source = PrometheusSource.at(server.uri());
    AtomicReference<ClusterStatus> last = new AtomicReference<>();
    boolean isReached =
        Await.until(
            Duration.ofMinutes(2),
            () -> {
              last.set(cluster.evaluate(source.fetch(cluster.queries())));
              return wanted.test(last.get());
            });
    assertThat(isReached).as(last.get().explain()).isTrue();
    return last.get();
  }

  private static void isWithoutData(ClusterStatus status, String jobs) {
    assertThat(status.rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(status.rootCauses()).extracting(RootCause::id).containsExactly(RootCause.SOURCE);
    assertThat(status.explain())
        .contains("no series of these rules within a day; the server has " + jobs);
  }

  @Test
  void newServer_isUnknown() throws Exception {
    try (ServerProcess server = ServerProcess.startPrometheus(program, NOTHING, temp)) {
      isWithoutData(await(server, status -> true), "no jobs");
    }
  }

  @Test
  void serverWithOtherJobs_isUnknown() throws Exception {
    int port = ServerProcess.freePort();
    String config = JOB.formatted("prometheus", port);
    try (ServerProcess server = ServerProcess.startPrometheus(program, config, temp, port)) {
      isWithoutData(
          await(server, status -> status.explain().contains("the jobs")), "the jobs prometheus");
    }
  }

  @Test
  void allTargetsAreDown_isCritical() throws Exception {
    String config = JOB.formatted("web", ServerProcess.freePort());
    try (ServerProcess server = ServerProcess.startPrometheus(program, config, temp)) {
      ClusterStatus status = await(server, now -> now.rootCauses().get(0).id().equals("web"));
      assertThat(status.rating()).isEqualTo(Rating.CRITICAL);
      assertThat(status.rootCauses()).hasSize(1);
    }
  }

  @Test
  void seriesBrokeOffAnHourAgo_areLateSince_andUnknownBefore() throws Exception {
    Instant end = Instant.now().minus(Duration.ofHours(1));
    Instant first = end.minus(Duration.ofHours(1));
    List<String> samples = new ArrayList<>();
    for (Instant at = first; at.isBefore(end); at = at.plusSeconds(60)) {
      samples.add("up{job=\"web\",instance=\"a:1\"} 1 " + at.getEpochSecond());
    }
    Backfill.write(samples, temp);
    try (ServerProcess server = ServerProcess.startPrometheus(program, NOTHING, temp)) {
      assertThat(await(server, status -> true).explain()).contains("samples are late");

      List<Rating> before =
          PrometheusSource.at(server.uri())
              .range(first.minus(STEP.multipliedBy(3)), first.minusSeconds(1), STEP)
              .snapshots(cluster.queries())
              .map(snapshot -> cluster.evaluate(snapshot).rating())
              .toList();
      assertThat(before).hasSize(3).containsOnly(Rating.UNKNOWN);
    }
  }
}
