package dev.panopticon.core.internal.traffic;

import java.math.BigDecimal;
import java.math.MathContext;

/** Prints the numbers of request checks. They are estimates, so few digits are shown. */
final class Digits {
  private Digits() {}

  /** Returns a number with two significant digits, but with all of those before the point. */
  static String rounded(double number) {
    return !Double.isFinite(number) || Math.abs(number) >= 10
        ? count(number)
        : plain(BigDecimal.valueOf(number).round(new MathContext(2)));
  }

  static String count(double number) {
    return Long.toString(Math.round(number));
  }

  /** Returns a limit with all its digits, multiplied by a power of ten. */
  static String exact(double limit, int power) {
    return plain(BigDecimal.valueOf(limit).movePointRight(power));
  }

  private static String plain(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }
}
