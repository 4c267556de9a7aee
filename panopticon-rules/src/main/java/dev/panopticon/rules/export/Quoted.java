package dev.panopticon.rules.export;

import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes strings for exported files, in a way that is also safe for vmalert. */
final class Quoted {
  /** Before it parses a file, vmalert replaces <code>%{NAME}</code> by an environment variable. */
  private static final String VMALERT_VARIABLE = "%{";

  private static final Pattern NOT_PRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  private Quoted() {}

  /** Returns a YAML string on one line, in single quotes if it needs no escapes. */
  static String yaml(String text) {
    return text.contains(VMALERT_VARIABLE) ? go(text) : YamlValues.quoted(text);
  }

  /** Returns a YAML string that has quotes only if it is not a simple name. */
  static String name(String text) {
    return YamlValues.name(text).equals(text) ? text : yaml(text);
  }

  /** Returns a string in double quotes, which PromQL, Go templates and YAML read alike. */
  static String go(String text) {
    return YamlValues.doubleQuoted(text).replace(VMALERT_VARIABLE, "\\x25{");
  }

  /**
   * Returns a YAML comment with a line for each line of the text. Characters that would end the
   * comment, or that YAML does not allow, are replaced by spaces.
   */
  static String comment(String text) {
    return text.replace(VMALERT_VARIABLE, "% {")
        .lines()
        .map(line -> ("# " + NOT_PRINTABLE.matcher(line).replaceAll(" ")).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  /** Returns a Go template that prints the string. */
  static String template(String text) {
    return text.contains("{{") || text.endsWith("{") ? "{{ " + go(text) + " }}" : text;
  }
}
