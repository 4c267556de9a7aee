package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.Set;

/**
 * Recognises queries whose only sample has no labels by design: {@code hour()}, {@code count(up)}.
 *
 * <p>The value of such a query applies to every voter. {@code sum by (instance) (ready)} is not
 * such a query: if the series have no {@code instance} label, it returns a total that would be
 * mistaken for the value of each voter.
 */
public final class TotalQuery {
  private static final Set<String> FIRST_OPERAND = Set.of("and", "unless");

  private TotalQuery() {}

  /** Returns whether a query returns a single sample without labels by design. */
  public static boolean isTotal(String query) {
    // The sample of an unreadable query counts for no voter, which is safe.
    return PromqlParser.tryParse(query).filter(whole -> isTotal(whole)).isPresent();
  }

  private static boolean isTotal(PromqlExpression expression) {
    if (expression instanceof Selector) {
      return false;
    }
    if (expression instanceof Call call) {
      if (call.isAggregation()) {
        return call.grouping().isEmpty();
      }
      return call.name().equals("scalar") || call.operands().stream().allMatch(TotalQuery::isTotal);
    }
    return (expression instanceof Binary binary && FIRST_OPERAND.contains(binary.operator()))
        ? isTotal(binary.left())
        : expression.operands().stream().allMatch(TotalQuery::isTotal);
  }
}
