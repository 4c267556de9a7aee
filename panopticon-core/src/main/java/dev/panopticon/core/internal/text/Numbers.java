package dev.panopticon.core.internal.text;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parses numbers as Go's ParseFloat does, which Prometheus and its exporters use. */
public final class Numbers {
  /** A whole number with this many digits fits a double exactly. */
  private static final int MAX_EXACT_DIGITS = 15;

  private Numbers() {}

  /** Returns the number, or null if the string is not a number or does not fit a double. */
  public static @Nullable Double parse(String word) {
    int digits = 0;
    long whole = 0;
    while (digits < word.length() && isDigit(word.charAt(digits))) {
      whole = 10 * whole + word.charAt(digits++) - '0';
    }
    if (digits == word.length() && digits > 0 && digits <= MAX_EXACT_DIGITS) {
      return (double) whole;
    }
    Double decimal = decimal(word);
    return decimal == null ? named(word) : decimal;
  }

  private static @Nullable Double named(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "nan" -> Double.NaN;
      case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
      case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
      default -> null;
    };
  }

  /** Returns the whole number, or null if the string is not a number or does not fit a long. */
  public static @Nullable Long parseWhole(String word) {
    for (int i = 0; i < word.length(); i++) {
      if (word.charAt(i) >= 128) {
        return null; // Long.valueOf would accept the digits of any script.
      }
    }
    try {
      return Long.valueOf(word);
    } catch (NumberFormatException notWhole) {
      return null;
    }
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  /** Java would also accept {@code 1d}, {@code 0x1p3} and spaces, and read 1e999 as infinity. */
  private static @Nullable Double decimal(String word) {
    for (int i = 0; i < word.length(); i++) {
      char c = word.charAt(i);
      if (!isDigit(c) && c != '.' && c != 'e' && c != 'E' && c != '+' && c != '-') {
        return null;
      }
    }
    try {
      double value = Double.parseDouble(word);
      return Double.isInfinite(value) ? null : value;
    } catch (NumberFormatException notANumber) {
      return null;
    }
  }
}
