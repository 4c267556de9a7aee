package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.insight.WhatIf;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.stream.Stream;

/**
 * The processor time of rating a cluster of nodes with 20 checks, and of what the loss of nodes
 * would do.
 *
 * @param evaluation milliseconds for a status with all votes
 * @param loss milliseconds for the same without one node
 * @param tolerance milliseconds for its fault tolerance
 */
record NodeLossCost(int nodes, double evaluation, double loss, double tolerance) {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** Prints the rows of the results. */
  public static void main(String[] args) {
    run(System.out);
  }

  private static void run(PrintStream out) {
    Results results = new Results();
    ClusterRows.losses(results, measure(10, 200, 2_000, 20_000));
    ClusterRows.votes(results, SnapshotMemory.ofVote(20_000));
    out.println(results.text());
  }

  /** Measures clusters of different sizes in turn, and keeps the minimum of each. */
  static List<NodeLossCost> measure(int runs, Integer... nodes) {
    List<NodeCluster> clusters = Stream.of(nodes).map(NodeCluster::of).toList();
    List<NodeLossCost> least = clusters.stream().map(NodeLossCost::measure).toList();
    for (int run = 1; run < runs; run++) {
      List<NodeLossCost> before = least;
      least =
          Stream.iterate(0, place -> place < clusters.size(), place -> place + 1)
              .map(place -> before.get(place).least(measure(clusters.get(place))))
              .toList();
    }
    return least;
  }

  private static NodeLossCost measure(NodeCluster nodes) {
    ClusterStatus status = nodes.cluster().evaluate(nodes.snapshot());
    return new NodeLossCost(
        nodes.samples() / NodeCluster.CHECKS,
        millis(() -> readVotes(nodes.cluster().evaluate(nodes.snapshot()))),
        millis(() -> readVotes(status.whatIf(WhatIf.without("node-000001")))),
        millis(() -> FaultTolerance.of(status)));
  }

  static void readVotes(ClusterStatus status) {
    status
        .components()
        .forEach(component ->
            component
                .checks()
                .forEach(check -> {
                  if (check.voters().isEmpty()) {
                    throw new IllegalStateException("each check must have votes");
                  }
                }));
  }

  private static double millis(Runnable work) {
    long begin = THREADS.getCurrentThreadCpuTime();
    work.run();
    return (THREADS.getCurrentThreadCpuTime() - begin) / 1e6;
  }

  private NodeLossCost least(NodeLossCost other) {
    return new NodeLossCost(
        nodes,
        Math.min(evaluation, other.evaluation),
        Math.min(loss, other.loss),
        Math.min(tolerance, other.tolerance));
  }
}
