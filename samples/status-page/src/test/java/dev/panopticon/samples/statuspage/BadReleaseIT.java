package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A release that breaks a service while the page watches a real Prometheus. */
class BadReleaseIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        web:
          voters: 1
          changes: { version: web_build_info }
          checks: { works: { fault: fails, query: web_works, healthy: value == 1 } }
      """;
  private static final String SENTENCE = "web was updated from 1.41.0 to 1.42.0, ";

  @TempDir Path folder;
  private final List<String> alerts = new CopyOnWriteArrayList<>();

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      if (body.contains("web fails")) {
        alerts.add(body);
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private long lookups() throws IOException {
    return Files.readAllLines(folder.resolve("queries")).stream()
        .filter(line -> line.contains("web_build_info"))
        .count();
  }

  private static void awaitRounds(RunningPage page) throws Exception {
    for (int i = 0; i < 3; i++) {
      String last = page.get("/api/v1/status").json().path("at").asString();
      page.awaitJson("status", status -> !status.path("at").asString().equals(last));
    }
  }

  @Test
  void causeAndFirstAlert_nameBothVersions_afterOneLookup() throws Exception {
    HttpServer alertmanager =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    alertmanager.createContext("/", this::receive);
    alertmanager.start();
    try (ServerProcess store =
        ServerProcess.startPrometheus(
            Programs.require("prometheus"),
            "global: { query_log_file: '%s' }".formatted(folder.resolve("queries")),
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver")) {
      RemoteWrite past = new RemoteWrite(Instant.now());
      past.add("web_works", Map.of("instance", "a"), 600, 15, age -> 1);
      past.add("web_build_info", Map.of("instance", "a", "version", "1.41.0"), 600, 45, age -> 1);
      past.add("web_build_info", Map.of("instance", "a", "version", "1.42.0"), 30, 0, age -> 1);
      past.sendTo(store.uri());

      try (RunningPage page =
          RunningPage.command(
              folder.resolve("page"),
              Files.writeString(folder.resolve("shop.yaml"), RULES),
              "--prometheus",
              store.uri(),
              "--alertmanager",
              "http://127.0.0.1:" + alertmanager.getAddress().getPort())) {
        page.awaitJson("status", "/rating", "healthy");
        awaitRounds(page);
        assertThat(lookups()).isZero();

        RemoteWrite fault = new RemoteWrite(Instant.now());
        fault.add("web_works", Map.of("instance", "a"), 0, 0, age -> 0);
        fault.sendTo(store.uri());

        JsonNode status = page.awaitJson("status", "/rating", "critical");
        assertThat(status.at("/causes/0/change").asString()).startsWith(SENTENCE);
        assertThat(status.path("detail").asString()).contains(SENTENCE);
        Polling.await().until(() -> !alerts.isEmpty());
        assertThat(alerts.get(0)).containsPattern("\"summary\":\"[^\"]*" + SENTENCE);
        awaitRounds(page);
        assertThat(lookups()).isOne();
      }
    } finally {
      alertmanager.stop(0);
    }
  }
}
