package dev.panopticon.rules.internal.yaml;

import dev.panopticon.core.internal.text.Text;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes values for generated YAML files. Every result fits on one line. */
public final class YamlValues {
  private static final Pattern PLAIN_IN_BLOCK =
      Pattern.compile("[A-Za-z0-9_(](?:(?!: | #)[\\x20-\\x7e])*(?<![: ])");
  private static final Pattern PLAIN_ANYWHERE =
      Pattern.compile("(?!(?i:true|false|yes|no|on|off|null|y|n)$)[A-Za-z][A-Za-z0-9_./-]*");
  private static final int REPLACEMENT_CHARACTER = 0xFFFD;

  private YamlValues() {}

  /**
   * Writes a string for any position, including inside brackets and braces. Only a simple name that
   * YAML does not read as a boolean or null is left unquoted.
   */
  public static String name(String text) {
    return PLAIN_ANYWHERE.matcher(text).matches() ? text : doubleQuoted(text);
  }

  /**
   * Writes a string that takes up the rest of a line in a rule file, such as a title or a query.
   * Numbers and words like {@code no} are left unquoted, because {@link YamlReader} reads every
   * scalar as a string.
   */
  public static String restOfLine(String text) {
    return PLAIN_IN_BLOCK.matcher(text).matches() ? text : doubleQuoted(text);
  }

  /** Writes a string in single quotes, or in double quotes if it needs escape sequences. */
  public static String quoted(String text) {
    return text.codePoints().anyMatch(YamlValues::needsEscape)
        ? doubleQuoted(text)
        : "'" + text.replace("'", "''") + "'";
  }

  /**
   * Writes a string in double quotes, using only escape sequences that mean the same in PromQL and
   * Go templates. An unpaired surrogate becomes U+FFFD.
   */
  public static String doubleQuoted(String text) {
    return text.codePoints()
        .mapToObj(YamlValues::escaped)
        .collect(Collectors.joining("", "\"", "\""));
  }

  /** Writes a single {@link #name}, or a list in brackets if there is not exactly one. */
  public static String names(Collection<String> names) {
    return names.size() == 1
        ? name(names.iterator().next())
        : names.stream().map(YamlValues::name).collect(Collectors.joining(", ", "[", "]"));
  }

  /** Writes a map in braces. Its keys and values must already be valid YAML. */
  public static String map(Map<String, String> values) {
    return values.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + entry.getValue())
        .collect(Collectors.joining(", ", "{ ", " }"));
  }

  private static String escaped(int codePoint) {
    return switch (codePoint) {
      case '"' -> "\\\"";
      case '\\' -> "\\\\";
      case '\n' -> "\\n";
      default -> needsEscape(codePoint) ? unicodeEscape(codePoint) : Character.toString(codePoint);
    };
  }

  private static String unicodeEscape(int codePoint) {
    boolean isSurrogate = Character.getType(codePoint) == Character.SURROGATE;
    return "\\U" + HexFormat.of().toHexDigits(isSurrogate ? REPLACEMENT_CHARACTER : codePoint);
  }

  private static boolean needsEscape(int codePoint) {
    return !Text.isVisible(codePoint) || !Character.isDefined(codePoint);
  }
}
