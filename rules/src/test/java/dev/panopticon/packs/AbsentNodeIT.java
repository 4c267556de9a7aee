package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** The healthy samples of each pack without one node, which restarts or is in maintenance. */
class AbsentNodeIT {
  private static final Instant NOW = Instant.parse("2026-12-21T15:00:00Z");

  @TempDir Path folder = Path.of("");

  /**
   * A cluster without one node.
   *
   * @param scraped the samples that are left
   * @param supposed the same in a what-if, which still expects all that the node reported
   */
  private record Absence(Cluster cluster, String node, Snapshot scraped, Snapshot supposed) {
    Stream<Check> troubledByARestart() {
      return unhealthy(cluster.evaluate(scraped))
          .filter(check -> check.holdTimes().worse().toMinutes() < 1);
    }

    Stream<Check> troubledByMaintenance() {
      return Stream.of(scraped, supposed)
          .map(snapshot -> cluster.evaluate(snapshot, List.of(maintenance(node, snapshot.at()))))
          .flatMap(AbsentNodeIT::unhealthy);
    }
  }

  private static NodeMaintenance maintenance(String node, Instant from) {
    return new NodeMaintenance(node, from, from.plusSeconds(3600), "");
  }

  /** A node's series vanish with it, so each check that expects them needs a hold time. */
  @Test
  void evaluate_nodeThatRestartsWithinAMinute_raisesNoAlarm() throws IOException {
    assertThat(troubled(Absence::troubledByARestart)).isEmpty();
  }

  /**
   * A check stays as it is if nobody has taken over from the node, or if only it could tell.
   *
   * <p>A what-if still expects both nodes of a pair. Where the worst vote counts, one that is left
   * is no majority, and the check is unknown: that is so for Envoy, HAProxy and PgBouncer.
   */
  @Test
  void evaluate_packWithoutOneNode_isHealthyUnlessItLed() throws IOException {
    assertThat(troubled(Absence::troubledByMaintenance))
        .isEqualTo(
            """
            ceph.yaml g1: alarms, health, monitors, osds, placement-groups, space
            cloudnative-pg.yaml 10.1.0.1: archiving, has-primary
            consul-servers.yaml c1: autopilot, one-leader, tolerance
            containers.yaml a: health, memory, running, up
            containers.yaml b: health, memory, up
            envoy.yaml e1: certificates, clusters
            envoy.yaml e2: certificates
            etcd.yaml m1: one-leader
            flux.yaml 10.4.0.21: controllers
            flux.yaml 10.4.0.22: controllers
            haproxy.yaml lb1: connections, process
            haproxy.yaml lb2: connections, process
            ingress-nginx.yaml 10.1.0.4: certificates
            kafka-connect.yaml w1: failed-connectors
            kafka-connect.yaml w2: failed-connectors
            kafka-connect.yaml w3: failed-tasks
            kafka-kraft.yaml c1: one-leader
            kafka.yaml k1: controller
            kubernetes-workloads.yaml 10.4.0.9: daemon-sets, deployments, inodes, missing-pods, rollouts, stateful-sets, up, volumes
            kubernetes-workloads.yaml n1: inodes, volumes
            kubernetes-workloads.yaml n2: inodes, volumes
            kubernetes-workloads.yaml n3: volumes
            loki.yaml l1: compaction
            minio.yaml m1: drives, nodes, sets, space
            mongodb.yaml m1: one-primary
            mysql.yaml db1: writable
            mysql.yaml db2: one-primary
            mysql.yaml db3: one-primary
            nats-jetstream.yaml n2: pending, unconsumed
            nats-jetstream.yaml n3: streams
            nomad-jobs.yaml n1: lost, queued, running, starting
            nomad.yaml s1: autopilot, blocked, one-leader, tolerance
            patroni.yaml p1: one-primary
            pgbouncer.yaml b1: clients
            pgbouncer.yaml b2: clients
            postgres-exporter.yaml p1: one-primary, replicas
            rabbitmq-exporter.yaml e1: unconsumed
            redis.yaml d1: append-only, full, has-master, loading, one-master, replicas, replication
            traefik.yaml t1: certificates
            traefik.yaml t2: certificates
            vault.yaml v1: autopilot, one-active, tolerance
            windows-host.yaml w1: disks
            zookeeper-exporter.yaml z1: followers, one-leader
            zookeeper.yaml z1: followers, one-leader\
            """);
  }

  /** Returns a line for each node of each pack whose absence troubles a check. */
  private String troubled(Function<Absence, Stream<Check>> checks) throws IOException {
    List<String> troubled = new ArrayList<>();
    for (Pack pack : Pack.all()) {
      Path tests = Path.of("tests", pack.file());
      if (pack.isAlone() && Files.exists(tests)) {
        Map<?, ?> keys = manyAliases().load(Files.readString(tests));
        String samples = Pack.text(keys, "samples");
        troubled.addAll(troubled(pack, SampleText.parse(samples + "\n"), checks));
      }
    }
    return String.join("\n", troubled);
  }

  private static Yaml manyAliases() {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(1_000); // as rule files may have
    return new Yaml(options);
  }

  /** The targets that the pack asks whether they are up. */
  private static Set<String> nodes(Cluster cluster, List<Sample> samples) {
    Snapshot asked = snapshot(cluster, samples, NOW);
    return asked.answers().values().stream()
        .filter(Answer.Samples.class::isInstance)
        .flatMap(answer -> ((Answer.Samples) answer).samples().stream())
        .filter(sample -> sample.labels().metric().equals("up"))
        .map(AbsentNodeIT::host)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private List<String> troubled(
      Pack pack, List<Sample> samples, Function<Absence, Stream<Check>> checks) throws IOException {
    Set<String> nodes = nodes(pack.alone(folder, 3), samples);
    if (nodes.size() < 2) {
      return List.of();
    }
    Cluster cluster = pack.alone(folder, nodes.size());
    Snapshot all = snapshot(cluster, samples, NOW);
    ClusterStatus now = cluster.evaluate(all);
    List<String> troubled = new ArrayList<>();
    for (String node : now.rating().isHealthy() ? nodes : Set.<String>of()) {
      List<Sample> left = new ArrayList<>();
      List<Sample> down = new ArrayList<>();
      for (Sample sample : samples) {
        if (!host(sample).equals(node)) {
          left.add(sample);
        } else if (sample.labels().metric().equals("up")) {
          down.add(Sample.of(sample.labels(), 0));
        }
      }
      left.addAll(down);
      Snapshot fewer = now.whatIf(WhatIf.without(node), WhatIf.with(down)).scenario().snapshot();
      String ids =
          checks
              .apply(new Absence(cluster, node, snapshot(cluster, left, all.at()), fewer))
              .map(Check::id)
              .distinct()
              .sorted()
              .collect(Collectors.joining(", "));
      if (!ids.isEmpty()) {
        troubled.add("%s %s: %s".formatted(pack, node, ids));
      }
    }
    return troubled;
  }

  private static String host(Sample sample) {
    return Voters.host(sample.labels(), "instance");
  }

  /** Returns the answers at the newest time of the samples, or else at the given one. */
  private static Snapshot snapshot(Cluster cluster, List<Sample> samples, Instant otherwiseAt) {
    return RecordedSamples.of(samples, otherwiseAt).fetch(cluster.queries());
  }

  private static Stream<Check> unhealthy(ClusterStatus status) {
    return status.components().stream()
        .flatMap(component -> component.checks().stream())
        .filter(check -> !check.rating().isHealthy())
        .map(CheckStatus::check);
  }
}
