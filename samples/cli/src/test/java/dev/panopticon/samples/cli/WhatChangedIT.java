package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** What the shipped packs say has changed, on a real Prometheus. Each case has its own job. */
class WhatChangedIT {
  /** Times are in seconds before now. */
  private static final int OLDEST = 2400;

  private static final int FAULT = 180;
  private static final int CHANGE = 225;

  @TempDir static Path folder;
  private static ServerProcess prometheus;
  private static PrometheusSource source;

  @BeforeAll
  static void start() throws IOException {
    prometheus =
        ServerProcess.startPrometheus(
            Programs.require("prometheus"),
            "global: { query_log_file: '%s' }".formatted(folder.resolve("queries")),
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver");
    source = PrometheusSource.at(prometheus.uri());
  }

  @AfterAll
  static void stop() {
    if (prometheus != null) {
      source.close();
      prometheus.close();
    }
  }

  private static Map<String, String> with(Map<String, String> labels, String name, String value) {
    Map<String, String> all = new HashMap<>(labels);
    all.put(name, value);
    return all;
  }

  /** Writes the samples of a service to which something happens, and returns its cluster file. */
  private static Path service(String job, String event, int when, int fault) throws Exception {
    Instant now = Instant.now();
    RemoteWrite write = new RemoteWrite(now);
    Map<String, String> pod = Map.of("job", job, "instance", "web1:8080", "namespace", "shop");
    IntToDoubleFunction step = age -> age > when ? 1 : 2;
    write.add("up", pod, OLDEST, 0, age -> 1);
    write.add("http_requests_total", with(pod, "code", "200"), OLDEST, 0, age -> 9e4 - 9 * age);
    write.add(
        "http_requests_total",
        with(pod, "code", "500"),
        OLDEST,
        0,
        age -> 20 * Math.max(0, fault - age));
    boolean isRelease = event.matches("release|otel");
    String info = event.equals("otel") ? "target_info" : "web_build_info";
    String label = event.equals("otel") ? "service_version" : "version";
    write.add(info, with(pod, label, "1.41.0"), OLDEST, isRelease ? when + 15 : 0, age -> 1);
    if (isRelease) {
      write.add(info, with(pod, label, "1.42.0"), when, 0, age -> 1);
    }
    boolean restarts = isRelease || event.equals("restart");
    write.add(
        "process_start_time_seconds",
        pod,
        OLDEST,
        0,
        age -> now.getEpochSecond() - (restarts && age <= when ? when + 5 : 90_000));
    Map<String, String> deployment = Map.of("job", "state", "deployment", job, "namespace", "shop");
    IntToDoubleFunction replicas = event.equals("scaling") ? age -> age > when ? 2 : 1 : age -> 1;
    write.add("kube_deployment_spec_replicas", deployment, OLDEST, 0, replicas);
    write.add("kube_deployment_status_replicas_available", deployment, OLDEST, 0, replicas);
    write.add(
        "kube_deployment_metadata_generation",
        deployment,
        OLDEST,
        0,
        event.matches("rollout|scaling|annotation") ? step : age -> 1);
    Map<String, String> state =
        Map.of("job", "state", "namespace", event.equals("namesake") ? "test" : "shop");
    write.add(
        "kube_replicaset_spec_replicas",
        with(state, "replicaset", job + "-5d8"),
        OLDEST,
        0,
        replicas);
    if (event.matches("rollout|namesake")) {
      write.add(
          "kube_replicaset_spec_replicas",
          with(state, "replicaset", job + "-7c9"),
          when,
          0,
          replicas);
    }
    write.sendTo(prometheus.uri());
    return Files.writeString(
        folder.resolve(job + ".yaml"),
        """
        panopticon: 1
        cluster: shop
        components:
          web:
            extends: [classpath:http-service.yaml, classpath:kubernetes-pods.yaml]
            with: { http_job: %1$s, http_instances: 1, deployment: %1$s, deployment_job: %1$s }
        """
            .formatted(job));
  }

  private static String status(Path file, String... options) {
    List<String> all =
        new ArrayList<>(
            List.of("status", file.toString(), "--prometheus", prometheus.uri().toString()));
    all.addAll(List.of(options));
    CommandRun run = CommandRun.inFolder(folder, Map.of(), all.toArray(String[]::new));
    return run.out() + run.err();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # event | seconds ago | sentence
          release | 225         | web was updated from 1.41.0 to 1.42.0
          otel    | 225         | web was updated from 1.41.0 to 1.42.0
          rollout | 225         | web was redeployed
          restart | 210         | web was restarted on web1
          scaling | 225         | ''
          annotation | 225      | ''
          namesake | 225        | ''
          restart | 600         | ''
          restart | 90          | ''
          release | 1500        | ''
          release | 60          | ''
          """)
  void cause_namesTheChangeBeforeIt_andKeepsItsRating(String event, int when, String sentence)
      throws Exception {
    Cluster cluster = RuleFiles.load(service(event + when, event, when, FAULT));
    ClusterStatus measured = cluster.evaluate(source);

    ClusterStatus status = source.lookBack(measured);

    assertThat(status.causes()).extracting(Cause::id).containsExactly("web");
    assertThat(status.causes().get(0).change().replaceFirst(", \\d+ s earlier\\.$", ""))
        .isEqualTo(sentence);
    assertThat(status.components().stream().map(ComponentStatus::rating))
        .isEqualTo(measured.components().stream().map(ComponentStatus::rating).toList());
  }

  @Test
  void status_showsTheSentence_inTextAndJson() throws Exception {
    Path file = service("shown", "release", CHANGE, FAULT);
    String sentence = "web was updated from 1.41.0 to 1.42.0, \\d+ s earlier\\.";

    assertThat(status(file)).containsPattern("the failing instance is web1\\.\\s+" + sentence);
    assertThat(status(file, "--format", "json")).containsPattern("\"change\" ?: ?\"" + sentence);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # job   | seconds since the calls to pay and to mail fail | host
          spring  | 180 | 0    | pay.example.com
          traced  | 0   | 180  | mail.example.com
          chronic | 180 | 2000 | pay.example.com
          both    | 180 | 180  | ''
          neither | 0   | 0    | ''
          """)
  void cause_namesTheOnlyHostWhoseCallsBeganToFail(String job, int pay, int mail, String host)
      throws Exception {
    Cluster cluster = RuleFiles.load(service(job, "", CHANGE, FAULT));
    RemoteWrite write = new RemoteWrite(Instant.now());
    boolean isOtel = job.equals("traced");
    String metric =
        isOtel
            ? "http_client_request_duration_seconds_count"
            : "http_client_requests_seconds_count";
    Map.of("pay.example.com", pay, "mail.example.com", mail)
        .forEach((name, since) -> {
          Map<String, String> calls =
              Map.of("job", job, isOtel ? "server_address" : "client_name", name);
          write.add(metric, calls, OLDEST, 0, age -> 9e4 - age);
          write.add(
              metric,
              with(calls, isOtel ? "error_type" : "status", "503"),
              OLDEST,
              0,
              age -> Math.max(0, since - age));
        });
    write.sendTo(prometheus.uri());

    ClusterStatus status = source.lookBack(cluster.evaluate(source));
    String sentence = status.causes().get(0).sentence();

    if (host.isEmpty()) {
      assertThat(sentence).doesNotContain("its calls");
    } else {
      assertThat(sentence).endsWith("; its calls to " + host + " fail.");
      assertThat(status.explain()).contains("its calls to " + host);
    }
  }

  @Test
  void statusAndReplay_blameTheOnlyServiceThatWasRestarted() throws Exception {
    service("market", "", CHANGE, FAULT);
    service("catalog", "restart", 195, FAULT);
    Path file =
        Files.writeString(
            folder.resolve("pair.yaml"),
            """
            panopticon: 1
            cluster: shop
            components:
              market: { extends: classpath:http-service.yaml, stack: a, with: { http_job: market, http_instances: 1 } }
              catalog: { extends: classpath:http-service.yaml, stack: a, with: { http_job: catalog, http_instances: 1 } }
            """);

    CommandRun replay =
        CommandRun.inFolder(
            folder,
            Map.of(),
            "replay",
            file.toString(),
            "--prometheus=" + prometheus.uri(),
            "--from=6m",
            "--step=15s");

    assertThat(status(file, "-v"))
        .contains("why: catalog fails together with market", "(rule: changed service)");
    assertThat(replay.out())
        .containsPattern("catalog/\\S+: 1 page")
        .doesNotContainPattern("market/\\S+: 1 page");
  }

  @Test
  void status_ofAHealthyCluster_asksForNoChanges() throws Exception {
    Path file = service("calm", "release", CHANGE, 0);
    int before = Files.readAllLines(folder.resolve("queries")).size();

    assertThat(status(file)).contains("HEALTHY");

    assertThat(Files.readAllLines(folder.resolve("queries")).stream().skip(before))
        .isNotEmpty()
        .noneMatch(line -> line.contains("build_info") || line.contains("generation"));
  }

  @Test
  void queries_ofAllPacks_areValid() throws Exception {
    List<Query> queries = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("../../rules"))) {
      for (Path pack : files.filter(file -> file.toString().endsWith(".yaml")).toList()) {
        Map<String, Object> keys = new Yaml().load(Files.readString(pack));
        if (keys.get("changes") instanceof Map<?, ?> changes) {
          changes.values().forEach(query -> queries.add(Query.of(query.toString())));
        }
      }
    }
    queries.add(
        Query.of(
            "count(last_over_time(up[1d]))")); // a server without any data would fail all of them

    assertThat(source.fetch(queries).answers())
        .hasSizeGreaterThan(20)
        .allSatisfy((query, answer) -> assertThat(answer).isInstanceOf(Answer.Samples.class));
  }
}
