package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A binary operation on two instant vectors, which matches their series by labels. */
final class Join {
  private static final Grouping ALL_LABELS = new Grouping("ignoring", List.of());

  private final String symbol;

  /** Null for {@code and}, {@code or} and {@code unless}. */
  private final @Nullable Operator operator;

  private final boolean isBool;
  private final Grouping matching;
  private final UnaryOperator<LabelSet> key;

  /** The {@code group_left} or {@code group_right}, or null if series match one to one. */
  private final @Nullable Grouping group;

  Join(Binary binary) {
    this.symbol = binary.operator();
    this.operator = Operator.of(symbol).orElse(null);
    this.isBool = binary.isBool();
    this.matching = binary.matching().isEmpty() ? ALL_LABELS : binary.matching().get(0);
    this.key = Vectors.key(matching);
    this.group = binary.matching().size() > 1 ? binary.matching().get(1) : null;
    if (group != null && operator == null) {
      throw RefusalException.invalid("%s cannot have %s".formatted(symbol, group.keyword()));
    }
    if (group != null && isOn() && !Collections.disjoint(group.labels(), matching.labels())) {
      throw RefusalException.invalid("a label cannot be in both on and " + group.keyword());
    }
  }

  private boolean isOn() {
    return matching.keyword().equals("on");
  }

  List<Element> apply(List<Element> left, List<Element> right) {
    if (operator != null) {
      return left.isEmpty() || right.isEmpty() ? List.of() : compute(operator, left, right);
    }
    return switch (symbol) {
      case "and" -> filter(left, right, /* hasMatch= */ true);
      case "unless" -> filter(left, right, /* hasMatch= */ false);
      default -> {
        List<Element> union = new ArrayList<>(left);
        union.addAll(filter(right, left, /* hasMatch= */ false));
        yield union;
      }
    };
  }

  /** Returns the elements that have a match among the others, or those that have none. */
  private List<Element> filter(List<Element> elements, List<Element> others, boolean hasMatch) {
    if (elements.isEmpty() || others.isEmpty()) {
      return hasMatch ? List.of() : elements;
    }
    Set<LabelSet> keys = new HashSet<>();
    others.forEach(other -> keys.add(key.apply(other.labels())));
    return elements.stream()
        .filter(element -> keys.contains(key.apply(element.labels())) == hasMatch)
        .toList();
  }

  /** Each series of the "many" side finds its partner on the "one" side, by default the right. */
  private List<Element> compute(Operator operation, List<Element> left, List<Element> right) {
    boolean isOneLeft = group != null && group.keyword().equals("group_right");
    boolean isFilter = operation.isComparison() && !isBool;
    Map<LabelSet, Element> partners = byKey(isOneLeft ? left : right, isOneLeft ? "left" : "right");
    Set<LabelSet> matched = new HashSet<>();
    List<Element> results = new ArrayList<>();
    for (Element many : isOneLeft ? right : left) {
      LabelSet shared = key.apply(many.labels());
      Element one = partners.get(shared);
      if (one == null) {
        continue;
      }
      LabelSet labels = resultLabels(many.labels(), one.labels(), isFilter);
      if (!matched.add(group == null ? shared : labels)) {
        throw RefusalException.failed(
            group == null
                ? "several series on the left of %s match %s: write group_left, or aggregate them"
                    .formatted(symbol, shared)
                : "the result would have two series with the labels " + labels);
      }
      double leftValue = isOneLeft ? one.value() : many.value();
      double value = operation.apply(leftValue, isOneLeft ? many.value() : one.value());
      if (!isFilter || value != 0) {
        results.add(new Element(labels, isFilter ? leftValue : value));
      }
    }
    // Series that were matched by their names can be alike without them.
    return matching.labels().contains(LabelSet.NAME) ? Vectors.requireDistinct(results) : results;
  }

  private Map<LabelSet, Element> byKey(List<Element> elements, String side) {
    Map<LabelSet, Element> byKey = new HashMap<>();
    for (Element element : elements) {
      Element other = byKey.put(key.apply(element.labels()), element);
      if (other != null) {
        throw RefusalException.failed(
            "%s and %s on the %s of %s match the same series: aggregate them, or match more labels"
                .formatted(other.labels(), element.labels(), side, symbol));
      }
    }
    return byKey;
  }

  private LabelSet resultLabels(LabelSet many, LabelSet one, boolean keepsName) {
    LabelSet labels = keepsName ? many : many.withoutName();
    if (group == null) {
      return isOn() ? labels.only(matching.labels()) : labels.without(matching.labels());
    }
    for (String copied : group.labels()) {
      labels = labels.with(copied, one.value(copied));
    }
    return labels;
  }
}
