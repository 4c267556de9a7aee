package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Conditions take durations, and sentences show times and durations as people write them. */
class TimesInRulesTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      parameters: { days: %s }
      components:
        part:
          by: whole-cluster
          checks:
            only: { query: %s, healthy: "%s" }
      """;

  private static ClusterStatus rate(String metric, String healthy, double value) {
    return RuleFiles.parse("site.yaml", RULES.formatted(14, metric, healthy), Map.of())
        .evaluate(RecordedSamples.of(List.of(Sample.of(Labels.of(metric), value)), NOW));
  }

  @ParameterizedTest
  @CsvSource({
    "500ms, 0.5",
    "90s, 90",
    "1h30m, 5400",
    "14d, 1209600",
    "1w, 604800",
    "2*1m + 1s, 121",
    "days*1d, 1209600",
    "(1m), 60",
    "80%, 0.8",
    "(99.9%), 0.999",
    "50% * 1m, 30",
    "7%4, 3",
    "7% 4, 3"
  })
  void quantity_inACondition_isItsSecondsOrItsShare(String duration, double seconds) {
    assertThat(rate("age", "value == " + duration, seconds).rating()).isEqualTo(Rating.HEALTHY);
    assertThat(rate("age", duration + " == value", seconds + 1).rating())
        .isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          14 | value < 1.5h | invalid duration '1.5h'; write 1h30m
          14 | value < 90min | invalid duration '90min'; write 90m
          14 | value < 0.5days | invalid duration '0.5days'; write 12h
          14 | value < 100 % - 5% | write 100% for a percentage
          14 | value < 30m1h | invalid number
          14 | value < 14days | invalid duration '14days'; write 14d
          { type: number, default: 2 * 7d } | value < days | '7d' has a unit, but a plain number is expected here
          """)
  void duration_thatIsMalformedOrHasNoPlace_isRefused(String days, String healthy, String error) {
    assertThatThrownBy(
            () -> RuleFiles.parse("site.yaml", RULES.formatted(days, "age", healthy), Map.of()))
        .hasMessageContaining(error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          query: backup_age_hours, healthy: value < 26h                        | hours
          query: backup_age_hours, healthy: 1d >= value                        | hours
          query: backup_age_hours, healthy: value < limit                      | hours
          query: max(queue_wait_minutes), healthy: value < 1, warning: value < 2h | minutes
          query: backup_age, unit: days, healthy: value < 2d                   | days
          query: (time() - last_backup) / 3600, healthy: value < 26h           | hours
          query: (time() - last_backup) / 60 / 60 / 24, healthy: value < 2d    | days
          queries: { last: last_backup }, value: (now - last) / 1h, healthy: value < 26h | hours
          queries: { age: age_days, stored: bytes }, healthy: stored > 0 && age < 2d | days
          query: expiry_timestamp_ms, healthy: value > now + 14d               | milliseconds
          query: last_backup_millis, healthy: now - value < 1d                 | milliseconds
          query: 1000 * lease_left_seconds, healthy: value > 30s               | milliseconds
          query: "rate(wait_ms_sum[5m]) / rate(wait_ms_count[5m])", healthy: value < 500ms | milliseconds
          query: backup_age_hours, healthy: value < 26                         |
          query: backup_age_hours, healthy: value * 1h < 26h                   |
          query: backup_age_hours, healthy: value < 26h / 1h                   |
          query: backup_age_hours * 3600, healthy: value < 26h                 |
          query: time() - last_backup_ms / 1000, healthy: value < 26h          |
          query: backup_age_seconds, unit: hours, healthy: value < 26h         |
          query: backup_age, healthy: value < 26h                              |
          query: backup_age_hours / allowed_hours, healthy: value < 90%        |
          queries: { age: age_days, wait: wait_seconds }, healthy: age < 2 && wait < 5m |
          """)
  void duration_comparedWithATimeInAnotherUnit_isWarnedOf(
      String check, String unit, @TempDir Path folder) throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("site.yaml"),
            """
            panopticon: 1
            cluster: site
            parameters: { limit: { default: 26h } }
            components: { part: { by: whole-cluster, checks: { only: { %s } } } }
            """
                .formatted(check));

    List<Problem> problems = RuleFiles.lint(rules, Map.of(), LocalDate.EPOCH);

    assertThat(problems).noneMatch(problem -> problem.severity() == Severity.ERROR);
    assertThat(problems)
        .filteredOn(problem -> problem.code() == Code.WRONG_UNIT)
        .map(problem -> problem.message().replaceFirst(".* seems to be in (\\w+);.*", "$1"))
        .isEqualTo(unit == null ? List.of() : List.of(unit));
  }

  @Test
  void parameter_withAWeekAsItsDefault_isStillText() {
    String rules =
        """
        panopticon: 1
        component: part
        parameters: { range: { default: 1w } }
        by: whole-cluster
        checks: { only: { query: 'jobs{range="${range}"}', healthy: value > 0 } }
        """;

    assertThat(RuleFiles.parse("part.yaml", rules, Map.of()).queries())
        .asString()
        .contains("\"1w\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          expiry | value > now + 14d | 1799752980 | 2027-01-12T11:23:00Z
          backup | now - value < 1d | 1798500000 | 2026-12-28T23:20:00Z
          age | value < 1d | 200000 | 2 d 7 h
          age_seconds | value < 86400 | 200000 | 2 d 7 h
          lag_seconds | value < 5 | 75 | 75
          age_hours | value * 1h < 26h | 50 | 50)
          age_hours | value < 26h / 1h | 50 | 50,
          free | value > 2e9 | 1799752980 | 1799752980
          """)
  void value_inASentence_isShownAsWhatItIs(
      String metric, String healthy, double value, String shown) {
    ClusterStatus status = rate(metric, healthy, value);

    assertThat(status.causes().get(0).sentence()).contains("(" + shown);
    assertThat(status.explain()).contains(": %.0f, needs".formatted(value));
  }
}
