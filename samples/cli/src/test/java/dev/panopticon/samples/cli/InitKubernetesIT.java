package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.Await;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code panopticon init} for a real Prometheus with the series of several Kubernetes clusters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Sampled
class InitKubernetesIT {
  private static final String NOTHING = "nothing";
  private static final String CONFIG =
      """
      global: { scrape_interval: 1s }
      scrape_configs:
        - { job_name: all, honor_labels: true, static_configs: [ { targets: ['127.0.0.1:%d'] } ] }
      """;

  /** The samples of each cluster, by its name. */
  private final Map<String, String> clusters = new ConcurrentHashMap<>();

  /**
   * The clusters whose samples have no timestamps, so that a series ends when a scrape lacks it.
   * The samples of the others outlast a scrape that times out on a busy machine.
   */
  private final Set<String> changing = ConcurrentHashMap.newKeySet();

  private final AtomicInteger version = new AtomicInteger();
  private HttpServer exporter;
  private ServerProcess prometheus;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    Path program = Programs.require("prometheus", "prometheus");
    exporter = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    exporter.createContext(
        "/",
        exchange -> {
          long now = Instant.now().getEpochSecond();
          StringBuilder text = new StringBuilder("version " + version + "\n");
          clusters.forEach((name, lines) ->
              text.append(
                  changing.contains(name) ? lines : lines.replace("\n", " " + now + "000\n")));
          exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write(text.toString().replace("NOW", "" + now).getBytes(UTF_8));
          exchange.close();
        });
    exporter.start();
    prometheus =
        ServerProcess.startPrometheus(
            program, CONFIG.formatted(exporter.getAddress().getPort()), data);
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
      exporter.stop(0);
    }
  }

  /** Serves a cluster without the series that one pattern finds; another finds dead targets. */
  private void serve(String cluster, String absent, String down) throws IOException {
    Set<String> samples = new LinkedHashSet<>();
    String stack = Files.readString(Path.of("src/test/resources/kubernetes-stack.txt"));
    for (String node : List.of("1", "2", "3")) {
      String target = "";
      for (String line :
          stack.replace("@", node).lines().filter(l -> l.charAt(0) != '#').toList()) {
        if (line.startsWith("[")) {
          target = "{cluster=\"%s\",%s,".formatted(cluster, line.substring(1, line.length() - 1));
          samples.add("up%s} %d".formatted(target, has(target, down) ? 0 : 1));
        } else if (!has(target, down)) {
          samples.add(
              line.replace("{", target).replace("READY", has("10.0.0." + node, down) ? "0" : "1"));
        }
      }
    }
    samples.removeIf(sample -> has(sample, absent));
    clusters.put(cluster, String.join("\n", samples) + "\n");
    // Trends need several samples of each series.
    awaitSamples("version offset 2s == " + version.incrementAndGet());
  }

  /**
   * The command measures the scrape interval in steps of 5 seconds. Two runs write the same file
   * only once there are enough samples for that.
   */
  private void awaitScrapeInterval(String cluster) {
    awaitSamples("count_over_time((up{cluster=\"%s\"} offset 5s)[10m:5s])".formatted(cluster));
  }

  private void awaitSamples(String query) {
    Query scraped = Query.of(query);
    PrometheusSource source =
        PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(1));
    assertThat(
            Await.until(
                Duration.ofMinutes(1),
                () ->
                    source.fetch(List.of(scraped)).answer(scraped) instanceof Answer.Samples answer
                        && !answer.samples().isEmpty()))
        .isTrue();
  }

  /** A comment gives the measured interval, which a late scrape changes between two runs. */
  private static String withoutInterval(String rules) {
    return rules.replaceAll("up to \\d+ s apart", "up to N s apart");
  }

  private static boolean has(String text, String pattern) {
    return text.matches(".*(" + pattern + ").*");
  }

  private CommandRun init(Path folder, String cluster, String option) {
    Map<String, String> env = Map.of("PROMETHEUS_URL", prometheus.uri().toString());
    RecordedSite.record("kubernetes", prometheus.uri(), "cluster", cluster);
    return CommandRun.inFolder(folder, env, "init", "--where", "cluster=" + cluster, option);
  }

  private CommandRun init(Path folder, String cluster) {
    return init(folder, cluster, "--deadline=1m");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "own,     nothing,                               nothing",
    "managed, job=.kube-(etcd|scheduler|controller), nothing",
    "kubeadm, nothing,                               kube-(proxy|etcd|scheduler|controller)"
  })
  void init_controlPlane_isHealthyUntilANodeStops(
      String cluster, String absent, String down, @TempDir Path folder) throws IOException {
    TestSize.skipUnlessFullOr(cluster, "own");
    serve(cluster, absent, down);
    awaitScrapeInterval(cluster);

    CommandRun first = init(folder, cluster);
    assertThat(first.out()).as(first.err()).contains(": HEALTHY at ").doesNotContain("remark");
    assertThat(withoutInterval(Files.readString(folder.resolve("cluster.yaml"))))
        .isEqualTo(withoutInterval(init(folder, cluster, "--dry-run").out()))
        .contains("linux-host: soft");
    assertThat(first.out())
        .as("checks that wait for trouble stay on")
        .doesNotContainPattern(
            "switched off.* kubernetes-workloads/(kubelets|deployments|missing-pods|rollouts|stateful-sets|daemon-sets|volumes|inodes)[,\\n]");
    assertThat(init(folder, cluster).out()).startsWith("cluster.yaml is up to date");

    CommandRun check =
        CommandRun.inFolder(
            folder,
            Map.of(),
            "check",
            folder.resolve("cluster.yaml").toString(),
            "--prometheus=" + prometheus.uri(),
            "--deadline=1m");
    assertThat(check.exitCode()).as(check.out() + check.err()).isLessThan(2);

    changing.add(cluster);
    serve(cluster, absent, down);
    serve(cluster, absent, down + "|10.0.0.3");
    Polling.await()
        .untilAsserted(() ->
            assertThat(CommandRun.inFolder(folder, Map.of(), "status", "--deadline=1m").out())
                .contains(": WARNING at ", "\nk3 is gone")
                .containsOnlyOnce("First:"));
  }

  @Test
  void init_collectorIsOff_switchesItsChecksOffAndSaysSo(@TempDir Path folder) throws IOException {
    serve("no-clock", "node_timex", NOTHING);

    assertThat(init(folder, "no-clock").out())
        .contains(": HEALTHY at ")
        .containsPattern("switched off.* linux-host/clock, linux-host/clock-synchronised");
  }

  @Test
  void init_exporterIsDown_keepsItsChecks(@TempDir Path folder) throws IOException {
    serve("blind", NOTHING, "kube-state-metrics");

    assertThat(init(folder, "blind").out())
        .contains(": CRITICAL")
        .doesNotContainPattern("switched off.* kubernetes/");
  }

  @Test
  void init_again_doesNotOfferWhatIsSwitchedOff(@TempDir Path folder) throws IOException {
    serve("edited", NOTHING, NOTHING);
    awaitScrapeInterval("edited");
    assertThat(init(folder, "edited").exitCode()).isZero();
    Path file = folder.resolve("cluster.yaml");
    Files.writeString(
        file, Files.readString(file) + "override:\n  prometheus: { enabled: false }\n");

    assertThat(init(folder, "edited").out()).startsWith("cluster.yaml is up to date");
  }

  @Test
  void draft_pastIsNotAnswered_isRefusedInsteadOfTooSmall() throws IOException {
    serve("slow", NOTHING, NOTHING);
    SampleSource withoutPast =
        queries -> {
          Snapshot snapshot =
              PrometheusSource.at(prometheus.uri())
                  .withDeadline(Duration.ofMinutes(1))
                  .fetch(queries);
          Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
          answers.replaceAll((q, a) -> q.text().contains("[1d:") ? Answer.failed("too slow") : a);
          return snapshot.with(answers);
        };

    assertThatThrownBy(() -> ClusterDraft.of("c", withoutPast, Map.of("cluster", "slow")))
        .isInstanceOf(DraftException.class)
        .hasMessage("too slow");
  }
}
