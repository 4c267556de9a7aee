package dev.panopticon.core.internal.text;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Parses and prints durations in the notation of Prometheus, such as {@code 1h30m}. */
public final class Durations {
  private static final int MAX_DIGITS = 9;

  /** The limit on years, weeks and days together. It keeps milliseconds within a {@code long}. */
  private static final long MAX_DAYS = 999_999_999;

  private static final long DAY_MILLIS = 86_400_000;
  private static final List<String> UNITS = List.of("y", "w", "d", "h", "m", "s", "ms");
  private static final long[] UNIT_MILLIS = {
    365 * DAY_MILLIS, 7 * DAY_MILLIS, DAY_MILLIS, 3_600_000, 60_000, 1_000, 1
  };

  private Durations() {}

  /**
   * Parses {@code 0}, or whole numbers with the units {@code y} (365 days), {@code w}, {@code d},
   * {@code h}, {@code m}, {@code s} and {@code ms}. Units must be in that order, each at most once.
   * A space may come before a unit.
   *
   * @return empty if the string is anything else, if a number has more than 9 digits, or if years,
   *     weeks and days add up to more than 999,999,999 days
   */
  public static Optional<Duration> parse(String text) {
    if (text.equals("0")) {
      return Optional.of(Duration.ZERO);
    }
    long millis = 0;
    int previousUnit = -1;
    int start = 0;
    do {
      int digitsEnd = skip(text, start, '0', '9');
      int unitStart = text.startsWith(" ", digitsEnd) ? digitsEnd + 1 : digitsEnd;
      int end = skip(text, unitStart, 'a', 'z');
      int unit = UNITS.indexOf(text.substring(unitStart, end));
      if (digitsEnd == start || digitsEnd - start > MAX_DIGITS || unit <= previousUnit) {
        return Optional.empty();
      }
      long number = Long.parseLong(text, start, digitsEnd, 10);
      long daysPerUnit = UNIT_MILLIS[unit] / DAY_MILLIS;
      if (daysPerUnit > 0 && millis / DAY_MILLIS + number * daysPerUnit > MAX_DAYS) {
        return Optional.empty();
      }
      millis += number * UNIT_MILLIS[unit];
      previousUnit = unit;
      start = end;
    } while (start < text.length());
    return Optional.of(Duration.ofMillis(millis));
  }

  /** Returns the index of the first character from {@code start} on that is outside the range. */
  private static int skip(String text, int start, char first, char last) {
    int at = start;
    while (at < text.length() && text.charAt(at) >= first && text.charAt(at) <= last) {
      at++;
    }
    return at;
  }

  /**
   * Prints a duration for a message: {@code 14d}, {@code 1h30m}, {@code 500ms}, {@code 0s}. The
   * largest unit is the day, and fractions of a millisecond are dropped.
   */
  public static String print(Duration duration) {
    if (duration.isNegative()) {
      boolean canNegate = duration.toSeconds() > Long.MIN_VALUE;
      return canNegate ? "-" + print(duration.negated()) : duration.toString();
    }
    StringBuilder text = new StringBuilder();
    append(text, duration.toDays(), "d");
    append(text, duration.toHoursPart(), "h");
    append(text, duration.toMinutesPart(), "m");
    append(text, duration.toSecondsPart(), "s");
    append(text, duration.toMillisPart(), "ms");
    return text.isEmpty() ? "0s" : text.toString();
  }

  private static void append(StringBuilder text, long number, String unit) {
    if (number != 0) {
      text.append(number).append(unit);
    }
  }

  /**
   * Prints a duration as a value in a rule file. This differs from {@link #print} in two cases:
   * zero is {@code 0}, and a negative or too long duration is in ISO 8601, which {@link #parse}
   * rejects.
   */
  public static String printSetting(Duration duration) {
    if (duration.isNegative() || duration.compareTo(Duration.ofDays(MAX_DAYS)) > 0) {
      return duration.toString();
    }
    return duration.toMillis() == 0 ? "0" : print(duration);
  }

  /**
   * Prints a duration in a single unit: {@code 90s}, or {@code 1500ms} for a fraction of a second.
   */
  public static String printSeconds(Duration duration) {
    return duration.toMillisPart() == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
  }
}
