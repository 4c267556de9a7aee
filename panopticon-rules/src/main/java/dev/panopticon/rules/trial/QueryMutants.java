package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import dev.panopticon.core.internal.promql.PromqlExpression.Length;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Creates copies of a query with one mistake each. */
final class QueryMutants {
  private static final Map<String, String> OTHER_OPERATOR =
      Map.ofEntries(
          Map.entry("+", "-"),
          Map.entry("-", "+"),
          Map.entry("*", "/"),
          Map.entry("/", "*"),
          Map.entry("==", "!="),
          Map.entry("!=", "=="),
          Map.entry("<", ">="),
          Map.entry("<=", ">"),
          Map.entry(">", "<="),
          Map.entry(">=", "<"),
          Map.entry("and", "unless"),
          Map.entry("unless", "and"),
          Map.entry("or", "and"));

  /** For each function and aggregation, the one that it is most easily confused with. */
  private static final Map<String, String> OTHER_FUNCTION =
      Map.ofEntries(
          Map.entry("rate", "increase"),
          Map.entry("irate", "rate"),
          Map.entry("increase", "delta"),
          Map.entry("delta", "increase"),
          Map.entry("idelta", "delta"),
          Map.entry("deriv", "delta"),
          Map.entry("changes", "resets"),
          Map.entry("resets", "changes"),
          Map.entry("sum", "max"),
          Map.entry("avg", "max"),
          Map.entry("max", "min"),
          Map.entry("min", "max"),
          Map.entry("count", "sum"),
          Map.entry("topk", "bottomk"),
          Map.entry("bottomk", "topk"),
          Map.entry("sum_over_time", "max_over_time"),
          Map.entry("avg_over_time", "max_over_time"),
          Map.entry("last_over_time", "max_over_time"),
          Map.entry("max_over_time", "min_over_time"),
          Map.entry("min_over_time", "max_over_time"),
          Map.entry("count_over_time", "sum_over_time"),
          Map.entry("clamp_min", "clamp_max"),
          Map.entry("clamp_max", "clamp_min"),
          Map.entry("floor", "ceil"),
          Map.entry("ceil", "floor"));

  private final ParsedQuery query;
  private final List<Changed> found = new ArrayList<>();

  /**
   * A query with one change.
   *
   * @param text the whole changed query
   * @param start where the change begins
   * @param length the number of characters that it replaces
   */
  record Changed(String text, int start, int length, String before, String after) {}

  private QueryMutants(ParsedQuery query) {
    this.query = query;
  }

  /** Changes each metric, matcher and operator; none if the text is not PromQL. */
  static List<Changed> of(String text) {
    return QueryFacts.of(text)
        .parsed()
        .map(query -> new QueryMutants(query).all())
        .orElse(List.of());
  }

  /** Changes each function, aggregation and range; none if the text is not PromQL. */
  static List<Changed> ofFunctions(String text) {
    return QueryFacts.of(text)
        .parsed()
        .map(query -> new QueryMutants(query).functions())
        .orElse(List.of());
  }

  private List<Changed> functions() {
    for (PromqlExpression part : query.root().all()) {
      if (part instanceof Call call) {
        String other = OTHER_FUNCTION.get(call.name().toLowerCase(Locale.ROOT));
        if (other != null) {
          add(
              new Edit(call.start(), call.start() + call.name().length(), other),
              call.name(),
              other);
        }
      } else if (part instanceof Range range) {
        range.length().value().ifPresent(length -> lengthen(range, length));
      }
    }
    return found;
  }

  private void lengthen(Range range, Duration length) {
    String step = range.step().flatMap(Length::value).map(Durations::print).orElse("");
    String other =
        "[%s%s]"
            .formatted(
                Durations.print(length.multipliedBy(2)), range.isSubquery() ? ":" + step : "");
    Edit edit = new Edit(range.operand().end(), range.end(), other);
    add(edit, query.text(range).substring(edit.start() - range.start()).strip(), other);
  }

  private List<Changed> all() {
    for (PromqlExpression part : query.root().all()) {
      if (part instanceof Selector selector) {
        selector.metric().ifPresent(metric -> misspell(selector, metric));
        selector.labelMatchers().forEach(this::negate);
      } else if (part instanceof Binary binary && !binary.hasFill()) {
        replaceOperator(binary);
      }
    }
    return found;
  }

  private void misspell(Selector selector, String metric) {
    String other = metric + "_misspelt";
    String text = query.with(List.of(Edit.replace(selector, query.renamed(selector, other))));
    found.add(new Changed(text, selector.start(), metric.length(), metric, other));
  }

  private void negate(Matcher matcher) {
    Matcher.Operator opposite =
        switch (matcher.operator()) {
          case EQUAL -> Matcher.Operator.NOT_EQUAL;
          case NOT_EQUAL -> Matcher.Operator.EQUAL;
          case MATCHES -> Matcher.Operator.NOT_MATCHES;
          case NOT_MATCHES -> Matcher.Operator.MATCHES;
        };
    String other = matcher.writtenLabel() + opposite + matcher.writtenValue();
    add(Edit.replace(matcher, other), query.text(matcher), other);
  }

  private void replaceOperator(Binary binary) {
    // 0 * x is the usual way to get a zero with the labels of x, and 0 / x would mean the same.
    boolean isZero = binary.operator().equals("*") && binary.left().constant().orElse(1) == 0;
    String other = isZero ? "+" : OTHER_OPERATOR.get(binary.operator());
    if (other == null) {
      return;
    }
    StringJoiner between = new StringJoiner(" ", " ", " ").add(other);
    if (binary.isBool()) {
      between.add("bool");
    }
    for (Grouping modifier : binary.matching()) {
      between.add("%s (%s)".formatted(modifier.keyword(), String.join(", ", modifier.labels())));
    }
    add(Edit.between(binary.left(), binary.right(), between.toString()), binary.operator(), other);
  }

  private void add(Edit edit, String before, String after) {
    String text = query.with(List.of(edit));
    found.add(new Changed(text, edit.start(), edit.end() - edit.start(), before, after));
  }
}
