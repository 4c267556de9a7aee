package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Sample;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Measures the memory of the samples in a response.
 *
 * @param bytes the bytes on the heap
 * @param textBytes the bytes of their distinct strings
 * @param samples the number of samples
 */
record SnapshotMemory(long bytes, long textBytes, int samples) {
  /** Parses a response with 100,000 samples of four labels each, and keeps only the samples. */
  static SnapshotMemory measure(int samples) {
    JsonBenchmark answer = new JsonBenchmark();
    answer.samples = samples;
    answer.write();
    int first = answer.adapter().size(); // what classes keep for themselves is not counted
    long before = used();
    List<Sample> read = answer.adapter();
    long bytes = used() - before;
    Set<String> texts = new HashSet<>();
    read.forEach(sample ->
        sample
            .labels()
            .forEach((name, value) -> {
              texts.add(name);
              texts.add(value);
            }));
    long textBytes = texts.stream().mapToLong(String::length).sum();
    return new SnapshotMemory(bytes, textBytes, Math.min(first, read.size()));
  }

  /** Returns the bytes on the heap of each vote in a status whose votes were all read. */
  static double ofVote(int nodes) {
    NodeCluster cluster = NodeCluster.of(nodes);
    NodeLossCost.readVotes(cluster.cluster().evaluate(cluster.snapshot()));
    long before = used();
    ClusterStatus status = cluster.cluster().evaluate(cluster.snapshot());
    NodeLossCost.readVotes(status);
    double bytes = used() - before;
    NodeLossCost.readVotes(status); // so that it is kept until here
    return bytes / cluster.samples();
  }

  /** Returns the target: twice the size of the strings, and 40 bytes for each sample. */
  long allowed() {
    return 2 * textBytes + 40L * samples;
  }

  static long used() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 3; i++) {
      System.gc();
      least =
          Math.min(least, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }
    return least;
  }
}
