package dev.panopticon.packs;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** The packs together: what each stands on, and what a newcomer writes to use one. */
class StackTest {
  @TempDir Path folder = Path.of("");

  @Test
  void stack_ofEveryPack_feelsWhatEachStandsOn() {
    Cluster stack = RuleFiles.load(Path.of("stack-cluster.yaml"));

    assertThat(
            stack.components().stream()
                .filter(component -> !component.dependencies().isEmpty())
                .map(StackTest::edges)
                .sorted()
                .collect(Collectors.joining("\n")))
        .isEqualTo(
            """
            access-log: host warn
            agents: host warn
            alertmanager: host warn
            apache: host warn, php-fpm soft
            argo-cd: kubernetes warn
            backup: host warn
            billing: windows-host warn, galera hard
            bind: host warn
            blackbox: haproxy hard
            caddy: host warn, shop soft
            cassandra-criteo: host warn
            cassandra: host warn
            ceph: host warn
            cert-manager: kubernetes warn
            cilium: host warn, kubernetes soft
            clickhouse: zookeeper hard
            cloudnative-pg: kubernetes soft
            consul-servers: host warn
            consul: host warn
            containers: host warn
            coredns: host warn, kubernetes soft
            directory: host warn
            elasticsearch: host warn
            envoy: host warn
            etcd: host warn
            flux: kubernetes warn
            galera: host warn
            gateway: host warn
            gatus: apache hard
            glusterfs-space: glusterfs none
            glusterfs: host warn
            haproxy: host warn, shop soft
            importer: host warn
            ingress-nginx: kubernetes warn
            istio: kubernetes warn
            kafka-connect: kafka hard
            kafka-exporter: kafka-kraft hard
            kafka-kraft: host warn
            kafka: kafka-kraft hard
            keycloak: patroni hard
            kube-proxy: host warn, kubernetes soft
            kubernetes-workloads: kubernetes warn
            kubernetes: etcd hard
            loki: minio hard
            mailer: host warn
            memcached: host warn
            mimir-ingester: minio warn
            minio: host warn
            mongodb-dcu: host warn
            mongodb-oplog: mongodb none
            mongodb: host warn
            mysql: host warn
            nats-jetstream: nats hard
            nats: host warn
            nginx-vts: host warn, shop soft
            nginx: host warn, shop soft
            nomad-jobs: nomad none
            nomad: host warn, consul-servers soft
            opensearch: host warn
            otel-collector: host warn
            patroni: etcd hard
            pgbouncer: patroni hard
            php-fpm: host warn
            postfix: host warn
            postgres-exporter: host warn
            prometheus: host warn, alertmanager soft
            rabbitmq-exporter: host warn
            rabbitmq: host warn
            redis-cluster: host warn
            redis-sentinel: host warn
            redis: host warn, redis-sentinel soft
            search: host warn, memcached soft
            shop: patroni hard, redis soft
            swarm-mode: host warn
            systemd-units: host warn
            tempo: minio hard, kafka hard
            thanos-store: minio warn
            traefik: host warn
            unbound: host warn
            vault: host warn
            zookeeper-exporter: host warn
            zookeeper: host warn\
            """);
  }

  @Test
  void stack_asTheLintSeesIt_isSilent() {
    assertThat(RuleFiles.lint(Path.of("stack-cluster.yaml"), Map.of(), LocalDate.EPOCH)).isEmpty();
  }

  private static String edges(Component component) {
    return component.dependencies().stream()
        .map(edge -> "%s %s".formatted(edge.on(), edge.impact().word()))
        .collect(Collectors.joining(", ", component.id() + ": ", ""));
  }

  /** Loads a cluster file that the docs show. */
  private Cluster shown(String name) throws IOException {
    String docs = Files.readString(Path.of("../docs/rules/shipped-rules.md"));
    int begin = docs.indexOf("```yaml\n# " + name + "\n") + "```yaml\n".length();
    String text = docs.substring(begin, docs.indexOf("```", begin));
    return RuleFiles.load(Files.writeString(folder.resolve(name), text));
  }

  /** What a Prometheus answers of members, the first of which lead and the others follow. */
  private static ClusterStatus status(Cluster cluster, int members, int leaders) {
    String samples =
        IntStream.rangeClosed(1, members)
            .mapToObj(member ->
                """
                up{job="etcd",instance="m%1$d:2379"} 1
                etcd_server_has_leader{job="etcd",instance="m%1$d:2379"} %2$d
                etcd_server_is_leader{job="etcd",instance="m%1$d:2379"} %3$d
                etcd_server_version{job="etcd",instance="m%1$d:2379"} 1
                etcd_network_active_peers{job="etcd",instance="m%1$d:2379"} %4$d
                etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="m%1$d:2379"} 20480
                etcd_server_quota_backend_bytes{job="etcd",instance="m%1$d:2379"} 2147483648
                """
                    .formatted(member, leaders > 0 ? 1 : 0, member <= leaders ? 1 : 0, members - 1))
            .collect(Collectors.joining());
    return status(cluster, samples);
  }

  @Test
  void newcomer_withPlainEtcd_isToldTheVerdictItsCauseAndHowFarItIsFromWorse() throws IOException {
    Cluster cluster = shown("my-etcd.yaml");

    assertThat(status(cluster, 3, 1).rating()).isEqualTo(HEALTHY);
    assertThat(status(cluster, 2, 1).rating()).isEqualTo(WARNING);
    assertThat(status(cluster, 1, 0).rating()).isEqualTo(CRITICAL);
    assertThat(status(cluster, 3, 0).rating()).isEqualTo(CRITICAL);
    assertThat(status(cluster, 3, 2).rating()).isEqualTo(CRITICAL);
    assertThat(status(cluster, 2, 1).rootCauses())
        .extracting(cause -> cause.id())
        .containsExactly("etcd");
    assertThat(FaultTolerance.of(status(cluster, 3, 1)).explain())
        .isEqualTo(
            """
            survives the loss of any 1 of 3 nodes, by this model: a real loss may do more
            critical without m1 and any 1 of m2, m3
            critical without m2, m3
            critical if etcd is
            """);
  }

  @Test
  void redis_whoseSentinelsLostTheirMajority_isAWarningAndServes() throws IOException {
    Cluster cluster = shown("my-redis.yaml");

    String all =
        (samples("tests/redis-sentinel.yaml") + samples("tests/redis.yaml"))
            .lines()
            .distinct()
            .collect(Collectors.joining("\n", "", "\n"));
    String withoutReplica =
        all.replaceAll("(?m)^(redis_up.*instance=\"d3:.*) 1$", "$1 0")
            .replaceAll("(?m)^(redis_sentinel_master_ok_slaves.*) 2$", "$1 1");
    String withoutMajority = all.replaceAll("(?m)^(redis_sentinel_master_ckquorum.*) 1$", "$1 0");
    String withoutMaster = withoutMajority.replaceAll("role=\"master\"", "role=\"slave\"");

    assertThat(ratings(cluster, all)).isEqualTo("healthy healthy healthy");
    assertThat(status(cluster, withoutReplica).rootCauses())
        .extracting(cause -> cause.id())
        .containsExactlyInAnyOrder("redis", "redis-sentinel");
    assertThat(ratings(cluster, withoutMajority)).isEqualTo("critical warning warning");
    assertThat(ratings(cluster, withoutMaster)).isEqualTo("critical critical critical");
  }

  @Test
  void pgbouncer_withItsTrends_isOneComponentWithASymptom() throws IOException {
    Component pgbouncer = shown("my-database.yaml").component("pgbouncer").orElseThrow();

    assertThat(edges(pgbouncer)).isEqualTo("pgbouncer: postgres hard");
    assertThat(pgbouncer.checks()).anyMatch(check -> check.isSymptom() && check.idle().isPresent());
  }

  @ParameterizedTest
  @CsvSource({"h1, host", "h3, host memcached"})
  void fullDisk_explainsADeadServer_onlyOnItsMachine(String dead, String causes)
      throws IOException {
    String text =
        """
        panopticon: 1
        cluster: shop
        parameters: { hosts: 3, memcached_servers: 4 }
        include:
          - { file: 'classpath:linux-host.yaml', as: host }
          - { file: 'classpath:memcached.yaml', bind: { host: host } }
        """;
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), text));
    String hosts =
        samples("tests/linux-host.yaml")
            .replaceAll("(?m)^(node_filesystem_avail_bytes.*h1:.*/dev/sda1.*) 500$", "$1 1");
    String servers =
        samples("tests/memcached.yaml")
            .replace("instance=\"c", "instance=\"h")
            .replaceAll("(?m)^(memcached_up.*" + dead + ":.*) 1$", "$1 0");

    assertThat(status(cluster, hosts + servers).rootCauses())
        .extracting(cause -> cause.id())
        .containsExactlyInAnyOrder(causes.split(" "));
  }

  private static String samples(String tests) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    Map<?, ?> file = new Yaml(options).load(Files.readString(Path.of(tests)));
    return Pack.text(file, "samples") + "\n";
  }

  private static ClusterStatus status(Cluster cluster, String samples) {
    return cluster.evaluate(
        RecordedSamples.of(SampleText.parse(samples), Instant.EPOCH).fetch(cluster.queries()));
  }

  /** Returns how the sentinels, Redis and the whole are rated. */
  private static String ratings(Cluster cluster, String samples) {
    ClusterStatus status = status(cluster, samples);
    return Stream.concat(
            status.components().stream().map(ComponentStatus::rating), Stream.of(status.rating()))
        .map(Rating::word)
        .collect(Collectors.joining(" "));
  }
}
