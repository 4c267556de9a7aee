package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.number;
import static dev.panopticon.rules.export.Promql.vector;

import dev.panopticon.core.internal.series.RatingSeries;
import dev.panopticon.core.rating.Rating;
import java.util.List;

/** Ratings as values of samples, from 0 for healthy to 3 for critical: the worst is the maximum. */
final class RatingValue {
  private RatingValue() {}

  static int code(Rating rating) {
    return RatingSeries.code(rating);
  }

  static Promql of(Rating rating) {
    return vector(code(rating));
  }

  /** Returns the worst of the ratings that have a sample. Each has one at most, without labels. */
  static Promql worst(List<Promql> ratings) {
    return worst(ratings, List.of());
  }

  /** Returns the worst rating for each value of the labels, which are all that the ratings have. */
  static Promql worst(List<Promql> ratings, List<String> by) {
    return aggregate("max", ratings, by);
  }

  /** Returns the best rating for each value of the labels, which are all that the ratings have. */
  static Promql best(List<Promql> ratings, List<String> by) {
    return aggregate("min", ratings, by);
  }

  private static Promql aggregate(String aggregation, List<Promql> ratings, List<String> by) {
    Promql all = ratings.get(0);
    for (int i = 1; i < ratings.size(); i++) {
      all = all.or(ratings.get(i).withLabel("part", Integer.toString(i)));
    }
    return ratings.size() == 1 ? all : all.by(aggregation, by);
  }

  static Promql atMost(Rating cap, Promql rating) {
    return cap == Rating.CRITICAL ? rating : call("clamp_max", rating, number(code(cap)));
  }
}
