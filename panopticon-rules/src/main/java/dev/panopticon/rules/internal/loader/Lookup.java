package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.MatcherInserter;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlParser;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
  /** The last arguments of a {@code label_replace} that copies one label to another. */
  private static final Pattern COPY =
      Pattern.compile(",\\s*\"(\\w+)\",\\s*\"\\$1\",\\s*\"(\\w+)\",\\s*\"\\(\\.\\+\\)\"\\)");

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
      text =
          lookingBack(PromqlParser.parse(written.text()), labels.get(0), names)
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
  private Optional<String> lookingBack(PromqlExpression part, String label, List<String> known) {
    String text = written.text();
    // Without the name of a metric, two series could have the same labels after the function.
    if (part instanceof PromqlExpression.Selector selector && selector.name().isPresent()) {
      String all =
          "last_over_time(%s[%s])"
              .formatted(
                  text.substring(part.start(), part.end()), Durations.printSetting(remember));
      return Optional.of(
          known.isEmpty()
              ? all
              : MatcherInserter.insert(new LabelMatcher(label, known).negated(), all));
    }
    if (part instanceof PromqlExpression.Binary or
        && or.operator().equals("or")
        && or.matching().isEmpty()) {
      Optional<String> right = lookingBack(or.right(), label, known);
      return lookingBack(or.left(), label, known)
          .flatMap(left -> right.map(other -> left + " or " + other));
    }
    if (part instanceof PromqlExpression.Call call
        && call.name().equals("label_replace")
        && !call.operands().isEmpty()) {
      PromqlExpression inner = call.operands().get(0);
      String arguments = text.substring(inner.end(), call.end());
      Matcher copy = COPY.matcher(arguments);
      boolean isCopy = copy.matches() && copy.group(1).equals(label);
      return lookingBack(inner, isCopy ? copy.group(2) : label, isCopy ? known : List.of())
          .map(series -> "label_replace(" + series + arguments);
    }
    return Optional.empty();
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
