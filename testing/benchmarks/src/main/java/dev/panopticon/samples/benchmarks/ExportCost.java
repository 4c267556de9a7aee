package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Verdicts;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The processor time of exported rules in a real Prometheus, beside that of the library, and of
 * reading the verdicts of many clusters. The samples are stored before: no scrape is measured.
 */
final class ExportCost {
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Query VERDICTS = Query.of("{__name__=~\"panopticon:.*\"}");
  private static final Query NUMBERS = Query.of("{__name__=~\"panopticon_numbers:.*\"}");

  private final Path temp;
  private final int rounds;
  private final Results results = new Results();

  private ExportCost(Path temp, int rounds) {
    this.temp = temp;
    this.rounds = rounds;
  }

  /** Prints the results, after about ten minutes. */
  public static void main(String[] args) throws IOException, InterruptedException {
    run(System.out);
  }

  private static void run(PrintStream out) throws IOException, InterruptedException {
    out.println(measure(20, List.of(50, 500), List.of(5, 100, 1_000), 1_000));
  }

  static String measure(int rounds, List<Integer> hosts, List<Integer> nodes, int clusters)
      throws IOException, InterruptedException {
    Path temp = Files.createTempDirectory("export-cost");
    try {
      ExportCost cost = new ExportCost(temp, rounds);
      for (int size : hosts) {
        cost.tenPacks(new Site(size));
      }
      cost.results.section("One evaluation of the reference cluster, in processor time");
      List<List<Sample>> verdicts = new ArrayList<>();
      for (int size : nodes) {
        cost.inTheLibrary(new SwarmCluster(size));
        verdicts.add(cost.exported(new SwarmCluster(size)));
      }
      cost.readBack(new SwarmCluster(nodes.get(0)), verdicts.get(0), clusters);
      return cost.results.text();
    } finally {
      try (Stream<Path> files = Files.walk(temp)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private void tenPacks(Site site) throws IOException, InterruptedException {
    results.section(
        "One evaluation of ten packs and %d hosts, in processor time".formatted(site.hosts()));
    Duration interval = Duration.ofSeconds(1 + site.hosts() / 100);
    Path file = site.write(temp);
    List<String> samples = site.samples();
    Cluster cluster = RuleFiles.load(file);
    String rules = export(file, cluster, interval);
    try (FilledServers servers =
        FilledServers.start(
            temp,
            samples,
            PlainAlerts.ofQueries(cluster, interval),
            PlainAlerts.ofThresholds(cluster, interval),
            rules)) {
      List<Double> millis = EvaluationTimes.millis(servers.all(), interval, rounds);
      ServerProcess server = servers.all().get(2);
      double taken = millis.get(2);
      results.row("ten packs, each query", inPrometheus(millis.get(0)));
      results.row("ten packs as plain alerts", inPrometheus(millis.get(1)));
      PrometheusSource source = PrometheusSource.at(server.uri()).withDeadline(PATIENCE);
      for (ClusterStatus status : Verdicts.of(source).read(Map.of("site", cluster)).values()) {
        if (!status.rating().isHealthy()) {
          throw new IllegalStateException("the site must be healthy, was " + status.explain());
        }
      }
      results.row(
          "ten packs exported",
          "%s ms in Prometheus; %d bytes of rules; %d series queried"
              .formatted(Results.number(taken), rules.length(), samples.size()));
      results.atMost(
          "ten packs, exported rules to plain alerts", taken / millis.get(1), 4, " times");
      results.row("ten packs, exported rules to each query", times(taken / millis.get(0)));
    }
  }

  /** Returns the recording rules of a cluster. */
  private static String export(Path file, Cluster cluster, Duration interval) {
    ExportOptions options = ExportOptions.defaults().withInterval(interval);
    Map<String, String> files = RuleExport.of(List.of(file), Map.of(), options).files();
    return Objects.requireNonNull(files.get(cluster.id() + ".rules.yml"));
  }

  private void inTheLibrary(SwarmCluster swarm) throws IOException, InterruptedException {
    Cluster cluster = RuleFiles.load(swarm.write(temp));
    try (FilledServers servers = FilledServers.start(temp, swarm.samples(), "")) {
      ServerProcess server = servers.all().get(0);
      PrometheusSource source = PrometheusSource.at(server.uri()).withDeadline(PATIENCE);
      int times = rounds * (3 + 400 / (swarm.nodes() + 20));
      Runnable all =
          () -> {
            for (int i = 0; i < times; i++) {
              SwarmCluster.verify(cluster.evaluate(source.fetch(cluster.plan())));
            }
          };
      all.run(); // warms up
      Duration here = VerdictReader.processorTime();
      Duration there = server.processorTime();
      all.run();
      results.row(
          swarm.nodes() + " nodes in the library",
          "%s in the JVM, %s in Prometheus; %d series asked"
              .formatted(
                  each(VerdictReader.processorTime().minus(here), times),
                  each(server.processorTime().minus(there), times),
                  swarm.samples().size()));
    }
  }

  /** Returns the verdicts that were recorded. */
  private List<Sample> exported(SwarmCluster swarm) throws IOException, InterruptedException {
    Path file = swarm.write(temp);
    Duration interval = Duration.ofSeconds(1 + swarm.nodes() / 250);
    Cluster cluster = RuleFiles.load(file);
    try (FilledServers servers =
        FilledServers.start(
            temp,
            swarm.samples(),
            PlainAlerts.ofQueries(cluster, interval),
            export(file, cluster, interval))) {
      List<Double> millis = EvaluationTimes.millis(servers.all(), interval, rounds);
      ServerProcess server = servers.all().get(1);
      double taken = millis.get(1);
      results.row(swarm.nodes() + " nodes, each query", inPrometheus(millis.get(0)));

      PrometheusSource source = PrometheusSource.at(server.uri()).withDeadline(PATIENCE);
      Verdicts.of(source).read(Map.of("swarm", cluster)).values().forEach(SwarmCluster::verify);
      Snapshot recorded = source.fetch(List.of(VERDICTS, NUMBERS));
      List<Sample> verdicts = ((Answer.Samples) recorded.answer(VERDICTS)).samples();
      results.row(
          swarm.nodes() + " nodes exported",
          "%s in Prometheus; %d rules record %d verdicts and %d numbers"
              .formatted(
                  Results.number(taken) + " ms",
                  EvaluationTimes.metric(server, "prometheus_rule_group_rules"),
                  verdicts.size(),
                  ((Answer.Samples) recorded.answer(NUMBERS)).samples().size()));
      results.row(
          swarm.nodes() + " nodes, exported rules to each query", times(taken / millis.get(0)));
      return verdicts;
    }
  }

  private static String inPrometheus(double millis) {
    return Results.number(millis) + " ms in Prometheus";
  }

  private static String times(double ratio) {
    return Results.number(ratio) + " times";
  }

  private void readBack(SwarmCluster swarm, List<Sample> verdicts, int clusters)
      throws IOException, InterruptedException {
    List<String> samples = new ArrayList<>();
    for (int i = 0; i < clusters; i++) {
      for (Sample one : verdicts) {
        samples.add(one.labels().with("cluster", VerdictReader.name(i)) + " " + one.value());
      }
    }
    int reads = 3 * rounds;
    try (ServerProcess server = start(samples)) {
      Duration before = server.processorTime();
      String[] figures =
          output(
                  Path.of(System.getProperty("java.home"), "bin", "java"),
                  "-Xmx128m",
                  "-XX:+UseSerialGC", // which Java chooses in a container with less than 2 GiB
                  "-cp",
                  System.getProperty("java.class.path"),
                  VerdictReader.class.getName(),
                  server.uri(),
                  swarm.write(temp),
                  clusters,
                  reads)
              .split(" ", -1);
      results.section("The verdicts of " + clusters + " clusters with -Xmx128m, in processor time");
      results.row("the first read", figures[0] + " ms");
      results.atMost(
          "the median of " + reads + " reads", Double.parseDouble(figures[1]), 1_000, " ms");
      results.row("heap of the rules and statuses", figures[2] + " MiB");
      results.row("a read in Prometheus", each(server.processorTime().minus(before), reads));
    }
  }

  private static String each(Duration all, int times) {
    return Results.number((double) all.toMillis() / times) + " ms";
  }

  /** Starts a Prometheus that shows these samples for the next five minutes. */
  private ServerProcess start(List<String> samples) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(temp, "prometheus");
    String time = " " + (Instant.now().getEpochSecond() - 1) + "\n";
    Path file =
        Files.writeString(folder.resolve("samples"), String.join(time, samples) + time + "# EOF\n");
    output(
        program("promtool"),
        "tsdb",
        "create-blocks-from",
        "openmetrics",
        file,
        folder.resolve("data"));
    return ServerProcess.startPrometheus(program("prometheus"), "", folder);
  }

  static Path program(String name) throws IOException {
    return ServerProcess.find(name)
        .orElseThrow(
            () -> new IOException(name + " is not installed (Debian: apt-get install prometheus)"));
  }

  /** Runs a program, and returns the last line that it prints. */
  static String output(Object... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(Stream.of(command).map(Object::toString).toList())
            .redirectErrorStream(true)
            .start();
    String text =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    if (process.waitFor() != 0) {
      throw new IOException(command[0] + " failed:\n" + text);
    }
    return text.substring(text.lastIndexOf('\n') + 1);
  }
}
