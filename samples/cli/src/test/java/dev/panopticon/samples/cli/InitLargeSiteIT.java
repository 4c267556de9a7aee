package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queries of {@code init} on a real Prometheus, and its messages if one is not answered. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Sampled
class InitLargeSiteIT {
  private static final String LONG_NAME = "production-payments-and-billing-service-";
  private static final String TIMER = "http_server_request_duration_seconds";
  private static final String SERVED = TIMER + "_count{http_response_status_code=\"200\",";

  /** Samples reach into the future, so that they stay current while the tests run. */
  private static final int LAST_MINUTE = 8;

  private final long now = Instant.now().getEpochSecond();
  private final List<String> samples = new ArrayList<>();
  private ServerProcess prometheus;
  private Path log;

  @TempDir private Path folder;

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    for (int i = 0; i < 1000; i++) {
      add("large", LONG_NAME + i, i % 10 == 0 ? "target_info{" : "up{", 0, -4, LAST_MINUTE);
      add("large", LONG_NAME + i, SERVED, 60, -4, LAST_MINUTE);
    }
    add("large", LONG_NAME + "55-idle", "up{", 0, -40, LAST_MINUTE);
    add("large", LONG_NAME + "55-idle", SERVED, 60, -40, -20);
    add("large", LONG_NAME + "77-stopped", SERVED, 60, -40, -20);
    for (int i = 0; i < 21; i++) {
      addService("medium", "app" + i, i < 2 ? 3 : 0);
    }
    addService("small", "cart", 3);
    addService("small", "shop", 3);
    add("small", "shop", "export_last_success_timestamp_seconds{", 60, -4, LAST_MINUTE);
    Backfill.write(samples, data);
    log = data.resolve("queries.log");
    String config = "global: { query_log_file: '%s' }".formatted(log);
    prometheus = ServerProcess.startPrometheus(Generation.CURRENT.prometheus(), config, data);
  }

  private void addService(String cluster, String job, int latencySeconds) {
    add(cluster, job, "up{", 0, -730, LAST_MINUTE);
    add(cluster, job, SERVED, 60, -40, LAST_MINUTE);
    add(cluster, job, SERVED.replace("_count", "_sum"), 60 * latencySeconds, -40, LAST_MINUTE);
  }

  private void add(String cluster, String job, String start, int perMinute, int from, int to) {
    String series =
        "%scluster=\"%s\",job=\"%s\",instance=\"%3$s:80\"} ".formatted(start, cluster, job);
    for (long minute = from; minute <= to; minute += 2) {
      samples.add(
          series + (perMinute == 0 ? 1 : now + perMinute * minute) + " " + (now + 60 * minute));
    }
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  @Test
  void draft_thousandLongNames_sendsShortQueries_andReadsThePastOnlyOfQuietJobs()
      throws IOException, DraftException {
    try (PrometheusSource source = source()) {
      ClusterDraft draft = ClusterDraft.of("site", source, Map.of("cluster", "large"));

      assertThat(draft.summary())
          .hasSizeLessThan(10)
          .anyMatch(line -> line.matches("http-service: .* and 997 more"));
    }
    assertThat(logged("large"))
        .allSatisfy(line ->
            assertThat(line.split("\"query\":\"|\",\"start\"", -1)[1].replace("\\\"", "\""))
                .hasSizeLessThan(16_384));
    assertThat(requestSamplesOfTheDay("large")).isEqualTo(22); // of the idle and the stopped job
  }

  @Test
  void fittedTo_manyServices_readsThePastOnlyOfSlowOnes() throws IOException, DraftException {
    try (PrometheusSource source = source()) {
      ClusterDraft draft = fitted("medium", source);

      assertThat(draft.text().lines())
          .filteredOn(line -> line.contains("http_latency: 6 "))
          .hasSize(2);
      assertThat(draft.text()).doesNotContain("Left out");
    }
    assertThat(logged("medium"))
        .filteredOn(line -> line.contains("quantile_over_time(0.9"))
        .hasSize(2);
    assertThat(requestSamplesOfTheDay("medium")).isZero();
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          quantile_over_time(0.9 | measured latency limits for cart
          [15d:5m]               | measured limits for batch jobs
          resets(up{job="shop"   | the search for missing metrics of shop
          """)
  void fittedTo_queryTimesOut_sendsNoMoreOfItsKind_andSaysWhatIsLeftOut(String slow, String what)
      throws IOException, DraftException {
    List<Query> failed = new ArrayList<>();
    try (PrometheusSource source = source()) {
      SampleSource overloaded =
          queries -> {
            Snapshot real = source.fetch(queries);
            Map<Query, Answer> answers = new HashMap<>(real.answers());
            queries.stream().filter(query -> query.text().contains(slow)).forEach(failed::add);
            failed.forEach(query -> answers.replace(query, Answer.failed("no answer in time")));
            return real.with(answers);
          };
      ClusterDraft draft = fitted("small", overloaded);

      assertThat(failed).hasSize(1);
      assertThat(draft.text()).contains("# Left out: " + what);
      assertThat(draft.summary()).anyMatch(line -> line.startsWith("left out: " + what));
    }
  }

  private ClusterDraft fitted(String cluster, SampleSource source)
      throws IOException, DraftException {
    ClusterDraft draft = ClusterDraft.of("site", source, Map.of("cluster", cluster));
    Cluster loaded =
        RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), draft.text()));
    return draft.fittedTo(loaded, source.fetch(loaded.queries()));
  }

  private PrometheusSource source() {
    return PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(1));
  }

  private List<String> logged(String cluster) throws IOException {
    return Files.readAllLines(log).stream().filter(line -> line.contains(cluster)).toList();
  }

  private long requestSamplesOfTheDay(String cluster) throws IOException {
    return logged(cluster).stream()
        .filter(line -> line.contains("last_over_time(" + TIMER) && line.contains("[1d])"))
        .mapToLong(
            line -> Long.parseLong(line.split("\"totalQueryableSamples\":", 2)[1].split(",", 2)[0]))
        .sum();
  }
}
