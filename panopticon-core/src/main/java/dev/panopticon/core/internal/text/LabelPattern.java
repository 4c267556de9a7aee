package dev.panopticon.core.internal.text;

import dev.panopticon.core.internal.lazy.RecentCache;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression for label values. It is anchored and matches the same values as in
 * Prometheus.
 *
 * <p>Java's matcher backtracks and can take very long, so matching stops after a limited number of
 * steps.
 */
public final class LabelPattern {
  /** Appended to each value, so that every failed attempt reads a character and is counted. */
  static final char END = '\uffff';

  private static final int MAX_READS = 100_000;

  /** A reference to a group, as in {@code $1}, {@code $name} and <code>${1}</code>, or a dollar. */
  private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\$|(\\w+)|\\{(\\w+)})");

  private static final Pattern GROUP_NUMBER = Pattern.compile("0|[1-9]\\d{0,7}");

  // The queries of a site repeat a few patterns, such as that of the ignored routes.
  private static final RecentCache<LabelPattern> PLAIN = new RecentCache<>(20_000);
  private static final RecentCache<LabelPattern> DOT_ALL = new RecentCache<>(20_000);
  private static final RecentCache<LabelPattern> WITH_GROUPS = new RecentCache<>(20_000);

  private final String text;
  private final Pattern pattern;
  private final Map<String, Integer> namedGroups;

  private LabelPattern(String text, Pattern pattern, Map<String, Integer> namedGroups) {
    this.text = text;
    this.pattern = pattern;
    this.namedGroups = namedGroups;
  }

  /** A regular expression needed too many steps or too deep a stack. */
  public static final class CostlyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CostlyException(String message) {
      super(message);
    }
  }

  /**
   * Reads a regular expression. As in Prometheus 2, a dot does not match a line feed.
   *
   * @throws IllegalArgumentException if Prometheus would reject it, or Java cannot match it the
   *     same way
   */
  public static LabelPattern parse(String text) {
    return PLAIN.get(text, any -> compile(text, new Re2Translator(text, /* isCapturing= */ false)));
  }

  /** Like {@link #parse}, but a dot matches a line feed too, as in Prometheus 3. */
  public static LabelPattern parseDotAll(String text) {
    return DOT_ALL.get(
        text, any -> compile(text, new Re2Translator("(?s)" + text, /* isCapturing= */ false)));
  }

  /** Like {@link #parseDotAll}, but keeps the groups that {@link #replace} refers to. */
  public static LabelPattern parseWithGroups(String text) {
    return WITH_GROUPS.get(
        text, any -> compile(text, new Re2Translator("(?s)" + text, /* isCapturing= */ true)));
  }

  private static LabelPattern compile(String text, Re2Translator translator) {
    try {
      Pattern pattern = Pattern.compile("(?:" + translator.translate() + ")\\uffff");
      LabelPattern parsed = new LabelPattern(text, pattern, translator.namedGroups());
      var _ = parsed.matches("");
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
  public boolean matches(String value) {
    return match(value) != null;
  }

  /**
   * Returns the replacement with each reference to a group expanded, as {@code label_replace} does.
   * Returns empty if the value does not match.
   *
   * @throws CostlyException if matching takes too long
   */
  public Optional<String> replace(String value, String replacement) {
    Matcher match = match(value);
    return match == null
        ? Optional.empty()
        : Optional.of(
            REFERENCE
                .matcher(replacement)
                .replaceAll(found -> Matcher.quoteReplacement(expand(found, match, value))));
  }

  private String expand(MatchResult reference, Matcher match, String value) {
    String name = reference.group(1) != null ? reference.group(1) : reference.group(2);
    if (name == null) {
      return "$";
    }
    int group =
        GROUP_NUMBER.matcher(name).matches()
            ? Integer.parseInt(name)
            : namedGroups.getOrDefault(name, Integer.MAX_VALUE);
    if (group == 0) {
      return value;
    }
    return group > match.groupCount() ? "" : Objects.requireNonNullElse(match.group(group), "");
  }

  private @Nullable Matcher match(String value) {
    try {
      if (value.indexOf(END) < 0) {
        Matcher match = pattern.matcher(new CountedText(value + END));
        return match.matches() ? match : null;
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
