package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Durations;
import dev.panopticon.core.text.Names;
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
record Lookup(Query written, List<String> labels, Duration remember, Duration step) {
  Lookup {
    labels = List.copyOf(labels);
  }

  /** Returns the query for the current rows. The server sends each row only once. */
  Query current() {
    return Query.of(grouped(written.text()));
  }

  /** Returns the query for the rows of the remembered period, if there is one. */
  Optional<Query> past() {
    if (remember.isZero()) {
      return Optional.empty();
    }
    String period = Durations.printSetting(remember);
    return Optional.of(Query.of(selectorsOver(period).map(this::grouped).orElse(subquery())));
  }

  /** Returns the query that evaluates the current one at each step of the remembered period. */
  String subquery() {
    return "last_over_time((%s)[%s:%s])"
        .formatted(current(), Durations.printSetting(remember), Durations.printSetting(step));
  }

  /** Returns what to ask a source that cannot compute. */
  SavedSeries saved() {
    return SavedSeries.of(written, labels).orElse(new SavedSeries(written, value -> true));
  }

  private String grouped(String query) {
    return "group by (%s) (%s)".formatted(Names.labels(labels), query);
  }

  /**
   * Returns the query with a look-back on each selector, if it only selects and renames series. A
   * subquery would instead hold all of its steps in the memory of the server.
   */
  private Optional<String> selectorsOver(String period) {
    StringBuilder query = new StringBuilder(written.text());
    try {
      List<PromqlExpression> parts = PromqlParser.parse(written.text()).all();
      for (int i = parts.size() - 1; i >= 0; i--) {
        PromqlExpression part = parts.get(i);
        // Without the name of a metric, two series could have the same labels after the function.
        if (part instanceof PromqlExpression.Selector selector && selector.name().isPresent()) {
          query.insert(part.end(), "[" + period + "])").insert(part.start(), "last_over_time(");
        } else if (!keepsAllSeries(part)) {
          return Optional.empty();
        }
      }
      return Optional.of(query.toString());
    } catch (PromqlException otherDialect) {
      return Optional.empty();
    }
  }

  private static boolean keepsAllSeries(PromqlExpression part) {
    return part instanceof PromqlExpression.Text
        || (part instanceof PromqlExpression.Call call && call.name().equals("label_replace"))
        || (part instanceof PromqlExpression.Binary or
            && or.operator().equals("or")
            && or.matching().isEmpty());
  }

  /** Returns the rows of an answer, sorted. A missing label has the empty string as its value. */
  List<List<String>> rows(Answer.Samples answer) {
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
