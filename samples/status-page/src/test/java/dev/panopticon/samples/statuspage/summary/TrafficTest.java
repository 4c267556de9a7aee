package dev.panopticon.samples.statuspage.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        web:
          voters: 2
          checks:
            errors: { requests: served, failed: broken, healthy: 1%, window: 90s }
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"13.4999, ', 45 ms on average'", "450, ', 1.5 s on average'", "NaN, ''", ", ''"})
  void latency_comesFromTheQueriesOfItsCheck(Double seconds, String ending) throws IOException {
    String rules = RULES + "      latency: { durations: time, healthy: 2s }\n";
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("c.yaml"), rules));
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : cluster.queries()) {
      Double count = query.text().contains("broken") ? 0.0 : 300.0;
      Double value = query.text().contains("time_sum") ? seconds : count;
      if (value != null) {
        String samples = "n{instance=\"a\"} %s 0\nn{instance=\"b\"} %s 0\n".formatted(value, value);
        answers.put(query, new Answer.Samples(SampleText.parse(samples), List.of()));
      }
    }

    ClusterStatus status = cluster.evaluate(new Snapshot(Instant.EPOCH, answers));

    assertThat(Traffic.of(status.components().get(0)))
        .contains("600 requests in 90 s, 0 failed" + ending);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          300 | 1 | 600 requests in 90 s, 2 failed
          300 | 0 | 600 requests in 90 s, 0 failed
          0   | 0 | no recent requests
          300 |   |
              | 0 |
          """)
  void counts_areAddedUp_andLeftOutIfUnanswered(Integer served, Integer broken, String text)
      throws IOException {
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("c.yaml"), RULES));
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : cluster.queries()) {
      Integer count = query.text().contains("broken") ? broken : served;
      if (count != null) {
        String samples = "n{instance=\"a\"} %d 0\nn{instance=\"b\"} %d 0\n".formatted(count, count);
        answers.put(query, new Answer.Samples(SampleText.parse(samples), List.of()));
      }
    }
    ClusterStatus status = cluster.evaluate(new Snapshot(Instant.EPOCH, answers));

    assertThat(Traffic.of(status.components().get(0)).orElse(null)).isEqualTo(text);
  }
}
