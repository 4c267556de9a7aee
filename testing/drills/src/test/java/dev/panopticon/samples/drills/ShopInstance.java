package dev.panopticon.samples.drills;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.TreeMap;

/** An instance of a tiny HTTP service, which counts each order in Redis and exposes its metrics. */
final class ShopInstance implements AutoCloseable {
  private static final String METRICS =
      """
      # TYPE http_request_duration_seconds histogram
      http_request_duration_seconds_bucket{handler="/order",le="+Inf"} %1$s
      http_request_duration_seconds_count{handler="/order"} %1$s
      http_request_duration_seconds_sum{handler="/order"} %2$s
      # TYPE http_requests_total counter
      """;

  private final HttpServer server;
  private final int redisPort;
  private final boolean isBadRelease;

  // Only the single thread of the server uses these. As in client libraries, the series of a
  // status begins with the first such response.
  private final Map<Integer, Long> responses = new TreeMap<>();
  private double seconds;

  private ShopInstance(HttpServer server, int redisPort, boolean isBadRelease) {
    this.server = server;
    this.redisPort = redisPort;
    this.isBadRelease = isBadRelease;
  }

  /** Starts an instance. A bad release uses Redis too, but then fails every order. */
  static ShopInstance start(int port, int redisPort, boolean isBadRelease) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    ShopInstance instance = new ShopInstance(server, redisPort, isBadRelease);
    server.createContext("/order", instance::order);
    server.createContext("/metrics", instance::metrics);
    server.start();
    return instance;
  }

  /** Counts an order in Redis, and returns whether that worked. */
  static boolean storeOrder(int redisPort) {
    try (Socket redis = new Socket("127.0.0.1", redisPort);
        BufferedReader replies =
            new BufferedReader(new InputStreamReader(redis.getInputStream(), UTF_8))) {
      redis.setSoTimeout(30_000);
      redis.getOutputStream().write("INCR orders\r\n".getBytes(UTF_8));
      String reply = replies.readLine();
      return reply != null && reply.startsWith(":");
    } catch (IOException unreachable) {
      return false;
    }
  }

  private void order(HttpExchange exchange) throws IOException {
    long start = System.nanoTime();
    int status = storeOrder(redisPort) && !isBadRelease ? 200 : 500;
    responses.merge(status, 1L, Long::sum);
    seconds += (System.nanoTime() - start) / 1e9;
    respond(exchange, status, "order\n");
  }

  private void metrics(HttpExchange exchange) throws IOException {
    long count = responses.values().stream().mapToLong(Long::longValue).sum();
    StringBuilder text = new StringBuilder(METRICS.formatted(count, seconds));
    responses.forEach((status, total) ->
        text.append(
            "http_requests_total{handler=\"/order\",status=\"%s\"} %s\n".formatted(status, total)));
    respond(exchange, 200, text.toString());
  }

  private static void respond(HttpExchange exchange, int status, String text) throws IOException {
    try (exchange) {
      byte[] body = text.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
