package dev.panopticon.samples.quickstart;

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
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server stands in for a store with tenants and for an Alertmanager. */
class TenantsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: template
      components:
        database: { checks: { up: { query: pg_up, voters: 1, healthy: value == 1 } } }
      """;

  private final List<String> posted = new CopyOnWriteArrayList<>();

  @Test
  void main_alertsForEachBrokenTenantAndLeavesNoThread(@TempDir Path folder) throws Exception {
    String rules = Files.writeString(folder.resolve("tenant.yaml"), RULES).toString();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/api/v1/query", TenantsTest::answerQuery);
    server.createContext("/api/v2/alerts", this::takeAlerts);
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Thread program =
        new Thread(
            new FutureTask<>(() -> {
              Tenants.main(rules, url, url, "well", "broken-1", "broken-2");
              return "ended";
            }));
    program.start();
    try {
      Polling.await()
          .untilAsserted(() ->
              assertThat(String.join("", posted))
                  .contains("\"cluster\":\"broken-1\"", "\"tenant\":\"broken-2\""));
    } finally {
      program.interrupt();
      program.join();
      server.stop(0);
    }

    assertThat(posted).noneMatch(alerts -> alerts.contains("well"));
    Polling.await()
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().matches("(panopticon|HttpClient)-.*"))
                .isSubsetOf(before));
  }

  private static void answerQuery(HttpExchange exchange) throws IOException {
    String time = exchange.getRequestURI().getQuery().replaceAll(".*\\btime=([0-9.]+).*", "$1");
    int up = exchange.getRequestHeaders().getFirst("X-Scope-OrgID").equals("well") ? 1 : 0;
    reply(
        exchange,
        """
        {"status":"success","data":{"resultType":"vector","result":
          [{"metric":{"instance":"db1"},"value":[%s,"%d"]}]}}\
        """
            .formatted(time, up));
  }

  private void takeAlerts(HttpExchange exchange) throws IOException {
    if (exchange.getRequestMethod().equals("POST")) {
      posted.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    }
    reply(exchange, "");
  }

  private static void reply(HttpExchange exchange, String json) throws IOException {
    byte[] body = json.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
