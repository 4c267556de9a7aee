package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class FleetPageTest {

  private static final String RULES =
      "panopticon: 1\ncluster: all\nfleet: cluster\ncomponents: { db: { jobs: db, voters: 1, for: 0 } }\n";

  @Test
  void lostCluster_outlivesARestart_andItsAlertEndsWhenItIsSwitchedOff(@TempDir Path folder)
      throws Exception {
    Path rules = Files.writeString(folder.resolve("cluster.yaml"), RULES);
    String up = "up{cluster=\"%s\",job=\"db\",instance=\"db1\"} %d\n";
    Path samples =
        Files.writeString(
            folder.resolve("samples.prom"), up.formatted("prod", 1) + up.formatted("edge", 0));
    AtomicReference<JsonNode> alert = new AtomicReference<>();
    HttpServer pager = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    pager.createContext("/", exchange -> keepAlertOfDatabase(exchange, alert));
    pager.start();
    Object[] arguments = {
      rules, "--samples", samples, "--alertmanager=http://127.0.0.1:" + pager.getAddress().getPort()
    };
    try {
      try (RunningPage page = RunningPage.command(folder.resolve("data"), arguments)) {
        page.awaitJson("status?cluster=edge", "/rating", "critical");
        Polling.await().until(() -> alert.get() != null);
      }
      Files.writeString(samples, up.formatted("prod", 1));
      try (RunningPage page = RunningPage.command(folder.resolve("data"), arguments)) {
        page.awaitJson("status?cluster=edge", "/state", "no-data");
        assertThat(endOf(alert.get())).isAfter(Instant.now());

        Files.writeString(rules, RULES + "clusters: { edge: { enabled: false } }\n");
        Polling.await().until(() -> endOf(alert.get()).isBefore(Instant.now()));
      }
    } finally {
      pager.stop(0);
    }
  }

  private static Instant endOf(JsonNode alert) {
    return Instant.parse(alert.path("endsAt").asString());
  }

  private static void keepAlertOfDatabase(HttpExchange exchange, AtomicReference<JsonNode> kept)
      throws IOException {
    try (exchange) {
      for (JsonNode one : JsonMapper.shared().readTree(exchange.getRequestBody())) {
        if (one.at("/labels/component").asString().equals("db")) {
          kept.set(one);
        }
      }
      boolean isListed = exchange.getRequestURI().toString().contains("edge") && kept.get() != null;
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, 0);
      exchange
          .getResponseBody()
          .write(JsonMapper.shared().writeValueAsBytes(isListed ? List.of(kept.get()) : List.of()));
    }
  }

  @Test
  void clusters_joinAndLeave_whileThePageRuns(@TempDir Path folder) throws Exception {
    Path rules = Files.writeString(folder.resolve("cluster.yaml"), RULES);
    String up = "up{cluster=\"%s\",job=\"db\",instance=\"db1\"} %d\n";
    Path samples = Files.writeString(folder.resolve("samples.prom"), up.formatted("prod", 1));
    try (RunningPage page =
        RunningPage.command(folder.resolve("data"), rules, "--samples", samples)) {
      page.awaitJson("clusters", "/rating", "healthy");

      Files.writeString(samples, up.formatted("late", 0), StandardOpenOption.APPEND);
      page.awaitJson("status?cluster=late", "/rating", "critical");
      page.awaitJson("status?cluster=prod", "/rating", "healthy");
      assertThat(page.get("/metrics").text()).contains("panopticon_readers{cluster=\"late\"}");

      Files.writeString(rules, RULES + "clusters: { late: { enabled: false } }\n");
      page.awaitJson(
          "clusters", all -> RunningPage.each(all.path("clusters"), "id").equals(List.of("prod")));
      assertThat(page.get("/metrics").text())
          .doesNotContain("panopticon_readers{cluster=\"late\"}");
    }
  }
}
