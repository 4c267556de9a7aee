package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import java.util.Locale;
import java.util.Set;

/**
 * Tells whether more observed time can only raise the result of a query. If it can also lower it,
 * as for a mean or the divisor of a share, a part of a range proves nothing.
 */
final class Growth {
  private static final Set<String> FUNCTIONS =
      Set.of(
          "increase",
          "rate",
          "changes",
          "resets",
          "count_over_time",
          "max_over_time",
          "present_over_time",
          "sum",
          "max",
          "count",
          "round",
          "ceil",
          "floor",
          "label_replace",
          "label_join");

  private Growth() {}

  /** Returns whether a part of a query never falls or vanishes when one of its operands grows. */
  static boolean follows(PromqlExpression part, int operand) {
    if (part instanceof Call call) {
      return FUNCTIONS.contains(call.name().toLowerCase(Locale.ROOT));
    }
    if (part instanceof Binary binary) {
      boolean isByNegative = binary.operands().get(1 - operand).constant().orElse(1) < 0;
      return switch (binary.operator()) {
        case "+", "or" -> true;
        case "*" -> !isByNegative;
        case "/" -> operand == 0 && !isByNegative;
        case "-", ">", ">=", "and", "unless" -> operand == 0;
        default -> false;
      };
    }
    return !(part instanceof Signed);
  }
}
