package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.ignoring;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.union;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.export.Promql.Matching;
import dev.panopticon.rules.internal.loader.VoterFacts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The rows of a check that has several queries, and names no labels to join them on. One rule
 * records the samples, and a second one the numbers of each row, so that conditions do not repeat
 * the long joins of {@link Pairing}.
 *
 * @param numbers the series of the second rule
 */
record PairedRows(Check check, CheckLabels labels, Pairing pairing, NumberSeries numbers)
    implements Rows {
  private static final String HEARD = ":heard";
  private static final String AMBIGUOUS = ":ambiguous";

  /** Returns the rows of a check, unless a join on known labels will do. */
  static Optional<Rows> ifNeeded(Check check, CheckLabels labels, NumberSeries numbers) {
    Question question = check.question();
    if (question.fold().isPresent() || question.joinOn().isPresent()) {
      return Optional.empty();
    }
    List<InputSamples> inputs =
        IntStream.range(0, question.inputs().size())
            .mapToObj(place -> withFactsAggregated(check, place))
            .map(input -> InputSamples.of(input, labels, labels.voter(), numbers.ruler()))
            .toList();
    if (!Pairing.isNeeded(inputs, labels)) {
      return Optional.empty();
    }
    List<String> names = question.names().subList(0, inputs.size());
    return Optional.of(
        new PairedRows(check, labels, new Pairing(numbers.raw(), names, inputs, labels), numbers));
  }

  private static Input withFactsAggregated(Check check, int place) {
    Input input = check.question().inputs().get(place);
    List<Query> alternatives = new ArrayList<>(input.alternatives());
    alternatives.replaceAll(query ->
        VoterFacts.grouping(check, place, query)
            .map(by -> UserQuery.of(query.text(), "").operand().by("max", by))
            .map(maximum -> Query.of(PromqlPrinter.oneLine(maximum)))
            .orElse(query));
    return new Input(input.name(), alternatives, input.split(), input.maxAge());
  }

  @Override
  public List<RecordingRule> rules() {
    Map<String, Promql> vectors = new LinkedHashMap<>();
    vectors.put(HEARD, pairing.rows());
    for (int place = 0; place < pairing.names().size(); place++) {
      vectors.put(pairing.names().get(place), place == 0 ? firstNumbers() : laterNumbers(place));
    }
    return List.of(
        pairing
            .rule()
            .withComment(
                "The samples of each query, and the rows to rate. With 'join-on', these steps are not needed."),
        numbers
            .rule(numbers.raw().whileFresh(NumberSeries.named(vectors)))
            .withComment(
                "The numbers of each row: the sample with the same labels, or else the only one of the voter"),
        numbers
            .several()
            .rule(
                numbers.raw().whileFresh(NumberSeries.named(Map.of(AMBIGUOUS, ambiguousVoters()))))
            .withComment(
                "The voters whose samples may belong together in other ways; usually none"));
  }

  private Promql firstNumbers() {
    return pairing.numbers(0).unless(on(labels.voter()), pairing.tooManyNumbers());
  }

  private Promql laterNumbers(int place) {
    Promql found = withStandIns(place, pairing.numbers(place));
    // VictoriaMetrics cannot store the NaN of an old sample, which must not count as absent.
    return pairing.inputs().get(place).maxAge().isEmpty()
        ? found
        : pairing.usable(place, found).or(found.times(Double.NaN));
  }

  /** Gives rows without a sample the total of the query, or else the number of {@code absent}. */
  private Promql withStandIns(int place, Promql found) {
    InputSamples input = pairing.inputs().get(place);
    OptionalDouble absent = check.question().absent();
    Promql rows = pairing.rows();
    List<String> voter = labels.voter();
    if (voter.isEmpty()) {
      return absent.isPresent() ? found.or(rows.times(absent.getAsDouble())) : found;
    }
    Promql samples = pairing.series(place);
    Promql withoutSamples = rows.unless(on(voter), samples);
    Promql result = found;
    Optional<Promql> hasTotal = input.hasTotal();
    if (hasTotal.isPresent()) {
      Promql total =
          input
              .all()
              .by("max", voter)
              .apply("and", hasTotal.get())
              .apply("unless", input.unusable());
      result = result.or(withoutSamples.apply("*", on().manyToOne(), total));
    }
    // A sample that lacks a label of the voter could belong to any voter without samples.
    Promql doubtful =
        withoutSamples.when(union(voter.stream().map(label -> samples.having(label, "")).toList()));
    if (absent.isPresent()) {
      result = result.or(rows.apply("unless", doubtful).times(absent.getAsDouble()));
    }
    return check.idle().isPresent() ? result.or(doubtful.times(Double.NaN)) : result;
  }

  @Override
  public RowVector all() {
    return RowVector.ofRows(numbers.written(List.of(HEARD)).without("group", names()));
  }

  @Override
  public Matching matching() {
    return ignoring(names());
  }

  private static List<String> names() {
    return List.of(NumberSeries.NAME);
  }

  @Override
  public RowVector column(int place) {
    Promql values = numbers.values(List.of(pairing.names().get(place)));
    return RowVector.ofRows(values).reading(Set.of(place));
  }

  @Override
  public RowSet usable(int place, boolean isProved) {
    return isProved ? RowSet.all(this) : RowSet.of(this, column(place).map(Promql::withoutNan));
  }

  @Override
  public RowSet present(int place) {
    return RowSet.of(this, column(place).reading(Set.of()));
  }

  @Override
  public RowSet ratable() {
    return labels.identified(this);
  }

  @Override
  public Optional<Promql> incomplete() {
    return Optional.empty();
  }

  @Override
  public Optional<Promql> doubtful() {
    return Optional.of(rowsOf(numbers.several().written(List.of(AMBIGUOUS))).series());
  }

  private Promql ambiguousVoters() {
    return pairing.ambiguous().by("group", labels.voter());
  }

  /** Conditions read the labels of the first query, which the rows of parts do not have. */
  @Override
  public RowSet having(String label, String value) {
    RowSet own = Rows.super.having(label, value);
    if (labels.voter().contains(label)) {
      return own;
    }
    RowSet ofParts = rowsOf(pairing.partRows());
    return own.and(ofParts.not()).or(ofParts.and(rowsOf(pairing.series(0).having(label, value))));
  }

  private RowSet rowsOf(Promql series) {
    return RowSet.of(this, RowVector.byKey(labels.voter(), series));
  }

  @Override
  public List<String> voter() {
    return labels.voter();
  }

  @Override
  public Promql whileAnswered(Promql result) {
    return numbers.several().whileFresh(numbers.whileFresh(result));
  }

  @Override
  public Rows atAnyTime() {
    return new PairedRows(check, labels, pairing.atAnyTime(), numbers.atAnyTime());
  }
}
