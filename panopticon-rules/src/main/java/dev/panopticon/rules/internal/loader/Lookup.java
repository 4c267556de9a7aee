package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A query whose result is a set of rows of label values, such as the names of services, or pairs of
 * a caller and a callee.
 *
 * @param written the query of the rule file, with its parameters and {@code where}
 * @param labels the labels whose values make up a row
 * @param remember how long a row stays after the query last returned it
 * @param step the distance between the past instants at which a computed query is evaluated
 */
public record Lookup(Query written, List<String> labels, Duration remember, Duration step) {

  public Lookup {
    labels = List.copyOf(labels);
  }

  /** Returns the query for the current rows. The server sends each row only once. */
  public Query current() {
    return Query.of(grouped(written.text()));
  }

  /** Returns the query for the rows of the remembered period, if there is one. */
  public Optional<Query> past() {
    return remember.isZero() ? Optional.empty() : Optional.of(pastWithout(List.of()));
  }

  /**
   * Returns a query for the remembered period that need not find these current rows again, and so
   * reads few series. The label values API would be cheaper still, but it can return names that are
   * days older than the period.
   */
  public Query pastWithout(List<List<String>> rows) {
    List<String> names =
        rows.stream()
            .filter(row -> row.size() == 1 && !row.contains(""))
            .map(row -> row.get(0))
            .toList();
    if (String.join("|", names).length() > StoreLimits.MAX_QUERY_BYTES) {
      return pastWithout(rows.subList(0, rows.size() * 3 / 4));
    }
    String text;
    try {
      ParsedQuery parsed = ParsedQuery.parse(written.text());
      text =
          lookingBack(parsed, parsed.root(), labels.get(0), names)
              .map(this::grouped)
              .orElseGet(this::subquery);
    } catch (PromqlException otherDialect) {
      text = subquery();
    }
    // Names that do not fit into the query only cost time.
    return names.isEmpty()
            || text.getBytes(StandardCharsets.UTF_8).length <= StoreLimits.MAX_QUERY_BYTES
        ? Query.of(text)
        : pastWithout(rows.subList(0, rows.size() * 3 / 4));
  }

  /** Returns the query that evaluates the current one at each step of the remembered period. */
  String subquery() {
    return "last_over_time((%s)[%s:%s])"
        .formatted(current(), Durations.printSetting(remember), Durations.printSetting(step));
  }

  /** Returns what to ask a source that cannot compute. */
  public SavedSeries saved() {
    return SavedSeries.of(written, labels).orElse(new SavedSeries(written, value -> true));
  }

  private String grouped(String query) {
    return "group by (%s) (%s)".formatted(Names.labels(labels), query);
  }

  /**
   * Returns the query with a look-back on each selector, if it only selects and renames series. A
   * subquery would instead hold all of its steps in the memory of the server.
   *
   * @param label the label that has the names in this part of the query
   * @param known the names to leave out
   */
  private Optional<String> lookingBack(
      ParsedQuery query, PromqlExpression part, String label, List<String> known) {

    // Without the name of a metric, two series could have the same labels after the function.
    if (part instanceof PromqlExpression.Selector selector && selector.name().isPresent()) {
      String all =
          "last_over_time(%s[%s])".formatted(query.text(part), Durations.printSetting(remember));
      return Optional.of(
          known.isEmpty()
              ? all
              : ParsedQuery.addMatchers(new LabelMatcher(label, known).negated(), all));
    }
    if (part instanceof PromqlExpression.Binary or
        && or.operator().equals("or")
        && or.matching().isEmpty()) {
      Optional<String> right = lookingBack(query, or.right(), label, known);
      return lookingBack(query, or.left(), label, known)
          .flatMap(left -> right.map(other -> left + " or " + other));
    }
    if (part instanceof PromqlExpression.Call call
        && call.name().equals("label_replace")
        && !call.operands().isEmpty()) {
      PromqlExpression inner = call.operands().get(0);
      Optional<String> source = copiedTo(label, call);
      return lookingBack(query, inner, source.orElse(label), source.isPresent() ? known : List.of())
          .map(series -> query.with(call, inner, series));
    }
    return Optional.empty();
  }

  /** Returns the label that a {@code label_replace} copies to another, if that is all it does. */
  private static Optional<String> copiedTo(String label, PromqlExpression.Call call) {
    List<String> texts =
        call.operands().stream()
            .skip(1)
            .map(one -> one instanceof PromqlExpression.Text text ? text.value() : "")
            .toList();
    return texts.size() == 4 && texts.equals(List.of(label, "$1", texts.get(2), "(.+)"))
        ? Optional.of(texts.get(2)).filter(Names::isLabel)
        : Optional.empty();
  }

  /** Returns the rows of an answer, sorted. A missing label has the empty string as its value. */
  public List<List<String>> rows(Answer.Samples answer) {
    return answer.samples().stream()
        .map(sample -> labels.stream().map(sample.labels()::value).toList())
        .distinct()
        .sorted(Lookup::compare)
        .toList();
  }

  private static int compare(List<String> one, List<String> other) {
    int order = 0;
    for (int i = 0; i < one.size() && order == 0; i++) {
      order = one.get(i).compareTo(other.get(i));
    }
    return order;
  }
}
