package dev.panopticon.samples.statuspage.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SymptomTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      by: []
      components:
        web:
          checks:
            latency:
              { title: Response time, %s query: seconds, unit: seconds, symptom: true,
                healthy: value < 1, warning: value < 5 }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fault: is slow, | 8 | web is slow
          ''              | 8 | web is failing (Response time: 8 s, the limit is 1 s)
          ''              | 3 | web is degraded (Response time: 3 s, the limit is 1 s)
          """)
  void clause_namesTheComponent_evenIfTheRulesHaveNoSentence(
      String fault, int seconds, String clause) {
    ClusterStatus status =
        RuleFiles.parse("shop.yaml", RULES.formatted(fault), Map.of())
            .evaluate(RecordedSamples.of(SampleText.parse("seconds " + seconds), Instant.EPOCH));

    assertThat(Symptom.worst(status, _ -> true)).map(Symptom::clause).contains(clause);
  }
}
