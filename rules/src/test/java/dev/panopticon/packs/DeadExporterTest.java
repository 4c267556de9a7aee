package dev.panopticon.packs;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * A store whose separate exporter fails is unknown, as long as a dependent proves that it works.
 */
class DeadExporterTest {
  private static final String CLUSTER =
      """
      panopticon: 1
      cluster: shop
      include: { file: 'classpath:%s.yaml', as: store }
      override:
        store: { depends-on: ~ }
      components:
        web:
          voters: 1
          depends-on: store
          checks:
            requests: { symptom: true, query: web_requests, idle: value == 0, healthy: value > 0 }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "cassandra-criteo,",
    "elasticsearch,",
    "galera, mysql_up",
    "kafka-exporter,",
    "memcached, memcached_up",
    "mongodb, mongodb_up",
    "mongodb-dcu,",
    "mysql, mysql_up",
    "nats,",
    "nats-jetstream,",
    "pgbouncer, pgbouncer_up",
    "postgres-exporter, pg_up",
    "rabbitmq-exporter, rabbitmq_up",
    "redis, redis_up",
    "redis-cluster, redis_up",
    "redis-sentinel, redis_up",
    "zookeeper-exporter, zk_up"
  })
  void store_whoseExportersFail_isUnknownOnlyWithTraffic(String pack, @Nullable String connection)
      throws IOException {
    Store store = store(pack);
    assertThat(store.rating(store.healthy(), 1)).isEqualTo(HEALTHY);

    assertThat(store.rating(store.withDeadExporters(), 1)).isEqualTo(UNKNOWN);
    assertThat(store.rating(store.withDeadExporters(), 0)).isEqualTo(CRITICAL);
    if (connection != null) {
      assertThat(store.rating(store.withRefusedExporters(connection), 1)).isEqualTo(UNKNOWN);
      assertThat(store.rating(store.withRefusedExporters(connection), 0)).isEqualTo(CRITICAL);
    }
    for (Sample target : store.healthy().stream().filter(DeadExporterTest::isUp).toList()) {
      String instance = target.labels().value("instance");
      assertThat(store.rating(store.withDeadExporter(instance), 1))
          .as("without the exporter %s", instance)
          .isNotEqualTo(CRITICAL);
    }
  }

  @ParameterizedTest
  @CsvSource({"consul, consul_up", "glusterfs, gluster_up"})
  void referenceStore_whoseExportersFail_isUnknownOnlyWithTraffic(String pack, String connection)
      throws IOException {
    String job = connection.replace("_up", "");
    String samples =
        IntStream.rangeClosed(1, 3)
            .mapToObj(node ->
                "up{job=\"%s\",instance=\"n%2$d\"} 1\n%3$s{instance=\"n%2$d\"} 1\n"
                    .formatted(job, node, connection))
            .collect(Collectors.joining());
    Store store = new Store(cluster(pack, Map.of("nodes", 3)), SampleText.parse(samples));

    assertThat(store.rating(store.withDeadExporters(), 1)).isEqualTo(UNKNOWN);
    assertThat(store.rating(store.withDeadExporters(), 0)).isEqualTo(CRITICAL);
    assertThat(store.rating(store.withRefusedExporters(connection), 1)).isEqualTo(UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cassandra",
        "ceph",
        "clickhouse",
        "cloudnative-pg",
        "consul-servers",
        "etcd",
        "kafka",
        "kafka-kraft",
        "minio",
        "opensearch",
        "patroni",
        "rabbitmq",
        "zookeeper"
      })
  void store_thatServesItsOwnMetrics_staysCritical(String pack) throws IOException {
    Store store = store(pack);

    assertThat(store.rating(store.withDeadExporters(), 1)).isEqualTo(CRITICAL);
  }

  /** Takes the healthy samples and the parameters from the first test of the pack. */
  private Store store(String pack) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    Map<?, ?> file = new Yaml(options).load(Files.readString(Path.of("tests", pack + ".yaml")));
    Map<?, ?> first = (Map<?, ?>) Pack.map(file, "tests").values().iterator().next();
    Map<String, Object> parameters = new HashMap<>();
    Pack.map(first, "parameters").forEach((name, value) -> parameters.put(name.toString(), value));
    return new Store(
        cluster(pack, parameters), SampleText.parse(Pack.text(file, "samples") + "\n"));
  }

  private Cluster cluster(String pack, Map<String, Object> parameters) throws IOException {
    Path file = Files.writeString(folder.resolve("shop.yaml"), CLUSTER.formatted(pack));
    return RuleFiles.load(file, parameters);
  }

  private static boolean isUp(Sample sample) {
    return sample.labels().metric().equals("up");
  }

  private record Store(Cluster cluster, List<Sample> healthy) {
    List<Sample> withDeadExporters() {
      return zeroed("up").toList();
    }

    List<Sample> withDeadExporter(String instance) {
      Predicate<Sample> isDead = sample -> sample.labels().value("instance").equals(instance);
      return Stream.concat(healthy.stream().filter(isDead.negate()), zeroed("up").filter(isDead))
          .toList();
    }

    /** The exporters answer, and report nothing but the failure of their connection. */
    List<Sample> withRefusedExporters(String connection) {
      List<Sample> samples = new ArrayList<>(zeroed(connection).toList());
      healthy.stream().filter(DeadExporterTest::isUp).forEach(samples::add);
      zeroed("mysql_exporter_collector_success").forEach(samples::add);
      of("pg_exporter_last_scrape_error").forEach(s -> samples.add(Sample.of(s.labels(), 1)));
      return samples;
    }

    private Stream<Sample> zeroed(String metric) {
      return of(metric).map(sample -> Sample.of(sample.labels(), 0));
    }

    private Stream<Sample> of(String metric) {
      return healthy.stream().filter(sample -> sample.labels().metric().equals(metric));
    }

    Rating rating(List<Sample> samples, int requests) {
      List<Sample> all = new ArrayList<>(samples);
      all.add(Sample.of(Labels.of("web_requests", "instance", "web1"), requests));
      return cluster
          .evaluate(RecordedSamples.of(all, Instant.EPOCH).fetch(cluster.queries()))
          .component("store")
          .orElseThrow()
          .rating();
    }
  }
}
