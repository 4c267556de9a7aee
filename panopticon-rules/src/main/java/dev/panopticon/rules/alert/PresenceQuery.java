package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import java.util.List;
import java.util.Set;

/**
 * A query that has a sample for each instance that another query could have one for: the same
 * series, but without filters and divisions.
 */
record PresenceQuery(QueryText query) {
  /** Aggregations that return some of the series as they are. */
  static final Set<String> OF_SOME = Set.of("topk", "bottomk", "limitk", "limit_ratio");

  /** Their result may be no number although there are samples. */
  private static final Set<String> MAY_BE_NAN =
      Set.of(
          "histogram_quantile",
          "histogram_fraction",
          "histogram_avg",
          "histogram_quantiles",
          "histogram_stddev",
          "histogram_stdvar",
          "scalar",
          "ln",
          "log2",
          "log10",
          "sqrt",
          "acos",
          "asin",
          "acosh",
          "atanh");

  /** Functions that compute a number from each sample and keep the labels. */
  private static final Set<String> OF_NUMBERS =
      Set.of(
          "abs",
          "acos",
          "acosh",
          "asin",
          "asinh",
          "atan",
          "atanh",
          "ceil",
          "clamp",
          "clamp_max",
          "clamp_min",
          "cos",
          "cosh",
          "deg",
          "exp",
          "floor",
          "ln",
          "log10",
          "log2",
          "rad",
          "round",
          "sgn",
          "sin",
          "sinh",
          "sort",
          "sort_desc",
          "sqrt",
          "tan",
          "tanh");

  /** Returns the query for a part of another one. */
  static String of(PromqlExpression part, QueryText query) {
    return new PresenceQuery(query).of(part);
  }

  /** Returns whether samples are left out of a query, because they do not meet a condition. */
  static boolean isFiltered(PromqlExpression part) {
    return part.all().stream()
        .anyMatch(one ->
            QueryText.isFilter(one)
                || (one instanceof Binary binary
                    && QueryText.isOfSets(binary)
                    && !binary.operator().equals("or")));
  }

  /** Returns whether a query may have samples that are no numbers, as 0/0 is. */
  static boolean mayBeNan(PromqlExpression part) {
    return part.all().stream().anyMatch(PresenceQuery::isNan);
  }

  private static boolean isNan(PromqlExpression part) {
    if (part instanceof Binary binary) {
      boolean divides = binary.operator().equals("/") || binary.operator().equals("%");
      return divides && binary.right().constant().orElse(0) == 0;
    }
    if (part instanceof Call call) {
      return MAY_BE_NAN.contains(call.name());
    }
    return part instanceof Selector selector
        && (selector.name().filter(metric -> metric.contains(":")).isPresent()
            || selector.matchers().stream()
                .anyMatch(matcher -> matcher.label().equals("quantile")));
  }

  private String of(PromqlExpression part) {
    if (part.isScalar()) {
      return query.of(part);
    }
    if (part instanceof Binary binary) {
      return of(binary);
    }
    if (part instanceof Call call) {
      return of(call);
    }
    if (part instanceof Signed signed) {
      return of(signed.operand());
    }
    if (part instanceof Parentheses parentheses) {
      return QueryText.asOperandOf("^", of(parentheses.operand()));
    }
    return part instanceof Range || part instanceof Shifted
        ? query.with(part, List.of(of(part.operands().get(0))))
        : query.of(part);
  }

  private String of(Binary binary) {
    if (binary.operator().equals("or")) {
      return query.with(binary, List.of(of(binary.left()), of(binary.right())));
    }
    boolean isOfRight =
        binary.left().isScalar()
            || binary.matching().stream().anyMatch(one -> one.keyword().equals("group_right"))
            || (isDivision(binary) && binary.matching().size() < 2 && !binary.right().isScalar());
    return of(isOfRight ? binary.right() : binary.left());
  }

  private static boolean isDivision(Binary binary) {
    return binary.operator().equals("/") || binary.operator().equals("%");
  }

  private String of(Call call) {
    if (call.operands().isEmpty()) {
      return query.of(call);
    }
    if (call.name().equals("histogram_quantile") || call.name().equals("histogram_fraction")) {
      // A sum of native histograms would be a histogram, not a number.
      return "count without (le) (%s)"
          .formatted(of(call.operands().get(call.operands().size() - 1)));
    }
    if (call.name().startsWith("histogram_")) {
      return query.of(call); // without its divisions, the argument may not be a histogram
    }
    if (OF_SOME.contains(call.name()) && call.operands().size() == 2) {
      return of(call.operands().get(1));
    }
    return OF_NUMBERS.contains(call.name())
        ? of(call.operands().get(0))
        : query.with(call, call.operands().stream().map(this::of).toList());
  }
}
