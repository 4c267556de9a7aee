package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordinary mistakes that leave rules healthy in an outage are reported when the rules load. */
class HiddenFaultsTest {

  @TempDir private Path folder;

  private Path write(String parameters, String with, String check) throws IOException {
    Files.writeString(
        folder.resolve("web.yaml"),
        """
        panopticon: 1
        component: web
        parameters: { %s }
        voters: 1
        checks:
          c: { %s }
        """
            .formatted(parameters, check));
    return Files.writeString(
        folder.resolve("shop.yaml"),
        "panopticon: 1\ncluster: shop\ninclude: [{ file: web.yaml, with: { %s } }]\n"
            .formatted(with));
  }

  private static String warnings(Path file) {
    List<String> found = new ArrayList<>();
    RuleFiles.load(file.toString(), Map.of(), warning -> found.add(warning.message()));
    return String.join("\n", found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          query: disk, unit: ratio, healthy: value < @ | 90 | 0.9 | so write 0.9
          query: @_latency_seconds, healthy: value < 300 | api | mail_queue | so write 0.3
          query: @_latency_seconds, healthy: value < 600 | storage | export_job | so write 0.6
          query: @ http_sync_seconds, healthy: value < 900 | `` | time() - | so write 0.9
          query: disk_ratio, healthy: value < 0.8, warning: value < @ | 90 | 0.9 | so write 0.9
          query: 1 - fs_free_bytes / fs_size_bytes, healthy: value < @ | 85 | 0.85 | so write 0.85
          queries: { a: open_fds, b: max_fds }, value: a / b, healthy: value < @ | 80 | 0.8 | so write 0.8
          query: 100 * fs_free_bytes / fs_size_bytes, healthy: value > @ | 0.1 | 10 | so write 10
          query: fs_free_bytes, healthy: value > @ | 10 | 10e9 | is in bytes
          query: cert_expiry - time(), healthy: value > @ | 14 | 14 * 86400 | many days
          query: probe_duration_seconds, healthy: value < @ | 500 | 0.5 | so write 0.5
          query: pg_up, healthy: value == @ | 0 | 1 | describe the fault
          query: queue_length, healthy: value @ 100 | > | < | describe the fault
          query: fs_free_bytes, healthy: value @ 1e9 | < | > | describe the fault
          query: q, healthy: value @ 10, warning: value @ 99 | > | < | 'warning' must accept more
          query: up, healthy: value @ 0 | >= | > | is between 0 and 1
          query: 'rate(done_total[5m])', healthy: value @ 0 | >= | > | never below 0
          query: @, healthy: value > 0.1 | fs_size_bytes / fs_free_bytes | fs_free_bytes / fs_size_bytes | describe the fault
          query: 100 * (1 - fs_free_bytes / fs_size_bytes), healthy: value < @ | 900 | 90 | between 0 and 100
          query: 1 - fs_free_bytes / fs_size_bytes, healthy: value @ | > 0.1 | < 0.9 | describe the fault
          query: 'rate(node_cpu_seconds_total{mode="idle"}[5m])', healthy: value @ | < 0.9 | > 0.1 | describe the fault
          query: tls_cert_expiry @, healthy: value > 86400 | `` | - time() | a Unix time
          query: job_last_success_timestamp, healthy: value > @ | 3600 | 0 | a Unix time
          queries: { t: job_last_run_timestamp }, value: @, healthy: value < 900 | t - now | now - t | never above 0
          query: @, healthy: value < 900 | last_success_timestamp - time() | time() - last_success_timestamp | never above 0
          query: time() - job_last_run_timestamp_ms @, healthy: value < 900 | `` | / 1000 | never above 0
          query: time() - job_last_run_timestamp, healthy: value < @ | 86400000 | 86400 | many milliseconds
          query: db_lag_seconds, healthy: value < @ | 5000 | 3600 | many milliseconds
          query: '@(queue_length[5m])', healthy: value < 100 | rate | deriv | is for counters
          query: '@(restarts_total[15m])', healthy: value < 3 | rate | increase | restarts a second
          query: @(pg_up), healthy: value >= 2 | count | sum | whatever their values
          query: count(queue_length @), healthy: value < 3 | `` | > 100 | whatever their values
          query: @(queue_length), healthy: value < 100 | min | max | the best series
          query: fs_free_bytes, fold: @, healthy: value > 1e9 | max | min | the best series
          query: sum by (@) (fs_free_bytes) / sum by (@) (fs_size_bytes), healthy: value > 0.1 | instance | device | hide a full one
          query: 'histogram_quantile(0.9, @)', healthy: value < 1 | t_bucket | rate(t_bucket[5m]) | since the process started
          query: 'histogram_quantile(@, rate(latency_bucket[5m]))', healthy: value < 1 | 0.05 | 0.5 | the quickest
          query: '@', healthy: value > 0 | jobs_processed_total | rate(jobs_processed_total[5m]) | when the work stops
          query: @ q offset 1d, healthy: value < 2 | `` | q / | only the past
          query: 'avg_over_time(queue_length[@])', healthy: value < 9 | 1d | 10m | an hour or more
          query: 'rate(errors_total[5m]) / @(requests_total[5m])', healthy: value < 0.1 | increase | rate | on both sides
          query: 'rate(errors_total[5m]) / rate(requests_total[5m])', healthy: value < @ | 1 | 0.01 | so write 0.01
          durations: t, healthy: 1s, outliers: @ | 95% | 5% | no quantile
          requests: r, failed: f, healthy: 1%, for: @ | 30m | 30s | can fail for 30m
          requests: http_total, failed: { @: error }, healthy: 1% | code | result | write 5xx
          query: @(db_lag_seconds), healthy: value < 30 | avg | max | the best series
          query: queue_length, idle: value @ 0, healthy: value < 9 | > | == | is idle
          query: node_filesystem_@_bytes, healthy: value > 1e9 | size | avail | the capacity
          query: 'rate(t_seconds_count[5m])', unit: @, healthy: value < 9 | seconds | requests | not their duration
          query: 'rate(http_total{code=~"@"}[5m])', healthy: value < 1 | 500 | 5.. | 502, 503 and 504
          durations: t, healthy: @ | 500 | 500 s | as in 500ms
          durations: t, healthy: @ | 500m | 500 ms | m means minutes
          durations: t, healthy: 2s, warning: @ | 1s | 3s | is beyond that for a warning
          requests: r, failed: f, healthy: @ | 0.5 | 50% | as in 0.5%
          requests: r, failed: f, healthy: @ | 99.9% | 0.1% | the share that may fail
          requests: r, failed: { code: @ }, healthy: 1% | 4xx | 400-599 | 500, 502, 503 and 504
          requests: r, failed: { code: @ }, healthy: 1% | 500 | 502-504 | codes 502, 503 and 504
          requests: 'r{code=~"@"}', failed: { code: 5xx }, healthy: 1% | 200 | .+ | no status code matches
          """)
  void mistake_isReported_andItsRepairIsNot(
      String check, String wrong, String right, String message) throws IOException {
    assertThat(warnings(write("", "", check.replace("@", wrong)))).contains(message);
    assertThat(warnings(write("", "", check.replace("@", right)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "20%, '', 0.2",
    "500 ms, '', 0.5",
    "1.5s, '', 1.5",
    "0.1, p: 20 %, 0.2",
    "1, p: 500ms, 0.5"
  })
  void parameter_withAUnit_isAShareOrSeconds(String byDefault, String with, String limit)
      throws IOException {
    Path file = write("p: " + byDefault, with, "query: q, healthy: value < p");

    assertThat(RuleFiles.bands(file, Map.of()).get("web/c").toString())
        .startsWith("healthy below " + limit + " ");
  }

  @ParameterizedTest
  @CsvSource({"p: 90, p: 80%", "p_ms: 100, p_ms: 1s", "p: 5%, p: 1s"})
  void parameter_ofAnotherUnit_isRejected(String declared, String with) throws IOException {
    assertThat(RuleFiles.check(write(declared, with, "query: q, healthy: value < 1")))
        .extracting(Problem::code)
        .containsExactly(Code.PARAMETER_VALUE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          each: { query: up, label: job }, voters: 1, checks: { c: { query: 'q{app=~"@"}', healthy: value < 1 } } | pay | ${name} | for every member
          each: { query: up, label: job }, voters: 1, checks: { c: { query: 'q{app="@"}', healthy: value < 1 } } | $name | ${name} | with the braces
          jobs: a, checks: { c: { query: q @, voters: 0, healthy: value < 1 } }, voters: 1 | > 1 | `` | missing metric looks healthy
          """)
  void mistakeInAComponent_isReported_andItsRepairIsNot(
      String keys, String wrong, String right, String message) throws IOException {
    String rules = "panopticon: 1\ncluster: shop\ncomponents: { web: { %s } }".formatted(keys);
    Path file = folder.resolve("shop.yaml");

    assertThat(warnings(Files.writeString(file, rules.replace("@", wrong)))).contains(message);
    assertThat(warnings(Files.writeString(file, rules.replace("@", right)))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http_request_total | did you mean 'http_requests_total'?
          http_requests | did you mean 'http_requests_total'?
          http_requests_total{method="post"} | values such as "POST"
          http_requests_total{route=~"/api"} | values such as "/api/pay"
          http_requests_total{method="GET",zone="east-b"} |
          grpc_requests_total |
          """)
  void counter_thatNarrowlyMissesTheSamplesOfATest_getsNoTraffic(String counter, String hint)
      throws IOException {
    write("", "", "requests: '%s', failed: { code: 5xx }, by: [], healthy: 1%%".formatted(counter));
    Path tests =
        Files.writeString(
            folder.resolve("tests.yaml"),
            """
            panopticon-tests: 1
            rules: shop.yaml
            samples: http_requests_total{method="POST",route="/api/pay",zone="east-a",code="200"} 1
            traffic: { web: 20 a second }
            tests: { calm: { expect: { web: healthy } } }
            """);

    assertThat(RuleTests.check(tests))
        .hasSize(hint == null ? 0 : 1)
        .allMatch(problem -> problem.message().endsWith(hint));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          remove: 'info{job="cart"}', expect: { all: unknown } | at-least: 2 | at-least: 1
          samples: 'info{job="pay"} 1', expect: { all: unknown } | at-least: 2 | at-least: 1
          remove: 'up{instance="c"}', expect: { cart/up: warning } | { at-least: 3 } | any
          traffic: { 'cart{method="POST"}': 20 a second and all fail }, expect: { cart: critical } | method!="HEAD" | method="GET"
          """)
  void ruleTestOfAFamily_passes_andFindsAMistake(String test, String right, String wrong)
      throws IOException {
    String rules =
        """
        panopticon: 1
        cluster: shop
        components:
          web: { jobs: web, voters: 1, depends-on: { cart: soft } }
          all:
            each: { query: info, label: job, at-least: 2 }
            jobs: "${name}"
            voters: { at-least: 3 }
            checks:
              errors:
                requests: http_total{job="${name}",method!="HEAD"}
                failed: { code: 5xx }
                by: whole-cluster
                healthy: 1%
        """;
    Path tests =
        Files.writeString(
            folder.resolve("tests.yaml"),
            """
            panopticon-tests: 1
            rules: shop.yaml
            samples: |
              info{job="cart"} 1
              info{job="pay"} 1
              up{job="cart",instance="a"} 1
              up{job="cart",instance="b"} 1
              up{job="cart",instance="c"} 1
              http_total{job="cart",method="GET",code="200"} 1
            traffic: { cart: 20 a second }
            tests:
              calm: { expect: { all: healthy, cart: healthy } }
              fault: { %s }
            """
                .formatted(test));

    Files.writeString(folder.resolve("shop.yaml"), rules);
    RuleTests.load(tests).tests().forEach(RuleTest::verifyStrictly);
    Files.writeString(folder.resolve("shop.yaml"), rules.replace(right, wrong));
    RuleTest fault = RuleTests.load(tests).tests().get(1);
    assertThatThrownBy(fault::verifyStrictly).isInstanceOf(AssertionError.class);
  }

  @Test
  void parameter_thatIsInsertedAsText_staysText() throws IOException {
    Path file = write("p: 20%", "", "query: 'q{step=\"${p}\"}', healthy: value < 1");

    assertThat(RuleFiles.load(file).queries()).containsExactly(Query.of("q{step=\"20%\"}"));
  }

  @Test
  void parameter_thatReachesNoComponent_isReportedByAWatch() throws IOException {
    write("p: 1", "p: 9", "query: q, healthy: value < p");
    Path production =
        Files.writeString(
            folder.resolve("prod.yaml"),
            "panopticon: 1\ncluster: prod\nextends: shop.yaml\nparameters: { p: 5 }");

    try (RuleWatch watch = RuleFiles.watch(production)) {
      assertThat(watch.warnings()).singleElement().asString().contains("'p' reaches no component");
    }
  }
}
