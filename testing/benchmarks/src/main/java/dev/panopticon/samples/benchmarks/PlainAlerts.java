package dev.panopticon.samples.benchmarks;

import static java.util.stream.Collectors.joining;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The queries of a cluster as files of plain alerts that never fire, to compare exported rules
 * with.
 */
final class PlainAlerts {
  private PlainAlerts() {}

  /**
   * Returns one alert for each threshold of each check. It reads each query of the check once, and
   * joins them with {@code and}, which is the cheapest join.
   */
  static String ofThresholds(Cluster cluster, Duration interval) {
    return file(
        checks(cluster)
            .flatMap(check -> Stream.generate(() -> joined(check)).limit(thresholds(check))),
        interval);
  }

  /** Returns one alert for each query of each check, without any join. */
  static String ofQueries(Cluster cluster, Duration interval) {
    return file(
        checks(cluster).flatMap(check -> check.queries().stream()).map(Query::text), interval);
  }

  private static int thresholds(Check check) {
    return check.bands().warning().isPresent() ? 2 : 1;
  }

  private static Stream<Check> checks(Cluster cluster) {
    return cluster.components().stream().flatMap(component -> component.checks().stream());
  }

  private static String joined(Check check) {
    String labels =
        check.question().joinOn().orElse(check.voters().by()).stream()
            .map(label -> label.equals("host") ? "instance" : label)
            .collect(joining(", "));
    return check.question().inputs().stream()
        .map(PlainAlerts::anyAlternative)
        .collect(joining(" and on (" + labels + ") "));
  }

  private static String anyAlternative(Input input) {
    return input.alternatives().stream()
        .map(query -> query.text() + "\n")
        .collect(joining(" or ", "(", ")"));
  }

  private static String file(Stream<String> queries, Duration interval) {
    return "groups:\n- name: plain\n  interval: %ds\n  rules:\n".formatted(interval.toSeconds())
        + queries
            .map(query -> "  - alert: Plain\n    expr: |-\n" + ("(" + query + "\n) < -5").indent(6))
            .collect(joining());
  }
}
