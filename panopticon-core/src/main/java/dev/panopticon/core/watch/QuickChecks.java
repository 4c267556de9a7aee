package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.internal.plan.QuerySet;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The checks whose rating could change although no coarse step sees it. A {@link QuickReplay} rates
 * these at every step. Not thread-safe.
 */
final class QuickChecks {
  private final List<Check> checks;
  private final Set<Subject> troubled;
  private final String hostLabel;
  private final StepCursor steps;

  private Instant ratedAt = Instant.MIN;
  private List<List<Object>> ratings = List.of();

  /**
   * Selects the checks of a cluster.
   *
   * @param minHold the shortest hold time with which a fault must include a coarse step
   * @param troubled the checks that are not healthy, and would recover at once
   */
  QuickChecks(
      Cluster cluster,
      Duration minHold,
      Set<Subject> troubled,
      Function<Set<Query>, StepCursor> everyStep) {
    this.checks =
        cluster.components().stream()
            .flatMap(component ->
                component.checks().stream()
                    .filter(check ->
                        check.holdTimes().worse().compareTo(minHold) < 0
                            || addsUp(check)
                            || troubled.contains(Subject.check(component.id(), check.id()))))
            .toList();
    this.troubled = Set.copyOf(troubled);
    this.hostLabel = cluster.hostLabel();
    this.steps = everyStep.apply(new QuerySet(PlannedQueries.of(checks, List.of())));
  }

  /**
   * Returns whether brief faults of a check add up, as in {@link Streaks} and {@link Waits}.
   * Request checks are left out, because they cost the most, and their windows cover most of a
   * coarse step.
   */
  private static boolean addsUp(Check check) {
    HoldTimes times = check.holdTimes();
    return check.requests().isEmpty()
        && (Signs.isOfAvailability(check) || !times.better().isZero());
  }

  boolean isFor(Set<Subject> others) {
    return troubled.equals(others);
  }

  /**
   * Returns the rating of a check, the evidence of its fault, and the ratings of its instances that
   * are not healthy.
   */
  static List<Object> ratings(CheckStatus check) {
    return List.of(
        check.rating(),
        check.rating().isHealthy() ? "" : check.evidence(),
        check.voters().stream()
            .filter(voter -> !voter.rating().isHealthy())
            .map(voter -> Map.entry(voter.voter(), voter.rating()))
            .toList());
  }

  /** Returns whether each check has the same ratings at all steps up to a coarse one. */
  boolean areSteady(Instant from, Snapshot coarse) {
    if (checks.isEmpty()) {
      return true;
    }
    if (!ratedAt.equals(from)) {
      ratings = List.of();
    }
    for (Snapshot step :
        steps.between(ratings.isEmpty() ? from.minusMillis(1) : from, coarse.at())) {
      List<List<Object>> before = ratings;
      ratings = checks.stream().map(check -> ratings(check.rate(step, hostLabel))).toList();
      ratedAt = step.at();
      if ((!before.isEmpty() && !before.equals(ratings)) || isUnread(step, coarse)) {
        return false;
      }
    }
    return true;
  }

  /** Queries that fail only for these steps give steady ratings too, which prove nothing. */
  private static boolean isUnread(Snapshot step, Snapshot coarse) {
    return step.answers().entrySet().stream()
        .anyMatch(one -> !isWhole(one.getValue()) && isWhole(coarse.answer(one.getKey())));
  }

  private static boolean isWhole(Answer answer) {
    return answer instanceof Answer.Samples all && !all.isPartial();
  }
}
