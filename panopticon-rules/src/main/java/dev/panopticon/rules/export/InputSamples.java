package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.number;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.time;
import static dev.panopticon.rules.export.Promql.union;

import dev.panopticon.core.check.Question.Input;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The samples of a named query: for each key those of the first alternative that has any.
 *
 * @param alternatives the queries
 * @param maxAge how old a sample may be
 * @param labels the labels of the check
 * @param key the labels for whose values an alternative is chosen
 * @param filter keeps the samples with one value of {@code split-by}, or all
 * @param recorded the recorded results of the queries, to read instead of them; never with a {@code
 *     maxAge}
 */
record InputSamples(
    List<UserQuery> alternatives,
    Optional<Duration> maxAge,
    CheckLabels labels,
    List<String> key,
    UnaryOperator<Promql> filter,
    Optional<Promql> recorded) {
  private static final int MAX_SECONDS_AHEAD = 10;

  static InputSamples of(Input input, CheckLabels labels, List<String> key, Ruler ruler) {
    List<UserQuery> queries =
        input.alternatives().stream()
            .map(query ->
                UserQuery.of(ruler.withNativeHistograms(query.text()), ruler.options().match()))
            .toList();
    if (input.maxAge().isPresent() && queries.stream().anyMatch(labels::needsMetric)) {
      throw new NotExportableException(
          "PromQL drops the metric name when it computes the age for 'max-age'; write a query for each metric");
    }
    return new InputSamples(
        queries, input.maxAge(), labels, key, UnaryOperator.identity(), Optional.empty());
  }

  InputSamples with(CheckLabels others, List<String> otherKey) {
    return new InputSamples(alternatives, maxAge, others, otherKey, filter, Optional.empty());
  }

  InputSamples from(Promql series) {
    return new InputSamples(alternatives, maxAge, labels, key, filter, Optional.of(series));
  }

  InputSamples having(String label, String value) {
    UserQuery only = alternatives.get(0);
    if (recorded.isEmpty()
        && alternatives.size() == 1
        && only.isSelector()
        && CheckLabels.isStored(label)) {
      UserQuery narrowed = UserQuery.of(only.text(), label + "=" + Quoted.go(value));
      return new InputSamples(List.of(narrowed), maxAge, labels, key, filter, recorded);
    }
    return new InputSamples(
        alternatives, maxAge, labels, key, all -> all.having(label, value), recorded);
  }

  /** Returns whether it is certain that no two samples agree in these labels. */
  boolean hasOneSampleFor(List<String> group) {
    return alternatives.stream().allMatch(query -> query.hasOnly(Set.copyOf(group)));
  }

  /** Returns the samples, however old. */
  Promql all() {
    return chosen(UnaryOperator.identity());
  }

  /** Returns the samples, with NaN for those of a wrong age. */
  Promql values() {
    return maxAge.isEmpty()
        ? all()
        : all().apply("+", number(0).apply("/", chosen(this::isTimely)));
  }

  /** Returns the samples that are NaN or of a wrong age. */
  Promql unusable() {
    return chosen(
            query -> {
              Promql isNumber = query.apply("<= bool", Double.POSITIVE_INFINITY);
              return maxAge.isEmpty() ? isNumber : isNumber.apply("*", isTimely(query));
            })
        .apply("==", 0);
  }

  /** Drops the rows of voters whose samples are too old in all alternatives. */
  Promql ofHeardVoters(Promql rows) {
    if (maxAge.isEmpty()) {
      return rows;
    }
    Promql recent =
        union(
            alternatives.stream()
                .map(query -> age(query.operand()).apply("<=", maxAgeSeconds()))
                .toList());
    return rows.and(on(labels.voter()), labels.withHost(recent));
  }

  /** Returns the samples that lack a label of the key, which has at least one. */
  Promql nameless() {
    return nameless(List.of(this)).orElse(Promql.nothing());
  }

  /** Returns those samples of some queries that lack a label of the key, if there can be any. */
  static Optional<Promql> nameless(List<InputSamples> inputs) {
    List<Promql> computed = new ArrayList<>();
    List<UserQuery> selectors = new ArrayList<>();
    for (InputSamples input : inputs) {
      for (String label : input.key) {
        if (input.isStoredAsItIs()) {
          // These selectors are cheap, because they normally match nothing.
          input.alternatives.stream()
              .filter(query -> !query.requires(label))
              .forEach(query -> selectors.add(UserQuery.of(query.text(), label + "=\"\"")));
        } else {
          computed.add(input.all().having(label, ""));
        }
      }
    }
    return Stream.concat(
            SimilarSelectors.merge(selectors).stream().map(UserQuery::operand), computed.stream())
        .reduce(Promql::or);
  }

  /**
   * Returns whether the samples are those of selectors, with the labels that they are stored with.
   */
  private boolean isStoredAsItIs() {
    return recorded.isEmpty()
        && alternatives.stream().allMatch(query -> query.isSelector() && !query.mayMixMetrics())
        && key.stream().allMatch(CheckLabels::isStored);
  }

  /** Returns a sample while the one without labels is a total; nothing if it never is. */
  Optional<Promql> hasTotal() {
    List<Promql> totals = new ArrayList<>();
    for (int i = 0; i < alternatives.size() && !key.isEmpty(); i++) {
      if (alternatives.get(i).isTotal()) {
        Promql query = alternatives.get(i).operand();
        Promql total = call("count", query).apply("==", 1).apply("and", query);
        InputSamples earlier =
            new InputSamples(
                alternatives.subList(0, i), maxAge, labels, key, filter, Optional.empty());
        totals.add(i == 0 ? total : total.unless(on(), earlier.nameless()));
      }
    }
    return totals.stream().reduce(Promql::or);
  }

  private Promql chosen(UnaryOperator<Promql> each) {
    if (recorded.isPresent()) {
      return filter.apply(each.apply(recorded.get()));
    }
    return filter.apply(
        alternatives.stream()
            .map(labels::samples)
            .map(each)
            .map(labels::withHost)
            .reduce((first, next) -> first.or(on(key), next))
            .orElseThrow());
  }

  private Promql isTimely(Promql query) {
    return age(query)
        .apply("<= bool", maxAgeSeconds())
        .apply("*", age(query).apply(">= bool", -MAX_SECONDS_AHEAD));
  }

  private static Promql age(Promql query) {
    return time().apply("-", call("timestamp", query));
  }

  private double maxAgeSeconds() {
    return maxAge.orElseThrow().toMillis() / 1000.0;
  }
}
