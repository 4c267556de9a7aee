package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.lazy.WeakCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the usual ways to write a set of HTTP status codes into a regular expression. */
final class StatusCodes {

  private static final int FIRST = 100;
  private static final int LAST = 599;
  private static final int MAX_LENGTH = 1_000;
  private static final String CODE = "([1-6][0-9][0-9])";

  private static final Pattern RANGE = Pattern.compile(CODE + " *(?:-|–|\\.\\.\\.?|to) *" + CODE);
  private static final Pattern COMPARISON = Pattern.compile("([<>]=?) *" + CODE);
  private static final Pattern WILDCARD = Pattern.compile("([1-5][0-9]?)(?:[xX*]{1,2}|\\?\\?|%)");
  private static final Pattern LITERAL = Pattern.compile("0|[1-5][0-9.][0-9.]");

  private static final WeakCache<String, Optional<String>> TRANSLATED = new WeakCache<>();

  private StatusCodes() {}

  /**
   * Returns the pattern for {@code 5xx}, {@code 50x}, {@code 500-504}, {@code >=500}, {@code 500+}
   * or a list of these. Any other text is a regular expression already, and stays as it is.
   */
  static String pattern(String text) {
    return TRANSLATED.get(text, StatusCodes::translate).orElse(text);
  }

  private static Optional<String> translate(String text) {
    // Exporters write either 5xx or 503. Taken literally, the first would miss the second.
    String bare = text.replaceFirst("^[(\\[]([^()\\[\\]]*)[)\\]]$", "$1");
    if (text.length() > MAX_LENGTH || bare.matches("(?s).*[()\\[{\\\\].*")) {
      return Optional.empty();
    }
    List<String> parts = new ArrayList<>();
    for (String alternative : bare.split("\\|", -1)) {
      String compact =
          RANGE.matcher(COMPARISON.matcher(alternative).replaceAll("$1$2")).replaceAll("$1-$2");
      List<Optional<String>> items =
          Stream.of(compact.strip().split(",? +or +|[,; ]+", -1)).map(StatusCodes::item).toList();
      // Two comparisons would mean the codes between them, and not those of either.
      boolean isList =
          items.stream().allMatch(Optional::isPresent)
              && COMPARISON.matcher(compact).results().count() < 2;
      parts.add(
          isList
              ? items.stream().flatMap(Optional::stream).collect(Collectors.joining("|"))
              : alternative);
    }
    String pattern = String.join("|", parts);
    return pattern.equals(bare) ? Optional.empty() : Optional.of(pattern);
  }

  private static Optional<String> item(String text) {
    Matcher range = RANGE.matcher(text);
    if (range.matches()) {
      return between(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)));
    }
    Matcher comparison = COMPARISON.matcher(text.replaceFirst("^" + CODE + "\\+$", ">=$1"));
    if (comparison.matches()) {
      int code = Integer.parseInt(comparison.group(2));
      int gap = comparison.group(1).endsWith("=") ? 0 : 1;
      return comparison.group(1).startsWith(">")
          ? between(code + gap, LAST)
          : between(FIRST, code - gap);
    }
    Matcher wildcard = WILDCARD.matcher(text);
    return wildcard.matches() && text.length() <= 3
        ? Optional.of((wildcard.group(1) + "..").substring(0, 3))
        : Optional.of(text).filter(LITERAL.asMatchPredicate());
  }

  private static Optional<String> between(int first, int upTo) {
    int last = Math.min(upTo, LAST);
    List<String> parts = new ArrayList<>();
    int code = first;
    while (code <= last) {
      if (code % 100 == 0 && code + 99 <= last) {
        parts.add(code / 100 + "..");
        code += 100;
      } else {
        int end = Math.min(last, code / 10 * 10 + 9);
        parts.add(code / 10 + "[" + code % 10 + "-" + end % 10 + "]");
        code = end + 1;
      }
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("|", parts));
  }
}
