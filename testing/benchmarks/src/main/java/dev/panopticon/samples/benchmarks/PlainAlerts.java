package dev.panopticon.samples.benchmarks;

import static java.util.stream.Collectors.joining;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The queries of a cluster as plain alerts that never fire, to compare exported rules with. */
final class PlainAlerts {
  private PlainAlerts() {}

  /**
   * Returns one alert for each threshold of each check. It reads each query of the check once, and
   * joins them with {@code and}, which is the cheapest join.
   */
  static List<String> ofThresholds(Cluster cluster) {
    return checks(cluster)
        .flatMap(
            check -> {
              int thresholds = check.bands().warning().isPresent() ? 2 : 1;
              return Collections.nCopies(thresholds, alert(joined(check))).stream();
            })
        .toList();
  }

  /** Returns one alert for each query of each check, without any join. */
  static List<String> ofQueries(Cluster cluster) {
    return checks(cluster)
        .flatMap(check -> check.queries().stream())
        .map(query -> alert(query.text()))
        .toList();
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

  private static String alert(String query) {
    return "(" + query + "\n) < -5";
  }
}
