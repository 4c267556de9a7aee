package dev.panopticon.core.internal.text;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the times and durations among the numbers of a check that has no unit. */
public final class Times {
  /** The seconds from 1970 to the years 2001 and 2128. */
  private static final double FIRST_TIME = 1e9;

  private static final double LAST_TIME = 5e9;

  private static final double DAY_SECONDS = 86_400;
  private static final Pattern NOW = Pattern.compile("(?<![\\w.\"'])now\\b");
  private static final Pattern DURATION =
      Pattern.compile("(?<![\\w.\"'])([0-9]+(ms|[smhdwy]))+\\b");

  /** A condition such as {@code value * 1h < 26h} may convert the value from another unit. */
  private static final Pattern SCALING = Pattern.compile("[*/]");

  private Times() {}

  /** Returns a number as a time in UTC, if it may be one and an expression compares with now. */
  public static Optional<String> asTime(double number, String expression) {
    return number >= FIRST_TIME && number < LAST_TIME && NOW.matcher(expression).find()
        ? Optional.of(Instant.ofEpochSecond((long) number).toString())
        : Optional.empty();
  }

  /**
   * Returns whether a value is a duration in seconds. Its condition may compare it with one. The
   * name of its metric only counts from a day on, where a number of seconds is hard to read.
   */
  public static boolean isDuration(double number, String condition, String metric) {
    return !NOW.matcher(condition).find()
        && ((DURATION.matcher(condition).find() && !SCALING.matcher(condition).find())
            || (metric.endsWith("_seconds") && Math.abs(number) >= DAY_SECONDS));
  }
}
