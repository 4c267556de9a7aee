package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.benchmarks.SnapshotLatency.Latency;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs all benchmarks, and writes the results beside their targets. Run it from the root of the
 * repository, on an idle machine.
 */
public final class AllBenchmarks {
  private static final Path RESULTS = Path.of("testing/benchmarks/RESULTS.md");

  private static final List<String> IN_PROCESS =
      List.of("rating", "evaluating", "ordinary", "losing", "json", "loading", "snapshot");
  private static final List<String> OF_THE_COMMAND =
      List.of("start", "site-20", "site-200", "workloads", "serve-400");

  private final Effort effort;
  private final Results results = new Results();

  /** The effort of a run. */
  private enum Effort {
    /** For real measurements. */
    FULL,
    /** For a test that everything runs: takes less than a minute, and the numbers mean nothing. */
    QUICK
  }

  private AllBenchmarks(Effort effort) {
    this.effort = effort;
  }

  /**
   * Runs the named parts, or all, and writes their results. With {@code quick}, only tries those
   * that need no other program.
   */
  public static void main(String[] args) throws RunnerException, IOException, InterruptedException {
    run(List.of(args), System.out);
  }

  private static void run(List<String> args, PrintStream out)
      throws RunnerException, IOException, InterruptedException {
    if (args.equals(List.of("quick"))) {
      out.println(quick());
      return;
    }
    List<String> all = Stream.concat(IN_PROCESS.stream(), OF_THE_COMMAND.stream()).toList();
    if (!all.containsAll(args)) {
      throw new IllegalArgumentException(
          "the parts must be among %s, were %s".formatted(all, args));
    }
    if (!ColdStart.isBuilt()) {
      throw new IllegalStateException("build samples/cli, and run this in the repository's root");
    }
    AllBenchmarks benchmarks = new AllBenchmarks(Effort.FULL);
    for (String part : args.isEmpty() ? all : args) {
      benchmarks.measure(part);
      Files.writeString(RESULTS, benchmarks.results.mergedInto(Files.readString(RESULTS)));
    }
    out.println(benchmarks.results.text());
  }

  /** Returns the results of a quick run. */
  static String quick() throws RunnerException, IOException, InterruptedException {
    AllBenchmarks benchmarks = new AllBenchmarks(Effort.QUICK);
    for (String part : IN_PROCESS) {
      benchmarks.measure(part);
    }
    return benchmarks.results.text();
  }

  private void measure(String part) throws RunnerException, IOException, InterruptedException {
    switch (part) {
      case "rating" ->
          RatingRows.add(
              results,
              jmh(ExpressionBenchmark.class, 5, 200, 10),
              jmh(PeerBenchmark.class, 2, 400, 10));
      case "evaluating" ->
          ClusterRows.evaluation(results, jmh(EvaluationBenchmark.class, 2, 400, 8));
      case "ordinary" ->
          OrdinaryCheckCost.measure(results, isQuick() ? 10 : 1_000, isQuick() ? 1 : 500);
      case "losing" -> {
        ClusterRows.losses(
            results,
            isQuick() ? NodeLossCost.measure(1, 10) : NodeLossCost.measure(10, 200, 2_000, 20_000));
        ClusterRows.votes(results, SnapshotMemory.ofVote(isQuick() ? 1_000 : 20_000));
      }
      case "json" -> {
        // Java compiles parsers anew for six seconds, in which they take up to six times as long.
        ClusterRows.json(results, jmh(JsonBenchmark.class, 2, 1_000, 8));
        ClusterRows.memory(results, SnapshotMemory.measure(isQuick() ? 1_000 : 100_000));
      }
      case "loading" -> ClusterRows.loading(results, jmh(LoadingBenchmark.class, 2, 1_000, 10));
      case "snapshot" -> latency();
      case "start" -> ProcessRows.coldStart(results, new ColdStart(15).measure());
      case "site-20" -> sites(20);
      case "site-200" -> sites(200);
      case "workloads" -> WorkloadCost.measure(results);
      case "serve-400" -> ServeLoad.measure(results, 400);
      default -> throw new IllegalArgumentException("there is no part named " + part);
    }
  }

  private void sites(int services) throws IOException, InterruptedException {
    SiteCost.measure(results, Instrumentation.SPRING, services);
    SiteCost.measure(results, Instrumentation.OPEN_TELEMETRY, services);
  }

  /** Starts with many rounds without latency, as a warm-up for the others. */
  private void latency() throws IOException {
    int few = isQuick() ? 1 : 9;
    try (SnapshotLatency local = new SnapshotLatency(Duration.ZERO);
        SnapshotLatency delayed = new SnapshotLatency(Duration.ofMillis(50))) {
      Latency withoutDelay = local.measure(isQuick() ? 1 : 1_500);
      ProcessRows.latency(
          results, delayed.measure(few), withoutDelay, SnapshotLatency.neverAnswered(few));
    }
  }

  private boolean isQuick() {
    return effort == Effort.QUICK;
  }

  /**
   * Runs several forks with short iterations, so that other work on the machine affects all
   * contenders alike. Each fork measures half as many iterations as it has warm-ups.
   */
  private JmhResults jmh(Class<?> benchmark, int forks, int millis, int warmUps)
      throws RunnerException {
    ChainedOptionsBuilder options =
        new OptionsBuilder()
            .include("^" + benchmark.getName() + "\\.")
            .addProfiler(GCProfiler.class)
            .shouldFailOnError(true)
            .verbosity(isQuick() ? VerboseMode.SILENT : VerboseMode.NORMAL)
            .forks(isQuick() ? 0 : forks)
            .warmupIterations(isQuick() ? 0 : warmUps)
            .warmupTime(TimeValue.milliseconds(millis))
            .measurementIterations(isQuick() ? 1 : warmUps / 2)
            .measurementTime(TimeValue.milliseconds(isQuick() ? 1 : millis));
    if (isQuick()) {
      smallest(benchmark).forEach(size -> options.param(size.get(0), size.get(1)));
    }
    return JmhResults.of(new Runner(options.build()).run());
  }

  private static List<List<String>> smallest(Class<?> benchmark) {
    return List.of(
            List.of("EvaluationBenchmark", "nodes", "10"),
            List.of("JsonBenchmark", "samples", "100"),
            List.of("LoadingBenchmark", "components", "10"))
        .stream()
        .filter(size -> size.get(0).equals(benchmark.getSimpleName()))
        .map(size -> size.subList(1, 3))
        .toList();
  }
}
