package dev.panopticon.samples.cli.month;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Answers from a Prometheus as Thanos does while the stores of one cluster have a fault. */
final class ThanosProxy implements AutoCloseable {
  private static final String WHY = "receive series from store-2: rpc error: code = Unavailable";

  enum Fault {
    NONE,
    HANGS,
    FAILS,
    DEAD_REPLICA,
    LOST_STORE,
    VANISHED,
    /** As a cluster of VictoriaMetrics, whose dead node held the counters of requests. */
    DEAD_SHARD_OF_COUNTERS,
    DEAD_SHARD
  }

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;
  private final URI prometheus;
  private final List<String> affected = new CopyOnWriteArrayList<>();
  private volatile String cluster = "";
  private volatile Fault fault = Fault.NONE;

  ThanosProxy(URI prometheus) throws IOException {
    this.prometheus = prometheus;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  void set(String victim, Fault next) {
    cluster = victim;
    fault = next;
    affected.clear();
  }

  /** Returns the queries that have needed the stores of the cluster since its fault was set. */
  List<String> affected() {
    return affected;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String form =
        Objects.toString(exchange.getRequestURI().getRawQuery(), "")
            + "&"
            + new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    String query = URLDecoder.decode(form.replaceFirst(".*?query=([^&]*).*", "$1"), UTF_8);
    Fault now =
        QueryFacts.of(query).selectors().stream().anyMatch(this::mayRead) ? fault : Fault.NONE;
    if (now != Fault.NONE) {
      affected.add(query);
    }
    boolean isPartial = now == Fault.DEAD_REPLICA || now == Fault.LOST_STORE;
    if (now == Fault.DEAD_SHARD || now == Fault.DEAD_SHARD_OF_COUNTERS) {
      answerWithoutShard(
          exchange,
          now == Fault.DEAD_SHARD ? form : form.replace("http_requests_total", "lost_total"));
    } else if (now == Fault.FAILS || (isPartial && form.contains("&partial_response=false"))) {
      String error = isPartial ? "expanding series: proxy Series(): " + WHY : "context canceled";
      send(
          exchange,
          422,
          "{\"status\":\"error\",\"errorType\":\"execution\",\"error\":\"" + error + "\"}");
    } else if (now != Fault.HANGS) {
      boolean isLost = now == Fault.LOST_STORE || now == Fault.VANISHED;
      String body = forward(isLost ? form.replace(cluster, "nowhere") : form);
      send(
          exchange, 200, isPartial ? "{\"warnings\":[\"" + WHY + "\"]," + body.substring(1) : body);
    }
  }

  private void answerWithoutShard(HttpExchange exchange, String form) throws IOException {
    if (form.contains("deny_partial_response=1")) {
      send(
          exchange,
          422,
          "{\"status\":\"error\",\"errorType\":\"422\",\"error\":\"cannot perform search on vmstorage s2:8401: EOF\"}");
    } else {
      send(exchange, 200, "{\"isPartial\":true," + forward(form).substring(1));
    }
  }

  private boolean mayRead(PromqlExpression.Selector selector) {
    return selector.matchers().stream()
        .filter(one -> one.selectsBy("cluster"))
        .allMatch(one -> one.value().contains(cluster));
  }

  private String forward(String form) {
    HttpRequest request =
        HttpRequest.newBuilder(prometheus.resolve("/api/v1/query"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange
          .getResponseHeaders()
          .set("Content-Type", status == 200 ? "application/json" : "text/plain");
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
