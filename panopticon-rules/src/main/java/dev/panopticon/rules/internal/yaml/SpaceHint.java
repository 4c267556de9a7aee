package dev.panopticon.rules.internal.yaml;

import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Source;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Spaces other than U+0020 beside the signs of YAML, such as U+00A0, which YAML reads as letters.
 * Text copied from a browser or a chat has them. Those at the start of a line are found by {@link
 * IndentationHint.UnusualSpace}.
 */
final class SpaceHint {
  private static final String ODD = "[\\p{Zs}&&[^ ]]";

  /** Where YAML wants a space: after a key and a dash, in braces and before a comment. */
  private static final Pattern EXPECTED =
      Pattern.compile("(?:[:{\\[,]|^ *-) *(%1$s)|(%1$s)(?= *#)".formatted(ODD));

  private static final Pattern KEY = Pattern.compile("\\p{Zs}*[\\w-]+:" + ODD);
  private static final Pattern COMMENT = Pattern.compile(ODD + " *#\\p{Zs}");

  private SpaceHint() {}

  /** Returns the first such space on a line, to explain why YAML cannot read it. */
  static Optional<YamlHint> on(Place anywhere) {
    Source source = anywhere.source();
    String line = source.line(anywhere.line());
    Matcher odd = EXPECTED.matcher(line);
    if (!odd.find()) {
      return Optional.empty();
    }
    int group = odd.start(1) >= 0 ? 1 : 2;
    Place place =
        new Place(source, anywhere.line(), line.codePointCount(0, odd.start(group)) + 1, 1);
    return Optional.of(
        new YamlHint(
            place,
            "U+%04X looks like a space but is another character; write a space"
                .formatted((int) line.charAt(odd.start(group))),
            Replacement.of(place, odd.group(group), " ")));
  }

  /** Returns whether an unusual space after the colon has made the value part of the key. */
  static boolean joinsKey(String plain) {
    return plain.indexOf(':') >= 0 && KEY.matcher(plain).lookingAt();
  }

  /** Returns whether an unusual space has made quotes, brackets or a comment part of the value. */
  static boolean joinsSigns(String plain) {
    String text = trimmed(plain);
    boolean isQuoted = !plain.startsWith(text) && text.matches("(?s)[\"'\\[{].*");
    return isQuoted || (text.indexOf('#') >= 0 && COMMENT.matcher(text).find());
  }

  /** Returns such a value without its quotes and its trailing comment. */
  static String withoutSigns(String text) {
    Matcher comment = COMMENT.matcher(text);
    String said = comment.find() ? text.substring(0, comment.start()) : text;
    return said.replaceAll("^([\"'])(.*)\\1$", "$2");
  }

  /** Removes leading and trailing spaces of all kinds. */
  static String trimmed(String plain) {
    int start = 0;
    int end = plain.length();
    while (start < end && isSpace(plain.charAt(start))) {
      start++;
    }
    while (start < end && isSpace(plain.charAt(end - 1))) {
      end--;
    }
    return plain.substring(start, end);
  }

  private static boolean isSpace(char c) {
    return Character.getType(c) == Character.SPACE_SEPARATOR;
  }
}
