package dev.panopticon.samples.cli.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server with steady traffic, which answers a query about yesterday only after the round that
 * asked it has ended, and a polling loop that reads from it.
 */
final class SlowServer {
  private static final int MAX_ROUNDS = 5;
  private static final Pattern TIME = Pattern.compile("[?&]time=([\\d.]+)");
  private static final String RULES =
      """
      panopticon: 1
      cluster: slow
      components:
        shop:
          voters: 1
          checks:
            traffic: { steady: shop_requests_total, by: whole-cluster }
      """;

  private final Phaser rounds = new Phaser(1);

  private SlowServer() {}

  /** Returns the rating that the loop settles on. */
  static Rating poll(Path folder) throws IOException {
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("slow.yaml"), RULES));
    SlowServer slow = new SlowServer();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", slow::answer);
    server.start();
    try (PrometheusSource source =
        PrometheusSource.at("http://127.0.0.1:" + server.getAddress().getPort())
            .withDeadline(Duration.ofSeconds(2))) {
      Rating rating = Rating.UNKNOWN;
      for (int round = 0; round < MAX_ROUNDS && !rating.isHealthy(); round++) {
        rating = cluster.evaluate(source.fetch(cluster.queries())).rating();
        slow.rounds.arrive();
      }
      return rating;
    } finally {
      server.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request =
          URLDecoder.decode(
              exchange.getRequestURI()
                  + "&"
                  + new String(exchange.getRequestBody().readAllBytes(), UTF_8),
              UTF_8);
      if (request.contains("offset")) {
        rounds.awaitAdvance(rounds.getPhase());
      }
      Matcher time = TIME.matcher(request);
      byte[] body =
          """
          {"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[%s,"%d"]}]}}
          """
              .formatted(
                  time.find() ? time.group(1) : "0", request.contains("increase") ? 6_000 : 10)
              .getBytes(UTF_8);
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
