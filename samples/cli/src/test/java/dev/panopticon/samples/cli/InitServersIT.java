package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} and {@code check} on a Prometheus 3 that is fed only by remote write. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InitServersIT {
  @TempDir private Path folder;

  private ServerProcess prometheus;

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    Path program = Generation.CURRENT.prometheus();
    String config = "storage: { tsdb: { out_of_order_time_window: 1d } }";
    int port = ServerProcess.freePort();
    List<String> command =
        List.of(
            program.toString(),
            "--config.file=" + Files.writeString(data.resolve("prometheus.yml"), config),
            "--storage.tsdb.path=" + data.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port,
            "--web.enable-remote-write-receiver",
            "--enable-feature=native-histograms");
    prometheus = ServerProcess.start(command, port, "/-/ready", data.resolve("log"));
    WrittenClusters.sendTo(prometheus.uri());
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  private CommandRun run(String... args) {
    return CommandRun.inFolder(folder, Map.of("PROMETHEUS_URL", prometheus.uri().toString()), args);
  }

  private CommandRun init(String cluster) {
    RecordedSite.record("servers", prometheus.uri(), "cluster", cluster);
    return run("init", "--cluster=shop", "--where=cluster=" + cluster, "--deadline=1m");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          agents                | HEALTHY  | true  | host-label: hostname; hosts: 3; by: instance
          dead-agents           | CRITICAL | false | hosts: 3; web2, web3 vanished
          agents-and-server     | HEALTHY  | false | hosts: 3
          failing-behind-agents | CRITICAL | false | host-label: host; http_instances: 3; answers with errors
          dead-behind-agents    | WARNING  | false | web2:80, web3:80 vanished
          silent-job            | CRITICAL | true  | db1:80 vanished
          removed-job           | HEALTHY  | false | left out: db
          replicas              | HEALTHY  | false | at-least: 1
          two-services          | HEALTHY  | false | at-least: 1
          helm-removed          | HEALTHY  | false | left out: kubernetes-pods/import
          helm-silent           | CRITICAL | false | app: cart; vanished
          surge                 | HEALTHY  | false | at-least: 3
          shrunk                | WARNING  | false | at-least: 4; d:80 vanished
          scaled                | HEALTHY  | true  | at-least; there are 3 now
          helm                  | HEALTHY  | true  | kubernetes-pods/cart-test; app: cart, namespace: shop; hosts: 3; memcached, 1
          helm-outage           | CRITICAL | false | orders:
          helm-cut-off          | CRITICAL | false | fails the calls
          roles                 | HEALTHY  | false | hosts: 2
          otlp                  | HEALTHY  | true  | http_job: shop/cart; jobs: shop/worker; mailer:
          otlp-restarted        | HEALTHY  | false | http_instances: 2
          otlp-failing          | CRITICAL | false | answers with errors
          otlp-stopped          | WARNING  | true  | a3 vanished
          otlp-all-stopped      | CRITICAL | false | a1, a2 vanished
          otlp-nameless         | CRITICAL | false | answers with errors
          nameless-sound        | HEALTHY  | false | http_instances: 1
          half-pushed           | HEALTHY  | false | left out: h1, h2 (stopped), h3 of cart
          jobless               | HEALTHY  | false | left out: cart; not rated without the label job
          rare-pushes           | CRITICAL | false | cart pushes too rarely
          native                | CRITICAL | false | answers with errors
          dotted                | CRITICAL | false | answers with errors
          micrometer-otlp       | HEALTHY  | true  | jvm-service-trends.yaml
          micrometer-failing    | CRITICAL | false | answers with errors
          older-otel-failing    | CRITICAL | false | answers with errors
          older-otel-slow       | WARNING  | false | answers slowly
          only-job-stopped      | CRITICAL | false | m1 vanished
          own-series            | WARNING  | false | q2 vanished
          gateway               | HEALTHY  | false | push_max_age: 2h; push_max_age: 20m
          gateway-stopped       | CRITICAL | false | has stopped pushing
          gateway-scraped       | CRITICAL | true  | has stopped pushing
          """)
  void init_givesTheRightVerdict_andThenFindsNothingNew(
      String cluster, String verdict, boolean isRunAgain, String phrases) throws IOException {
    TestSize.skipUnlessFullOr(
        cluster,
        "agents",
        "dead-agents",
        "silent-job",
        "shrunk",
        "helm",
        "helm-outage",
        "otlp",
        "otlp-stopped",
        "native",
        "dotted",
        "micrometer-failing",
        "rare-pushes",
        "gateway-stopped");
    CommandRun init = init(cluster);

    assertThat(init.err()).isEmpty();
    assertThat(init.out() + Files.readString(folder.resolve("cluster.yaml")))
        .contains("shop: " + verdict)
        .contains(phrases.split("; ", -1));
    assertThat(init.out().contains("3 minutes")).isEqualTo(cluster.equals("rare-pushes"));
    if (verdict.equals("HEALTHY")) {
      CommandRun check =
          run(
              "check",
              folder.resolve("cluster.yaml").toString(),
              "--prometheus=" + prometheus.uri(),
              "--deadline=1m");
      assertThat(check.exitCode()).as(check.out() + check.err()).isLessThan(2);
    }
    if (isRunAgain) {
      assertThat(init(cluster).out()).startsWith("cluster.yaml is up to date");
    }
  }

  @Test
  void status_pushesAreTooRare_namesTheLimit() throws IOException {
    writeCluster(
        "rare-pushes",
        "cart: { extends: 'classpath:http-service.yaml', with: { http_job: cart, http_instances: 1 } }");

    assertThat(run("status", "-v", "--deadline=1m").out())
        .contains("a1 stopped pushing", "the limit of 3 minutes");
  }

  @Test
  void status_onlyJobStoppedPushingHoursAgo_isCritical() throws IOException {
    writeCluster("only-job-long-stopped", "mailer: { jobs: mailer, voters: 1 }");

    assertThat(run("status", "--deadline=1m").out()).contains("shop: CRITICAL");
  }

  @Test
  void init_onlyServicesWithoutAJob_namesTheLabel() {
    assertThat(init("only-jobless").err()).contains("have no label 'job'");
  }

  @Test
  void init_sameAddressesAtSeveralSites_namesTheLabel() {
    CommandRun init = init("sites");

    assertThat(init.exitCode()).isEqualTo(64);
    assertThat(init.err()).contains("--where site=south");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"agents, node, host-label: hostname", "helm-outage, kubernetes-pods, app: orders"})
  void init_fileThatTakesAJobForOneThing_proposesToTellItApart(
      String cluster, String job, String proposal) throws IOException {
    writeCluster(cluster, "all: { jobs: %s, voters: 1 }".formatted(job));

    assertThat(init(cluster).out()).contains(proposal);
  }

  @Test
  void init_metricsThatAbsentStandsInFor_areReportedAndStayEnabled() {
    assertThat(init("exporter").out())
        .containsPattern("nothing to measure.* shop/database-connections");
    assertThat(folder.resolve("cluster.yaml")).content().doesNotContain("database-connections");
  }

  @Test
  void draft_serverNeedsExactMetricNames_findsTheSame() throws DraftException {
    PrometheusSource source =
        PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(1));
    SampleSource strict =
        queries -> {
          Snapshot snapshot = source.fetch(queries);
          Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
          answers.replaceAll((query, answer) ->
              query.text().matches("(?s).*(__name__[=!]~|\\(\\{job).*")
                  ? Answer.rejected("unsupported")
                  : answer);
          return snapshot.with(answers);
        };
    Map<String, String> where = Map.of("cluster", "exporter");

    assertThat(ClusterDraft.of("shop", strict, where).text())
        .contains(
            "jvm-service.yaml",
            "my_cache_up",
            "redis_up",
            "refuses a pattern",
            "the server does not list them")
        .contains(ClusterDraft.of("shop", source, where).text().split("\ncomponents:", 2)[1]);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ['sum(rate(latency_bucket{le="1"}[5m]))', '0 * sum(rate(latency_count[5m]))'] | has le "1.0", not "1"
          'sum(rate(latency_bucket{le="2"}[5m])) or vector(0)'                          | has le "1.0" [PAN-079]
          'sum(rate(latency_bucket{le=~"1(.0)?"}[5m])) or vector(0)'                    |
          'sum(rate(latency_cuont[5m]))'                                                | did you mean 'latency_count'?
          'sum(rate(latency_count{status=~"5.."}[5m]))'                                 | no label status
          'sum(rate(latency_count{code=~"5.."}[5m]))'                                   |
          ['sum(rate(old_count[5m]))', 'sum(rate(latency_count{code="500"}[5m]))']      |
          'sum(rate(queue_length[5m]))'                                                 | might not be a counter
          """)
  void check_queryThatAbsentAnswersFor_isReportedIfItCanMatchNothing(String query, String problem)
      throws IOException {
    String out = check("queries: { all: count(up), bad: %s }, absent: 0, value: bad / all", query);

    if (problem == null) {
      assertThat(out).doesNotContain("PAN-079", "PAN-099");
    } else {
      assertThat(out).contains(problem);
    }
  }

  @Test
  void check_wrongLabelInsideRate_listsTheValues() throws IOException {
    assertThat(check("query: %s", "'sum(rate(latency_count{job=\"store\"}[5m]))'"))
        .contains("the source has job \"shop\"");
  }

  private String check(String keys, String query) throws IOException {
    String component = "shop: { by: whole-cluster, checks: { c: { %s, healthy: value < 1 } } }";
    Path file = writeCluster("buckets", component.formatted(keys.formatted(query)));
    CommandRun check =
        run("check", file.toString(), "--prometheus=" + prometheus.uri(), "--deadline=1m");
    assertThat(check.exitCode()).as(check.out() + check.err()).isLessThan(2);
    return check.out();
  }

  private Path writeCluster(String cluster, String component) throws IOException {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: shop\nwhere: { cluster: %s }\ncomponents:\n  %s\n"
            .formatted(cluster, component));
  }
}
