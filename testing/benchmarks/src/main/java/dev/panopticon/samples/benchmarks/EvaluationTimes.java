package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.lab.Await;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The processor time that Prometheus servers take for their only group of rules. */
final class EvaluationTimes {
  private static final String EVALUATIONS = "prometheus_rule_group_duration_seconds_count";
  private static final String FAILURES = "prometheus_rule_evaluation_failures_total";

  private EvaluationTimes() {}

  private record Reading(Duration time, int evaluations) {}

  /**
   * Returns the milliseconds of one evaluation in each server. All are measured at once, so that
   * other work on the machine slows them equally.
   */
  static List<Double> millis(List<ServerProcess> servers, Duration interval, int rounds)
      throws IOException, InterruptedException {
    for (ServerProcess server : servers) {
      if (!Await.until(ExportCost.PATIENCE, () -> metric(server, EVALUATIONS) > 0)) {
        throw new IOException(
            "Prometheus did not evaluate the rules within " + ExportCost.PATIENCE);
      }
    }
    List<Reading> before = read(servers);
    Thread.sleep(interval.toMillis() * rounds);
    List<Reading> after = read(servers);
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < servers.size(); i++) {
      // The clock of a process ticks every 10 ms, so a short run may take no time.
      double taken =
          (double) Math.max(1, after.get(i).time().minus(before.get(i).time()).toMillis());
      millis.add(taken / Math.max(1, after.get(i).evaluations() - before.get(i).evaluations()));
    }
    return millis;
  }

  private static List<Reading> read(List<ServerProcess> servers) throws IOException {
    List<Reading> readings = new ArrayList<>();
    for (ServerProcess server : servers) {
      if (metric(server, FAILURES) > 0) {
        throw new IOException("a rule has failed in " + server.uri());
      }
      readings.add(new Reading(server.processorTime(), metric(server, EVALUATIONS)));
    }
    return readings;
  }

  /** Returns the first of a server's own metrics whose name starts like this, or else 0. */
  static int metric(ServerProcess server, String name) throws IOException {
    try (InputStream in = server.uri().resolve("/metrics").toURL().openStream()) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      String line = text.lines().filter(one -> one.startsWith(name)).findFirst().orElse("0");
      return (int) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
    }
  }
}
