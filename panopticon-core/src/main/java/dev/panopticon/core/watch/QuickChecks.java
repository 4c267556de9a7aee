package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.internal.plan.QuerySet;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The checks whose fault could take effect and end again between two coarse steps. A {@link
 * QuickReplay} rates these at every step. Not thread-safe.
 */
final class QuickChecks {
  private final List<Check> checks;
  private final String hostLabel;
  private final StepCursor steps;

  private Instant ratedAt = Instant.MIN;
  private List<Rating> ratings = List.of();

  /**
   * Selects the checks of a cluster.
   *
   * @param minHold the shortest hold time with which a fault must include a coarse step
   */
  QuickChecks(Cluster cluster, Duration minHold, Function<Set<Query>, StepCursor> everyStep) {
    // The failures of a probe add up, even if none of them lasts.
    this.checks =
        cluster.components().stream()
            .flatMap(component -> component.checks().stream())
            .filter(
                check ->
                    check.holdTimes().worse().compareTo(minHold) < 0
                        || Signs.isBlackboxProbe(check))
            .toList();
    this.hostLabel = cluster.hostLabel();
    this.steps = everyStep.apply(new QuerySet(PlannedQueries.of(checks, List.of())));
  }

  /** Returns whether each check has one rating at all steps from one instant to another. */
  boolean areSteady(Instant from, Instant to) {
    if (checks.isEmpty()) {
      return true;
    }
    if (!ratedAt.equals(from)) {
      ratings = List.of();
    }
    for (Snapshot step : steps.between(ratings.isEmpty() ? from.minusMillis(1) : from, to)) {
      List<Rating> before = ratings;
      ratings = checks.stream().map(check -> check.rate(step, hostLabel).rating()).toList();
      ratedAt = step.at();
      if (!before.isEmpty() && !before.equals(ratings)) {
        return false;
      }
    }
    return true;
  }
}
