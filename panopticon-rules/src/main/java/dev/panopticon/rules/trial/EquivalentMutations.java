package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Row;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.trial.ChangedParts.ChangedCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Tells whether rules mean the same after a mutation, so that no test could notice it. */
final class EquivalentMutations {
  private static final Set<String> OF_VOTES = Set.of("combine", "silent", "at-most", "else");

  private final Cluster original;
  private final PossibleRatings possibleRatings;

  EquivalentMutations(Cluster original) {
    this.original = original;
    this.possibleRatings = new PossibleRatings(original);
  }

  /** Returns whether no samples give another status. */
  boolean isEquivalent(Mutation mutation, ChangedParts changed) {
    return changed.checks().stream().allMatch(check -> isEquivalent(mutation, check))
        && changed.components().values().stream().allMatch(this::isEquivalent);
  }

  private static boolean isEquivalent(Mutation mutation, ChangedCheck changed) {
    if (Mutation.HOLD_TIMES.contains(mutation.keyOfCheck())) {
      return changed.before().holdTimes().equals(changed.after().holdTimes());
    }
    if (mutation.keyOfCheck().equals(Mutation.VOTERS)) {
      return changed.before().voters().equals(changed.after().voters());
    }
    if (mutation.keyOfCheck().equals("fold")) {
      return !canFoldsDiffer(changed.before(), changed.after());
    }
    return OF_VOTES.contains(mutation.keyOfCheck())
        && !PossibleRatings.canDiffer(changed.before(), changed.after());
  }

  /**
   * Returns whether two samples of one voter are rated otherwise if another number is made of them.
   * Where {@code sum > 0} is asked, {@code max > 0} says the same.
   */
  private static boolean canFoldsDiffer(Check one, Check other) {
    List<Condition> conditions = new ArrayList<>(List.of(one.bands().healthy()));
    one.bands().valid().ifPresent(conditions::add);
    one.bands().warning().ifPresent(conditions::add);
    Set<Double> numbers = new TreeSet<>(List.of(0.0, 1.0));
    for (Condition condition : conditions) {
      if (one.question().names().size() > 1
          || !(condition.test() instanceof Condition.Limit limit)) {
        return true; // too many cases to try
      }
      Stream.of(0.6, 1.0, 2.0).forEach(part -> numbers.add(part * limit.limit()));
    }
    for (double first : numbers) {
      for (double second : numbers) {
        Row row = Row.of(folded(one, first, second));
        Row changed = Row.of(folded(other, first, second));
        if (conditions.stream().anyMatch(c -> c.test().of(row) != c.test().of(changed))) {
          return true;
        }
      }
    }
    return false;
  }

  private static double folded(Check check, double first, double second) {
    return switch (check.question().fold().orElseThrow()) {
      case SUM -> first + second;
      case MIN -> Math.min(first, second);
      case MAX -> Math.max(first, second);
      case COUNT -> 2;
    };
  }

  private boolean isEquivalent(Component after) {
    Component before = original.component(after.id()).orElse(after);
    for (int i = 0; i < after.dependencies().size(); i++) {
      Dependency edge = before.dependencies().get(i);
      Impact other = after.dependencies().get(i).impact();
      if (possibleRatings.canDiffer(edge.on(), edge.impact(), other)) {
        return false;
      }
    }
    boolean isLimitReached =
        !before.atMost().equals(after.atMost())
            && possibleRatings.of(after.id()).stream()
                .anyMatch(rating -> rating.isWorseThan(before.atMost().orElse(Rating.CRITICAL)));
    return !isLimitReached
        && before.group().stream()
            .noneMatch(group -> PossibleRatings.canDiffer(group, after.group().orElse(group)));
  }
}
