package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.alert.AlertAdvice;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the expressions of alerts among queries. They have no samples while all is well, which
 * counts as silence.
 */
final class AlertQueryLint implements CheckLint {
  private static final String MESSAGE =
      "this query has samples only while something is wrong, so %s; %s";
  private static final Set<String> COMPARISONS = Set.of("==", "!=", "<", "<=", ">", ">=");

  @Override
  public void inspect(LintedCheck check) {
    Map<String, QueryLocation> last = new LinkedHashMap<>();
    QueryLocation.of(check.loaded()).forEach(query -> last.put(query.input().name(), query));
    boolean mayBeAbsent = check.check().question().absent().isPresent();
    for (QueryLocation query : last.values()) {
      if (query.isFirst()
          && keepsHealthySamples(query.query().text(), check.map().text("healthy"))) {
        check.report(
            Code.ALERT_AS_QUERY,
            query.place(),
            "this query drops the samples that are not healthy; remove its comparison, and keep the one in 'healthy'");
      } else if (query.isFirst() || !mayBeAbsent) {
        String effect =
            query.isFirst() && check.check().voters().expected() == 0
                ? "a misspelt or missing metric looks healthy"
                : "a healthy cluster looks critical";
        advice(query.query().text())
            .ifPresent(advice ->
                check.report(
                    Code.ALERT_AS_QUERY, query.place(), MESSAGE.formatted(effect, advice)));
      }
    }
  }

  /** Returns advice on rewriting an alert expression, or empty for any other query. */
  static Optional<String> advice(String query) {
    try {
      return isAlert(ParsedQuery.parse(query).root())
          ? Optional.of(AlertAdvice.of(query))
          : Optional.empty();
    } catch (PromqlException unknown) {
      return Optional.empty();
    }
  }

  /** Returns whether a query filters in the direction of its condition, and so is no alert. */
  static boolean keepsHealthySamples(String query, String healthy) {
    if (!(QueryFacts.of(query).tree().orElse(null) instanceof Binary filter)
        || !isFilter(filter)
        || filter.left().isScalar()) {
      return false;
    }
    String condition = healthy.replace(" ", "");
    String limit = ParsedQuery.parse(query).text(filter.right()).replace(" ", "");
    return switch (filter.operator()) {
      case "<", "<=", ">", ">=" -> condition.startsWith("value" + filter.operator().charAt(0));
      default -> condition.equals("value" + filter.operator() + limit);
    };
  }

  private static boolean isAlert(PromqlExpression expression) {
    PromqlExpression bare = expression.bare();
    if (bare instanceof Call call) {
      return call.name().startsWith("absent");
    }
    if (!(bare instanceof Binary binary)) {
      return false;
    }
    return switch (binary.operator()) {
      case "or" -> isAlert(binary.left()) && isAlert(binary.right());
      case "and", "unless" -> binary.left().bare() instanceof Binary left && isFilter(left);
      default -> isFilter(binary);
    };
  }

  private static boolean isFilter(Binary binary) {
    return COMPARISONS.contains(binary.operator()) && !binary.isBool();
  }
}
