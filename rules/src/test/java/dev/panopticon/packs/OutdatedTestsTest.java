package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.trial.JUnitXml;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A team's tests of its own rules together with a pack that has changed since. */
class OutdatedTestsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: team
      include:
        - { file: 'classpath:%s.yaml' }
      components:
        shop:
          voters: 1
          checks:
            restarts:
              query: changes(process_start_time_seconds{job="shop"}[10m])
              healthy: value < 3
      """;

  private static final String OLD_QUERY =
      "changes(process_start_time_seconds{job=\"alertmanager\"}[10m])";

  /** What the first release of linux-host.yaml did not have, among others. */
  private static final String NEW_METRIC = "node_filesystem_device_error";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | alertmanager-trends/restarts: warning    | outdated
          0 | alertmanager-trends/restarts/a: critical | outdated
          0 | alertmanager-trends: warning             | outdated
          0 | cluster: warning, shop: healthy          | outdated
          0 | shop: critical                           | failed
          0 | shop/restarts: critical                  | failed
          9 | cluster: healthy                         | failed
          0 | shop/restart: healthy                    | wrong
          """)
  void answer_ofAReleasedQuery_skipsOnlyWhatDependsOnIt(
      int restarts, String expected, String outcome) throws IOException {
    assertThat(outcome(answering(OLD_QUERY, restarts, expected))).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "changes(process_start_time_seconds{job=\"shpo\"}[10m])",
        "changes(process_start_time_seconds{job=\"alertmanager\"}[11m])",
        "resets((-process_start_time_seconds{job=\"alertmanger\"})[10m:10s])"
      })
  void answer_ofAMistypedQuery_isAnError(String query) throws IOException {
    TestResult result = answering(query, 0, "shop: healthy");

    assertThat(outcome(result)).isEqualTo("wrong");
    assertThat(result.details()).contains("the rules have no query");
  }

  @Test
  void outdatedTest_isReportedWithoutFailingTheBuild() throws IOException {
    TestResult result = answering(OLD_QUERY, 0, "cluster: healthy");

    assertThat(result.details()).contains("tests.yaml:", "answer alertmanager-trends/restarts");
    assertThat(JUnitXml.print(List.of(result)))
        .contains("failures=\"0\" errors=\"0\" skipped=\"1\"", "<skipped message=");
    assertThatCode(result.test()::verify).doesNotThrowAnyException();
    assertThat(RuleTests.check(folder)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "linux-host: healthy, incomplete",
    "linux-host: warning, failed",
    "linux-host: critical, failed",
    "linux-host/answering: healthy, failed",
    "linux-host/up: healthy, passed"
  })
  void check_thatThePackHasGained_isLeftOut(String expected, String outcome) throws IOException {
    List<String> samples =
        Files.readAllLines(Path.of("tests/linux-host.yaml")).stream()
            .dropWhile(line -> !line.startsWith("samples:"))
            .skip(1)
            .takeWhile(line -> line.startsWith(" "))
            .filter(line -> !line.contains(NEW_METRIC))
            .toList();

    TestResult result =
        run(
            "linux-host",
            "parameters: { hosts: 3 }\nsamples: |\n%s\nexpect: { %s }"
                .formatted(String.join("\n", samples), expected));

    assertThat(outcome(result)).as(result.details()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"unknown, incomplete", "critical, failed", "healthy, passed"})
  void requestCheck_thatTheTestIgnores_usedToBeUnknown(String expected, String outcome)
      throws IOException {
    TestResult result =
        run(
            "traefik-trends",
            "samples: up 1\nexpect: { traefik-trends/errors: %s }".formatted(expected));

    assertThat(outcome(result)).as(result.details()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"'', incomplete", "'recorded: 2026-11-24T03:35:00Z', failed"})
  void savedIncident_isNotExcusedByMetricsThatItsSiteLacks(String recorded, String outcome)
      throws IOException {
    Files.writeString(folder.resolve("cluster.yaml"), RULES.formatted("linux-host"));
    Path file =
        Files.writeString(
            folder.resolve("tests.yaml"),
            """
            panopticon-tests: 1
            rules: cluster.yaml
            %s
            series:
              'up{job="node",instance="a"}': 1x5
              'up{job="node",instance="b"}': 0x5
              'node_memory_MemAvailable_bytes{job="node",instance="a"}': 9x2 stale _x1
              'node_memory_MemTotal_bytes{job="node",instance="a"}': 10x2 stale _x1
            tests:
              it:
                parameters: { hosts: 2 }
                steps:
                  - { at: 1m, expect: { linux-host/memory/a: healthy } }
                  - { at: 3m, expect: { linux-host/memory: critical } }
            """
                .formatted(recorded));

    TestResult result = RuleTests.load(file).run().get(0);

    assertThat(outcome(result)).as(result.details()).isEqualTo(outcome);
  }

  @Test
  void outdatedTest_countsWhatItSkips_andFailsWhenStrict() throws IOException {
    TestResult result = answering(OLD_QUERY, 0, "cluster: warning, shop: healthy");

    assertThat(result.skipped()).isEqualTo(1);
    assertThatCode(result.test()::verifyStrictly)
        .hasMessageStartingWith("outdated, 1 expectation skipped");
    assertThatCode(() -> RuleTests.verifyStrictly(folder)).hasMessageContaining("outdated, 1");
  }

  @Test
  void test_thatAnswersByName_knowsRequestChecks() throws IOException {
    String test =
        """
        samples: up 1
        answer: { shop/restarts: 'restarts{instance="a"} 0' }
        expect: { traefik-trends/errors: unknown }
        """;

    assertThat(outcome(run("traefik-trends", test))).isEqualTo("failed");
  }

  @ParameterizedTest
  @CsvSource({
    "coredns-trends: healthy, incomplete",
    "coredns-trends: critical, failed",
    "coredns-trends/latency: warning, failed"
  })
  void gainedCheck_isAlsoLeftOut_ofATestWithTrafficAndAnswersByName(String expected, String outcome)
      throws IOException {
    TestResult result =
        run(
            "coredns-trends",
            """
            parameters: { coredns_instances: 1 }
            samples: |
              up{job="kube-dns",instance="a"} 1
              coredns_build_info{job="kube-dns",instance="a"} 1
            traffic: { coredns-trends: 9 a second }
            answer:
              coredns-trends/latency/answers: 'all{instance="a"} 9'
              coredns-trends/latency/fast: 'quick{instance="a"} 9'
              coredns-trends/panics/panics: 'none{instance="a"} 0'
              coredns-trends/reload/failed: 'none{instance="a"} 0'
              coredns-trends/reload/earlier: 'none{instance="a"} 0'
            expect: { %s }
            """
                .formatted(expected));

    assertThat(outcome(result)).as(result.details()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", suppress: { PAN-087: canaries should page }"})
  void override_needNotUseAGainedQuery(String suppression) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: team
            include: classpath:kubernetes-workloads.yaml
            override:
              kubernetes-workloads/deployments: { warning: available > 1%s }
            """
                .formatted(suppression));

    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH)).isEmpty();
  }

  private TestResult answering(String query, int restarts, String expected) throws IOException {
    return run(
        "alertmanager-trends",
        """
        samples: up 1
        answer:
          '%s': 'starts{instance="a"} 1'
          shop/restarts: 'restarts{instance="a"} %d'
        set: { starts: 5 }
        expect: { %s }
        """
            .formatted(query, restarts, expected));
  }

  private TestResult run(String pack, String test) throws IOException {
    Files.writeString(folder.resolve("cluster.yaml"), RULES.formatted(pack));
    Files.writeString(
        folder.resolve("tests.yaml"),
        "panopticon-tests: 1\nrules: cluster.yaml\ntests:\n  it:\n" + test.indent(4));
    return RuleTests.load(folder.resolve("tests.yaml")).run().get(0);
  }

  private static String outcome(TestResult result) {
    if (result.isPassed()) {
      return result.isOutdated() ? "outdated" : result.skipped() > 0 ? "incomplete" : "passed";
    }
    return result instanceof TestResult.Broken ? "wrong" : "failed";
  }
}
