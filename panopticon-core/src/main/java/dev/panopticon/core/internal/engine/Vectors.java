package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Operations on instant vectors that functions and operators share. */
final class Vectors {
  private Vectors() {}

  /** Returns a node that changes each value of another, and drops the metric name. */
  static Node.Vector map(Node.Vector vector, DoubleUnaryOperator function) {
    return (evaluation, time) -> map(vector.at(evaluation, time), function);
  }

  /** Changes each value, and drops the metric name. */
  static List<Element> map(List<Element> elements, DoubleUnaryOperator function) {
    List<Element> changed = new ArrayList<>(elements.size());
    for (Element element : elements) {
      changed.add(new Element(element.labels(), function.applyAsDouble(element.value())));
    }
    return withoutNames(changed);
  }

  /** Drops the metric names, which fails if they are all that tells two series apart. */
  static List<Element> withoutNames(List<Element> elements) {
    List<Element> unnamed = new ArrayList<>(elements.size());
    String first = elements.isEmpty() ? "" : elements.get(0).labels().metric();
    boolean isOneMetric = true;
    for (Element element : elements) {
      isOneMetric &= element.labels().metric().equals(first);
      unnamed.add(new Element(element.labels().withoutName(), element.value()));
    }
    return isOneMetric ? unnamed : requireDistinct(unnamed);
  }

  /** Returns the elements, or fails if two have the same labels. */
  static List<Element> requireDistinct(List<Element> elements) {
    Set<LabelSet> seen = new HashSet<>(2 * elements.size());
    for (Element element : elements) {
      if (!seen.add(element.labels())) {
        throw RefusalException.failed(
            "the result would have two series with the labels " + element.labels());
      }
    }
    return elements;
  }

  /** Returns the labels that {@code by}, {@code without}, {@code on} or {@code ignoring} leave. */
  static UnaryOperator<LabelSet> key(Grouping grouping) {
    List<String> names = grouping.labels();
    boolean isKept = grouping.keyword().equals("by") || grouping.keyword().equals("on");
    if (names.isEmpty()) {
      return isKept ? labels -> LabelSet.NONE : LabelSet::withoutName;
    }
    return new LabelSet.Change(
            Stream.concat(Stream.of(isKept ? "by" : "without"), names.stream()).toList(),
            labels -> isKept ? labels.only(names) : labels.withoutName().without(names))
        ::apply;
  }

  /** Groups elements by a key, in the order in which the keys occur. */
  static Map<LabelSet, List<Element>> group(List<Element> elements, UnaryOperator<LabelSet> key) {
    Map<LabelSet, List<Element>> groups = new LinkedHashMap<>();
    for (Element element : elements) {
      groups.computeIfAbsent(key.apply(element.labels()), _ -> new ArrayList<>()).add(element);
    }
    return groups;
  }

  /** Sorts by value. NaN comes last in both directions. */
  static List<Element> sorted(List<Element> elements, boolean isDescending) {
    List<Element> sorted = new ArrayList<>(elements);
    sorted.sort(Comparator.comparingDouble(one -> isDescending ? -one.value() : one.value()));
    return sorted;
  }
}
