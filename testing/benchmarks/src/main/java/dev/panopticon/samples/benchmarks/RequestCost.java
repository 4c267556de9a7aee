package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The processor time that Prometheus needs for one round of many HTTP services, with two versions
 * of their pack. Each service has three instances and five routes, one of which fails now and then.
 */
final class RequestCost {
  private static final int INSTANCES = 3;
  private static final int ROUTES = 5;
  private static final int SCRAPE_SECONDS = 15;

  private RequestCost() {}

  /**
   * Prints the results. It uses the {@code prometheus} and {@code promtool} on the path.
   *
   * @param args the path of an earlier {@code http-service.yaml}
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    run(Path.of(args[0]), System.out);
  }

  private static void run(Path earlier, PrintStream out) throws IOException, InterruptedException {
    out.println(measure(earlier, 50, 40));
  }

  /** Measures the first round of a watch, and the mean of this many rounds from its start. */
  static String measure(Path earlierPack, int services, int rounds)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("request-cost");
    try (ServerProcess server = start(folder, services)) {
      Files.copy(earlierPack, folder.resolve("earlier.yaml"));
      List<Cluster> clusters =
          List.of(
              load(folder, "earlier.yaml", services),
              load(folder, "classpath:http-service.yaml", services));
      double[] first = new double[2];
      double[] all = new double[2];
      for (Cluster cluster : clusters) {
        double unused = firstRound(server, cluster); // warms up
      }
      try (PrometheusSource source = source(server)) {
        // In turns, so that a change in the machine's load affects both.
        for (int round = 0; round < rounds; round++) {
          double[] millis = {
            firstRound(server, clusters.get(0)), millis(server, source, clusters.get(1))
          };
          for (int i = 0; i < millis.length; i++) {
            first[i] += round == 0 ? millis[i] : 0;
            all[i] += millis[i] / rounds;
          }
        }
      }
      Results results = new Results();
      results.section("Prometheus, for %d services".formatted(services));
      results.row("the first round, earlier and now", both(first));
      results.row("a round on average, earlier and now", both(all));
      results.atMost("now against earlier", all[1] / all[0], 1, " times");
      return results.text();
    } finally {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private static String both(double[] millis) {
    return "%s ms, %s ms".formatted(Results.number(millis[0]), Results.number(millis[1]));
  }

  private static PrometheusSource source(ServerProcess server) {
    return PrometheusSource.at(server.uri()).withDeadline(ExportCost.PATIENCE);
  }

  /** A new source sends every query as it is written, which the earlier one did in each round. */
  private static double firstRound(ServerProcess server, Cluster cluster) {
    try (PrometheusSource source = source(server)) {
      return millis(server, source, cluster);
    }
  }

  private static double millis(ServerProcess server, PrometheusSource source, Cluster cluster) {
    Duration before = server.processorTime();
    Rating rating = cluster.evaluate(source).rating();
    if (rating != Rating.HEALTHY) {
      throw new IllegalStateException("the services must be healthy, were " + rating.word());
    }
    return (double) server.processorTime().minus(before).toMillis();
  }

  private static Cluster load(Path folder, String pack, int services) throws IOException {
    StringBuilder rules = new StringBuilder("panopticon: 1\ncluster: shop\ninclude:\n");
    for (int service = 0; service < services; service++) {
      rules.append(
          "  - { file: '%s', as: service-%2$d, with: { http_job: service-%2$d, http_instances: %3$d } }\n"
              .formatted(pack, service, INSTANCES));
    }
    return RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), rules));
  }

  private static ServerProcess start(Path folder, int services)
      throws IOException, InterruptedException {
    Path samples = folder.resolve("samples");
    long now = Instant.now().getEpochSecond();
    try (Writer out = Files.newBufferedWriter(samples)) {
      for (int target = 0; target < services * INSTANCES; target++) {
        String labels =
            "job=\"service-%d\",instance=\"node-%d:80\"".formatted(target / INSTANCES, target);
        write(out, "up{" + labels + "}", 0, now);
        write(out, "process_start_time_seconds{" + labels + "}", 0, now);
        for (int route = 0; route <= ROUTES; route++) {
          String series =
              "{%s,http_route=\"/route-%d\",http_response_status_code=\"%d\"}"
                  .formatted(labels, route % ROUTES, route < ROUTES ? 200 : 500);
          double perSecond = route < ROUTES ? 2 : 0.001;
          write(out, "http_server_request_duration_seconds_count" + series, perSecond, now);
          write(out, "http_server_request_duration_seconds_sum" + series, perSecond / 20, now);
        }
      }
      out.write("# EOF\n");
    }
    ExportCost.output(
        ExportCost.program("promtool"),
        "tsdb",
        "create-blocks-from",
        "openmetrics",
        "--max-block-duration=200h",
        samples,
        folder.resolve("data"));
    return ServerProcess.startPrometheus(ExportCost.program("prometheus"), "", folder);
  }

  /** Writes the periods that the rules read: the last hours, and this time of two earlier days. */
  private static void write(Writer out, String series, double perSecond, long now)
      throws IOException {
    int week = 7 * 24 * 60;
    int[][] minutes = {{-week - 45, -week + 45}, {-24 * 60 - 45, -24 * 60 + 45}, {-230, 20}};
    for (int[] period : minutes) {
      for (int second :
          IntStream.iterate(60 * period[0], at -> at <= 60 * period[1], at -> at + SCRAPE_SECONDS)
              .toArray()) {
        long value = 1 + (long) (perSecond * (second + 120.0 * week));
        out.write(series + " " + value + " " + (now + second) + "\n");
      }
    }
  }
}
