package dev.panopticon.rules.property;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.series.RatingSeries;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Query;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The checks of a cluster, and which of them select the same series. */
final class SimulatedCluster {
  private static final int RATING_WEIGHT = 1_000;
  private static final int WORST = 10 * RATING_WEIGHT;

  private final List<SimulatedCheck> checks;
  private final Set<Query> queries = new LinkedHashSet<>();
  private final Map<SimulatedCheck, Set<SimulatedCheck>> related = new HashMap<>();

  private SimulatedCluster(List<SimulatedCheck> checks) {
    this.checks = checks;
    checks.forEach(check -> queries.addAll(check.queries()));
    SimulatedSeries none = none();
    Map<String, Set<SimulatedCheck>> byOrigin = new HashMap<>();
    for (SimulatedCheck check : checks) {
      for (Query query : check.queries()) {
        byOrigin.computeIfAbsent(none.origin(query), key -> new LinkedHashSet<>()).add(check);
      }
    }
    for (SimulatedCheck check : checks) {
      Set<SimulatedCheck> ofSame = new LinkedHashSet<>(List.of(check));
      check
          .queries()
          .forEach(query -> ofSame.addAll(byOrigin.getOrDefault(none.origin(query), Set.of())));
      related.put(check, ofSame);
    }
  }

  static SimulatedCluster of(Cluster cluster) {
    return new SimulatedCluster(SimulatedCheck.of(cluster));
  }

  /** Returns the checks, in the order of the cluster. */
  List<SimulatedCheck> checks() {
    return checks;
  }

  Set<Query> queries() {
    return queries;
  }

  /** Returns a cluster without series. */
  SimulatedSeries none() {
    return SimulatedSeries.none(queries);
  }

  /** Returns a check and all that may select the same series. */
  Set<SimulatedCheck> related(SimulatedCheck check) {
    return related.getOrDefault(check, Set.of(check));
  }

  /** Returns 0 if all these checks and their voters are healthy, and more the worse they are. */
  static int badness(Set<SimulatedCheck> checks, SimulatedSeries series) {
    return checks.stream().mapToInt(check -> badness(check, series)).sum();
  }

  /** Returns 0 if a check and all its voters are healthy, and more the worse they are. */
  static int badness(SimulatedCheck check, SimulatedSeries series) {
    try {
      CheckStatus status = check.rate(series);
      Votes votes = status.votes().orElse(new Votes(0, 0, 0, 0, 0));
      return votes.expected()
          - votes.healthy()
          + RATING_WEIGHT * RatingSeries.code(status.rating());
    } catch (RuntimeException wrongCondition) { // the properties find it
      return WORST;
    }
  }

  /** Returns whether a check is healthy that is this bad, though perhaps not all its voters. */
  static boolean isHealthy(int badness) {
    return badness < RATING_WEIGHT;
  }
}
