package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Query;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parameters that name the counters of a request check. */
class CounterParametersTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      parameters: { counter: all_total, bad: code=~"5..", route: path }
      components:
        web:
          voters: 1
          checks:
            errors:
              requests: ${counter}{job="web",${route}!="/up"}
              failed: ${bad}{job="web"}
              healthy: 1%
      """;

  @TempDir Path folder;

  private Cluster load(String name, String value) throws IOException {
    return RuleFiles.load(
        Files.writeString(folder.resolve("shop.yaml"), RULES), Map.of(name, value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          counter | a{x="1"} or b | increase(a{x="1",job="web",path!="/up"}[1m]) or increase(b{job="web",path!="/up"}[1m])
          bad     | ok="no"       | all_total{job="web",path!="/up",ok="no"}
          bad     | bad_total     | bad_total{job="web"}
          route   | uri           | all_total{job="web",uri!="/up"}
          """)
  void value_getsTheMatchersOfTheCheck(String name, String value, String part) throws IOException {
    assertThat(load(name, value).queries()).map(Query::text).anyMatch(text -> text.contains(part));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          counter | a) or (b       | must be the name of a metric
          counter | rate(a[5m])    | write the counter itself
          counter | a{x="${name}"} | cannot contain another parameter
          bad     | 500            | must be matchers like
          route   | a="b",c        | the name of a label
          """)
  void value_wrong_isRejected(String name, String value, String message) {
    assertThatThrownBy(() -> load(name, value)).hasMessageContaining(message);
  }
}
