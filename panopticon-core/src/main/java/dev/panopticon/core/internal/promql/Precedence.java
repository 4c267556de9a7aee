package dev.panopticon.core.internal.promql;

import java.util.Locale;

/** How tightly the operators of PromQL bind, from the loosest to the tightest. */
public enum Precedence {
  OR,
  AND,
  /** Also the operators that trim native histograms, {@code </} and {@code >/}. */
  COMPARISON,
  SUM,
  PRODUCT,
  /** The only right-associative level: {@code -a ^ b ^ c} is {@code -(a ^ (b ^ c))}. */
  POWER,
  /** Not an operator: a literal, a selector, a call or an expression in parentheses. */
  ATOM;

  /** Returns the precedence of a binary operator, or {@link #ATOM} for any other string. */
  public static Precedence of(String operator) {
    return switch (operator.toLowerCase(Locale.ROOT)) {
      case "or" -> OR;
      case "and", "unless" -> AND;
      case "==", "!=", "<", "<=", ">", ">=", "</", ">/" -> COMPARISON;
      case "+", "-" -> SUM;
      case "*", "/", "%", "atan2" -> PRODUCT;
      case "^" -> POWER;
      default -> ATOM;
    };
  }

  /** Returns whether this binds more tightly than the other. */
  public boolean isTighterThan(Precedence other) {
    return compareTo(other) > 0;
  }

  /** Returns whether this is the level of {@code and}, {@code or} or {@code unless}. */
  public boolean isSetOperator() {
    return this == OR || this == AND;
  }
}
