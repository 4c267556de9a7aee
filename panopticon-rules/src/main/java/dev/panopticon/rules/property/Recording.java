package dev.panopticon.rules.property;

import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The healthy state that a property starts from.
 *
 * @param cluster the rules, with the members of their families
 */
record Recording(Cluster cluster, Snapshot snapshot) {

  private static final int MAX_NAMED = 5;

  /**
   * Discovers the members of families in a snapshot, unless the cluster has them already.
   *
   * @throws IllegalArgumentException if a check is unknown or critical, because most properties
   *     would then hold whatever the rules are
   */
  static Recording of(Cluster rules, Snapshot snapshot) {
    Cluster cluster = lacksMembers(rules) ? rules.discover(queries -> snapshot) : rules;
    if (lacksMembers(cluster)) {
      throw new IllegalArgumentException(
          "the recording does not show the members of a family (%s): take it from a rule test that finds them, or call cluster.discover(source) before you fetch it"
              .formatted(String.join("; ", cluster.discovery().orElseThrow().problems())));
    }
    List<String> unrated = new ArrayList<>();
    StatusComparison.checks(cluster.evaluate(snapshot))
        .forEach((path, check) -> {
          if (!check.isAnswered() || check.rating().isWorseThan(Rating.WARNING)) {
            unrated.add("%s is %s: %s".formatted(path, check.rating().word(), check.reason()));
          }
        });
    if (!unrated.isEmpty()) {
      throw new IllegalArgumentException(
          "the recording must be that of a working cluster; for computed queries, take it from a rule test with 'series', 'traffic' or 'answer':\n"
              + String.join("\n", Text.limit(unrated, MAX_NAMED)));
    }
    return new Recording(cluster, snapshot);
  }

  static boolean lacksMembers(Cluster cluster) {
    return cluster.discovery().filter(found -> !found.problems().isEmpty()).isPresent();
  }

  /** Returns the members of a family, or the id itself if it is that of another component. */
  static List<String> members(Cluster cluster, String id) {
    return cluster
        .discovery()
        .map(Discovery::members)
        .orElse(Map.of())
        .getOrDefault(id, List.of(id));
  }

  /** Returns the hosts that have samples, sorted by name. */
  List<String> hosts() {
    return Answers.samples(snapshot, cluster.queries())
        .map(sample -> Voters.host(sample.labels(), cluster.hostLabel()))
        .filter(host -> !host.isEmpty() && host.equals(Voters.host(host.strip())))
        .distinct()
        .sorted()
        .toList();
  }
}
