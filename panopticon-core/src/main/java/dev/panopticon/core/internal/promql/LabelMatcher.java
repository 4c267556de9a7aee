package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.PodNames;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A condition on a label that is added to selectors.
 *
 * @param label the label
 * @param values the allowed values, at least one; the empty string matches series without the
 *     label, and the name of a pod may end in the {@linkplain PodNames#WILDCARD wildcard}
 */
public record LabelMatcher(String label, List<String> values) {
  private static final String SPECIAL = "\\.+*?()|[]{}^$";

  /** Copies the values, and rejects an empty list. */
  public LabelMatcher {
    values = List.copyOf(values);
    if (values.isEmpty()) {
      throw new IllegalArgumentException("a matcher must allow at least 1 value, allowed 0");
    }
  }

  /** Returns whether a series may have this value of the label. */
  public boolean allows(String value) {
    return hasWildcard() ? value.matches(pattern()) : values.contains(value);
  }

  /** Returns it as PromQL: {@code cluster="east"} or {@code cluster=~"east|west"}. */
  @Override
  public String toString() {
    return print("=", "=~");
  }

  /** Returns the PromQL for all other values, such as {@code cluster!="east"}. */
  public String negated() {
    return print("!=", "!~");
  }

  private String print(String forOne, String forSeveral) {
    String name = Names.label(label);
    return values.size() == 1 && !hasWildcard()
        ? name + forOne + Names.quoted(values.get(0))
        : name + forSeveral + Names.quoted(pattern());
  }

  private boolean hasWildcard() {
    return values.stream().anyMatch(this::hasWildcard);
  }

  private boolean hasWildcard(String value) {
    return PodNames.LABELS.contains(label) && value.endsWith(PodNames.WILDCARD);
  }

  /** Returns a regular expression for its values. */
  public String pattern() {
    return values.stream()
        .map(value ->
            hasWildcard(value)
                ? PodNames.pattern(
                    value.substring(0, value.lastIndexOf('-')), LabelMatcher::literal)
                : literal(value))
        .collect(Collectors.joining("|"));
  }

  /** Returns a regular expression that matches only this string. */
  private static String literal(String value) {
    StringBuilder escaped = new StringBuilder();
    value
        .chars()
        .forEach(c -> {
          if (SPECIAL.indexOf(c) >= 0) {
            escaped.append('\\');
          }
          escaped.append((char) c);
        });
    return escaped.toString();
  }
}
