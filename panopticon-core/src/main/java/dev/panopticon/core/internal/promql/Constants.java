package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.NumberLiteral;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Numbers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalDouble;

/** Computes arithmetic on literal numbers, such as {@code 2 * 1_024} or {@code 5m + 30s}. */
final class Constants {
  private Constants() {}

  /** Returns the value of a part of a query, or empty if it is not constant. */
  static OptionalDouble value(PromqlExpression part) {
    if (part instanceof NumberLiteral number) {
      return OptionalDouble.of(number.value());
    }
    List<PromqlExpression> parts = part.all();
    Deque<Double> values = new ArrayDeque<>();
    // Backwards, so that operands come before their operator. The tree of a long sum is deep.
    for (int i = parts.size() - 1; i >= 0; i--) {
      OptionalDouble value = valueFromOperands(parts.get(i), values);
      if (value.isEmpty()) {
        return value;
      }
      values.push(value.getAsDouble());
    }
    return OptionalDouble.of(values.pop());
  }

  private static OptionalDouble valueFromOperands(PromqlExpression part, Deque<Double> operands) {
    if (part instanceof NumberLiteral number) {
      return OptionalDouble.of(number.value());
    }
    if (part instanceof Parentheses) {
      return OptionalDouble.of(operands.pop());
    }
    if (part instanceof Signed signed) {
      return OptionalDouble.of(signed.sign().equals("-") ? -operands.pop() : operands.pop());
    }
    if (part instanceof Binary binary) {
      return computed(binary.operator(), operands.pop(), operands.pop());
    }
    return part instanceof Call call && call.operands().size() == 2
        ? computed(call.name(), operands.pop(), operands.pop())
        : OptionalDouble.empty();
  }

  private static OptionalDouble computed(String operation, double left, double right) {
    return switch (operation) {
      case "+" -> OptionalDouble.of(left + right);
      case "-" -> OptionalDouble.of(left - right);
      case "*" -> OptionalDouble.of(left * right);
      case "/" -> OptionalDouble.of(left / right);
      case "%" -> OptionalDouble.of(left % right);
      case "^" -> OptionalDouble.of(Math.pow(left, right));
      case "min_of" -> OptionalDouble.of(Math.min(left, right));
      case "max_of" -> OptionalDouble.of(Math.max(left, right));
      default -> OptionalDouble.empty();
    };
  }

  /**
   * Returns the value of a number, or the seconds of a duration. As in Prometheus, a whole number
   * with a leading zero is octal. A literal that Prometheus rejects, such as {@code 1s1h}, is NaN.
   */
  static double literal(String written) {
    String text = written.replace("_", "");
    if (text.length() > 1
        && text.charAt(0) == '0'
        && text.charAt(1) != '.'
        && text.matches("0[xX][0-9a-fA-F]{1,15}|0[0-7]{1,20}")) {
      return Long.decode(text).doubleValue();
    }
    Double number = Numbers.parse(text);
    return number != null
        ? number
        : Durations.parse(text).map(duration -> duration.toMillis() / 1000.0).orElse(Double.NaN);
  }
}
