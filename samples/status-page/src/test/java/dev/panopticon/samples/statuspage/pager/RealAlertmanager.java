package dev.panopticon.samples.statuspage.pager;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An installed Alertmanager whose receivers record their notifications. */
final class RealAlertmanager implements AutoCloseable {
  private static final String PROBE = "probe";

  private final Path program;
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<Notification> received = new CopyOnWriteArrayList<>();
  private final AtomicInteger probes = new AtomicInteger();
  private final Path folder;
  private final int port;
  private final HttpServer webhook;
  private ServerProcess server;

  /** Starts one that uses the same interval for {@code group_wait} and {@code group_interval}. */
  RealAlertmanager(Generation generation, Routing routing, Duration groupInterval, Path folder)
      throws IOException {
    program = generation.alertmanager();
    this.folder = folder;
    port = ServerProcess.freePort();
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    webhook.createContext("/", this::record);
    webhook.start();
    try {
      URI address = URI.create("http://127.0.0.1:" + webhook.getAddress().getPort());
      Files.writeString(folder.resolve("alertmanager.yml"), routing.file(address, groupInterval));
      server = start();
    } catch (IOException failed) {
      webhook.stop(0);
      throw failed;
    }
  }

  private ServerProcess start() throws IOException {
    return ServerProcess.start(
        List.of(
            program.toString(),
            "--config.file=" + folder.resolve("alertmanager.yml"),
            "--storage.path=" + folder.resolve("data"),
            "--cluster.listen-address=",
            "--web.listen-address=127.0.0.1:" + port),
        port,
        "/-/ready",
        folder.resolve("alertmanager.log"));
  }

  private void record(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode message = JsonMapper.shared().readTree(exchange.getRequestBody());
      if (message.at("/commonLabels/component").asString("").equals(PROBE)) {
        probes.incrementAndGet();
      } else {
        Routing.Group group =
            new Routing.Group(
                message.path("receiver").asString(),
                AlertmanagerModel.labels(message.path("groupLabels")));
        received.add(
            new Notification(group, alerts(message, "firing"), alerts(message, "resolved")));
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private static Set<Map<String, String>> alerts(JsonNode message, String status) {
    return message
        .path("alerts")
        .valueStream()
        .filter(alert -> alert.path("status").asString().equals(status))
        .map(alert -> AlertmanagerModel.labels(alert.path("labels")))
        .collect(Collectors.toSet());
  }

  URI uri() {
    return server.uri();
  }

  /** Returns all notifications so far, the oldest first. */
  List<Notification> received() {
    return List.copyOf(received);
  }

  /** Sends a request whose path is relative to {@code /api/v2/}. */
  AlertmanagerModel.Response answer(String method, String path, byte[] body)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(URI.create(uri() + "/api/v2/" + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    return new AlertmanagerModel.Response(response.statusCode(), response.body());
  }

  /**
   * Waits until an alert of another group has fired and ended. The other groups have then had their
   * turn, so a test can tell that they had nothing to send.
   */
  void awaitGroupInterval() throws IOException, InterruptedException {
    Instant now = Instant.now();
    // Alertmanager can lose an alert that fires again while its resolved group is being removed.
    String name = PROBE + probes.get();
    for (Instant end : List.of(now.plusSeconds(3600), now)) {
      int before = probes.get();
      String alert =
          """
          [{"labels": {"alertname": "%1$s", "namespace": "%1$s", "cluster": "%1$s", "component": "%4$s"},
            "startsAt": "%2$s", "endsAt": "%3$s"}]
          """
              .formatted(name, now, end, PROBE);
      answer("POST", "alerts", alert.getBytes(StandardCharsets.UTF_8));
      Polling.await(() -> probes.get() > before, () -> "the probe must be notified");
    }
  }

  /** Restarts it. A crash is played by deleting what it saved when it stopped. */
  void restart(boolean isCrash) throws IOException {
    server.close();
    if (isCrash) {
      Files.delete(folder.resolve("data/nflog"));
      Files.delete(folder.resolve("data/silences"));
    }
    server = start();
  }

  @Override
  public void close() {
    server.close();
    webhook.stop(0);
  }
}
