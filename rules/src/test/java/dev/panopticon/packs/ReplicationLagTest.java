package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.RuleFiles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One line makes the lag of a single replica critical, but not the loss of one. */
class ReplicationLagTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          for: 1m                         | 0 0 99 | WARNING
          else: critical                  | 0 0 99 | CRITICAL
          else: critical                  | 0 0 0  | HEALTHY
          else: critical                  | 0      | WARNING
          else: critical, combine: quorum | 0 0 99 | WARNING
          """)
  void lag_followsTheOverride(String override, String lags, Rating expected) {
    String file =
        """
        panopticon: 1
        cluster: shop
        components:
          db:
            extends: classpath:postgres-exporter.yaml
            with: { postgres_servers: 3 }
        override:
          db/lag: { %s }
        """;
    Cluster cluster = RuleFiles.parse("shop.yaml", file.formatted(override), Map.of());
    List<Sample> samples = new ArrayList<>();
    for (String lag : lags.split(" ", -1)) {
      samples.add(
          Sample.of(
              Labels.of(
                  "pg_replication_lag_seconds",
                  "job",
                  "postgres",
                  "instance",
                  "p" + samples.size()),
              Double.parseDouble(lag)));
    }

    assertThat(
            cluster
                .evaluate(RecordedSamples.of(samples, Instant.EPOCH))
                .components()
                .get(0)
                .checks())
        .filteredOn(one -> one.check().id().equals("lag"))
        .map(CheckStatus::rating)
        .containsExactly(expected);
  }
}
