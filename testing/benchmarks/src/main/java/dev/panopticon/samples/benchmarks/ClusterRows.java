package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import dev.panopticon.samples.benchmarks.JmhResults.Figure;
import java.util.List;

/** Adds the results for evaluating, reading and loading. */
final class ClusterRows {
  private ClusterRows() {}

  static void evaluation(Results results, JmhResults measured) {
    results.section("Evaluating a cluster with 20 checks on the fast path");
    double least = Double.MAX_VALUE;
    double most = 0;
    for (String nodes : sizes(measured, "evaluate")) {
      int samples = NodeCluster.CHECKS * Integer.parseInt(nodes);
      Figure evaluated = measured.of("evaluate " + nodes);
      Figure byHand = measured.of("byHand " + nodes);
      double nanos = evaluated.median() / samples;
      results.row(
          nodes + " nodes",
          "%s ns for a sample (± %s %%), by hand %s ns"
              .formatted(
                  number(nanos),
                  number(100 * evaluated.spread()),
                  number(byHand.median() / samples)));
      if (samples > 1_000) {
        least = Math.min(least, nanos);
        most = Math.max(most, nanos);
        results.atMost(
            nodes + " nodes compared with by hand", evaluated.median() / byHand.median(), 3, " x");
        results.atMost(nodes + " nodes, allocated", evaluated.allocated() / samples, 64, " B");
      }
    }
    if (most > 0) {
      results.atMost(
          "slowest size compared with the fastest, from 1000 nodes", most / least, 1.5, " x");
    }
  }

  static void losses(Results results, List<NodeLossCost> measured) {
    results.section("Losing nodes of a cluster with 20 checks");
    for (NodeLossCost cost : measured) {
      double nanosPerSample = cost.evaluation() * 1e6 / cost.nodes() / NodeCluster.CHECKS;
      results.row(
          cost.nodes() + " nodes",
          "%s ms for a status with all votes (%s ns for a sample), %s ms without one node, %s ms for fault tolerance"
              .formatted(
                  number(cost.evaluation()),
                  number(nanosPerSample),
                  number(cost.loss()),
                  number(cost.tolerance())));
    }
    for (int place = 2; place < measured.size(); place++) {
      NodeLossCost small = measured.get(place - 1);
      NodeLossCost large = measured.get(place);
      String beside = "%d nodes compared with %d: ".formatted(large.nodes(), small.nodes());
      results.atMost(beside + "without one node", large.loss() / small.loss(), 12, " x");
      results.atMost(beside + "fault tolerance", large.tolerance() / small.tolerance(), 12, " x");
      String status = "%d nodes compared with their status: ".formatted(large.nodes());
      results.atMost(status + "without one node", large.loss() / large.evaluation(), 2, " x");
      results.atMost(status + "fault tolerance", large.tolerance() / large.evaluation(), 2, " x");
    }
  }

  static void votes(Results results, double bytes) {
    results.atMost("memory of a vote that was read", bytes, 250, " B");
  }

  static void json(Results results, JmhResults measured) {
    results.section("Reading an answer in JSON");
    String samples = sizes(measured, "adapter").get(0);
    JsonBenchmark answer = new JsonBenchmark();
    answer.samples = Integer.parseInt(samples);
    answer.write();
    double adapter = measured.of("adapter " + samples).median();
    double streaming = measured.of("streaming " + samples).median();
    double databind = measured.of("databind " + samples).median();
    for (String name : List.of("adapter", "streaming", "databind")) {
      Figure figure = measured.of(name + " " + samples);
      results.row(
          name,
          "%s MB/s, %s thousand samples a second (± %s %%), %s B each"
              .formatted(
                  number(answer.bytes() / figure.median() / 1_000),
                  number(answer.samples / figure.median()),
                  number(100 * figure.spread()),
                  number(figure.allocated() / answer.samples)));
    }
    results.atLeast("adapter compared with hand-written streaming", streaming / adapter, 0.9, " x");
    results.atLeast("adapter compared with databind", databind / adapter, 1.5, " x");
  }

  static void memory(Results results, SnapshotMemory memory) {
    results.row(
        "memory of the samples", number((double) memory.bytes() / memory.samples()) + " B each");
    results.atMost(
        "memory compared with twice the distinct strings and 40 B for each sample",
        (double) memory.bytes() / memory.allowed(),
        1,
        " x");
  }

  static void loading(Results results, JmhResults measured) {
    results.section("Loading rules");
    for (String components : sizes(measured, "loadWithWarnings")) {
      Figure loaded = measured.of("loadWithWarnings " + components);
      results.row(
          components + " components with 10 checks each",
          "%s ms (± %s %%), %s µs for a check"
              .formatted(
                  number(loaded.median()),
                  number(100 * loaded.spread()),
                  number(loaded.median() * 100 / Integer.parseInt(components))));
    }
    if (measured.figures().containsKey("loadWithWarnings 1000")) {
      double large = measured.of("loadWithWarnings 1000").median();
      results.atMost("1000 components", large, 2_000, " ms");
      results.atMost(
          "a check of 1000 components compared with one of 100",
          large / 10 / measured.of("loadWithWarnings 100").median(),
          1.5,
          " x");
    }
  }

  private static List<String> sizes(JmhResults measured, String method) {
    return measured.figures().keySet().stream()
        .filter(name -> name.startsWith(method + " "))
        .map(name -> name.substring(method.length() + 1))
        .toList();
  }
}
