package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.promql.ExcusedTargets;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlParser;
import dev.panopticon.core.internal.promql.ReadMetrics;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    return ReadMetrics.selectors(query);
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
    return ReadMetrics.only(metric, query.text()).isPresent();
  }

  /** Returns whether a query has one of these functions, aggregations or operators. */
  public static boolean uses(Query query, String... names) {
    return parse(query.text()).filter(whole -> whole.uses(names)).isPresent();
  }

  /** Returns whether the outermost part of a query is this function or aggregation. */
  public static boolean isCall(String name, String query) {
    return parse(query).orElse(null) instanceof PromqlExpression.Call call
        && call.name().equals(name);
  }

  /** Returns the name of the first metric in a query, or an empty string. */
  public static String metric(String query) {
    return ReadMetrics.names(query).findFirst().orElse("");
  }

  /**
   * Returns whether a query reads the default of a pack for a metric that the file does not name.
   */
  public static boolean isUnnamed(String query) {
    return query.contains("unnamed_")
        && Stream.of("unnamed_counter", "unnamed_histogram").anyMatch(metric(query)::startsWith);
  }

  /** Returns a query as a selector that saved samples can answer, if it is one. */
  public static Optional<Selector> plain(Query query) {
    String text = ExcusedTargets.withoutFilter(query.text());
    int parenthesis = text.indexOf('(');
    if (parenthesis >= 0 && text.lastIndexOf('{', parenthesis) < 0) {
      return Optional.empty(); // spares most computed queries the cost of an exception
    }
    try {
      return Optional.of(Selector.parse(text));
    } catch (IllegalArgumentException computed) {
      return Optional.empty();
    }
  }

  /** Returns the text of a part of a query, with its first selector left out. */
  public static String withoutSelector(PromqlExpression part, String query) {
    PromqlExpression selector = selectors(part).get(0);
    return query.substring(part.start(), selector.start())
        + query.substring(selector.end(), part.end());
  }

  /** Returns the matchers of a selector as PromQL without spaces. */
  public static List<String> matchers(PromqlExpression.Selector selector) {
    return selector.matchers().stream().map(PromqlExpression.Matcher::text).toList();
  }

  /** Returns whether an expression has a part of some kind. */
  public static boolean has(Class<? extends PromqlExpression> kind, PromqlExpression whole) {
    return whole.all().stream().anyMatch(kind::isInstance);
  }

  /** Returns an expression without the parentheses around it. */
  public static PromqlExpression bare(PromqlExpression expression) {
    return expression instanceof PromqlExpression.Parentheses outer
        ? bare(outer.operand())
        : expression;
  }
}
