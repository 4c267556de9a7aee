package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.lazy.WeakCache;
import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlExpression.Binary;
import dev.panopticon.core.promql.PromqlExpression.Call;
import dev.panopticon.core.promql.PromqlExpression.NumberLiteral;
import dev.panopticon.core.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.promql.PromqlExpression.Shifted;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.promql.RangeDurations;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes queries about the past. */
final class PastQueries {
  /** The step of the subqueries for usual traffic. */
  static final Duration STEP = Duration.ofMinutes(10);

  private static final Pattern SUBQUERY = Pattern.compile("\\[(\\w+):(?:10m|1h)] offset (\\w+)$");

  private static final WeakCache<Query, Boolean> HAS_STEPS = new WeakCache<>();

  private PastQueries() {}

  /** Returns whether a query reads samples that are hours or days old. */
  static boolean readsThePast(Query query) {
    return !query.isTimed() && (hasSteps(query) || RangeDurations.hasLongRange(query.text()));
  }

  static boolean hasSteps(Query query) {
    return HAS_STEPS.get(query, key -> key.text().contains(":10m] offset "));
  }

  /**
   * Returns whether the answer is the same throughout a step. A server evaluates a subquery like
   * {@code [1h:10m] offset 1d} at multiples of ten minutes, so that holds if the query reads
   * nothing else.
   */
  static boolean isConstant(Query query) {
    try {
      return hasSteps(query) && isConstant(PromqlParser.parse(query.text()), query.text());
    } catch (PromqlException unreadable) {
      return false;
    }
  }

  private static boolean isConstant(PromqlExpression part, String query) {
    if (part instanceof Shifted) {
      Matcher subquery = SUBQUERY.matcher(query.substring(part.start(), part.end()));
      return subquery.find() && isWholeSteps(subquery.group(1)) && isWholeSteps(subquery.group(2));
    }
    boolean isPure =
        part instanceof NumberLiteral
            || part instanceof Binary
            || part instanceof Parentheses
            || (part instanceof Call call
                && call.name().matches("(min|max|count|quantile)_over_time"));
    return isPure && part.operands().stream().allMatch(operand -> isConstant(operand, query));
  }

  private static boolean isWholeSteps(String text) {
    Optional<Duration> time = Durations.parse(text);
    return time.filter(one -> !one.isZero() && one.toMillis() % STEP.toMillis() == 0).isPresent();
  }
}
