package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the labels of a part of a query, to find out whether it may return a total: a series
 * without any label. VictoriaMetrics treats a total as a scalar, which a further label would
 * prevent.
 *
 * @param shapes one for each kind of series, of which there are several after {@code or}
 */
record Totals(Set<Totals.Shape> shapes) {
  static final Totals OF_SELECTOR = new Totals(Set.of(new Shape(true, Set.of())));

  /** A series has all of its original labels except the named ones, or else only those. */
  record Shape(boolean isOpen, Set<String> named) {
    Shape after(Grouping grouping) {
      boolean keepsOnly = grouping.keyword().equals("by") || grouping.keyword().equals("on");
      if (keepsOnly) {
        return new Shape(
            false, grouping.labels().stream().filter(this::has).collect(Collectors.toSet()));
      }
      return changed(grouping.labels(), isOpen);
    }

    Shape plus(Collection<String> labels) {
      return changed(labels, !isOpen);
    }

    private Shape changed(Collection<String> labels, boolean areNamed) {
      Set<String> changed = new HashSet<>(named);
      if (areNamed) {
        changed.addAll(labels);
      } else {
        changed.removeAll(labels);
      }
      return new Shape(isOpen, changed);
    }

    private boolean has(String label) {
      return named.contains(label) != isOpen;
    }

    private boolean mayBeTotal(Collection<String> selected) {
      return isOpen ? selected.stream().anyMatch(named::contains) : named.isEmpty();
    }
  }

  /** Returns the labels after an aggregation, or after one-to-one matching. */
  Totals after(Grouping grouping) {
    return new Totals(shapes.stream().map(one -> one.after(grouping)).collect(Collectors.toSet()));
  }

  /** Returns the labels after some are written. A total stays one if their values are empty. */
  Totals plus(List<String> labels) {
    Set<Shape> all = new HashSet<>();
    for (Shape shape : shapes) {
      all.add(shape.plus(labels));
      if (shape.mayBeTotal(List.of())) {
        all.add(shape);
      }
    }
    return new Totals(all);
  }

  Totals or(Totals other) {
    Set<Shape> all = new HashSet<>(shapes);
    all.addAll(other.shapes);
    return new Totals(all);
  }

  /**
   * Returns whether totals and series with labels may both occur.
   *
   * @param selected the labels that the selected series certainly have
   */
  boolean areMixed(Collection<String> selected) {
    return shapes.size() > 1 && shapes.stream().anyMatch(one -> one.mayBeTotal(selected));
  }
}
