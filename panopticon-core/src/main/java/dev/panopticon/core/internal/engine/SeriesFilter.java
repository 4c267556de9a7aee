package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.LabelPattern;
import dev.panopticon.core.internal.text.Names;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The conditions of a selector. Filters with the same conditions are equal. Immutable. */
final class SeriesFilter {
  private final List<Condition> conditions;
  private final String text;

  private record Condition(
      String label, Matcher.Operator operator, String value, @Nullable LabelPattern pattern) {
    boolean matches(String actual) {
      boolean isNegated =
          operator == Matcher.Operator.NOT_EQUAL || operator == Matcher.Operator.NOT_MATCHES;
      return (pattern == null ? value.equals(actual) : pattern.matches(actual)) != isNegated;
    }

    @Override
    public String toString() {
      return Names.label(label) + operator + Names.quoted(value);
    }
  }

  private SeriesFilter(List<Condition> conditions) {
    this.conditions = conditions;
    this.text = conditions.toString();
  }

  static SeriesFilter of(Selector selector) {
    List<Condition> conditions = new ArrayList<>();
    selector
        .metric()
        .ifPresent(name ->
            conditions.add(new Condition(LabelSet.NAME, Matcher.Operator.EQUAL, name, null)));
    for (Matcher matcher : selector.matchers()) {
      matcher.requireValidEscapes();
      if (selector.metric().isPresent() && matcher.label().equals(LabelSet.NAME)) {
        throw RefusalException.invalid("a selector can have only one metric name");
      }
      conditions.add(
          new Condition(matcher.label(), matcher.operator(), matcher.value(), pattern(matcher)));
    }
    if (conditions.stream().allMatch(condition -> condition.matches(""))) {
      throw RefusalException.invalid(
          "a selector needs a name or a matcher that does not match the empty string");
    }
    return new SeriesFilter(conditions);
  }

  private static @Nullable LabelPattern pattern(Matcher matcher) {
    return matcher.isPattern() ? pattern(matcher.value(), LabelPattern::parseDotAll) : null;
  }

  /** Parses a regular expression, and refuses the query if that fails. */
  static LabelPattern pattern(String text, Function<String, LabelPattern> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException unreadable) {
      // It may be valid RE2 that Java cannot match in the same way.
      throw new RefusalException(
          Result.Kind.UNSUPPORTED,
          "the regular expression %s %s".formatted(Names.quoted(text), unreadable.getMessage()));
    }
  }

  /** Returns the metric that all selected series have, or the empty string. */
  String metric() {
    for (Condition condition : conditions) {
      if (condition.label().equals(LabelSet.NAME)
          && condition.operator() == Matcher.Operator.EQUAL) {
        return condition.value();
      }
    }
    return "";
  }

  /** Like {@link #matches}, but true if a regular expression takes too long to tell. */
  boolean mayMatch(LabelSet labels) {
    try {
      return matches(labels);
    } catch (LabelPattern.CostlyException unknown) {
      return true;
    }
  }

  /** Returns whether it may select a series that has the labels of a target, and unknown others. */
  boolean mayMatchSeriesOf(LabelSet target) {
    List<Condition> known =
        conditions.stream().filter(one -> !target.value(one.label()).isEmpty()).toList();
    return new SeriesFilter(known).mayMatch(target);
  }

  boolean matches(LabelSet labels) {
    for (Condition condition : conditions) {
      if (!condition.matches(labels.value(condition.label()))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the labels that {@code absent} gives to its result: those with one fixed value. */
  LabelSet fixedLabels() {
    LabelSet labels = LabelSet.NONE;
    Set<String> seen = new HashSet<>();
    for (Condition condition : conditions) {
      boolean isFixed =
          condition.operator() == Matcher.Operator.EQUAL && seen.add(condition.label());
      labels = labels.with(condition.label(), isFixed ? condition.value() : "");
    }
    return labels.withoutName();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SeriesFilter that && text.equals(that.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }
}
