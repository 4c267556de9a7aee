package dev.panopticon.rules.internal.loader.parameter;

import dev.panopticon.core.internal.text.Durations;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads numbers that are written with a unit. */
public final class Quantities {

  private static final String NUMBER = "([0-9]{1,9}(?:\\.[0-9]{1,20})?|\\.[0-9]{1,20})";
  private static final Pattern PERCENTAGE = Pattern.compile(NUMBER + " ?%");
  private static final Pattern TIME = Pattern.compile(NUMBER + " ?(m?)s");

  private Quantities() {}

  /** Returns 0.2 for {@code 20%}, or empty if the text is no percentage. */
  public static Optional<Double> share(String text) {
    Matcher percentage = PERCENTAGE.matcher(text);
    return percentage.matches() ? Optional.of(shifted(percentage.group(1), 2)) : Optional.empty();
  }

  /** Returns 0.5 for {@code 500ms} and {@code 0.5s}, or empty if the text has no unit of time. */
  public static Optional<Double> seconds(String text) {
    Matcher time = TIME.matcher(text);
    return time.matches()
        ? Optional.of(shifted(time.group(1), time.group(2).isEmpty() ? 0 : 3))
        : Durations.parse(text)
            .filter(any -> !text.equals("0"))
            .map(one -> one.toMillis() / 1000.0);
  }

  private static double shifted(String number, int digits) {
    return new BigDecimal(number).movePointLeft(digits).doubleValue();
  }
}
