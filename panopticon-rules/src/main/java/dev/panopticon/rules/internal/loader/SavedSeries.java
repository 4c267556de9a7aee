package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;

/**
 * The plain selector that finds the same label values as a simple computed query. Saved samples
 * have no past and rule tests cannot compute, but discovery only needs to know which series exist.
 *
 * @param selector the only selector of the query
 * @param filter the comparison that the query makes
 */
public record SavedSeries(Query selector, DoublePredicate filter) {
  private static final Set<String> KEEPING_LABELS =
      Set.of(
          "rate",
          "irate",
          "increase",
          "last_over_time",
          "max_over_time",
          "count_over_time",
          "present_over_time");

  /** Returns the series behind a query, or empty if the query does more than select and group. */
  static Optional<SavedSeries> of(Query query, List<String> labels) {
    return QueryFacts.of(query.text())
        .parsed()
        .flatMap(parsed -> of(parsed.root(), parsed, labels));
  }

  private static Optional<SavedSeries> of(
      PromqlExpression part, ParsedQuery query, List<String> labels) {
    if (part instanceof PromqlExpression.Selector) {
      return Optional.of(new SavedSeries(Query.of(query.text(part)), value -> true));
    }
    if (part instanceof PromqlExpression.Binary or && addsRenamedSeries(or)) {
      return of(or.left(), query, labels);
    }
    if (part instanceof PromqlExpression.Binary comparison) {
      return filter(comparison)
          .flatMap(filter ->
              of(comparison.left(), query, labels)
                  .map(inner -> new SavedSeries(inner.selector, inner.filter.and(filter))));
    }
    boolean keepsLabels =
        part instanceof PromqlExpression.Parentheses
            || part instanceof PromqlExpression.Range
            || (part instanceof PromqlExpression.Call call && keepsLabels(call, labels));
    return keepsLabels && part.operands().size() == 1
        ? of(part.operands().get(0), query, labels)
        : Optional.empty();
  }

  /** Recognizes {@code m{...} or label_replace(m{...}, ...)}, whose renaming needs a server. */
  private static boolean addsRenamedSeries(PromqlExpression.Binary or) {
    return or.operator().equals("or")
        && or.left() instanceof PromqlExpression.Selector first
        && or.right() instanceof PromqlExpression.Call call
        && call.name().equals("label_replace")
        && !call.operands().isEmpty()
        && call.operands().get(0) instanceof PromqlExpression.Selector second
        && first.name().equals(second.name());
  }

  private static boolean keepsLabels(PromqlExpression.Call call, List<String> labels) {
    return call.grouping()
        .map(by ->
            call.isAggregation() && by.keyword().equals("by") && by.labels().containsAll(labels))
        .orElse(KEEPING_LABELS.contains(call.name()));
  }

  /** Of a sum or a rate, a single sample can only tell whether it has ever been above zero. */
  private static Optional<DoublePredicate> filter(PromqlExpression.Binary comparison) {
    double limit = comparison.right().constant().orElse(Double.NaN);
    boolean isOfSamples = comparison.left() instanceof PromqlExpression.Selector;
    boolean isAboveZero = comparison.operator().equals(">") && limit == 0;
    if (comparison.isBool() || Double.isNaN(limit) || !(isOfSamples || isAboveZero)) {
      return Optional.empty();
    }
    return switch (comparison.operator()) {
      case ">" -> Optional.of(value -> value > limit);
      case ">=" -> Optional.of(value -> value >= limit);
      case "<" -> Optional.of(value -> value < limit);
      case "<=" -> Optional.of(value -> value <= limit);
      case "==" -> Optional.of(value -> value == limit);
      case "!=" -> Optional.of(value -> value != limit);
      default -> Optional.empty();
    };
  }

  /** Returns an answer to the selector without the samples that the comparison drops. */
  public Answer filter(Answer answer) {
    return Answers.edited(answer, all -> all.filter(sample -> filter.test(sample.value())));
  }
}
