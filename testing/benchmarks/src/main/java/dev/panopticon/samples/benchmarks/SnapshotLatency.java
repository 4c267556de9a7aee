package dev.panopticon.samples.benchmarks;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Measures the latency of a snapshot with 15 queries, compared with a sequential client. */
final class SnapshotLatency implements AutoCloseable {
  static final Duration DEADLINE = Duration.ofMillis(500);

  private static final String ANSWER =
      """
      {"status":"success","data":{"resultType":"vector","result":[\
      {"metric":{"__name__":"up","instance":"a:1","job":"a"},"value":[%s,"1"]}]}}\
      """;

  private static final Pattern TIME = Pattern.compile("&time=([0-9.]+)");

  private static final List<Query> QUERIES =
      IntStream.range(0, 15).mapToObj(i -> Query.of("metric_" + i)).toList();

  private final ExecutorService workers = Executors.newCachedThreadPool();
  private final HttpServer server;
  private final PrometheusSource source;
  private final InTurn inTurn;

  /** Starts a local server that waits before each answer. */
  SnapshotLatency(Duration delay) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true"); // else an answer may wait 40 ms
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(workers);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          pause(delay);
          byte[] answer = answer(exchange.getRequestURI().getQuery());
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    server.start();
    URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    // This server evaluates no PromQL, so a source that may merge would probe it in every fetch.
    source = PrometheusSource.at(base).withQueryMerging(false);
    inTurn = new InTurn(base);
  }

  /** Median milliseconds. */
  record Latency(double snapshot, double oneQuery, double inTurn) {}

  /** Answers with the requested time, as the source rejects other samples. */
  private static byte[] answer(String parameters) {
    Matcher time = TIME.matcher(parameters);
    return ANSWER.formatted(time.find() ? time.group(1) : "0").getBytes(StandardCharsets.UTF_8);
  }

  /** Measures a snapshot, one query and the sequential client, after as many warm-up rounds. */
  Latency measure(int rounds) {
    double[] millis =
        medians(rounds, rounds, this::fetch, () -> source.fetch(QUERIES.subList(0, 1)), inTurn);
    return new Latency(millis[0], millis[1], millis[2]);
  }

  /** Returns the median milliseconds of a snapshot, without a warm-up. */
  double snapshot(int rounds) {
    return medians(0, rounds, this::fetch)[0];
  }

  private void fetch() {
    source.fetch(QUERIES);
  }

  @Override
  public void close() {
    server.stop(0);
    workers.shutdownNow();
  }

  /** Returns the median milliseconds with a server that accepts connections and never answers. */
  static double neverAnswered(int rounds) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 64, InetAddress.getLoopbackAddress())) {
      URI base = URI.create("http://127.0.0.1:" + silent.getLocalPort());
      PrometheusSource source = PrometheusSource.at(base).withDeadline(DEADLINE);
      return medians(0, rounds, () -> source.fetch(QUERIES))[0];
    }
  }

  /** A client that sends one query after the other. */
  private record InTurn(HttpClient client, URI base) implements Runnable {
    InTurn(URI base) {
      this(HttpClient.newHttpClient(), base);
    }

    @Override
    public void run() {
      for (Query query : QUERIES) {
        URI uri = base.resolve("/api/v1/query?query=" + query.text());
        try {
          client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofByteArray());
        } catch (IOException failed) {
          throw new UncheckedIOException(failed);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  /** Runs the contenders alternately, so that none profits from code that another has warmed up. */
  private static double[] medians(int warmUps, int rounds, Runnable... contenders) {
    double[][] millis = new double[contenders.length][rounds];
    for (int round = -warmUps; round < rounds; round++) {
      for (int i = 0; i < contenders.length; i++) {
        long begin = System.nanoTime();
        contenders[i].run();
        millis[i][Math.max(0, round)] = (System.nanoTime() - begin) / 1e6;
      }
    }
    return Arrays.stream(millis).mapToDouble(Results::median).toArray();
  }

  private static void pause(Duration delay) {
    try {
      Thread.sleep(delay.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
