package dev.panopticon.rules.export;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.Precedence;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import java.util.List;
import java.util.Set;

/**
 * A query for scraped series, limited by the matchers of the export, and facts about its result.
 */
record UserQuery(ParsedQuery query) {
  static UserQuery of(String query, String matchers) {
    try {
      ParsedQuery limited = ParsedQuery.parse(ParsedQuery.addMatchers(matchers, query));
      if (!limited.root().isVector()) {
        throw new NotExportableException(
            "the query '%s' returns a scalar, a string or a range vector; write a query that returns an instant vector"
                .formatted(query));
      }
      return new UserQuery(limited);
    } catch (PromqlException unreadable) {
      throw new NotExportableException(
          "in the query '%s': %s".formatted(query, unreadable.getMessage()));
    }
  }

  String text() {
    return query.text();
  }

  PromqlExpression parsed() {
    return query.root();
  }

  /** Returns it as an operand, without a comment at its end that would swallow what follows. */
  Promql operand() {
    boolean hasOperator = parsed() instanceof Binary || parsed() instanceof Signed;
    return new Promql.Leaf(query.text(parsed()), hasOperator ? Precedence.OR : Precedence.ATOM);
  }

  /** Returns whether two of its series may differ in the name of the metric alone. */
  boolean mayMixMetrics() {
    return parsed().all().stream()
        .anyMatch(part -> part instanceof Selector selector && selector.name().isEmpty());
  }

  boolean readsRange() {
    return parsed().has(PromqlExpression.Range.class);
  }

  boolean isSelector() {
    return parsed() instanceof Selector;
  }

  /** Returns whether it is a selector with a matcher such as {@code label="value"}. */
  boolean requires(String label) {
    return parsed() instanceof Selector selector
        && selector.matchers().stream()
            .filter(matcher -> matcher.fixes(label))
            .anyMatch(matcher -> !matcher.value().isEmpty());
  }

  List<Selector> selectors() {
    return query.selectors();
  }

  boolean isTotal() {
    return parsed().isTotal();
  }

  /** Returns whether it is certain that its result has no labels but these. */
  boolean hasOnly(Set<String> labels) {
    return hasOnly(parsed(), labels);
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
