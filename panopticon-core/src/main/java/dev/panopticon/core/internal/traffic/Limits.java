package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.rating.Rating;
import java.util.OptionalDouble;
import java.util.function.DoublePredicate;

/**
 * The limits of a request check.
 *
 * @param healthy the limit for a healthy vote
 * @param warning the limit for a warning, if there is one
 * @param otherwise the rating beyond all limits
 */
public record Limits(double healthy, OptionalDouble warning, Rating otherwise) {
  /** Returns the rating, given a test of whether a limit is exceeded. */
  Rating rate(DoublePredicate isExceeded) {
    if (!isExceeded.test(healthy)) {
      return Rating.HEALTHY;
    }
    return warning.isPresent() && !isExceeded.test(warning.getAsDouble())
        ? Rating.WARNING
        : otherwise;
  }
}
