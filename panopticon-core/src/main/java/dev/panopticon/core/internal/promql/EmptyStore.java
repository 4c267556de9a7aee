package dev.panopticon.core.internal.promql;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.stream.Collectors;

/**
 * Finds what a query returns from a store without any series. Such a result, like the 1 of {@code
 * absent(up)} or the 0 of {@code count(up) or vector(0)}, does not show that a store has data.
 */
final class EmptyStore {

  /** Stands for a value that is not computed here. */
  private static final Set<Double> ANY = Set.of(Double.NaN);

  private EmptyStore() {}

  /** Returns a test for the values that the query may return although it finds no series. */
  static DoublePredicate mayReturn(PromqlExpression query) {
    Set<Double> values = values(query);
    return value -> values.containsAll(ANY) || values.contains(value);
  }

  /** Returns whether the query may return a sample although it finds no series. */
  static boolean mayAnswer(PromqlExpression query) {
    return !values(query).isEmpty();
  }

  private static Set<Double> values(PromqlExpression query) {
    IdentityHashMap<PromqlExpression, Set<Double>> known = new IdentityHashMap<>();
    List<PromqlExpression> parts = query.all();
    // Operands come first, without recursion, because the tree of a long sum is deep.
    for (int i = parts.size() - 1; i >= 0; i--) {
      PromqlExpression part = parts.get(i);
      known.put(part, values(part, part.operands().stream().map(known::get).toList()));
    }
    return known.getOrDefault(query, ANY);
  }

  private static Set<Double> values(PromqlExpression part, List<Set<Double>> operands) {
    if (part instanceof PromqlExpression.Selector) {
      return Set.of();
    }
    if (part instanceof PromqlExpression.NumberLiteral number) {
      return Set.of(number.value());
    }
    if (part instanceof PromqlExpression.Parentheses) {
      return operands.get(0);
    }
    return switch (operation(part)) {
      case "absent", "absent_over_time" -> Set.of(1.0);
      case "scalar" -> ANY;
      case "or", "vector" -> operands.stream().flatMap(Set::stream).collect(Collectors.toSet());
      case "unless" -> operands.stream().findFirst().orElse(ANY);
      default -> operands.stream().anyMatch(Set::isEmpty) ? Set.of() : ANY;
    };
  }

  private static String operation(PromqlExpression part) {
    if (part instanceof PromqlExpression.Call call) {
      return call.name().toLowerCase(Locale.ROOT);
    }
    return part instanceof PromqlExpression.Binary binary ? binary.operator() : "";
  }
}
