package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules that measure less than their author may think say so. */
class SilentGapsTest {
  private static final String UNMEASURED_CHECK =
      "shop: { jobs: shop, checks: { fill: { queries: { a: used, b: size }, healthy: a < b, enabled: unmeasured } } }";

  @TempDir Path folder;

  private Path file(String... components) throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: site\nvoters: 1\ncomponents:\n  "
            + String.join("\n  ", components)
            + "\n");
  }

  private static SampleSource source(String samples) {
    return SampleSource.ofExposition("shop", "web1", () -> samples.replace(';', '\n') + "\n");
  }

  @Test
  void unmeasuredComponent_isNamed() throws IOException {
    Cluster cluster =
        RuleFiles.load(
            file(
                "shop: { jobs: shop }",
                "till: { jobs: till, enabled: unmeasured }",
                "old: { jobs: old, enabled: false }"));

    assertThat(cluster.evaluate(source("a 1")))
        .hasToString("site is healthy. Not measured: till is marked as `unmeasured`.");
  }

  @ParameterizedTest
  @CsvSource({
    "other 1, for lack of metrics",
    "used 1, for lack of metrics",
    "used 9;size 1, the metrics have appeared"
  })
  void unmeasuredCheck_saysWhetherItsMetricsHaveAppeared(String samples, String words)
      throws IOException {
    ClusterStatus status = RuleFiles.load(file(UNMEASURED_CHECK)).evaluate(source(samples));

    assertThat(status.rating()).isEqualTo(Rating.HEALTHY);
    assertThat(status.unmeasured()).contains("shop/fill", words);
  }

  @Test
  void watch_logsWhatIsNotMeasured_once() throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger(Watch.class.getName());
    log.setFilter(record -> lines.add(record.getMessage()));
    CountDownLatch rounds = new CountDownLatch(3);

    try (Watch watch =
        Panopticon.of(RuleFiles.load(file(UNMEASURED_CHECK)), source("a 1"))
            .every(Duration.ofMillis(200))
            .start()) {
      watch.onRound(round -> rounds.countDown());
      assertThat(rounds.await(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      log.setFilter(null);
    }

    assertThat(lines)
        .containsExactly("site: Not measured: shop/fill is switched off for lack of metrics.");
  }

  @ParameterizedTest
  @CsvSource({
    "main, mian, true",
    "payments, payment, true",
    "billing, Billing, true",
    "main, al, true",
    "main, search, false",
    "main, mail, false",
    "team-a, team-b, false",
    "shop1, shop2, false"
  })
  void stack_thatLooksMistyped_isReported(String usual, String own, boolean isReported)
      throws IOException {
    Path file =
        file(
            "a: { jobs: a, stack: %s }".formatted(usual),
            "b: { jobs: b, stack: %s }".formatted(usual),
            "c: { jobs: c, stack: %s }".formatted(own));

    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH))
        .filteredOn(problem -> problem.code() == Code.ORPHAN)
        .hasSize(isReported ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          restarts: { query: worker_restarts, healthy: value < 3 } | true
          traffic: { query: sent_bytes, healthy: value < 3 }       | true
          errors: { query: log_errors, healthy: value < 3 }        | true
          restarts: { healthy: value < 9 }                         | false
          backlog: { query: orders, healthy: value < 3 }           | false
          """)
  void check_thatReplacesOneOfAPack_isReported(String check, boolean isReported)
      throws IOException {
    Path file =
        file(
            "shop: { extends: 'classpath:service.yaml', with: { service_job: shop }, checks: { %s } }"
                .formatted(check));
    List<Problem> warnings = new ArrayList<>();

    RuleFiles.load(file.toString(), Map.of(), warnings::add);

    assertThat(warnings)
        .filteredOn(problem -> problem.message().contains("has the same id"))
        .hasSize(isReported ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"shop, 0", "worker, 1"})
  void secondPack_whoseJobIsNotCheckedForScrapes_isReported(String job, int warnings)
      throws IOException {
    Path file =
        file(
            "shop:",
            "  extends: [classpath:http-service.yaml, classpath:service.yaml]",
            "  with: { http_job: shop, http_instances: 1, service_job: %s }".formatted(job));

    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH))
        .filteredOn(problem -> problem.code() == Code.NO_JOBS)
        .hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({"shop, 0", "shpo, 1"})
  void behind_thatMatchesNoBackend_isReported(String backend, int warnings) throws IOException {
    Path file =
        file(
            "edge: { extends: 'classpath:haproxy.yaml', with: { haproxy_servers: 1 } }",
            "shop: { jobs: shop, behind: { edge: { proxy: %s } } }".formatted(backend));
    Answer found = Answer.of(Sample.of(Labels.of(Map.of("instance", "a")), 1));
    SampleSource server =
        queries ->
            new Snapshot(
                Instant.EPOCH,
                queries.stream()
                    .distinct()
                    .collect(
                        Collectors.toMap(
                            query -> query,
                            query -> query.text().contains("shpo") ? Answer.of() : found)));

    assertThat(LiveCheck.of(file, Map.of(), LocalDate.EPOCH, server))
        .filteredOn(problem -> problem.message().contains("matched no backend"))
        .hasSize(warnings);
  }
}
