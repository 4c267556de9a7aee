package dev.panopticon.core.sample;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlParser;
import dev.panopticon.core.internal.text.LabelPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A plain PromQL selector, which consists of a metric name, label matchers, or both: {@code
 * up{job="a",node=~"n1|n2"}}.
 *
 * <p>As in Prometheus 3, metric and label names that contain special characters, such as dots, are
 * written in quotes inside the braces: <code>
 * {"my.metric", "my.label"="x"}</code>.
 *
 * <p>A missing label is treated as the empty string. A regular expression must match the whole
 * value, and as in Prometheus 2, {@code .} does not match a line feed. Immutable.
 */
public final class Selector {
  /**
   * A condition on one label.
   *
   * @param pattern the regular expression; null if the value has to equal the operand
   */
  record Condition(String label, boolean negated, String operand, @Nullable LabelPattern pattern) {
    boolean matches(String value) {
      return (pattern == null ? operand.equals(value) : pattern.matches(value)) != negated;
    }

    boolean isEquality() {
      return pattern == null && !negated;
    }
  }

  private final List<Condition> matchers;
  private final Optional<String> metric;

  private Selector(Optional<String> metric, List<Condition> matchers) {
    this.metric = metric;
    this.matchers = List.copyOf(matchers);
  }

  /**
   * Parses a plain selector.
   *
   * @throws IllegalArgumentException if the text is not a plain selector; the message describes the
   *     problem and gives its position
   */
  public static Selector parse(String text) {
    try {
      return of(PromqlParser.parseSelector(text));
    } catch (PromqlException invalid) {
      throw new IllegalArgumentException(
          "%s, at character %d of '%s'".formatted(invalid.getMessage(), invalid.offset() + 1, text),
          invalid);
    }
  }

  static Selector of(PromqlExpression.Selector parsed) {
    Optional<String> metric = parsed.metric();
    List<Condition> matchers = new ArrayList<>();
    for (Matcher matcher : parsed.matchers()) {
      requireValid(matcher);
      if (!matcher.isQuotedName()) {
        matchers.add(
            new Condition(matcher.label(), matcher.isNegated(), matcher.value(), pattern(matcher)));
      } else if (metric.isEmpty()) {
        metric = Optional.of(matcher.value());
      } else {
        throw new PromqlException(
            "a selector can have only one metric name; a label needs one of = != =~ !~",
            matcher.start());
      }
    }
    if (metric.isEmpty() && matchers.stream().allMatch(matcher -> matcher.matches(""))) {
      throw new PromqlException(
          "a selector needs a name or a matcher that does not match the empty string",
          parsed.end());
    }
    return new Selector(metric, matchers);
  }

  private static void requireValid(Matcher matcher) {
    matcher.requireValidEscapes();
    if ((matcher.isQuotedName() ? matcher.value() : matcher.label()).isEmpty()) {
      throw new PromqlException("a name must not be empty", matcher.start());
    }
    if (matcher.label().equals(matcher.writtenLabel()) && matcher.label().contains(":")) {
      throw new PromqlException("a label name with ':' must be in quotes", matcher.start());
    }
  }

  private static @Nullable LabelPattern pattern(Matcher matcher) {
    try {
      return matcher.isPattern() ? LabelPattern.parse(matcher.value()) : null;
    } catch (IllegalArgumentException unsupported) {
      throw new PromqlException(
          "the regular expression " + unsupported.getMessage(), matcher.valueStart());
    }
  }

  /** Returns the metric name, whether it is written before the braces or quoted inside them. */
  Optional<String> metric() {
    return metric;
  }

  /** Returns the label values that every selected series has. */
  Map<String, String> fixedValues() {
    Map<String, String> values = new HashMap<>();
    for (Condition one : matchers) {
      if (!one.negated() && (one.pattern() == null || isLiteral(one.operand()))) {
        values.put(one.label(), one.operand());
      }
    }
    return values;
  }

  private static boolean isLiteral(String pattern) {
    return pattern.chars().allMatch(c -> Character.isLetterOrDigit(c) || c == '-' || c == '_');
  }

  /**
   * Returns whether this selector allows only one value for the label, by using an {@code =}
   * matcher. For example, {@code up{job="a",node=~"n.*"}} fixes {@code job}, but not {@code node}.
   * It also fixes {@code __name__}, because it has a metric name.
   */
  public boolean fixes(String label) {
    return (metric.isPresent() && label.equals(Labels.NAME))
        || matchers.stream().anyMatch(m -> m.isEquality() && m.label().equals(label));
  }

  /** Returns whether this selector has a matcher for the label. */
  boolean dependsOn(String label) {
    return matchers.stream().anyMatch(matcher -> matcher.label().equals(label));
  }

  /**
   * Returns whether this selector matches the series with these labels. If a regular expression
   * takes too long to evaluate, the series is assumed to match.
   */
  public boolean matches(Labels labels) {
    try {
      return selects(labels);
    } catch (LabelPattern.CostlyException unknown) {
      return true;
    }
  }

  /**
   * Returns whether a series is selected.
   *
   * @throws LabelPattern.CostlyException if a regular expression takes too long to evaluate
   */
  boolean selects(Labels labels) {
    if (metric.isPresent() && !metric.get().equals(labels.metric())) {
      return false;
    }
    for (Condition matcher : matchers) {
      if (!matcher.matches(labels.value(matcher.label()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a series that has these labels, and others that are not known, may match. */
  boolean mayMatch(Labels known) {
    for (Condition matcher : matchers) {
      String value = known.value(matcher.label());
      if (!value.isEmpty() && !matcher.matches(value)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether another selector has the same metric, and the same matchers in the same order.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Selector that && parts().equals(that.parts());
  }

  @Override
  public int hashCode() {
    return parts().hashCode();
  }

  private List<Object> parts() {
    return List.of(
        metric,
        matchers.stream()
            .map(one ->
                List.<Object>of(one.label(), one.operand(), one.negated(), one.pattern() == null))
            .toList());
  }
}
