package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.PodNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A matcher that selects one value of a label, so that no series matches it for two values: {@code
 * job="cart"}, {@code job=~"cart"}, the pods of one workload, or a host name with an optional
 * domain, such as {@code host=~"(cart)([.].+)?"}.
 *
 * @param index its position among all matchers of the query, which rewriting does not change
 * @param value the value, which is not empty. It has no dot if there is a domain
 * @param suffix the pattern for the optional domain or for the generated part of a name, or the
 *     empty string
 */
record ValueMatcher(int index, Matcher written, String label, String value, String suffix) {
  private static final String SPECIAL = "\\.+*?()|[]{}^$";

  /** Functions of histograms combine the series that differ in these labels. */
  private static final Set<String> BUCKET_LABELS = Set.of("le", "vmrange");

  /** Escapes that stand for bytes or control characters. */
  private static final Pattern RARE_ESCAPE = Pattern.compile("\\\\[^\\\\\"']");

  /** An optional group that starts with a dot. It has no alternatives, flags or escapes. */
  private static final Pattern DOMAIN = Pattern.compile("\\(\\[\\.\\](?![?*{])([^|\\\\]*)\\)\\?");

  /** A class such as {@code [^.]}, or a group without another group in it. */
  private static final Pattern INNERMOST =
      Pattern.compile("\\[\\^?[\\w.-]+]|\\((?!\\?)[^()\\[]*\\)");

  private static final WeakCache<String, Boolean> DOMAINS = new WeakCache<>();

  /** Returns the matchers that select one value, in the order of the text. */
  static List<ValueMatcher> in(List<Selector> selectors) {
    List<ValueMatcher> found = new ArrayList<>();
    int index = 0;
    for (Selector selector : selectors) {
      for (Matcher matcher : selector.matchers()) {
        of(index++, matcher, selector).filter(ValueMatcher::isSafe).ifPresent(found::add);
      }
    }
    return found;
  }

  private static Optional<ValueMatcher> of(int index, Matcher matcher, Selector selector) {
    if (matcher.isNegated() || hasRareEscape(matcher)) {
      return Optional.empty();
    }
    String label = matcher.label();
    String text = matcher.value();
    if (matcher.isEquality()) {
      return Optional.of(new ValueMatcher(index, matcher, label, text, ""));
    }
    int close = text.indexOf(')');
    boolean isGroup = close > 0 && text.lastIndexOf('(', close) == 0;
    String suffix = isGroup ? text.substring(close + 1) : "";
    return onlyValue(
            isGroup ? text.substring(1, close) : text,
            text.contains("|") && needsName(selector, matcher))
        .filter(value -> isUnambiguous(value, suffix))
        .map(value -> new ValueMatcher(index, matcher, label, value, suffix));
  }

  /**
   * Returns whether another matcher excludes all that an empty alternative matches, with or without
   * a domain. An empty list parameter leaves such an alternative: {@code (cart|)}.
   */
  private static boolean needsName(Selector selector, Matcher matcher) {
    return selector.matchers(matcher.label()).stream()
        .anyMatch(other ->
            other.operator() == Matcher.Operator.MATCHES && other.value().equals("[^.].*"));
  }

  private static boolean isUnambiguous(String value, String suffix) {
    return suffix.isEmpty()
        || PodNames.nameFinder(value, suffix).isPresent()
        || (DOMAINS.get(suffix, ValueMatcher::isDomain) && !value.contains("."));
  }

  private static boolean hasRareEscape(Matcher matcher) {
    String quoted = matcher.writtenLabel() + matcher.writtenValue();
    return quoted.contains("\\")
        && !matcher.writtenValue().startsWith("`")
        && RARE_ESCAPE.matcher(quoted.replace("\\\\", "")).find();
  }

  /** Returns the only string that a regular expression matches, if that is obvious. */
  private static Optional<String> onlyValue(String pattern, boolean ignoresEmpty) {
    List<String> alternatives = new ArrayList<>();
    StringBuilder value = new StringBuilder();
    int at = 0;
    while (at < pattern.length()) {
      char c = pattern.charAt(at++);
      if (c == '|') {
        alternatives.add(value.toString());
        value.setLength(0);
      } else if (c == '\\' && at < pattern.length() && isSpecial(pattern.charAt(at))) {
        value.append(pattern.charAt(at++));
      } else if (c == '[' && pattern.startsWith(".]", at)) {
        value.append('.');
        at += 2;
      } else if (isSpecial(c)) {
        return Optional.empty();
      } else {
        value.append(c);
      }
    }
    alternatives.add(value.toString());
    List<String> distinct =
        alternatives.stream().filter(one -> !(ignoresEmpty && one.isEmpty())).distinct().toList();
    return distinct.size() == 1 ? Optional.of(distinct.get(0)) : Optional.empty();
  }

  private static boolean isSpecial(char c) {
    return SPECIAL.indexOf(c) >= 0;
  }

  /** Returns whether a pattern only matches the empty string and strings that start with a dot. */
  private static boolean isDomain(String pattern) {
    java.util.regex.Matcher domain = DOMAIN.matcher(pattern);
    if (!domain.matches()) {
      return false;
    }
    // The outer parentheses belong together if those between them are balanced.
    String inner = domain.group(1);
    for (String before = ""; !inner.equals(before); ) {
      before = inner;
      inner = INNERMOST.matcher(inner).replaceAll("x");
    }
    return inner.matches("[\\w.+*?:-]*");
  }

  /** An empty value also matches series without the label. */
  private boolean isSafe() {
    for (int at = 0; at < value.length(); at += Character.charCount(value.codePointAt(at))) {
      int c = value.codePointAt(at);
      if (Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE || c == 0xFFFD) {
        return false;
      }
    }
    return !value.isEmpty() && !label.startsWith("__") && !BUCKET_LABELS.contains(label);
  }

  /** Returns a matcher that selects the series of all these values. */
  String widened(Collection<String> values) {
    String any = values.stream().map(ValueMatcher::literal).collect(Collectors.joining("|"));
    return written.writtenLabel()
        + "=~"
        + Names.quoted(suffix.isEmpty() ? any : "(" + any + ")" + suffix);
  }

  private static String literal(String value) {
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      // VictoriaMetrics 1.79 takes a final "\$" for an anchor.
      if (isSpecial(c)) {
        escaped.append(c == '$' ? "[$]" : "\\" + c);
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  /** Returns a text that is the same for all the matchers that can be widened together. */
  String withoutValue() {
    return Names.quoted(label) + Names.quoted(suffix) + Names.quoted(valuePattern());
  }

  /** Returns a pattern whose first group finds the value in the label of a selected series. */
  String valuePattern() {
    return suffix.isEmpty() ? "(.+)" : PodNames.nameFinder(value, suffix).orElse("(?s)([^.]+).*");
  }
}
