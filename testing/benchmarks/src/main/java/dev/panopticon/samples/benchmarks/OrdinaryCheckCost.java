package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The processor time of one kind of check, to compare ordinary ones with the fast path. */
final class OrdinaryCheckCost {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final String RULES =
      "{panopticon: 1, cluster: site, components: {web: {voters: %d, checks: {one: {%s}}}}}";

  /** Of each check, its title and its keys. The first takes the fast path. */
  private static final String CHECKS =
      """
      one query, on the fast path | query: free, healthy: value > 5
      one query, by two labels | query: free, by: [instance, job], healthy: value > 5
      two joined queries | queries: {free: free, total: total}, healthy: free / total > 0.1
      failed requests | requests: requests_total, failed: {code: 5xx}, healthy: 1%
      """;

  private final String title;
  private final Cluster cluster;
  private final Snapshot snapshot;
  private double leastNanos = Double.MAX_VALUE;

  private OrdinaryCheckCost(String title, String keys, int instances) {
    this.title = title;
    this.cluster = RuleFiles.parse("site.yaml", RULES.formatted(instances, keys), Map.of());
    Map<Query, Answer> answers = new HashMap<>();
    cluster.queries().forEach(query -> answers.put(query, Answer.of(List.of())));
    for (var input : cluster.components().get(0).checks().get(0).question().inputs()) {
      double value = input.name().contains("fail") ? 0 : 1_000;
      List<Sample> samples =
          IntStream.range(0, instances)
              .mapToObj(i -> Labels.of("m", "instance", "node-" + i + ":80", "job", "web"))
              .map(labels -> Sample.of(labels, value))
              .toList();
      answers.put(input.alternatives().get(0), Answer.of(samples));
    }
    this.snapshot = new Snapshot(Instant.EPOCH, answers);
  }

  /** Rates the checks in turn, and adds the shortest time of each. */
  static void measure(Results results, int instances, int runs) {
    List<OrdinaryCheckCost> checks =
        CHECKS
            .lines()
            .map(line -> line.split(" \\| ", 2))
            .map(columns -> new OrdinaryCheckCost(columns[0], columns[1], instances))
            .toList();
    for (int run = 0; run < runs; run++) {
      checks.forEach(OrdinaryCheckCost::rate);
    }
    results.section("Ordinary checks beside the fast path");
    for (OrdinaryCheckCost check : checks) {
      double ratio = check.leastNanos / checks.get(0).leastNanos;
      results.row(
          check.title,
          "%s ns for an instance, %s x"
              .formatted(number(check.leastNanos / instances), number(ratio)));
    }
  }

  private void rate() {
    long began = THREADS.getCurrentThreadCpuTime();
    Rating rating = cluster.evaluate(snapshot).rating();
    leastNanos = Math.min(leastNanos, (double) (THREADS.getCurrentThreadCpuTime() - began));
    if (rating != Rating.HEALTHY) {
      throw new IllegalStateException(cluster.evaluate(snapshot).explain());
    }
  }
}
