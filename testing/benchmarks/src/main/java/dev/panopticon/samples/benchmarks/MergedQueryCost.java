package dev.panopticon.samples.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cost of one round for many services and for many clusters in one real Prometheus: with merged
 * queries, with single queries, and with grouped queries written by hand.
 */
final class MergedQueryCost {
  private static final int BLOCKS = 5;
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  /** As many clusters as a pool of watches fetches together. */
  private static final int POOL_BATCH = 100;

  private final Results results = new Results();

  private final Path temp;
  private final int rounds;

  /** The averages for one round. */
  private record Cost(double queries, double millis) {}

  private MergedQueryCost(Path temp, int rounds) {
    this.temp = temp;
    this.rounds = rounds;
  }

  /** Prints the results. It uses the {@code prometheus} and {@code promtool} on the path. */
  public static void main(String[] args) throws IOException, InterruptedException {
    run(System.out);
  }

  private static void run(PrintStream out) throws IOException, InterruptedException {
    out.println(measure(Integer.getInteger("rounds", 40), 50, 1_000));
  }

  /** Measures a number of services, ten times as many, and a number of clusters. */
  static String measure(int rounds, int services, int clusters)
      throws IOException, InterruptedException {
    try (TempFolder temp = TempFolder.create()) {
      MergedQueryCost cost = new MergedQueryCost(temp.path(), rounds);
      double[] few = cost.measure(new ManyServices(1, services));
      double[] many = cost.measure(new ManyServices(1, 10 * services));
      cost.results.atMost(
          "time in the JVM, against a tenth of the services", many[0] / few[0], 12, " times");
      cost.results.atMost(
          "allocation, against a tenth of the services", many[1] / few[1], 12, " times");
      cost.results.atMost(
          "heap in use, against a tenth of the services", many[2] / few[2], 12, " times");
      var _ = cost.measure(new ManyServices(clusters, 1));
      return cost.results.text();
    }
  }

  /** Returns the figures of {@link ServiceRounds}. */
  private double[] measure(ManyServices input) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(temp, "input");
    List<Cluster> clusters = input.load(folder);
    try (ServerProcess server = start(input, folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(ExportCost.PATIENCE)) {
      Runnable merged = () -> input.rate(source, clusters);
      Runnable byHand = () -> input.groupedQueries().forEach(query -> send(server.uri(), query));
      merged.run();
      byHand.run();
      // In turns, so that a change in the machine's load affects both. Small rounds are repeated
      // more often, because processor time is counted in steps of 10 ms.
      int times = Math.max(1, rounds * (input.size() < 100 ? 5 : 1) / BLOCKS);
      List<Cost> ours = new ArrayList<>();
      List<Cost> theirs = new ArrayList<>();
      for (int i = 0; i < Math.min(BLOCKS, rounds); i++) {
        ours.add(cost(server, times, merged));
        theirs.add(cost(server, times, byHand));
      }
      Cost alone =
          cost(
              server,
              Math.max(1, rounds / 10),
              () -> input.rate(source.withQueryMerging(false), clusters));

      results.section("One round for " + input);
      row("Prometheus, each query alone", alone);
      row("Prometheus, merged", mean(ours));
      if (clusters.size() > POOL_BATCH) {
        row(
            "Prometheus, merged in batches of " + POOL_BATCH,
            cost(server, rounds, () -> input.rate(source, clusters, POOL_BATCH)));
      }
      row("Prometheus, grouped by hand", mean(theirs));
      results.atMost(
          "merged against grouped by hand",
          mean(ours).millis() / mean(theirs).millis(),
          1.5,
          " times");
      return inSmallJvm(server, input, folder);
    }
  }

  private double[] inSmallJvm(ServerProcess server, ManyServices input, Path folder)
      throws IOException, InterruptedException {
    String line =
        ExportCost.output(
            Path.of(System.getProperty("java.home"), "bin", "java"),
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            ServiceRounds.class.getName(),
            server.uri(),
            folder,
            input.clusters(),
            input.services(),
            rounds * (input.size() < 100 ? 10 : 1));
    double[] figures = Stream.of(line.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
    results.row(
        "the JVM, with -Xmx256m",
        "%s ms, %s MiB allocated by the calling thread, %s MiB in use"
            .formatted(
                Results.number(figures[0]),
                Results.number(figures[1]),
                Results.number(figures[2])));
    return figures;
  }

  private void row(String what, Cost cost) {
    results.row(
        what,
        "%s queries, %s ms"
            .formatted(Results.number(cost.queries()), Results.number(cost.millis())));
  }

  private static Cost mean(List<Cost> costs) {
    return new Cost(
        costs.stream().mapToDouble(Cost::queries).average().orElseThrow(),
        costs.stream().mapToDouble(Cost::millis).average().orElseThrow());
  }

  private static Cost cost(ServerProcess server, int times, Runnable round) throws IOException {
    long queries = queries(server);
    Duration before = server.processorTime();
    for (int i = 0; i < times; i++) {
      round.run();
    }
    double millis = (double) server.processorTime().minus(before).toMillis();
    return new Cost((double) (queries(server) - queries) / times, millis / times);
  }

  private static long queries(ServerProcess server) throws IOException {
    try (InputStream in = server.uri().resolve("/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line ->
              line.startsWith("prometheus_http_requests_total") && line.contains("/api/v1/query"))
          .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
          .sum();
    }
  }

  /** Asks for a compressed response, as a source does. */
  static void send(URI server, String query) {
    URI address = server.resolve("/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
    HttpRequest request = HttpRequest.newBuilder(address).header("Accept-Encoding", "gzip").build();
    try {
      if (CLIENT.send(request, BodyHandlers.discarding()).statusCode() != 200) {
        throw new IOException("Prometheus rejects " + query);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static ServerProcess start(ManyServices input, Path folder)
      throws IOException, InterruptedException {
    ExportCost.output(
        ExportCost.program("promtool"),
        "tsdb",
        "create-blocks-from",
        "openmetrics",
        input.writeSamples(folder),
        folder.resolve("data"));
    return ServerProcess.startPrometheus(ExportCost.program("prometheus"), "", folder);
  }
}
