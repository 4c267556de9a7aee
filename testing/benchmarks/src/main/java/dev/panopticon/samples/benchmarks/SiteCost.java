package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The processor time that a real Prometheus needs to rate a {@link SiteHistory} with the unedited
 * rules from {@code init}, compared with five grouped alerts. A wrong verdict ends the run.
 */
final class SiteCost {
  /** A watch keeps answers about the past for ten minutes, which are 40 rounds. */
  private static final int STEADY_ROUNDS = 40;

  private static final int STATUS_RUNS = 3;
  private static final int FIRST_ROUNDS = 2;
  private static final int MAX_OUTAGE_ROUNDS = 8;
  private static final int DEFAULT_DEADLINE_SECONDS = 10;

  /** Runs the command with the launcher's compiler, and prints its exit code and its times. */
  private static final String TIMED_COMMAND =
      """
      cd "$0" && TIMEFORMAT='%U %S' && LC_NUMERIC=C
      { time "$1" -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$2" $3 >out 2>&1; } 2>time
      echo "$? $(cat time)"
      """;

  private final Results results;
  private final Instrumentation kind;
  private final int services;
  private final Path folder;
  private final ServerProcess server;

  /** The processor time of Prometheus and of its client. */
  private record Cost(double serverMillis, double clientMillis) {
    Cost plus(Cost other) {
      return new Cost(serverMillis + other.serverMillis, clientMillis + other.clientMillis);
    }

    Cost times(double factor) {
      return new Cost(serverMillis * factor, clientMillis * factor);
    }

    String text() {
      return "Prometheus %s ms, Java %s ms".formatted(number(serverMillis), number(clientMillis));
    }
  }

  private record Run(Cost cost, boolean isInTime) {}

  private record Round(ClusterStatus status, Cost cost, double elapsedSeconds) {}

  private SiteCost(
      Results results, Instrumentation kind, int services, Path folder, ServerProcess server) {
    this.results = results;
    this.kind = kind;
    this.services = services;
    this.folder = folder;
    this.server = server;
  }

  /** Adds a section for one site. It uses the {@code prometheus} on the path. */
  static void measure(Results results, Instrumentation kind, int services)
      throws IOException, InterruptedException {
    results.section("A site with %d %s services".formatted(services, kind.title()));
    Instant now = Instant.now();
    try (TempFolder folder = TempFolder.create();
        ServerProcess server = new SiteHistory(kind, services).serve(folder.path(), now)) {
      new SiteCost(results, kind, services, folder.path(), server)
          .run(now.plus(SiteHistory.UNTIL_OUTAGE));
    }
  }

  private void run(Instant outage) throws IOException, InterruptedException {
    judge("init", List.of(command("init", "--force --cluster site")));
    measureStatus();
    Cluster rules = RuleFiles.load(folder.resolve("cluster.yaml"));
    Instant start =
        outage.minus(SimulatedWatch.INTERVAL.multipliedBy(FIRST_ROUNDS + STEADY_ROUNDS + 1));
    try (SimulatedWatch watch = new SimulatedWatch(rules, server.uri(), start.plusSeconds(1))) {
      for (int i = 0; i < FIRST_ROUNDS; i++) {
        Cost unused = healthyRound(watch, 1);
      }
      int stride = services < 100 ? 2 : 4;
      List<Cost> rounds = new ArrayList<>();
      DoubleSummaryStatistics alerts = new DoubleSummaryStatistics();
      // In turns, so that a change in the machine's load affects both.
      for (int i = 0; i < STEADY_ROUNDS; i += stride) {
        rounds.add(healthyRound(watch, stride));
        alerts.accept(sendAlerts());
      }
      Cost steady = meanWithSkipped(rounds);
      double alertsMillis = alerts.getAverage();
      results.row("a steady round", steady.text());
      results.row("five grouped alerts", "Prometheus %s ms".formatted(number(alertsMillis)));

      results.atMost(
          "a steady round compared with the alerts", steady.serverMillis() / alertsMillis, 4, " x");
      measureOutage(watch, alertsMillis);
    }
  }

  private void measureStatus() throws IOException, InterruptedException {
    List<Run> runs = new ArrayList<>();
    DoubleSummaryStatistics alerts = new DoubleSummaryStatistics();
    for (int i = 0; i < STATUS_RUNS; i++) {
      alerts.accept(sendAlerts());
      runs.add(command("status", "cluster.yaml"));
      alerts.accept(sendAlerts());
    }
    judge("status", runs);
    results.atMost(
        "`status` compared with the alerts",
        mean(runs).serverMillis() / alerts.getAverage(),
        8,
        " x");
  }

  private void judge(String verb, List<Run> runs) {
    boolean isMet = runs.stream().allMatch(Run::isInTime);
    results.judge("`" + verb + "`", mean(runs).text(), "the default deadline, 256 MiB", isMet);
  }

  private static Cost mean(List<Run> runs) {
    return runs.stream().map(Run::cost).reduce(new Cost(0, 0), Cost::plus).times(1.0 / runs.size());
  }

  /** A refresh that is due in a skipped round is made in the next, so those count as the median. */
  private static Cost meanWithSkipped(List<Cost> measured) {
    Cost median =
        new Cost(
            Results.median(measured.stream().mapToDouble(Cost::serverMillis).toArray()),
            Results.median(measured.stream().mapToDouble(Cost::clientMillis).toArray()));
    Cost skipped = median.times((double) STEADY_ROUNDS - measured.size());
    return measured.stream().reduce(skipped, Cost::plus).times(1.0 / STEADY_ROUNDS);
  }

  /** Adds the dearest round until all failing services are critical. */
  private void measureOutage(SimulatedWatch watch, double alertsMillis) {
    Cost dearest = new Cost(0, 0);
    double slowestSeconds = 0;
    Set<String> unnoticed = new TreeSet<>(SiteHistory.failingJobs(services));
    for (int i = 0; i < MAX_OUTAGE_ROUNDS && !unnoticed.isEmpty(); i++) {
      Round round = round(watch, 1);
      if (round.cost().serverMillis() > dearest.serverMillis()) {
        dearest = round.cost();
      }
      slowestSeconds = Math.max(slowestSeconds, round.elapsedSeconds());
      unnoticed.removeIf(
          job -> round.status().component(job).orElseThrow().rating() == Rating.CRITICAL);
    }
    if (!unnoticed.isEmpty()) {
      throw new IllegalStateException("these services must be critical: " + unnoticed);
    }
    results.row("a round in which a quarter of the services fail", dearest.text());
    results.row(
        "such a round compared with the alerts",
        number(dearest.serverMillis() / alertsMillis) + " x");
    results.atMost(
        "the slowest such round, elapsed", slowestSeconds, DEFAULT_DEADLINE_SECONDS, " s");
  }

  private Cost healthyRound(SimulatedWatch watch, int intervals) {
    Round round = round(watch, intervals);
    if (round.status().rating() != Rating.HEALTHY) {
      throw new IllegalStateException(
          "the site must be healthy, but:\n" + round.status().explain());
    }
    return round.cost();
  }

  private Round round(SimulatedWatch watch, int intervals) {
    Duration serverBefore = server.processorTime();
    Duration clientBefore = VerdictReader.processorTime();
    long beganNanos = System.nanoTime();
    ClusterStatus status = watch.round(intervals);
    double seconds = (System.nanoTime() - beganNanos) / 1e9;
    double clientMillis = (double) VerdictReader.processorTime().minus(clientBefore).toMillis();
    return new Round(status, new Cost(millisSince(serverBefore), clientMillis), seconds);
  }

  private double sendAlerts() {
    Duration before = server.processorTime();
    kind.alerts().forEach(query -> MergedQueryCost.send(server.uri(), query));
    return millisSince(before);
  }

  /** Measures a command with its default deadline, or if that fails, with a long one. */
  private Run command(String verb, String options) throws IOException, InterruptedException {
    for (String deadline : new String[] {"", " --deadline 5m"}) {
      String words = "%s %s --prometheus %s%s".formatted(verb, options, server.uri(), deadline);
      Duration before = server.processorTime();
      String[] figures =
          ExportCost.output(
                  "bash",
                  "-c",
                  TIMED_COMMAND,
                  folder,
                  ColdStart.JAVA,
                  ColdStart.JAR.toAbsolutePath(),
                  words)
              .split(" ", -1);
      if (figures[0].equals("0")
          && Files.readString(folder.resolve("out")).contains("site: HEALTHY")) {
        double seconds = Double.parseDouble(figures[1]) + Double.parseDouble(figures[2]);
        Cost cost = new Cost(millisSince(before), 1_000 * seconds);
        return new Run(cost, deadline.isEmpty());
      }
    }
    throw new IllegalStateException(
        "the site must be healthy, but:\n" + Files.readString(folder.resolve("out")));
  }

  private double millisSince(Duration before) {
    return (double) server.processorTime().minus(before).toMillis();
  }
}
