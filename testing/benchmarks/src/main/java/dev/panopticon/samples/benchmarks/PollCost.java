package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares what polls and {@code init} cost in this checkout and in a built earlier one. */
public final class PollCost {
  private static final Pattern REQUESTS =
      Pattern.compile("(?m)^prometheus_http_requests_total\\S*/api/v1/query\\S* (\\d+)");
  private static final String RECORDING = "testing/recorded-days/campus/cluster.tar.xz";

  private record Load(double requests, double serverMillis) {}

  private PollCost() {}

  /**
   * Prints a table. Run it from the root of the repository, with Prometheus 3 on the path.
   *
   * @param args the folder of the earlier checkout
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length != 1) {
      throw new IllegalArgumentException("give the folder of a built checkout to compare with");
    }
    run(Path.of(args[0]), System.out);
  }

  private static void run(Path earlier, PrintStream out) throws IOException, InterruptedException {
    Results results = new Results();
    results.section("Polls, compared with an earlier commit");
    compareOnCampus(results, earlier);
    ServeCost.compare(results, earlier, 30, 4, 0.25);
    ServeCost.compare(results, earlier, 1, 200, 0.5);
    out.print(results.text());
  }

  /** The builds take turns, and must give the same file and the same statuses. */
  static void compareOnCampus(Results results, Path earlier)
      throws IOException, InterruptedException {
    try (TempFolder folder = TempFolder.create();
        ServerProcess server = serveCampus(folder.path());
        CheckoutJvm before = new CheckoutJvm(earlier, CampusWatch.class, server.uri().toString());
        CheckoutJvm now =
            new CheckoutJvm(Path.of(""), CampusWatch.class, server.uri().toString())) {
      List<CheckoutJvm> both = List.of(before, now);
      addRows(results, "`init` on the campus", meanOfSteps(1, both, server));
      List<Load> unusedFirstPoll = meanOfSteps(1, both, server);
      addRows(results, "a poll of the campus", meanOfSteps(CostMeter.STEADY_ROUNDS, both, server));
    }
  }

  static ServerProcess serveCampus(Path folder) throws IOException, InterruptedException {
    var _ =
        ExportCost.output(
            "tar", "-xf", RECORDING, "-C", Files.createDirectory(folder.resolve("data")));
    return ServerProcess.startPrometheus(
        ExportCost.program("prometheus"),
        "",
        folder,
        ServerProcess.freePort(),
        "--storage.tsdb.retention.time=100y");
  }

  private static List<Load> meanOfSteps(int steps, List<CheckoutJvm> builds, ServerProcess server)
      throws IOException {
    double[] requests = new double[builds.size()];
    double[] millis = new double[builds.size()];
    for (int step = 0; step < steps; step++) {
      Set<String> outputs = new HashSet<>();
      for (int i = 0; i < builds.size(); i++) {
        long sent = requests(server);
        Duration used = server.processorTime();
        outputs.add(builds.get(i).step());
        millis[i] += (double) server.processorTime().minus(used).toMillis();
        requests[i] += (double) (requests(server) - sent);
      }
      if (outputs.size() > 1) {
        throw new IllegalStateException("the builds disagree:\n" + String.join("\n", outputs));
      }
    }
    return IntStream.range(0, builds.size())
        .mapToObj(i -> new Load(requests[i] / steps, millis[i] / steps))
        .toList();
  }

  private static void addRows(Results results, String what, List<Load> loads) {
    Load before = loads.get(0);
    Load now = loads.get(1);
    results.row(what, text(now) + ", earlier " + text(before));
    results.atMost(what + ", requests compared", now.requests() / before.requests(), 0.5, " x");
    results.atMost(
        what + ", Prometheus compared", now.serverMillis() / before.serverMillis(), 1, " x");
  }

  private static String text(Load load) {
    return "%s requests and %s ms in Prometheus"
        .formatted(Results.number(load.requests()), Results.number(load.serverMillis()));
  }

  /** Returns the number of queries that a server has answered. */
  static long requests(ServerProcess server) throws IOException {
    return sum(REQUESTS, metrics(server));
  }

  static String metrics(ServerProcess server) throws IOException {
    try (InputStream text = server.uri().resolve("/metrics").toURL().openStream()) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Adds up the first group of each match. */
  static long sum(Pattern series, String metrics) {
    return series.matcher(metrics).results().mapToLong(one -> Long.parseLong(one.group(1))).sum();
  }
}
