package dev.panopticon.core.internal.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Checks whether metric and label names need quotes, and writes them for PromQL. */
public final class Names {
  /** These characters show that a matcher, a list or a query was written in place of a name. */
  private static final String PUNCTUATION = "\"'`\\,=(){}";

  private Names() {}

  /**
   * Returns whether a setting may name this label. Prometheus 3 allows any name, but one with
   * quotes, brackets, commas or invisible characters is far more likely a mistake.
   */
  public static boolean isPlausibleLabel(String name) {
    return !name.isBlank()
        && name.codePoints().allMatch(c -> Text.isVisible(c) && PUNCTUATION.indexOf(c) < 0);
  }

  /** Returns a label name as PromQL writes it: {@code job} or {@code "k8s.pod.name"}. */
  public static String label(String name) {
    return isLabel(name) ? name : quoted(name);
  }

  /** Returns label names as PromQL writes them in {@code by (...)}, without the parentheses. */
  public static String labels(Collection<String> names) {
    return names.stream().map(Names::label).collect(Collectors.joining(", "));
  }

  /** Returns the selector of a metric: {@code up} or <code>{"queue.size"}</code>. */
  public static String selector(String metric) {
    return isMetric(metric) ? metric : "{" + quoted(metric) + "}";
  }

  /** Returns a PromQL string with this value. */
  public static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  /**
   * Returns the index after the parts with dots that follow a name, such as {@code .size} after
   * {@code queue}, or {@code begin} itself if there are none.
   */
  public static int endOfDottedParts(String text, int begin) {
    int at = begin;
    while (at + 1 < text.length() && text.charAt(at) == '.' && isPart(text.charAt(at + 1))) {
      do {
        at++;
      } while (at < text.length() && isPart(text.charAt(at)));
    }
    return at;
  }

  /** Returns whether a string is a metric name that needs no quotes. */
  public static boolean isMetric(String name) {
    return !name.isEmpty() && end(name, 0, true) == name.length();
  }

  /** Returns whether a string is a label name that needs no quotes. */
  public static boolean isLabel(String name) {
    return !name.isEmpty() && end(name, 0, false) == name.length();
  }

  /**
   * Returns the index after the name that starts at {@code begin}, or {@code begin} itself if no
   * name starts there.
   *
   * @param colons whether the name may contain colons, as metric names may
   */
  public static int end(String text, int begin, boolean colons) {
    if (begin < text.length() && isDigit(text.charAt(begin))) {
      return begin;
    }
    int at = begin;
    while (at < text.length() && (isPart(text.charAt(at)) || (colons && text.charAt(at) == ':'))) {
      at++;
    }
    return at;
  }

  /** Returns whether a character is an ASCII letter, a digit or an underscore. */
  public static boolean isPart(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || isDigit(c);
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}
