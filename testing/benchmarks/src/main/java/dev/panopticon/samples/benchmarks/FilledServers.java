package dev.panopticon.samples.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.lab.Await;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prometheus servers that have the same recent samples in memory, as a server in use does. They get
 * them in one scrape and then stop scraping, so that no measurement includes it.
 */
record FilledServers(List<ServerProcess> all) implements AutoCloseable {
  /** The samples of each series. A query decodes the latest chunk, which has 60 on average. */
  private static final int HISTORY = 60;

  private static final long STEP_MILLIS = 15_000;
  private static final String SCRAPING =
      """
      scrape_configs:
        - job_name: history
          honor_labels: true
          scrape_interval: %1$ds
          scrape_timeout: %1$ds
          static_configs: [{ targets: ['127.0.0.1:%2$d'] }]
      """;

  /**
   * Starts a server for each file of rules. It shows the samples for almost five minutes.
   *
   * @param rules the texts of the files, which may be empty
   */
  static FilledServers start(Path temp, List<String> samples, String... rules)
      throws IOException, InterruptedException {
    long now = System.currentTimeMillis();
    HttpServer target =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    target.createContext("/", exchange -> respond(exchange, samples, now));
    target.start();
    String scraping = SCRAPING.formatted(3 + samples.size() / 1_000, target.getAddress().getPort());
    FilledServers servers = new FilledServers(new ArrayList<>());
    try {
      List<Path> folders = new ArrayList<>();
      for (String text : rules) {
        Path folder = Files.createTempDirectory(temp, "prometheus");
        folders.add(folder);
        Files.writeString(folder.resolve("rules.yml"), text);
        servers
            .all()
            .add(
                ServerProcess.startPrometheus(
                    ExportCost.program("prometheus"),
                    scraping,
                    folder,
                    ServerProcess.freePort(),
                    "--web.enable-lifecycle"));
      }
      for (int i = 0; i < rules.length; i++) {
        loadRulesWhenFilled(servers.all().get(i), folders.get(i), samples.size());
      }
      return servers;
    } catch (IOException | InterruptedException | RuntimeException failure) {
      servers.close();
      throw failure;
    } finally {
      target.stop(0);
    }
  }

  private static void respond(HttpExchange exchange, List<String> samples, long now)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
    exchange.sendResponseHeaders(200, 0);
    try (OutputStream out = exchange.getResponseBody()) {
      for (int age = HISTORY - 1; age >= 0; age--) {
        String end = " " + (now - age * STEP_MILLIS) + "\n";
        out.write((String.join(end, samples) + end).getBytes(UTF_8));
      }
    }
  }

  /** Rules that ran earlier would have recorded an outage. */
  private static void loadRulesWhenFilled(ServerProcess server, Path folder, int series)
      throws IOException, InterruptedException {
    String stored = "prometheus_tsdb_head_samples_appended_total{type=\"float\"}";
    if (!Await.until(
        ExportCost.PATIENCE, () -> EvaluationTimes.metric(server, stored) >= series * HISTORY)) {
      throw new IOException("Prometheus did not store the samples within " + ExportCost.PATIENCE);
    }
    Files.writeString(folder.resolve("prometheus.yml"), "rule_files: [rules.yml]");
    HttpRequest reload =
        HttpRequest.newBuilder(server.uri().resolve("/-/reload"))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    String refusal = HttpClient.newHttpClient().send(reload, BodyHandlers.ofString()).body();
    if (!refusal.isEmpty()) {
      throw new IOException(refusal);
    }
  }

  @Override
  public void close() {
    all.forEach(ServerProcess::close);
  }
}
