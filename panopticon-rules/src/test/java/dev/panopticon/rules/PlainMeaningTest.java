package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.trial.Mutant;
import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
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

/** What an author writes in rules and their tests means what it seems to, or is reported. */
class PlainMeaningTest {
  @TempDir private Path folder;

  private Path rules(String query, String healthy, String transientMetrics) throws IOException {
    return Files.writeString(
        folder.resolve("app.yaml"),
        """
        panopticon: 1
        component: app
        runbook: "First: read the log."
        jobs: app
        voters: 1
        needs: { transient: %s }
        checks:
          own:
            title: Own check
            query: %s
            healthy: %s
        """
            .formatted(transientMetrics, query, healthy));
  }

  private List<Code> warningsInCluster() throws IOException {
    Path cluster =
        Files.writeString(
            folder.resolve("cluster.yaml"), "panopticon: 1\ncluster: c\ninclude: app.yaml\n");
    return warnings(cluster);
  }

  private static List<Code> warnings(Path file) {
    return RuleFiles.lint(file, Map.of(), LocalDate.EPOCH).stream().map(Problem::code).toList();
  }

  private RuleTests tests(String values, String expected) throws IOException {
    return RuleTests.load(
        Files.writeString(
            folder.resolve("test.yaml"),
            """
            panopticon-tests: 1
            rules: app.yaml
            samples: up{job="app",instance="a"} 1
            series: { 'm_total{job="app",instance="a"}': %s }
            tests:
              first: { expect: { app/own: %s } }
              second: { expect: { app/up: healthy } }
            """
                .formatted(values, expected)));
  }

  @ParameterizedTest
  @CsvSource({
    "value >= 100% - 5%,   0.2,     critical",
    "value >= 100% - 5%,   0.96,    healthy",
    "value >= 100%-0.05,   0.2,     critical",
    "value <= 5% + 1%,     0.055,   healthy",
    "value == 100 % 7,     2,       healthy",
    "value == 100%7,       2,       healthy",
    "value == 9 % -7,      2,       healthy",
    "value > now + 14d,    7776000, healthy",
    "value > now + 14d,    604800,  critical",
    "value == now,         600,     healthy"
  })
  void condition_inATestWithSeries(String healthy, String value, String expected)
      throws IOException {
    rules("m_total", healthy, "[]");

    tests(value + "x10", expected).stream().forEach(RuleTest::verifyStrictly);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "delta(m_total[5m])                                                  | true",
        "increase(m_total[5m])                                               | false",
        "delta(queue_length[5m])                                             | false",
        "histogram_quantile(0.9, sum(rate(t_bucket[5m])))                    | true",
        "histogram_quantile(0.9, sum by (instance) (rate(t_bucket[5m])))     | true",
        "histogram_quantile(0.9, sum without (le) (rate(t_bucket[5m])))      | true",
        "histogram_quantile(0.9, sum by (le) (max(rate(t_bucket[5m]))))      | true",
        "histogram_quantile(0.9, sum by (instance, le) (rate(t_bucket[5m]))) | false",
        "histogram_quantile(0.9, sum without (path) (rate(t_bucket[5m])))    | false",
        "histogram_quantile(0.9, sum by (instance) (rate(t[5m])))            | false"
      })
  void queryThatCannotWork_isReported(String query, boolean isReported) throws IOException {
    rules(query, "value < 20", "[]");

    assertThat(warningsInCluster().contains(Code.WRONG_QUANTITY)).isEqualTo(isReported);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[stuck_uploads] | 0",
        "[stuck_upload] | 1",
        "[stuck_*] | 1",
        "\"stuck_uploads, b\" | 1"
      })
  void transientNameOfNoMetric_isReported(String names, int count) throws IOException {
    Path file = rules("stuck_uploads", "value == 0", names);

    assertThat(warnings(file)).filteredOn(Code.INEFFECTIVE_KEY::equals).hasSize(count);
    assertThat(warningsInCluster()).filteredOn(Code.INEFFECTIVE_KEY::equals).hasSize(count);
    assertThat(RuleFiles.check(file)).isEmpty();
  }

  @Test
  void functionsAggregationsAndRanges_areMutatedApart() throws IOException {
    rules("sum by (instance) (increase(m_total[10m]))", "value < 15", "[]");
    RuleTests tests = tests("0+1x30", "healthy");

    assertThat(tests.functionMutants(any -> {}))
        .map(one -> "%s %s %s".formatted(one.before(), one.after(), one.isSurvivor()))
        .containsExactly("sum max true", "increase delta true", "[10m] [20m] false");
    assertThat(tests.mutants()).map(Mutant::after).doesNotContain("max", "delta", "[20m]");
  }

  @Test
  void oneTest_isChosenByItsName() throws IOException {
    rules("m_total", "value < 15", "[]");
    RuleTests tests = tests("1x10", "critical");

    assertThat(tests.named("second").run()).singleElement().matches(one -> one.isPassed());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> tests.named("third"))
        .withMessageContainingAll("'third'", "'first'", "'second'");
  }
}
