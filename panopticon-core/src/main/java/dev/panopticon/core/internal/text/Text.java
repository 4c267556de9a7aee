package dev.panopticon.core.internal.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;

/** Builds the recurring parts of messages. No result depends on the locale. */
public final class Text {
  private static final int MAX_IN_SENTENCE = 3;

  private Text() {}

  /** Returns a list like {@code "a, , b"} as {@code "a, b"}. */
  public static String withoutEmptyItems(String list) {
    return list.replaceAll("^(, )+|, (?=, |$)", "");
  }

  /** Joins up to {@code max} items and counts the rest: {@code a, b and 3 more}. */
  public static String list(Collection<?> items, int max) {
    return list(items, max, ", ", " and ");
  }

  /** Returns {@code a, b and c}, or {@code a, b, c and 2 more} for more than four names. */
  public static String and(List<String> names) {
    int last = names.size() - 1;
    return last < 1 || last > MAX_IN_SENTENCE
        ? list(names, MAX_IN_SENTENCE)
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }

  /**
   * Joins up to {@code max} items and counts the rest, with the given punctuation.
   *
   * @param separator what is written between two items, such as {@code "; "}
   * @param beforeRest what is written before the number of omitted items, such as {@code " or "}
   */
  public static String list(Collection<?> items, int max, String separator, String beforeRest) {
    StringJoiner shown = new StringJoiner(separator);
    Iterator<?> remaining = items.iterator();
    for (int i = 0; i < max && remaining.hasNext(); i++) {
      shown.add(String.valueOf(remaining.next()));
    }
    return remaining.hasNext()
        ? shown + beforeRest + (items.size() - max) + " more"
        : shown.toString();
  }

  /** Returns {@code " and 3 more"}, or an empty string if the number is zero or negative. */
  public static String andMore(long omitted) {
    return omitted > 0 ? " and " + omitted + " more" : "";
  }

  /** Returns up to {@code max} lines, followed by a line {@code and 3 more} if any are omitted. */
  public static List<String> limit(List<String> lines, int max) {
    if (lines.size() <= max) {
      return lines;
    }
    List<String> shown = new ArrayList<>(lines.subList(0, max));
    shown.add("and " + (lines.size() - max) + " more");
    return List.copyOf(shown);
  }

  /** Returns a number and a noun whose plural ends in "s": {@code 1 alert}, {@code 2 alerts}. */
  public static String count(long number, String noun) {
    return count(number, noun, noun + "s");
  }

  /** Returns a number and the matching words: {@code 1 voter has}, {@code 2 voters have}. */
  public static String count(long number, String singular, String plural) {
    return number + " " + plural(number, singular, plural);
  }

  /** Returns {@code singular} if the number is 1, and {@code plural} otherwise. */
  public static String plural(long number, String singular, String plural) {
    return number == 1 ? singular : plural;
  }

  /**
   * Returns the first {@code maxLength} characters followed by {@code ...}, or the whole string if
   * it is no longer than that. A surrogate pair is dropped rather than split.
   */
  public static String abbreviate(String text, int maxLength) {
    if (text.length() <= maxLength) {
      return text;
    }
    boolean splitsPair =
        maxLength > 0
            && Character.isSurrogatePair(text.charAt(maxLength - 1), text.charAt(maxLength));
    return text.substring(0, splitsPair ? maxLength - 1 : maxLength) + "...";
  }

  /**
   * Makes a string safe to print by writing every character that is not {@linkplain #isVisible
   * visible} as <code>&#92;uXXXX</code>.
   */
  public static String visible(String text) {
    StringBuilder visible = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      int codePoint = text.codePointAt(at);
      at += Character.charCount(codePoint);
      if (isVisible(codePoint)) {
        visible.appendCodePoint(codePoint);
      } else {
        for (char unit : Character.toChars(codePoint)) {
          visible.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      }
    }
    return visible.toString();
  }

  /**
   * Returns whether a character is safe to print. Control characters (including tab and line feed),
   * format characters, line and paragraph separators and unpaired surrogates are not.
   */
  public static boolean isVisible(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> true;
    };
  }

  /**
   * Returns the number of edits that turn one string into the other. An edit inserts, removes or
   * replaces a character, or swaps two adjacent characters.
   */
  public static int editDistance(String one, String other) {
    return editDistance(one, other, Integer.MAX_VALUE);
  }

  /**
   * Returns the {@linkplain #editDistance(String, String) edit distance}, or {@link
   * Integer#MAX_VALUE} as soon as it is certain to exceed {@code max}.
   */
  public static int editDistance(String one, String other, int max) {
    if (Math.abs(one.length() - other.length()) > max) {
      return Integer.MAX_VALUE;
    }
    // distances[i][j] compares the first i characters of one with the first j of the other.
    int[][] distances = new int[one.length() + 1][];
    for (int i = 0; i <= one.length(); i++) {
      distances[i] = new int[other.length() + 1];
      int rowMinimum = Integer.MAX_VALUE;
      for (int j = 0; j <= other.length(); j++) {
        distances[i][j] = i == 0 || j == 0 ? i + j : cheapestEdit(distances, one, other, i, j);
        rowMinimum = Math.min(rowMinimum, distances[i][j]);
      }
      if (rowMinimum > max) {
        return Integer.MAX_VALUE;
      }
    }
    int distance = distances[one.length()][other.length()];
    return distance <= max ? distance : Integer.MAX_VALUE;
  }

  private static int cheapestEdit(int[][] distances, String one, String other, int i, int j) {
    int replace = distances[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
    int insertOrRemove = 1 + Math.min(distances[i - 1][j], distances[i][j - 1]);
    int best = Math.min(replace, insertOrRemove);
    boolean isSwapped =
        i > 1
            && j > 1
            && one.charAt(i - 1) == other.charAt(j - 2)
            && one.charAt(i - 2) == other.charAt(j - 1);
    return isSwapped ? Math.min(best, distances[i - 2][j - 2] + 1) : best;
  }
}
