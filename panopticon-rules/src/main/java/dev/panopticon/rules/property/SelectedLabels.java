package dev.panopticon.rules.property;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Makes up the labels of a series that a plain selector would match. */
final class SelectedLabels {
  private static final Pattern GROUP =
      Pattern.compile("(?<!\\\\)\\((?:\\?:)?([^()|]*)(?:\\|[^()]*)?\\)[*+?]?");
  private static final String SOMETHING = "a";

  private SelectedLabels() {}

  /**
   * Returns the metric name and the labels that a plain selector requires. The map is empty for any
   * other query.
   *
   * <p>For a regular expression, the value is a simple string that matches it, if one is found.
   */
  static Map<String, String> of(Query query) {
    Map<String, String> labels = new TreeMap<>();
    if (Queries.plain(query).isPresent() && !QueryFacts.of(query.text()).selectors().isEmpty()) {
      PromqlExpression.Selector selector = QueryFacts.of(query.text()).selectors().get(0);
      selector.metric().ifPresent(metric -> labels.put(Labels.NAME, metric));
      for (Matcher matcher : selector.matchers()) {
        String operand = matcher.value();
        String value =
            switch (matcher.operator()) {
              case EQUAL -> operand;
              case MATCHES -> example(operand);
              case NOT_EQUAL, NOT_MATCHES -> operand.isEmpty() ? SOMETHING : "";
            };
        if (!value.isEmpty()) {
          labels.put(matcher.label(), value);
        }
      }
    }
    return labels;
  }

  /** Returns a string that matches a regular expression, or the empty string if none is found. */
  private static String example(String regex) {
    String flat = regex;
    for (java.util.regex.Matcher group = GROUP.matcher(flat);
        group.find();
        group = GROUP.matcher(flat)) {
      flat = group.replaceFirst("$1");
    }
    return Stream.of(flat.split("\\|"))
        .flatMap(branch -> Stream.of(text(branch, "1"), text(branch, SOMETHING)))
        .filter(text -> !text.isEmpty() && matches(regex, text))
        .findFirst()
        .orElse("");
  }

  /** Returns one alternative of a regular expression, with each character class replaced. */
  private static String text(String branch, String character) {
    return branch
        .replaceAll("(?<!\\\\)\\.\\*", "")
        .replaceAll("(\\[[^\\]]*\\]|\\\\[dws]|(?<!\\\\)\\.)([*+?]|\\{[0-9,]*\\})?", character)
        .replaceAll("\\\\(.)", "$1");
  }

  private static boolean matches(String regex, String text) {
    try {
      return Pattern.matches(regex, text);
    } catch (PatternSyntaxException isOfAnotherDialect) {
      return false;
    }
  }
}
