package dev.panopticon.core.sample;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Numbers;
import java.math.BigDecimal;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Parses and formats samples as text: {@code up{job="node"} 1}, one per line.
 *
 * <p>This is the text exposition format of Prometheus, with the quoted UTF-8 names of Prometheus 3.
 * A text whose last line is {@code # EOF} is OpenMetrics 1.0: its timestamps are in seconds, not in
 * milliseconds. Lines may end in CRLF.
 */
public final class SampleText {
  private SampleText() {}

  /**
   * Parses the text and returns its samples in the order in which they appear.
   *
   * <p>If a series appears with several timestamps, only the latest sample is kept.
   *
   * @throws SampleTextException if a line is not in this format, or repeats a series without a
   *     different timestamp
   */
  public static List<Sample> parse(String text) {
    SeriesTable series = new SeriesTable();
    series.read(text);
    return series.samples();
  }

  /** Returns the samples as text, one per line. */
  public static String print(Iterable<Sample> samples) {
    StringBuilder text = new StringBuilder();
    samples.forEach(sample -> text.append(sample).append('\n'));
    return text.toString();
  }

  /** Formats a sample value, for example as {@code 3}, {@code 0.5}, {@code +Inf}, NaN. */
  public static String number(double value) {
    if (Double.isNaN(value)) {
      return "NaN";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    double size = Math.abs(value);
    return size >= 1e-6 && size < 1e21
        ? new BigDecimal(Double.toString(value)).stripTrailingZeros().toPlainString()
        : Double.toString(value).replace(".0E", "e").replace('E', 'e');
  }

  /**
   * Parses a sample value as Prometheus does, for example {@code 3}, {@code .5}, {@code 1e3},
   * {@code +Inf} or {@code nan}. Returns empty if the string is not a number or is too large for a
   * double.
   */
  public static OptionalDouble number(String word) {
    Double number = Numbers.parse(word);
    return number == null ? OptionalDouble.empty() : OptionalDouble.of(number);
  }

  static String series(Labels labels) {
    StringBuilder text = new StringBuilder();
    String metric = labels.metric();
    boolean plain = Names.isMetric(metric);
    StringBuilder inner = new StringBuilder();
    if (!plain && !metric.isEmpty()) {
      inner.append(Names.quoted(metric));
    }
    labels.forEach((name, value) -> {
      if (!name.equals(Labels.NAME)) {
        inner.append(inner.isEmpty() ? "" : ",");
        inner.append(Names.label(name)).append('=').append(Names.quoted(value));
      }
    });
    text.append(plain ? metric : "");
    return (inner.isEmpty() && plain ? text : text.append('{').append(inner).append('}'))
        .toString();
  }
}
