package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.benchmarks.CostMeter.Cost;
import dev.panopticon.samples.benchmarks.CostMeter.Round;
import dev.panopticon.samples.benchmarks.CostMeter.Run;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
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
  private static final int STATUS_RUNS = 3;
  private static final int FIRST_ROUNDS = 2;
  private static final int MAX_OUTAGE_ROUNDS = 8;
  private static final int DEFAULT_DEADLINE_SECONDS = 10;

  private final Results results;
  private final Instrumentation kind;
  private final int services;
  private final Path folder;
  private final ServerProcess server;
  private final CostMeter meter;

  private SiteCost(
      Results results, Instrumentation kind, int services, Path folder, ServerProcess server) {
    this.results = results;
    this.kind = kind;
    this.services = services;
    this.folder = folder;
    this.server = server;
    this.meter = new CostMeter(folder, server, 256);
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
    judge("init", List.of(meter.command("init", "--force --cluster site")));
    measureStatus();
    Cluster rules = RuleFiles.load(folder.resolve("cluster.yaml"));
    Instant start =
        outage.minus(
            SimulatedWatch.INTERVAL.multipliedBy(FIRST_ROUNDS + CostMeter.STEADY_ROUNDS + 1));
    try (SimulatedWatch watch = new SimulatedWatch(rules, server.uri(), start.plusSeconds(1))) {
      for (int i = 0; i < FIRST_ROUNDS; i++) {
        var _ = meter.healthyRound(watch, 1);
      }
      int stride = services < 100 ? 2 : 4;
      List<Cost> rounds = new ArrayList<>();
      DoubleSummaryStatistics alerts = new DoubleSummaryStatistics();
      // In turns, so that a change in the machine's load affects both.
      for (int i = 0; i < CostMeter.STEADY_ROUNDS; i += stride) {
        rounds.add(meter.healthyRound(watch, stride));
        alerts.accept(meter.sendAlerts(kind));
      }
      Cost steady = CostMeter.meanWithSkipped(rounds);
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
      alerts.accept(meter.sendAlerts(kind));
      runs.add(meter.command("status", "cluster.yaml"));
      alerts.accept(meter.sendAlerts(kind));
    }
    judge("status", runs);
    results.atMost(
        "`status` compared with the alerts",
        CostMeter.mean(runs).serverMillis() / alerts.getAverage(),
        8,
        " x");
  }

  private void judge(String verb, List<Run> runs) {
    boolean isMet = runs.stream().allMatch(Run::isInTime);
    results.judge(
        "`" + verb + "`", CostMeter.mean(runs).text(), "the default deadline, 256 MiB", isMet);
  }

  /** Adds the dearest round until all failing services are critical. */
  private void measureOutage(SimulatedWatch watch, double alertsMillis) {
    Cost dearest = new Cost(0, 0);
    double slowestSeconds = 0;
    Set<String> unnoticed = new TreeSet<>(SiteHistory.failingJobs(services));
    for (int i = 0; i < MAX_OUTAGE_ROUNDS && !unnoticed.isEmpty(); i++) {
      Round round = meter.round(watch, 1);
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
}
