package dev.panopticon.samples.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.RangeServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code status} looks back on a server whose only instance failed three minutes ago. */
class FaultStartsTest {
  private static final int FAILED_SECONDS_AGO = 200;

  @ParameterizedTest
  @CsvSource({
    "5m, --only=web, true,  2, '(?s).*root cause  since [-0-9: ]+ UTC \\(3 min\\).*'",
    "5m, --hold,     true,  0, '(?s)one: HEALTHY.*'",
    "1m, --hold,     true,  2, '(?s)one: CRITICAL.*'",
    "5m, --hold,     false, 2, '(?s).*root cause\\n.*'"
  })
  void status_faultOfThreeMinutes_hasItsStart(
      String hold, String option, boolean hasPast, int exitCode, String out, @TempDir Path folder)
      throws IOException {
    Path rules =
        Files.writeString(
            folder.resolve("one.yaml"),
            "panopticon: 1\ncluster: one\ncomponents:\n  web: { jobs: web, voters: 1, for: %s }\n"
                .formatted(hold));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/api/v1/query", exchange -> answer(exchange, hasPast));
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort();
      CommandRun ran =
          CommandRun.panopticon("status", rules.toString(), "--prometheus", url, option);

      assertThat(ran.out()).matches(out);
      assertThat(ran.exitCode()).isEqualTo(exitCode);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void hold_recordedSamples_isRejected() {
    CommandRun ran =
        CommandRun.panopticon(
            "status", "../../rules/swarm-cluster.yaml", "--samples", "../lab/healthy", "--hold");

    assertThat(ran.exitCode()).isEqualTo(64);
    assertThat(ran.err()).contains("--hold needs Prometheus");
  }

  private static void answer(HttpExchange exchange, boolean hasPast) throws IOException {
    try (exchange) {
      Map<String, String> form = RangeServer.form(exchange);
      boolean isRange = form.containsKey("start");
      byte[] reply =
          ("{\"status\":\"success\",\"data\":{\"resultType\":\"%s\",\"result\":[{\"metric\":"
                  + "{\"__name__\":\"up\",\"job\":\"web\",\"instance\":\"a:80\"},%s}]}}")
              .formatted(
                  isRange ? "matrix" : "vector",
                  isRange
                      ? values(form)
                      : "\"value\":[%s,\"0\"]".formatted(form.getOrDefault("time", "1767225600")))
              .getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(isRange && !hasPast ? 400 : 200, reply.length);
      exchange.getResponseBody().write(reply);
    }
  }

  private static String values(Map<String, String> form) {
    double last = Double.parseDouble(form.get("end"));
    double step = Double.parseDouble(form.get("step").replace("ms", "")) / 1_000;
    StringJoiner values = new StringJoiner(",", "\"values\":[", "]");
    for (double at = Double.parseDouble(form.get("start")); at <= last; at += step) {
      values.add("[%s,\"%d\"]".formatted(at, at < last - FAILED_SECONDS_AGO ? 1 : 0));
    }
    return values.toString();
  }
}
