package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.check.Row;
import java.util.Optional;

/** An operation on two numbers. Some operations ignore the second number. */
public enum Operation {
  ADD,
  SUBTRACT,
  MULTIPLY,
  DIVIDE,
  REMAINDER,
  MIN,
  MAX,
  PERCENT,
  QUORUM,
  ABS,
  FLOOR,
  CEIL,
  ROUND,
  /** The square root, or 0 for a negative number. Only exported request checks have it. */
  ROOT,
  /**
   * Turns a number into NaN if it is too large for a time in seconds. Only the compiler adds it.
   */
  SECONDS;

  /** Returns the operation of an arithmetic operator, or empty for any other operator. */
  static Optional<Operation> ofOperator(String operator) {
    return switch (operator) {
      case "+" -> Optional.of(ADD);
      case "-" -> Optional.of(SUBTRACT);
      case "*" -> Optional.of(MULTIPLY);
      case "/" -> Optional.of(DIVIDE);
      case "%" -> Optional.of(REMAINDER);
      default -> Optional.empty();
    };
  }

  /** Returns the result, or NaN if it cannot be computed. */
  public double apply(double a, double b) {
    return switch (this) {
      case ADD -> a + b;
      case SUBTRACT -> a - b;
      case MULTIPLY -> a * b;
      case DIVIDE -> divide(a, b);
      case REMAINDER -> a % b;
      case MIN -> Math.min(a, b);
      case MAX -> Math.max(a, b);
      case PERCENT -> divide(100 * a, b);
      case QUORUM -> Math.floor(a / 2) + 1;
      case ABS -> Math.abs(a);
      case FLOOR -> Math.floor(a);
      case CEIL -> Math.ceil(a);
      case ROUND -> round(a);
      case ROOT -> Math.sqrt(Math.max(0, a));
      case SECONDS -> Row.seconds(a);
    };
  }

  /** A division by zero cannot be computed. */
  private static double divide(double part, double whole) {
    return whole == 0 ? Double.NaN : part / whole;
  }

  /** Rounds halves up, like PromQL's {@code round}. */
  private static double round(double number) {
    double floor = Math.floor(number);
    return number - floor >= 0.5 ? floor + 1 : floor;
  }
}
