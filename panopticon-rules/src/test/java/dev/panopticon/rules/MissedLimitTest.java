package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A page names the limit that a value missed, however the condition is spelt. */
class MissedLimitTest {
  private static final String SAMPLES =
      """
      waiting{instance="a:80"} 140
      workers{instance="a:80"} 2
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          value < 100;                            140, above the limit of 100
          100 > value;                            140, above the limit of 100
          (value < 100);                          140, above the limit of 100
          ((value) < (1e2));                      140, above the limit of 100
          !(value >= 100);                        140, above the limit of 100
          value < most;                           140, above the limit of 100
          2 * most / 2 > value && value > 0;      140, above the limit of 100
          value > 0 && (value < most || value > 900); 140, above the limit of 100
          !(value < 200 || value > 900);          140, below the limit of 200
          140 > value;                            140, at the limit of 140
          100 == value;                           140 instead of 100
          value != 140;                           140
          oneOf(value, 1, 2);                     140
          value == 1 || value == 2;               140
          """)
  void conditionOnOneQuery_namesItsLimit(String condition, String measurement) {
    assertThat(sentence("query: waiting", condition)).endsWith("(" + measurement + ").");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          value < 50;                    70, above the limit of 50
          waiting / workers < 50;        70, above the limit of 50
          50 > (waiting/workers);        70, above the limit of 50
          workers > 5 || 50 > value;     70, above the limit of 50
          waiting < 50;                  70
          """)
  void conditionOnAFormula_namesOnlyALimitOfTheValue(String condition, String measurement) {
    String queries = "queries: { waiting: waiting, workers: workers }, value: waiting / workers";

    assertThat(sentence(queries, condition)).endsWith("(" + measurement + ").");
  }

  private static String sentence(String queries, String condition) {
    String rules =
        """
        panopticon: 1
        component: shop
        parameters: { most: 100 }
        voters: 1
        checks:
          queue: { title: Waiting orders, %s, valid: value < 10 * most, healthy: '%s' }
        """
            .formatted(queries, condition);
    return RuleFiles.parse("shop.yaml", rules, Map.of())
        .evaluate(RecordedSamples.of(SampleText.parse(SAMPLES), Instant.EPOCH))
        .causes()
        .get(0)
        .toString();
  }
}
