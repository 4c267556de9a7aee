package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request check compares {@code failed} with the labels of its counter, on a real Prometheus. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailureLabelsIT {

  private static final String SERIES =
      """
      = shop
      [job=web,instance=@ a:80]
      up 1
      good_total{code="200"} +5
      bad_total{code="200"} +5
      bad_total{code="503"} +5
      classes_total{code="2xx"} +5
      calls_total{code="OK"} +5
      calls_total{code="DeadlineExceeded"} +5
      plain_total +5
      loki_total{status_code="success"} +5
      unused_total 0
      """;

  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        web:
          runbook: Read the log.
          jobs: web
          voters: 1
          checks:
            errors: { requests: %s, failed: %s, healthy: 1%% }
      """;

  @TempDir private Path folder;
  private ServerProcess prometheus;

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    String config = "storage: { tsdb: { out_of_order_time_window: 1d } }";
    int port = ServerProcess.freePort();
    List<String> command =
        List.of(
            Generation.CURRENT.prometheus().toString(),
            "--config.file=" + Files.writeString(data.resolve("prometheus.yml"), config),
            "--storage.tsdb.path=" + data.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port,
            "--web.enable-remote-write-receiver");
    prometheus = ServerProcess.start(command, port, "/-/ready", data.resolve("log"));
    WrittenClusters.send(prometheus.uri(), "cluster", SERIES.lines().toList());
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          good_total                ; { code: 5xx }                    ; HEALTHY  ; ''
          classes_total             ; { code: 500-599 }                ; HEALTHY  ; ''
          good_total                ; { error_type: .+ }               ; HEALTHY  ; ''
          good_total                ; [{ status: 5xx }, { code: 5xx }] ; HEALTHY  ; ''
          [good_total, plain_total] ; { code: 5xx }                    ; HEALTHY  ; ''
          calls_total               ; { code: Internal }               ; HEALTHY  ; ''
          loki_total                ; { status_code: 5xx }             ; HEALTHY  ; ''
          unused_total              ; { code: 5xx }                    ; HEALTHY  ; no sample
          bad_total                 ; { code: ">=500" }                ; CRITICAL ; ''
          bad_total                 ; { status: 5xx }                  ; UNKNOWN  ; only cluster, code
          bad_total                 ; code="5xx"                       ; UNKNOWN  ; has code "200", "503"
          bad_total                 ; { code: 5 }                      ; UNKNOWN  ; has code "200", "503"
          classes_total             ; { code: 500-504 }                ; UNKNOWN  ; has code "2xx"
          calls_total               ; { code: 5xx }                    ; UNKNOWN  ; "OK"
          calls_total               ; { code: DEADLINE_EXCEEDED }      ; UNKNOWN  ; "DeadlineExceeded"
          good_total                ; { code: error }                  ; HEALTHY  ; has code "200"
          """)
  void failed_isComparedWithTheLabels(String counter, String failed, String rating, String warning)
      throws IOException {
    String file =
        Files.writeString(folder.resolve("shop.yaml"), RULES.formatted(counter, failed)).toString();
    String server = "--prometheus=" + prometheus.uri();

    CommandRun status = CommandRun.panopticon("status", file, server, "--deadline=1m");
    CommandRun check = CommandRun.panopticon("check", file, server, "--deadline=1m");

    assertThat(status.out()).startsWith("shop: " + rating);
    assertThat(check.out() + check.err()).contains(warning);
    assertThat(check.exitCode()).as(check.out()).isEqualTo(warning.isEmpty() ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"status, --format=json", "watch, --count=1"})
  void mistake_thatCanHideAFault_isReportedOnLoading(String command, String option)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("shop.yaml"), RULES.formatted("bad_total", "{ code: 4xx }"));

    CommandRun run =
        CommandRun.panopticon(command, file.toString(), option, "--prometheus=" + prometheus.uri());

    assertThat(run.err()).containsOnlyOnce("PAN-102");
    assertThat(run.out()).doesNotContain("PAN-102");
  }
}
