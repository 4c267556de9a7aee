package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A component as a person saw it when they acknowledged it, to be compared with later statuses.
 *
 * @param causes the acknowledged components that explained its faults; empty if it was a cause
 * @param checks its failing checks, by id
 */
record SeenComponent(Rating rating, Set<String> causes, Map<String, SeenCheck> checks) {
  Rating worstCheck() {
    return checks.values().stream().map(SeenCheck::rating).reduce(Rating.HEALTHY, Rating::worst);
  }

  boolean wasCritical(Check check) {
    return checks.getOrDefault(check.id(), SeenCheck.PASSING).rating() == Rating.CRITICAL;
  }

  /** Returns whether another check or instance fails now, or a check has a worse rating. */
  boolean hasNewFault(ComponentStatus now, ClusterStatus status, Predicate<Check> isCovered) {
    return now.troubled().stream()
        .filter(check -> Signs.isOwn(check) && isFresh(check) && !isBreakdown(check, now))
        .filter(check -> !isFurtherSymptom(check, now) && !isCovered.test(check.check()))
        .anyMatch(
            check -> check.rating().isWorseThan(seen(check).rating()) || hasSpread(check, status));
  }

  /**
   * Returns whether a component that was a critical symptom shows one more, which has a cause too.
   * If that is a new one, it has an incident of its own.
   */
  private boolean isFurtherSymptom(CheckStatus check, ComponentStatus now) {
    return !causes.isEmpty()
        && check.check().isSymptom()
        && seen(check).rating().isHealthy()
        && !now.explainedBy(check).isEmpty()
        && effects(now)
            .anyMatch(one -> seen(one).rating() == Rating.CRITICAL && one.check().isSymptom());
  }

  /** Further instances count only once a worse rating has passed its hold time. */
  private boolean hasSpread(CheckStatus check, ClusterStatus status) {
    return !check.measured().rating().isWorseThan(check.rating())
        && !seen(check).coversInstancesOf(SeenCheck.of(check, status));
  }

  /** An unknown rating is left over from a gap, unless the samples give it too. */
  private static boolean isFresh(CheckStatus check) {
    return check.rating() == Rating.UNKNOWN
        ? check.freshFault() == Rating.UNKNOWN
        : !check.freshFault().isHealthy();
  }

  /** Returns whether a check only repeats an acknowledged outage by instance or route. */
  private boolean isBreakdown(CheckStatus part, ComponentStatus component) {
    for (CheckStatus whole : component.checks()) {
      boolean isOfOutage = !whole.rating().isHealthy() || !component.explainedBy(part).isEmpty();
      if (isOfOutage
          && seen(whole).rating() == Rating.CRITICAL
          && SameOutage.isBreakdown(part.check(), whole.check())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether it was acknowledged as a symptom, and now fails without an explanation. */
  boolean hasOutlastedItsCause(ComponentStatus now) {
    return !causes.isEmpty()
        && effects(now)
            .anyMatch(check -> !check.freshFault().isHealthy() && now.explainedBy(check).isEmpty());
  }

  /** Returns whether the acknowledged faults have ended, and so have their symptoms. */
  boolean hasRecovered(ComponentStatus now) {
    if (now.isRecovering()) {
      return false;
    }
    if (!causes.isEmpty()) {
      return effects(now).findAny().isEmpty();
    }
    return (checks.isEmpty() ? now.rating() : now.own()).isHealthy();
  }

  /** Returns the failing checks that were the worst of a component. Milder ones may be its own. */
  private Stream<CheckStatus> effects(ComponentStatus component) {
    Rating worst =
        component.checks().stream()
            .map(check -> seen(check).rating())
            .reduce(Rating.HEALTHY, Rating::worst);
    return component.troubled().stream().filter(check -> seen(check).rating() == worst);
  }

  private SeenCheck seen(CheckStatus check) {
    return checks.getOrDefault(check.check().id(), SeenCheck.PASSING);
  }
}
