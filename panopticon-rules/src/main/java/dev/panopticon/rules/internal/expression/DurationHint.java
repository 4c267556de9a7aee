package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.internal.text.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Helps the author of a rule file to correct a duration that {@link Durations} rejects. */
public final class DurationHint {
  private static final String UNIT =
      "(ms|millis|milliseconds?|s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?|y|years?)";

  private static final Pattern SPELT = Pattern.compile("(\\d{1,9})\\s*" + UNIT);

  private static final Pattern FRACTION = Pattern.compile("(\\d{0,7}[.,]\\d{1,9})\\s*" + UNIT);
  private static final Pattern CLOCK = Pattern.compile("(\\d{1,2}):(\\d{2}):(\\d{2})");

  private DurationHint() {}

  /** Returns the end of an error message if the duration is too long, or else an empty string. */
  public static String tooLong(String text) {
    if (!text.matches("(?:[0-9]++(?:y|w|d|h|ms|m|s))++")) {
      return "";
    }
    if (text.matches(".*[0-9]{10}.*")) {
      return ", which is too long: write at most 9 digits for each unit";
    }
    boolean hasValidUnits = Durations.parse(text.replaceAll("[0-9]+", "1")).isPresent();
    return hasValidUnits && Durations.parse(text).isEmpty()
        ? ", which is too long: the maximum is 999999999d"
        : "";
  }

  /**
   * Suggests the correct notation for a duration written like {@code 5 minutes}, {@code 1.5h},
   * {@code 00:05:00} or {@code PT5M}. A number without a unit is read as seconds. Returns empty if
   * there is no suggestion.
   */
  public static Optional<String> nearest(String text) {
    if (text.matches("[0-9]{1,9}")) {
      return Optional.of(Durations.printSetting(Duration.ofSeconds(Long.parseLong(text))));
    }
    Matcher spelt = SPELT.matcher(text.toLowerCase(Locale.ROOT));
    if (spelt.matches()) {
      return Optional.of(spelt.group(1) + unit(spelt.group(2)));
    }
    Matcher clock = CLOCK.matcher(text);
    if (clock.matches()) {
      return Durations.parse("%sh%sm%ss".formatted(clock.group(1), clock.group(2), clock.group(3)))
          .map(Durations::printSetting);
    }
    Matcher fraction = FRACTION.matcher(text.toLowerCase(Locale.ROOT));
    return fraction.matches() ? fraction(fraction) : iso(text);
  }

  private static String unit(String word) {
    return word.startsWith("milli") || word.equals("ms") ? "ms" : word.substring(0, 1);
  }

  private static Optional<String> fraction(Matcher fraction) {
    BigDecimal number = new BigDecimal(fraction.group(1).replace(',', '.'));
    long unit = Durations.parse("1" + unit(fraction.group(2))).map(Duration::toMillis).orElse(0L);
    BigDecimal millis = number.multiply(BigDecimal.valueOf(unit)).stripTrailingZeros();
    return millis.scale() <= 0
        ? Optional.of(Durations.printSetting(Duration.ofMillis(millis.longValue())))
        : Optional.empty();
  }

  private static Optional<String> iso(String text) {
    try {
      return Optional.of(Duration.parse(text))
          .filter(one -> !one.isNegative())
          .map(Durations::printSetting);
    } catch (DateTimeParseException none) {
      return Optional.empty();
    }
  }
}
