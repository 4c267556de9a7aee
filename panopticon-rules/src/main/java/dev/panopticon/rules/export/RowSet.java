package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.on;

import dev.panopticon.rules.export.Promql.Matching;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Some rows of a check: those that match every included vector and no excluded one. It is written
 * with {@code and} and {@code unless}, so that a complement needs no text until it is used.
 */
record RowSet(Rows rows, List<RowVector> included, List<RowVector> excluded) {
  static RowSet all(Rows rows) {
    return new RowSet(rows, List.of(), List.of());
  }

  static RowSet of(Rows rows, RowVector vector) {
    return new RowSet(rows, List.of(vector), List.of());
  }

  static RowSet none(Rows rows) {
    return new RowSet(rows, List.of(), List.of(rows.all()));
  }

  boolean isAll() {
    return included.isEmpty() && excluded.isEmpty();
  }

  boolean isNone() {
    return excluded.contains(rows.all());
  }

  /** Returns the places at which every row of this set has a number. */
  Set<Integer> proved() {
    Set<Integer> places = new HashSet<>();
    included.forEach(vector -> places.addAll(vector.reads()));
    return places;
  }

  RowSet not() {
    if (isAll() || isNone()) {
      return isAll() ? none(rows) : all(rows);
    }
    if (included.isEmpty()) {
      return excluded.stream().map(vector -> of(rows, vector)).reduce(RowSet::or).orElseThrow();
    }
    return new RowSet(rows, List.of(), List.of(vector()));
  }

  RowSet and(RowSet other) {
    List<RowVector> both = new ArrayList<>(included);
    for (RowVector added : other.included) {
      if (both.stream().noneMatch(added::filtersSameAs)) {
        both.add(added);
      } else {
        both.replaceAll(one -> one.filtersSameAs(added) ? one.filteredLike(added) : one);
      }
    }
    return new RowSet(rows, both, concat(excluded, other.excluded));
  }

  /** Returns the set that has only the conditions that both sets have. */
  RowSet commonWith(RowSet other) {
    return without(without(other));
  }

  /** Returns the set that lacks the conditions of another one. */
  RowSet without(RowSet other) {
    return new RowSet(rows, minus(included, other.included), minus(excluded, other.excluded));
  }

  RowSet without(RowVector vector) {
    return without(of(rows, vector));
  }

  /** Returns the set that lacks the vector that {@link #series} would start with. */
  RowSet withoutRows() {
    return ofRows().map(this::without).orElse(this);
  }

  RowSet or(RowSet other) {
    if (isAll() || other.isNone()) {
      return this;
    }
    if (other.isAll() || isNone()) {
      return other;
    }
    if (included.isEmpty() || other.included.isEmpty()) {
      return new RowSet(rows, List.of(), List.of(not().and(other.not()).vector()));
    }
    RowVector left = vector();
    RowVector right = other.vector();
    if (!left.key().equals(right.key())) {
      left = left.key().isEmpty() ? left : withRowLabels();
      right = right.key().isEmpty() ? right : other.withRowLabels();
    }
    Set<Integer> reads = new HashSet<>(left.reads());
    reads.retainAll(right.reads());
    Matching matching = left.key().isEmpty() ? rows.matching() : Matching.ALL_LABELS;
    return of(
        rows,
        new RowVector(
            left.series().or(matching, right.series()),
            left.key(),
            left.isOnlyRows() && right.isOnlyRows(),
            reads));
  }

  /** Returns a series for each row of this set, with any value. */
  Promql series() {
    return withRowLabels().series();
  }

  /** Returns the rows of this set, with the values of a vector that has the labels of rows. */
  Promql seriesOf(RowVector numbers) {
    RowSet both = and(of(rows, numbers)).limitedToRows();
    return both.startingWith(both.withValuesOf(numbers)).series();
  }

  /** Returns the included vector that filters these numbers. */
  RowVector withValuesOf(RowVector numbers) {
    return included.stream().filter(numbers::filtersSameAs).findFirst().orElseThrow();
  }

  /** Returns the same set, in a form whose included vectors have no series other than rows. */
  RowSet limitedToRows() {
    return ofRows().isPresent() ? this : and(of(rows, rows.all()));
  }

  /** Keeps those series of rows that are in this set. */
  Promql filter(Promql series) {
    Promql kept = series;
    for (RowVector vector : included) {
      kept = kept.and(matching(vector), vector.series());
    }
    Map<Matching, Promql> dropped = new LinkedHashMap<>();
    excluded.forEach(vector -> dropped.merge(matching(vector), vector.series(), Promql::or));
    for (Map.Entry<Matching, Promql> alike : dropped.entrySet()) {
      kept = kept.unless(alike.getKey(), alike.getValue());
    }
    return kept;
  }

  /** Returns one vector for this set. It avoids the labels of rows if its parts have one key. */
  private RowVector vector() {
    boolean hasOneKey =
        concat(included, excluded).stream().map(RowVector::key).distinct().count() == 1;
    if (included.isEmpty() || !hasOneKey) {
      return withRowLabels();
    }
    return startingWith(ofRows().orElse(included.get(0)));
  }

  private RowVector withRowLabels() {
    return startingWith(ofRows().orElseGet(rows::all));
  }

  private Optional<RowVector> ofRows() {
    return included.stream().filter(RowVector::isOnlyRows).findFirst();
  }

  private RowVector startingWith(RowVector first) {
    List<RowVector> others = new ArrayList<>(included);
    others.remove(first);
    Promql series = new RowSet(rows, others, excluded).filter(first.series());
    return new RowVector(series, first.key(), first.isOnlyRows(), proved());
  }

  private Matching matching(RowVector vector) {
    Optional<List<String>> key = vector.key();
    return key.isPresent() ? on(key.get()) : rows.matching();
  }

  private static List<RowVector> minus(List<RowVector> all, List<RowVector> removed) {
    return all.stream().filter(vector -> !removed.contains(vector)).toList();
  }

  private static List<RowVector> concat(List<RowVector> first, List<RowVector> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
