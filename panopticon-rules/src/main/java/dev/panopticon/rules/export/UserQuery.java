package dev.panopticon.rules.export;

import dev.panopticon.core.internal.promql.MatcherInserter;
import dev.panopticon.core.internal.promql.Precedence;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import dev.panopticon.core.internal.promql.PromqlParser;
import dev.panopticon.core.internal.promql.TotalQuery;
import java.util.List;
import java.util.Set;

/**
 * A query for scraped series, limited by the matchers of the export, and facts about its result.
 */
record UserQuery(String text, PromqlExpression parsed) {
  static UserQuery of(String query, String matchers) {
    try {
      String limited = MatcherInserter.insert(matchers, query);
      PromqlExpression parsed = PromqlParser.parse(limited);
      if (!parsed.isVector()) {
        throw new NotExportableException(
            "the query '%s' returns a scalar, a string or a range vector; write a query that returns an instant vector"
                .formatted(query));
      }
      return new UserQuery(limited, parsed);
    } catch (PromqlException unreadable) {
      throw new NotExportableException(
          "in the query '%s': %s".formatted(query, unreadable.getMessage()));
    }
  }

  /** Returns it as an operand, without a comment at its end that would swallow what follows. */
  Promql operand() {
    boolean hasOperator = parsed instanceof Binary || parsed instanceof Signed;
    return new Promql.Leaf(
        text.substring(parsed.start(), parsed.end()),
        hasOperator ? Precedence.OR : Precedence.ATOM);
  }

  /** Returns whether two of its series may differ in the name of the metric alone. */
  boolean mayMixMetrics() {
    return parsed.all().stream()
        .anyMatch(part -> part instanceof Selector selector && selector.name().isEmpty());
  }

  boolean readsRange() {
    return parsed.all().stream().anyMatch(PromqlExpression.Range.class::isInstance);
  }

  boolean isSelector() {
    return parsed instanceof Selector;
  }

  /** Returns whether it is a selector with a matcher such as {@code label="value"}. */
  boolean requires(String label) {
    return parsed instanceof Selector selector
        && selector.matchers().stream()
            .filter(matcher -> matcher.label().equals(label) && matcher.operator().equals("="))
            .anyMatch(matcher -> !matcher.unquotedValue().isEmpty());
  }

  List<Selector> selectors() {
    return parsed.all().stream()
        .filter(Selector.class::isInstance)
        .map(Selector.class::cast)
        .toList();
  }

  boolean isTotal() {
    return TotalQuery.isTotal(text);
  }

  /** Returns whether it is certain that its result has no labels but these. */
  boolean hasOnly(Set<String> labels) {
    return hasOnly(parsed, labels);
  }

  private static boolean hasOnly(PromqlExpression part, Set<String> labels) {
    if (part instanceof Call call && call.isAggregation()) {
      return call.grouping()
          .map(kept -> kept.keyword().equals("by") && labels.containsAll(kept.labels()))
          .orElse(true);
    }
    if (part instanceof Binary binary) {
      return hasOnly(binary.right(), labels) && hasOnly(binary.left(), labels);
    }
    return part instanceof Parentheses inner
        ? hasOnly(inner.operand(), labels)
        : !part.isVector() || (part instanceof Call call && call.name().equals("vector"));
  }
}
