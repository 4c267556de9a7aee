package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Measures the processor time of commands and rounds against one Prometheus. */
final class CostMeter {
  /** A watch keeps answers about the past for ten minutes, which are 40 rounds. */
  static final int STEADY_ROUNDS = 40;

  /** Runs the command with the launcher's compiler, and prints its exit code and its times. */
  private static final String TIMED_COMMAND =
      """
      cd "$0" && TIMEFORMAT='%U %S' && LC_NUMERIC=C
      { time "$1" -Xmx$4m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$2" $3 >out 2>&1; } 2>time
      echo "$? $(cat time)"
      """;

  private final Path folder;
  private final ServerProcess server;
  private final int heapMegabytes;

  /** The processor time of Prometheus and of its client. */
  record Cost(double serverMillis, double clientMillis) {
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

  record Run(Cost cost, boolean isInTime) {}

  record Round(ClusterStatus status, Cost cost, double elapsedSeconds) {}

  CostMeter(Path folder, ServerProcess server, int heapMegabytes) {
    this.folder = folder;
    this.server = server;
    this.heapMegabytes = heapMegabytes;
  }

  static Cost mean(List<Run> runs) {
    return runs.stream().map(Run::cost).reduce(new Cost(0, 0), Cost::plus).times(1.0 / runs.size());
  }

  /** A refresh that is due in a skipped round is made in the next, so those count as the median. */
  static Cost meanWithSkipped(List<Cost> measured) {
    Cost median =
        new Cost(
            Results.median(measured.stream().mapToDouble(Cost::serverMillis).toArray()),
            Results.median(measured.stream().mapToDouble(Cost::clientMillis).toArray()));
    Cost skipped = median.times((double) STEADY_ROUNDS - measured.size());
    return measured.stream().reduce(skipped, Cost::plus).times(1.0 / STEADY_ROUNDS);
  }

  Cost healthyRound(SimulatedWatch watch, int intervals) {
    Round round = round(watch, intervals);
    if (round.status().rating() != Rating.HEALTHY) {
      throw new IllegalStateException(
          "the site must be healthy, but:\n" + round.status().explain());
    }
    return round.cost();
  }

  Round round(SimulatedWatch watch, int intervals) {
    Duration serverBefore = server.processorTime();
    Duration clientBefore = VerdictReader.processorTime();
    long beganNanos = System.nanoTime();
    ClusterStatus status = watch.round(intervals);
    double seconds = (System.nanoTime() - beganNanos) / 1e9;
    double clientMillis = (double) VerdictReader.processorTime().minus(clientBefore).toMillis();
    return new Round(status, new Cost(millisSince(serverBefore), clientMillis), seconds);
  }

  double sendAlerts(Instrumentation kind) {
    Duration before = server.processorTime();
    kind.alerts().forEach(query -> MergedQueryCost.send(server.uri(), query));
    return millisSince(before);
  }

  /** Measures a command with its default deadline, or if that fails, with a long one. */
  Run command(String verb, String options) throws IOException, InterruptedException {
    String words = verb + " " + options;
    Optional<Cost> inTime = ifHealthy(words);
    return inTime.isPresent() ? new Run(inTime.get(), true) : new Run(patientCommand(words), false);
  }

  /** Measures a command with a long deadline. */
  Cost patientCommand(String words) throws IOException, InterruptedException {
    Optional<Cost> cost = ifHealthy(words + " --deadline 5m");
    if (cost.isEmpty()) {
      throw new IllegalStateException("the site must be healthy, but:\n" + output());
    }
    return cost.get();
  }

  /** Returns what the last command printed. */
  String output() throws IOException {
    return Files.readString(folder.resolve("out"));
  }

  private Optional<Cost> ifHealthy(String words) throws IOException, InterruptedException {
    Duration before = server.processorTime();
    String[] figures =
        ExportCost.output(
                "bash",
                "-c",
                TIMED_COMMAND,
                folder,
                ColdStart.JAVA,
                ColdStart.JAR.toAbsolutePath(),
                words + " --prometheus " + server.uri(),
                heapMegabytes)
            .split(" ", -1);
    if (!figures[0].equals("0") || !output().contains("site: HEALTHY")) {
      return Optional.empty();
    }
    double seconds = Double.parseDouble(figures[1]) + Double.parseDouble(figures[2]);
    return Optional.of(new Cost(millisSince(before), 1_000 * seconds));
  }

  private double millisSince(Duration before) {
    return (double) server.processorTime().minus(before).toMillis();
  }
}
