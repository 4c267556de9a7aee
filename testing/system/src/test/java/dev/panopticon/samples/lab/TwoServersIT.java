package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Generation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two real Prometheus servers that scrape the same three nodes and write to one store. The third
 * node is up, and not ready.
 */
@ParameterizedClass
@EnumSource(Generation.class)
class TwoServersIT {
  private static final Duration SOME_SCRAPES = Duration.ofMinutes(2);
  private static final Duration RESTART = Duration.ofSeconds(3);
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      voters: 3
      components:
        node:
          jobs: node
          checks:
            ready:
              query: node_ready
              by: whole-cluster
              fold: sum
              healthy: value >= 3
              warning: value >= 2
      """;

  @Parameter Generation generation;
  @TempDir private Path folder;
  private HttpServer nodes;

  @BeforeEach
  void serve() throws IOException {
    nodes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    nodes.createContext(
        "/",
        exchange -> {
          boolean isReady = !exchange.getRequestURI().getPath().equals("/3");
          byte[] text =
              "node_ready %d\n".formatted(isReady ? 1 : 0).getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(200, text.length);
          exchange.getResponseBody().write(text);
          exchange.close();
        });
    nodes.start();
  }

  @AfterEach
  void stop() {
    nodes.stop(0);
  }

  @Test
  @SuppressWarnings("try") // servers that only have to run
  void status_oneServerRestartsAndIsThenCutOffFromANode_isThatOfTheWorse() throws Exception {
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), RULES));
    int reachable = nodes.getAddress().getPort();

    try (ServerProcess store = store();
        ServerProcess one = scraping("a", store, reachable)) {
      try (ServerProcess other = scraping("b", store, reachable)) {
        assertThat(Await.until(SOME_SCRAPES, () -> hasAllSeries(store))).isTrue();
        assertThat(status(cluster, store).remarks())
            .anyMatch(remark -> remark.contains("replica: a, b"));
        assertThat(ratings(cluster, store)).containsExactly(Rating.HEALTHY, Rating.WARNING);
        // In an orderly stop, Prometheus 3 records 'up' as 0 for a scrape that it interrupts.
        other.kill();
      }
      try (ServerProcess restarted = scraping("b", store, reachable)) {
        List<Rating> same = List.of(Rating.HEALTHY, Rating.WARNING);
        assertThat(Await.until(RESTART, () -> !ratings(cluster, store).equals(same)))
            .as(() -> status(cluster, store).explain())
            .isFalse();
      }
      try (ServerProcess cutOff = scraping("b", store, ServerProcess.freePort())) {
        List<Rating> expected = List.of(Rating.WARNING, Rating.WARNING);
        assertThat(Await.until(SOME_SCRAPES, () -> ratings(cluster, store).equals(expected)))
            .as(() -> status(cluster, store).explain())
            .isTrue();
      }
    }
  }

  private static ClusterStatus status(Cluster cluster, ServerProcess store) {
    return cluster.evaluate(PrometheusSource.at(store.uri()).fetch(cluster.queries()));
  }

  /** Returns whether both servers have stored samples of all nodes. */
  private static boolean hasAllSeries(ServerProcess store) {
    Query all = Query.of("{__name__=~\"up|node_ready\"}");
    return PrometheusSource.at(store.uri()).fetch(List.of(all)).answer(all)
            instanceof Answer.Samples answer
        && answer.samples().size() == 12;
  }

  /** Returns the ratings of {@code up} and {@code ready}. */
  private static List<Rating> ratings(Cluster cluster, ServerProcess store) {
    return status(cluster, store).component("node").orElseThrow().checks().stream()
        .map(CheckStatus::rating)
        .toList();
  }

  private ServerProcess store() throws IOException {
    Path home = Files.createDirectories(folder.resolve("store"));
    Path config = Files.writeString(home.resolve("prometheus.yml"), "scrape_configs: []\n");
    int port = ServerProcess.freePort();
    return ServerProcess.start(
        List.of(
            generation.prometheus().toString(),
            "--config.file=" + config,
            "--storage.tsdb.path=" + home.resolve("data"),
            "--web.enable-remote-write-receiver",
            "--web.listen-address=127.0.0.1:" + port),
        port,
        "/-/ready",
        home.resolve("log"));
  }

  /** Starts a server that scrapes the third node at another port. */
  private ServerProcess scraping(String replica, ServerProcess store, int third)
      throws IOException {
    int port = nodes.getAddress().getPort();
    String config =
        """
        global: { scrape_interval: 1s, scrape_timeout: 1s, external_labels: { replica: %s } }
        remote_write: [{ url: '%s/api/v1/write', queue_config: { batch_send_deadline: 100ms } }]
        scrape_configs:
          - job_name: node
            static_configs:
              - { targets: ['127.0.0.1:%d'], labels: { instance: 'n1:1', __metrics_path__: /1 } }
              - { targets: ['127.0.0.1:%d'], labels: { instance: 'n2:1', __metrics_path__: /2 } }
              - { targets: ['127.0.0.1:%d'], labels: { instance: 'n3:1', __metrics_path__: /3 } }
        """
            .formatted(replica, store.uri(), port, port, third);
    return ServerProcess.startPrometheus(
        generation.prometheus(), config, Files.createTempDirectory(folder, replica));
  }
}
