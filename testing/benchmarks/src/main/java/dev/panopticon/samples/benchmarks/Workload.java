package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.FaultTolerance;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The work that {@link CommitComparison} measures. It uses only released API, so that it also runs
 * with the libraries of an earlier commit.
 */
enum Workload {
  CONDITIONS("rating 409,600 samples, processor time", 100),
  VOTES("a status of 2,000 nodes with all votes, processor time", 60),
  TOLERANCE("fault tolerance of 200 nodes, processor time", 30),
  LOADING("loading 1,000 components, processor time of the caller", 14),
  LINTED_LOADING("the same with its warnings, processor time", 14),
  LOCAL_FETCH("15 queries to a local server", 20),
  DELAYED_FETCH("15 queries that take 50 ms each", 20),
  JAR("status by java -jar", 20),
  LAUNCHER("status by the launcher", 20);

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final String title;
  private final int rounds;

  Workload(String title, int rounds) {
    this.title = title;
    this.rounds = rounds;
  }

  String title() {
    return title;
  }

  /** Returns the number of rounds, which is enough for the JVM to compile the code. */
  int rounds() {
    return rounds;
  }

  /**
   * Runs one round of the named workload for each line of input, and prints its milliseconds. Run
   * it from the root of a checkout.
   */
  public static void main(String[] args) throws Exception {
    valueOf(args[0]).run(System.out);
  }

  private void run(PrintStream out) throws Exception {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    List<AutoCloseable> opened = new ArrayList<>();
    try {
      Callable<Double> round = prepare(opened);
      while (in.readLine() != null) {
        out.println(round.call());
      }
    } finally {
      for (AutoCloseable resource : opened) {
        resource.close();
      }
    }
  }

  private Callable<Double> prepare(List<AutoCloseable> opened) throws IOException {
    return switch (this) {
      case CONDITIONS -> processorTime(50, new ExpressionBenchmark()::compiled);
      case VOTES -> {
        NodeCluster nodes = NodeCluster.of(2_000);
        yield processorTime(
            1, () -> NodeLossCost.readVotes(nodes.cluster().evaluate(nodes.snapshot())));
      }
      case TOLERANCE -> {
        NodeCluster nodes = NodeCluster.of(200);
        ClusterStatus status = nodes.cluster().evaluate(nodes.snapshot());
        yield processorTime(1, () -> FaultTolerance.of(status));
      }
      case LOADING, LINTED_LOADING -> {
        LoadingBenchmark benchmark = new LoadingBenchmark();
        benchmark.components = 1_000;
        benchmark.write();
        opened.add(benchmark::delete);
        Callable<Double> round =
            processorTime(1, this == LOADING ? benchmark::load : benchmark::loadWithWarnings);
        yield () -> {
          System.gc(); // the caches of the previous round would otherwise still have its texts
          return round.call();
        };
      }
      case LOCAL_FETCH -> {
        SnapshotLatency server = new SnapshotLatency(Duration.ZERO);
        opened.add(server);
        yield () -> server.snapshot(200);
      }
      case DELAYED_FETCH -> {
        try (SnapshotLatency warmUp = new SnapshotLatency(Duration.ZERO)) {
          var _ = warmUp.snapshot(2_000);
        }
        SnapshotLatency server = new SnapshotLatency(Duration.ofMillis(50));
        opened.add(server);
        yield () -> server.snapshot(3);
      }
      case JAR -> ColdStart::jar;
      case LAUNCHER -> ColdStart::launcher;
    };
  }

  private static Callable<Double> processorTime(int repeats, Runnable work) {
    return () -> {
      long begin = THREADS.getCurrentThreadCpuTime();
      for (int i = 0; i < repeats; i++) {
        work.run();
      }
      return (THREADS.getCurrentThreadCpuTime() - begin) / 1e6;
    };
  }
}
