package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.RecordedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster knows what was switched off on purpose, so that its alerts can end at once. */
class DisabledRulesTest {
  private static final List<String> PATHS =
      List.of("db", "db/lag", "db/up", "services", "web", "web/queue", "web/pool");
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      voters: 1
      components:
        db:
          jobs: db
          checks:
            lag: { query: lag, healthy: value < 5 }
        services:
          each: { label: job, query: requests_total }
          checks:
            queue: { query: 'queue{job="${name}"}', healthy: value < 5 }
            pool: { query: 'pool{job="${name}"}', healthy: value < 5 }
      override:
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          db/lag: { enabled: false }         | db/lag
          db/up: { enabled: false }          | db/up
          db: { enabled: false }             | db db/lag db/up
          services/queue: { enabled: false } | web/queue
          services: { enabled: false }       | services
          web/queue: { enabled: false }      | web/queue
          web: { enabled: false }            | web web/queue web/pool
          db/lag: { enabled: true }          | ''
          db/lag: ~                          | ''
          """)
  void override_isRecordedIfItDisables(String override, String disabled, @TempDir Path folder)
      throws IOException {
    Path samples = Files.writeString(folder.resolve("web.prom"), "requests_total{job=\"web\"} 1\n");
    Path file = Files.writeString(folder.resolve("shop.yaml"), RULES + "  " + override + "\n");

    Cluster cluster = RuleFiles.load(file).discover(RecordedSamples.read(samples, Instant.EPOCH));

    assertThat(PATHS.stream().filter(cluster::isDisabled).collect(Collectors.joining(" ")))
        .isEqualTo(disabled);
  }
}
