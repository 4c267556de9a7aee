package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.Await;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code panopticon init} for a real Prometheus, and {@code panopticon} alone afterwards. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InitIT {
  private static final Duration SOME_SCRAPES = Duration.ofMinutes(2);

  /** A scrape times out after its interval, and one second is too short on a busy machine. */
  private static final String CONFIG =
      """
      global: { scrape_interval: 5s }
      scrape_configs:
        - job_name: 'Cache "1"'
          static_configs: [ { targets: [ADDRESS], labels: { __metrics_path__: /cache } } ]
        - job_name: shop
          static_configs:
            - { targets: [ADDRESS], labels: { instance: 'web1:80', __metrics_path__: /shop1 } }
            - { targets: [ADDRESS], labels: { instance: 'web2:80', __metrics_path__: /shop2 } }
      """;

  private static final Map<String, String> SCRAPES =
      Map.of(
          "/cache",
          """
          memcached_up 1
          memcached_current_connections 3
          memcached_max_connections 1024
          memcached_accepting_connections 1
          """,
          "/shop1",
          "shop_up 1\n",
          "/shop2",
          "shop_up 1\n");

  private final Set<String> down = ConcurrentHashMap.newKeySet();

  private HttpServer exporters;
  private ServerProcess prometheus;

  @BeforeAll
  void start(@TempDir Path data) throws IOException {
    Path program = Programs.require("prometheus", "prometheus");
    exporters = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    exporters.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          byte[] text = SCRAPES.getOrDefault(path, "").getBytes(UTF_8);
          exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(down.contains(path) ? 500 : 200, text.length);
          exchange.getResponseBody().write(text);
          exchange.close();
        });
    exporters.start();
    String address = "'127.0.0.1:%d'".formatted(exporters.getAddress().getPort());
    prometheus = ServerProcess.startPrometheus(program, CONFIG.replace("ADDRESS", address), data);
    assertThat(Await.until(SOME_SCRAPES, () -> count("up == 1") == 3)).isTrue();
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
    if (exporters != null) {
      exporters.stop(0);
    }
  }

  private double count(String query) {
    Query asked = Query.of("count(%s) or vector(0)".formatted(query));
    Answer answer = PrometheusSource.at(prometheus.uri()).fetch(List.of(asked)).answer(asked);
    return answer instanceof Answer.Samples samples ? samples.samples().get(0).value() : 0;
  }

  private CommandRun run(Path folder, String... args) {
    return CommandRun.inFolder(folder, Map.of(), args);
  }

  @Test
  void init_thenPanopticonAlone_ratesWhatThePrometheusScrapes(@TempDir Path folder)
      throws IOException {
    CommandRun init = run(folder, "init", "--cluster", "store", "--prometheus", url());

    assertThat(init.err()).isEmpty();
    assertThat(init.out())
        .contains("  Cache \"1\"  memcached, 1\n")
        .contains("  shop       no pack knows it: 2, only checked for being up\n")
        .contains("  no request metrics found for: shop\n")
        .contains("wrote cluster.yaml and client.yaml\n")
        .contains("store: HEALTHY at ");
    assertThat(init.exitCode()).isZero();
    assertThat(folder.resolve("cluster.yaml"))
        .content()
        .contains("memcached_job: \"Cache \\\"1\\\"\"\n")
        .contains("connection_metric: shop_up\n");
    assertThat(run(folder).out()).startsWith("store: HEALTHY at ");

    down.add("/shop2");
    assertThat(Await.until(SOME_SCRAPES, () -> count("up == 0") == 1)).isTrue();
    CommandRun after = run(folder);
    assertThat(after.out()).startsWith("store: WARNING at ").contains("web2");
    assertThat(after.exitCode()).isEqualTo(1);
    assertThat(run(folder, "init", "--dry-run", "--prometheus", url()).out())
        .contains("voters: 2   # web2:80 is down\n");
    down.clear();
    assertThat(Await.until(SOME_SCRAPES, () -> count("up == 1") == 3)).isTrue();
  }

  @Test
  void init_again_tellsWhatDiffersAndKeepsTheFile(@TempDir Path folder) throws IOException {
    assertThat(run(folder, "init", "--prometheus", url()).exitCode()).isZero();
    Path file = folder.resolve("cluster.yaml");

    CommandRun same = run(folder, "init", "--prometheus", url());
    assertThat(same.out()).startsWith("cluster.yaml is up to date");
    assertThat(same.exitCode()).isZero();

    String other =
        """
        panopticon: 1
        cluster: store
        components: { old: { jobs: old, voters: 1 }, shop: { jobs: shop, voters: 2 } }
        """;
    Files.writeString(file, other);
    CommandRun more = run(folder, "init", "--prometheus", url());
    assertThat(more.out())
        .contains("  memcached:\n    extends: classpath:memcached.yaml")
        .contains("no targets any more: {job=\"old\"}\n")
        .doesNotContain("shop");
    assertThat(more.exitCode()).isEqualTo(1);
    assertThat(file).hasContent(other);
  }

  @Test
  void init_ofALabelThatNothingHas_saysThatThereAreNoTargets(@TempDir Path folder) {
    CommandRun ran = run(folder, "init", "--prometheus", url(), "--where", "cluster=east");

    assertThat(ran.exitCode()).isEqualTo(64);
    assertThat(ran.err()).contains("the server has no targets");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void init_withoutAnAnswer_endsWith3(@TempDir Path folder) throws IOException {
    String nobody = "http://127.0.0.1:" + ServerProcess.freePort();

    CommandRun ran = run(folder, "init", "--prometheus", nobody);

    assertThat(ran.exitCode()).isEqualTo(3);
    assertThat(ran.err()).startsWith("panopticon init: ");
    assertThat(folder).isEmptyDirectory();
  }

  private String url() {
    return prometheus.uri().toString();
  }
}
