package dev.panopticon.core.sample;

import dev.panopticon.core.internal.text.Text;
import java.util.regex.Pattern;

/**
 * A regular expression for label values. It is anchored and matches the same values as in
 * Prometheus.
 *
 * <p>Java's matcher backtracks and can take very long, so matching stops after a limited number of
 * steps.
 */
final class LabelPattern {
  /** Appended to each value, so that every failed attempt reads a character and is counted. */
  static final char END = '\uffff';

  private static final int MAX_READS = 100_000;

  private final String text;
  private final Pattern pattern;

  private LabelPattern(String text, Pattern pattern) {
    this.text = text;
    this.pattern = pattern;
  }

  /** A regular expression needed too many steps or too deep a stack. */
  static final class CostlyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CostlyException(String message) {
      super(message);
    }
  }

  /**
   * Reads a regular expression.
   *
   * @throws IllegalArgumentException if Prometheus would reject it, or Java cannot match it the
   *     same way
   */
  static LabelPattern parse(String text) {
    try {
      Pattern pattern = Pattern.compile("(?:" + new Re2Translator(text).translate() + ")\\uffff");
      LabelPattern parsed = new LabelPattern(text, pattern);
      boolean unused = parsed.matches("");
      return parsed;
    } catch (StackOverflowError | CostlyException tooLarge) {
      throw new IllegalArgumentException("is too large", tooLarge);
    }
  }

  /**
   * Returns whether it matches a whole text.
   *
   * @throws CostlyException if that takes too long
   */
  boolean matches(String value) {
    try {
      if (value.indexOf(END) < 0) {
        return pattern.matcher(new CountedText(value + END)).matches();
      }
    } catch (StackOverflowError deep) {
      throw costly(value);
    }
    throw costly(value);
  }

  private CostlyException costly(String value) {

    return new CostlyException(
        "the regular expression '%s' takes too long to match '%s': write it without repetitions that"
                .formatted(text, Text.visible(Text.abbreviate(value, 40)))
            + " overlap");
  }

  /** A text that stops a match after a limited number of reads. */
  private final class CountedText implements CharSequence {
    private final String value;
    private int left;

    CountedText(String value) {
      this.value = value;
      this.left = MAX_READS + 20 * value.length();
    }

    @Override
    public char charAt(int index) {
      if (left-- <= 0) {
        throw costly(value.substring(0, value.length() - 1));
      }
      return value.charAt(index);
    }

    @Override
    public int length() {
      return value.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return value.substring(start, end);
    }

    @Override
    public String toString() {
      return value;
    }
  }
}
