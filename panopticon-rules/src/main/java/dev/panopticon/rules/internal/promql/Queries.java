package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.promql.ExcusedTargets;
import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import java.util.List;
import java.util.Optional;

/** Looks into queries that may be in the dialect of another engine, where that is no error. */
public final class Queries {
  private Queries() {}

  /** Returns the syntax tree of a query, or empty if it is not PromQL. */
  public static Optional<PromqlExpression> parse(String query) {
    try {
      return Optional.of(PromqlParser.parse(query));
    } catch (PromqlException otherDialect) {
      return Optional.empty();
    }
  }

  /** Returns the selectors in a query, or none if it is not PromQL. */
  public static List<PromqlExpression.Selector> selectors(String query) {
    return parse(query).map(Queries::selectors).orElse(List.of());
  }

  /** Returns the selectors in an expression, in the order of the text. */
  public static List<PromqlExpression.Selector> selectors(PromqlExpression expression) {
    return expression.all().stream()
        .filter(PromqlExpression.Selector.class::isInstance)
        .map(PromqlExpression.Selector.class::cast)
        .toList();
  }

  /** Returns whether a query is nothing but a selector of this metric. */
  public static boolean selects(Query query, String metric) {
    return parse(query.text()).orElse(null) instanceof PromqlExpression.Selector selector
        && selector.name().equals(Optional.of(metric));
  }

  /** Returns a query as a selector that saved samples can answer, if it is one. */
  public static Optional<Selector> plain(Query query) {
    try {
      return Optional.of(Selector.parse(ExcusedTargets.withoutFilter(query.text())));
    } catch (IllegalArgumentException computed) {
      return Optional.empty();
    }
  }

  /** Returns an expression without the parentheses around it. */
  public static PromqlExpression bare(PromqlExpression expression) {
    return expression instanceof PromqlExpression.Parentheses outer
        ? bare(outer.operand())
        : expression;
  }
}
