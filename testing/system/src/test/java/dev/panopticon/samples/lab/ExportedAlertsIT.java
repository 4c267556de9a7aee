package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

/** Exported alerts of random clusters, from a real Prometheus to a real Alertmanager. */
@Sampled
class ExportedAlertsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int CLUSTERS = Integer.getInteger("clusters", TestSize.isQuick() ? 8 : 25);
  private static final int COMPONENTS = 6;
  private static final List<String> IMPACTS =
      List.of(
          "hard",
          "hard",
          "warn",
          "soft",
          "none",
          "{ warning: critical, unknown: critical }",
          "{ critical: unknown }");

  /** The rules of kube-prometheus and of Debian, which must not mute any root cause. */
  private static final String STOCK_INHIBIT_RULES =
      """
        - source_matchers: ['severity="critical"']
          target_matchers: ['severity="warning"']
          equal: [alertname, namespace]
        - source_matchers: ['severity="critical"']
          target_matchers: ['severity="warning"']
          equal: [alertname, cluster, service]
      """;

  @TempDir Path temp;

  /** An alert as the Alertmanager lists it. */
  record Alert(Map<?, ?> labels, Map<?, ?> annotations, boolean isMuted) {
    String text() {
      return labels.get("cluster") + " " + labels.get("component") + " " + labels.get("severity");
    }
  }

  @ParameterizedTest
  @CsvSource({"ALL, STABLE", "ALL, CURRENT", "CAUSES, STABLE"})
  void alerts_randomClusters_exactlyTheRootCausesAreNotMuted(
      ExportOptions.Alerts mode, Generation generation) throws IOException {
    Random random = new Random(Long.getLong("seed", 1));
    List<Path> files = new ArrayList<>();
    for (int i = 0; i < CLUSTERS; i++) {
      files.add(write("c" + i, components(random)));
    }
    files.add(write("unproved", "  a: { checks: { a: { %s } } }\n".formatted(check(2))));
    export(files, ExportOptions.defaults().withAlerts(mode));
    Set<String> causes = new TreeSet<>();
    Set<String> others = new TreeSet<>();
    for (Path file : files) {
      ClusterStatus status = evaluate(RuleFiles.load(file));
      String id = status.cluster().id();
      status
          .rootCauses()
          .forEach(one -> causes.add(id + " " + one.id() + " " + one.rating().word()));
      status.components().stream()
          .filter(one -> !one.rating().isHealthy() && one.role() != Role.ROOT_CAUSE)
          .forEach(one -> others.add(id + " " + one.component().id() + " " + one.rating().word()));
    }
    assertThat(causes).hasSizeGreaterThan(CLUSTERS).contains("unproved source unknown");
    assertThat(others).hasSizeGreaterThan(CLUSTERS);

    awaitAlerts(
        generation,
        alerts -> {
          assertThat(alerts.stream().filter(alert -> !alert.isMuted()).map(Alert::text))
              .containsExactlyInAnyOrderElementsOf(causes);
          assertThat(alerts.stream().filter(Alert::isMuted).map(Alert::text))
              .containsExactlyInAnyOrderElementsOf(
                  mode == ExportOptions.Alerts.ALL ? others : Set.of());
        });
  }

  @ParameterizedTest
  @EnumSource
  void labelsAndAnnotations_textsThatLookLikeTemplates_arriveAsWritten(Generation generation)
      throws IOException {
    String runbook = "docker inspect -f '{{ .State }}' \"$x\" | curl -w %{code} \\ `é` {";
    Path file =
        write(
            "shop",
            """
              db:
                labels: { team: '{{ $value }} "a" %%{b}', 'null': 'no' }
                runbook: of the component
                links: { wiki: https://wiki.example.org/db, logs: https://logs.example.org/db }
                checks:
                  lag: { %s, runbook: of a milder check }
                  leader: { %s, runbook: '%s' }
                  up: { %s }
            labels: { env: prod, team: of the cluster }
            """
                .formatted(check(1), check(3), runbook.replace("'", "''"), check(0)));
    export(List.of(file), ExportOptions.defaults().withCluster("EU.1"));

    awaitAlerts(
        generation,
        alerts ->
            assertThat(alerts)
                .containsExactly(
                    new Alert(
                        Map.of(
                            "alertname",
                            "ClusterTrouble",
                            "cluster",
                            "EU.1",
                            "component",
                            "db",
                            "namespace",
                            "EU.1/db",
                            "service",
                            "EU.1/db",
                            "severity",
                            "critical",
                            "env",
                            "prod",
                            "team",
                            "{{ $value }} \"a\" %{b}",
                            "null",
                            "no"),
                        Map.of(
                            "summary", "db is critical",
                            "explanation", "leader is critical\nlag is warning\n",
                            "runbook", runbook,
                            "links",
                                "wiki: https://wiki.example.org/db\nlogs: https://logs.example.org/db"),
                        false)));
  }

  @Test
  void alertingRules_ofTheLab_passTheLintOfPromtool() throws Exception {
    export(List.of(Lab.RULES), ExportOptions.defaults().withRulesPerGroup(7));
    Path file = temp.resolve("docker-swarm.alerts.yml");
    String promtool = Programs.require("promtool", "prometheus").toString();

    Process check =
        new ProcessBuilder(promtool, "check", "rules", file.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(check.getInputStream())
        .asString(StandardCharsets.UTF_8)
        .contains("SUCCESS: 10 rules")
        .doesNotContain("FAILED");
    assertThat(check.waitFor()).isZero();
    assertThat(Files.readString(file))
        .contains("alerts 1'", "alerts 2'")
        .doesNotContain("alerts 3'");
  }

  private static String components(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < COMPONENTS; i++) {
      text.append("  p%d:\n".formatted(i));
      boolean isGroup = i == 3 && random.nextBoolean();
      text.append(
          isGroup
              ? "    members: [p1, p2]\n    combine: %s\n"
                  .formatted(random.nextBoolean() ? "quorum" : "best")
              : "    checks: { a: { %s } }\n".formatted(check(random.nextInt(4))));
      StringJoiner edges = new StringJoiner(", ", "    depends-on: { ", " }\n").setEmptyValue("");
      for (int on = 0; on < (isGroup ? 1 : i); on++) {
        if (random.nextInt(5) < 2) {
          edges.add("p" + on + ": " + IMPACTS.get(random.nextInt(IMPACTS.size())));
        }
      }
      text.append(edges);
    }
    return text.toString();
  }

  /** Returns the keys of a check that always has the rating with this number. */
  private static String check(int rating) {
    return "query: vector(%d), by: [], voters: 1, valid: value != 2, silent: unknown,"
            .formatted(rating)
        + " healthy: value == 0, warning: value == 1";
  }

  private static ClusterStatus evaluate(Cluster cluster) {
    Map<Query, Answer> answers = new HashMap<>();
    for (int i = 0; i < 4; i++) {
      answers.put(Query.of("vector(" + i + ")"), Answer.of(Sample.of(Labels.none(), i)));
    }
    return cluster.evaluate(new Snapshot(Instant.EPOCH, answers));
  }

  private Path write(String id, String components) throws IOException {
    return Files.writeString(
        temp.resolve(id + ".yaml"),
        "panopticon: 1\ncluster: " + id + "\ncomponents:\n" + components);
  }

  private void export(List<Path> clusters, ExportOptions options) throws IOException {
    Exported.write(clusters, options.withInterval(Duration.ofSeconds(2)), temp);
    Path config = temp.resolve("alertmanager.yml");
    Files.writeString(
        config,
        Files.readString(config)
            .replace("\nroute:\n", "\nreceivers: [name: none]\nroute:\n  receiver: none\n")
            .replace("\ninhibit_rules:\n", "\ninhibit_rules:\n" + STOCK_INHIBIT_RULES));
  }

  private void awaitAlerts(Generation generation, Consumer<List<Alert>> assertion)
      throws IOException {
    String config =
        """
        rule_files: ['*.rules.yml', '*.alerts.yml']
        alerting: { alertmanagers: [static_configs: [targets: ['127.0.0.1:%d']]] }
        """;
    int port = ServerProcess.freePort();
    try (ServerProcess alertmanager = Servers.startAlertmanager(generation, temp, port);
        ServerProcess prometheus =
            // Alerts that fire before the Alertmanager is discovered have to be sent again.
            ServerProcess.startPrometheus(
                generation.prometheus(),
                config.formatted(port),
                temp,
                ServerProcess.freePort(),
                "--rules.alert.resend-delay=3s")) {
      Exported.eventually(PATIENCE, () -> assertion.accept(alerts(alertmanager)));
      assertThat(Exported.get(prometheus, "/api/v1/rules")).doesNotContain("\"health\":\"err\"");
    }
  }

  private static List<Alert> alerts(ServerProcess alertmanager) throws IOException {
    List<Map<String, Map<?, ?>>> listed =
        new Yaml().load(Exported.get(alertmanager, "/api/v2/alerts"));
    return listed.stream()
        .map(alert ->
            new Alert(
                alert.get("labels"),
                alert.get("annotations"),
                alert.get("status").get("state").equals("suppressed")))
        .toList();
  }
}
