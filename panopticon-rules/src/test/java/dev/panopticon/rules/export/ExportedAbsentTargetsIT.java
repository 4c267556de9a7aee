package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code may-be-down} and {@code voters: { at-least: 0 }} in exported rules. */
class ExportedAbsentTargetsIT {
  private static final String CLUSTER =
      """
      panopticon: 1
      cluster: shop
      may-be-down: up == 0 and on (instance) starting
      components:
        web:
          jobs: web
          voters: { at-least: %d }
          checks:
            up: { combine: { healthy: all, warning: any } }
            wanted: { query: 'wanted{job="web"}', by: whole-cluster, healthy: value == 1 }
            requests:
              requests: requests_total{job="web"}
              failed: { code: 5.. }
              by: whole-cluster
              targets: count(up{job="web"})
              healthy: 1%%
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one is down            | 1 | up{A} 1; up{B} 0                | up       | WARNING
          one starts             | 1 | up{A} 1; up{B} 0; starting{B} 1 | up       | HEALTHY
          the only one starts    | 1 | up{B} 0; starting{B} 1          | up       | CRITICAL
          none is needed         | 0 | wanted{A} 1                     | up       | HEALTHY
          no request is expected | 0 | wanted{A} 1                     | requests | HEALTHY
          the store has no data  | 0 | other{A} 1                      | requests | UNKNOWN
          another check misses it| 0 | other{A} 1                      | wanted   | CRITICAL
          the only one is down   | 0 | up{A} 0                         | up       | CRITICAL
          """)
  void exportedRules_rateAbsentTargets(
      String name, int least, String samples, String check, Rating rating, @TempDir Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), CLUSTER.formatted(least));
    String rules =
        RuleExport.of(List.of(file), Map.of(), ExportOptions.defaults())
            .files()
            .get("shop.rules.yml");
    List<Sample> scrape =
        SampleText.parse(
            samples.replaceAll("[AB]", "job=\"web\",instance=\"$0\"").replace("; ", "\n") + "\n");

    RecordedVerdicts recorded = new Promtool(folder).evaluate(rules, List.of(scrape)).get(0);

    assertThat(recorded.rating("check_rating", "web", check)).isEqualTo(rating);
  }
}
