package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.on;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import java.util.List;

/**
 * The checks whose rating is the fault of their component. The source is to blame for the others.
 */
final class AnsweredChecks {

  private AnsweredChecks() {}

  /** Returns those of the ratings, which are of the checks of these components. */
  static Promql among(Series ratings, List<Component> components, Ruler ruler) {
    Promql answered =
        StoreWithoutData.withoutUnproved(ruler, ratings.select())
            .and(
                on(CheckSeries.ID),
                ruler.fresh(
                    ratings
                        .named(Series.VOTES)
                        .with(VotesRule.VOTE, VotesRule.kind(Rating.HEALTHY))));
    boolean isAnyHeld =
        components.stream()
            .flatMap(component -> component.checks().stream())
            .anyMatch(HoldTimeRules::areNeeded);
    return isAnyHeld ? answered.or(held(ratings, components, ruler)) : answered;
  }

  /**
   * Returns the ratings that no failed query gives, so that hold times have kept them from before.
   */
  private static Promql held(Series ratings, List<Component> components, Ruler ruler) {
    Promql held =
        ratings
            .select()
            .apply("!=", RatingValue.code(Rating.UNKNOWN))
            .and(on(CheckSeries.ID), ruler.fresh(ratings.named(Series.MEASURED_RATING)));
    for (Component component : components) {
      List<String> capped =
          component.checks().stream()
              .filter(check ->
                  HoldTimeRules.areNeeded(check)
                      && HoldTimeRules.unanswered(check) == Rating.WARNING)
              .map(Check::id)
              .toList();
      if (!capped.isEmpty()) {
        held =
            held.unless(
                on(CheckSeries.ID),
                ruler
                    .series(Series.CHECK_RATING, component)
                    .with(Series.CHECK, capped)
                    .select()
                    .apply(">", 0));
      }
    }
    return held;
  }
}
