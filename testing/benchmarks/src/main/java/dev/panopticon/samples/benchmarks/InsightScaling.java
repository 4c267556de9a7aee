package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.BlamePaths;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.sample.Snapshot;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/**
 * Measures how the search for root causes and for single points of failure scales, with a cluster
 * of 10,000 components and 50,000 dependencies.
 */
public final class InsightScaling {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final int COMPONENTS = 10_000;
  private static final int NODES = 100;
  private static final int RUNS = 12;

  private InsightScaling() {}

  /**
   * A measurement.
   *
   * @param name the name of the measurement
   * @param size the initial size
   * @param work prepares the measured code for a size; the code returns a number that proves its
   *     work
   */
  record Measurement(String name, int size, IntFunction<IntSupplier> work) {}

  /**
   * Prints CPU milliseconds of all measurements, or of those whose names contain the first
   * argument. The second argument is the initial size.
   */
  public static void main(String[] args) {
    List<Measurement> wanted =
        all().stream()
            .filter(measured -> args.length == 0 || measured.name().contains(args[0]))
            .map(measured ->
                args.length < 2
                    ? measured
                    : new Measurement(measured.name(), Integer.parseInt(args[1]), measured.work()))
            .toList();
    run(wanted, System.out);
  }

  /** Returns all measurements. */
  static List<Measurement> all() {
    return List.of(
        new Measurement("status, all healthy", COMPONENTS, n -> status(n, 0)),
        new Measurement("status, 1 root cause", COMPONENTS, n -> status(n, 1)),
        new Measurement("status, 50 faults", COMPONENTS, n -> status(n, 50)),
        new Measurement("status, 1 fault of 100", COMPONENTS, n -> status(n, n / 100)),
        new Measurement("paths, 1 root cause", COMPONENTS, n -> paths(n, 1)),
        new Measurement("paths, 50 faults", COMPONENTS, n -> paths(n, 50)),
        new Measurement("critical components", COMPONENTS, InsightScaling::components),
        new Measurement("all pairs of nodes", NODES, InsightScaling::pairs));
  }

  private static void run(List<Measurement> all, PrintStream out) {
    out.printf("%-24s %6s %8s %8s %6s%n", "twice as many", "n", "n", "2n", "ratio");
    for (Measurement measured : all) {
      Course once = new Course(measured.work().apply(measured.size()));
      Course twice = new Course(measured.work().apply(2 * measured.size()));
      for (int i = 0; i < RUNS; i++) {
        once.run();
        twice.run();
      }
      out.printf(
          "%-24s %6d %8.1f %8.1f %6.2f%n",
          measured.name(),
          measured.size(),
          once.millis(),
          twice.millis(),
          twice.millis() / once.millis());
    }
  }

  private static IntSupplier status(int components, int critical) {
    GraphCluster graph = GraphCluster.of(components);
    Snapshot snapshot = graph.snapshot(critical);
    return () -> graph.cluster().evaluate(snapshot).rootCauses().size();
  }

  private static IntSupplier paths(int components, int critical) {
    GraphCluster graph = GraphCluster.of(components);
    ClusterStatus status = graph.cluster().evaluate(graph.snapshot(critical));
    return () -> BlamePaths.of(status).path("c" + (components - 1)).size();
  }

  private static IntSupplier components(int components) {
    GraphCluster graph = GraphCluster.of(components);
    ClusterStatus status = graph.cluster().evaluate(graph.snapshot(0));
    return () -> FaultTolerance.of(status).components().size();
  }

  private static IntSupplier pairs(int nodes) {
    ClusterStatus status = GraphCluster.services(nodes);
    return () -> FaultTolerance.of(status).examined();
  }

  /** The minimum CPU time of this thread, which excludes other work of the machine. */
  private static final class Course {
    private final IntSupplier work;
    private final int expected;
    private long least = Long.MAX_VALUE;

    Course(IntSupplier work) {
      this.work = work;
      this.expected = work.getAsInt();
    }

    void run() {
      long begin = THREADS.getCurrentThreadCpuTime();
      if (work.getAsInt() != expected) {
        throw new IllegalStateException("the same work must give the same result");
      }
      least = Math.min(least, THREADS.getCurrentThreadCpuTime() - begin);
    }

    double millis() {
      return least / 1e6;
    }
  }
}
