package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.union;
import static dev.panopticon.rules.export.Promql.vector;
import static dev.panopticon.rules.export.Series.COMPONENT;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.series.CheckFingerprint;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The rules that derive results from the checks of components.
 *
 * @param scope the labels that the series of all these components have, and no others
 * @param components all components of a cluster that have checks, or a single one
 */
record CheckedComponents(Ruler ruler, Series scope, List<Component> components) {
  private static final List<String> BY = List.of(COMPONENT);

  RecordingRule ownRatings() {
    Series ratings = scope.named(Series.CHECK_RATING);
    Promql own;
    if (ruler.isInOrder()) {
      // One rule records all these ratings, so they are all current or all old.
      Promql old = ratings.select().or(each(any -> RatingValue.of(Rating.UNKNOWN)));
      own = NumberSeries.ofThisInstant(ratings).or(on(), old).by("max", BY);
    } else {
      own =
          each(one ->
              ruler.worst(ratings, Series.CHECK, one.checks().stream().map(Check::id).toList()));
    }
    return ruler
        .rule(scope.named(Series.OWN_RATING), own)
        .withComment("The own rating of a component is its worst check.");
  }

  /**
   * Returns the rule that tells readers which version of the checks is evaluated. Its label {@code
   * match} differs between exports that select different series.
   */
  RecordingRule fingerprints(String hostLabel) {
    String match = Integer.toHexString(ruler.options().match().hashCode());
    return ruler.rule(
        scope.named(Series.FINGERPRINT).with(Series.MATCH, match),
        each(one -> vector((double) CheckFingerprint.of(one.checks(), hostLabel))));
  }

  RecordingRule rootCauses(PassedRatings passed) {
    Series ratings = scope.named(Series.CHECK_RATING);
    Promql faults = AnsweredChecks.among(ratings, components, ruler).by("max", BY);
    List<Promql> explained = new ArrayList<>();
    for (Component one : components) {
      List<Promql> explaining = passed.explaining(one, ruler);
      if (!explaining.isEmpty()) {
        explained.add(RatingValue.worst(explaining).withLabel(COMPONENT, one.id()));
      }
    }
    Promql causes;
    if (explained.isEmpty()) {
      causes = faults.apply(">", 0);
    } else if (ruler.isInOrder()) {
      causes = faults.apply(">", union(explained).or(ratings.select().by("group", BY).times(0)));
    } else {
      // Ratings of checks arrive before those that are passed on, and would blame the dependant.
      Promql own =
          each(one -> ruler.worst(ruler.series(Series.OWN_RATING), COMPONENT, List.of(one.id())));
      causes =
          RatingValue.best(List.of(faults.or(each(any -> vector(0))), own), BY)
              .apply(">", union(explained));
    }
    return ruler
        .rule(scope.named(Series.ROOT_CAUSE), causes)
        .withComment(
            "A component is a root cause if a check is worse than what its dependencies pass on.");
  }

  private Promql each(Function<Component, Promql> value) {
    return union(
        components.stream().map(one -> value.apply(one).withLabel(COMPONENT, one.id())).toList());
  }
}
