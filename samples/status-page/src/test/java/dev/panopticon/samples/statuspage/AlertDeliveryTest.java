package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The page with an Alertmanager that needs a password. */
class AlertDeliveryTest {
  @TempDir Path folder;
  private final StringBuffer received = new StringBuffer();

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      if (!"Bearer right".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        exchange.sendResponseHeaders(401, -1);
        return;
      }
      received.append(body);
      exchange.sendResponseHeaders(200, -1);
    }
  }

  @Test
  void failure_showsInHealthMetricsAndStatus_untilAlertsArrive() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    Path token = Files.writeString(folder.resolve("token"), "wrong");
    Path client =
        Files.writeString(
            folder.resolve("alertmanager.yaml"),
            "servers: [http://127.0.0.1:%s]\nauthorization: { credentials_file: token }\n"
                .formatted(server.getAddress().getPort()));
    try (RunningPage page =
        RunningPage.command(
            folder,
            RunningPage.RULES,
            "--samples",
            "../lab/leader-lost",
            "--alertmanager",
            client,
            "--heartbeat")) {
      JsonNode status = page.awaitJson("status", "/delivery/failing", "true");
      assertThat(status.at("/delivery/since").isString()).isTrue();
      assertThat(page.get("/api/v1/clusters").json().at("/clusters/0/delivery/problem").asString())
          .contains("401");
      RunningPage.Reply health = page.get("/health");
      assertThat(health.code()).isEqualTo(200);
      assertThat(health.json().path("status").asString()).isEqualTo("degraded");
      assertThat(health.json().path("problem").asString()).startsWith("alerts were not sent: ");
      assertThat(page.get("/metrics").text())
          .contains("\npanopticon_alert_delivery_failing 1.0\n")
          .containsPattern("\npanopticon_alert_delivery_failures_total [1-9]");

      Files.writeString(token, "right");
      page.awaitJson("status", "/delivery/failing", "false");
      assertThat(page.get("/health").json().path("status").asString()).isEqualTo("up");
      Polling.await()
          .untilAsserted(() -> assertThat(received).contains("ClusterTrouble", "ClusterHeartbeat"));
    } finally {
      server.stop(0);
    }
  }
}
