package dev.panopticon.rules.export;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A vector whose series belong to the rows of a check.
 *
 * @param series the vector
 * @param key the labels by which a series matches any number of rows; empty if each series has the
 *     labels of one row
 * @param isOnlyRows whether each series is certain to be a row
 * @param reads the places of the numbers that the values are computed from. Where one of these is
 *     missing or NaN, so is the value
 */
record RowVector(
    Promql series, Optional<List<String>> key, boolean isOnlyRows, Set<Integer> reads) {
  static RowVector ofRows(Promql series) {
    return new RowVector(series, Optional.empty(), true, Set.of());
  }

  static RowVector byKey(List<String> key, Promql series) {
    return new RowVector(series, Optional.of(key), false, Set.of());
  }

  RowVector map(UnaryOperator<Promql> change) {
    return new RowVector(change.apply(series), key, isOnlyRows, reads);
  }

  /** Returns whether both vectors are the same numbers, with different comparisons applied. */
  boolean filtersSameAs(RowVector other) {
    return key.equals(other.key) && series.unfiltered().equals(other.series.unfiltered());
  }

  /** Returns the series that both have, without reading the numbers twice. */
  RowVector filteredLike(RowVector other) {
    Set<Integer> both = new HashSet<>(reads);
    both.addAll(other.reads);
    return new RowVector(
        series.filteredLike(other.series), key, isOnlyRows || other.isOnlyRows, both);
  }

  RowVector reading(Set<Integer> places) {
    return new RowVector(series, key, isOnlyRows, places);
  }
}
