package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packs join on {@code instance}, which is the same everywhere if agents scrape localhost. */
class SharedAddressTest {
  private static final String SAMPLES =
      """
      memcached_current_connections{job="memcached",instance="localhost:9150",machine="big"} 500
      memcached_max_connections{job="memcached",instance="localhost:9150",machine="big"} 4000
      memcached_current_connections{job="memcached",instance="localhost:9150",machine="small"} 10
      memcached_max_connections{job="memcached",instance="localhost:9150",machine="small"} 100
      pg_replication_is_replica{job="postgres",instance="localhost:9187",machine="big"} 0
      pg_settings_default_transaction_read_only{job="postgres",instance="localhost:9187",machine="big"} 0
      pg_replication_is_replica{job="postgres",instance="localhost:9187",machine="small"} 1
      pg_settings_default_transaction_read_only{job="postgres",instance="localhost:9187",machine="small"} 1
      """;

  @ParameterizedTest
  @ValueSource(strings = {"host-label: machine", "override: { memcached: { by: machine } }"})
  void evaluate_machinesWithTheSameInstance_ratesEachAgainstItsOwnLimit(String line) {
    Cluster cluster = load("memcached.yaml", "memcached_servers", line);

    assertThat(votes(cluster, "connections")).contains(new Votes(2, 0, 0, 0, 0));
  }

  @Test
  void evaluate_checkOfTheWholeCluster_doesNotTakeAReplicaForThePrimary() {
    Cluster cluster = load("postgres-exporter.yaml", "postgres_servers", "host-label: machine");

    assertThat(votes(cluster, "writable")).contains(new Votes(1, 0, 0, 0, 0));
  }

  private static Cluster load(String pack, String size, String line) {
    String file = "panopticon: 1\ncluster: site\ninclude: classpath:%s\n%s".formatted(pack, line);
    return RuleFiles.parse("site.yaml", file, Map.of(size, 2));
  }

  private static Optional<Votes> votes(Cluster cluster, String id) {
    return cluster
        .evaluate(RecordedSamples.of(SampleText.parse(SAMPLES), Instant.EPOCH))
        .components()
        .stream()
        .flatMap(component -> component.checks().stream())
        .filter(status -> status.check().id().equals(id))
        .findFirst()
        .flatMap(CheckStatus::votes);
  }
}
