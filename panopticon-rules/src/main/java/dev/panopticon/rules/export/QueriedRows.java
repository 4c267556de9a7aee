package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.vector;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition.Limit;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Question.Split;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.rules.export.Promql.Matching;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The rows of a check whose queries are joined on known labels. They are computed where they are
 * needed.
 *
 * <p>A row is a sample of the first query, or a group of them if they are folded or split.
 */
final class QueriedRows implements Rows {
  private final Check check;
  private final Question question;

  /** The labels of the votes. */
  private final CheckLabels ofVotes;

  /** The labels of the rows. They lack the host if it can be derived once, from their votes. */
  private final CheckLabels labels;

  private final InputSamples first;
  private final List<InputSamples> columns = new ArrayList<>();
  private final boolean isSplit;
  private final boolean isGrouped;

  /** The labels in which the samples of a row differ, if the other labels group a split query. */
  private final List<String> apart;

  private final RowVector all;

  /** The results of the queries by their names, if a rule records them. */
  private final Map<String, Promql> recorded = new LinkedHashMap<>();

  private final NumberSeries numbers;
  private final Predicate<Input> isRecorded;

  /**
   * Creates the rows of a check.
   *
   * @param isRecorded which queries to record in {@code numbers}, so that they are not repeated
   */
  QueriedRows(Check check, CheckLabels ofVotes, NumberSeries numbers, Predicate<Input> isRecorded) {
    this.numbers = numbers;
    this.isRecorded = isRecorded;
    this.check = check;
    this.question = check.question();
    this.ofVotes = ofVotes;
    List<Input> inputs = question.inputs();
    Optional<Split> split = inputs.get(0).split();
    this.isSplit = split.isPresent();
    this.isGrouped = isSplit || question.fold().isPresent();
    this.apart =
        isSplit && question.fold().isEmpty() && question.joinOn().isEmpty()
            ? ofVotes.withinRow(split.get().label())
            : List.of();
    this.labels =
        inputs.get(0).maxAge().isEmpty()
            ? ofVotes.withoutHost(/* isJoined= */ isGrouped || inputs.size() > 1)
            : ofVotes;
    this.first = input(inputs.get(0), labels.voter());
    if (split.isPresent()) {
      String label = CheckLabels.ofSeries(split.get().label());
      split.get().values().forEach(value -> columns.add(first.having(label, value)));
    } else {
      columns.add(first);
      for (Input input : inputs.subList(1, inputs.size())) {
        columns.add(input(input, labels.join()));
      }
    }
    this.all = RowVector.ofRows(isGrouped ? byKey("group", first.all(), 0) : first.all());
  }

  /** Aggregates the samples at a place that belong to the same rows. */
  private Promql byKey(String aggregation, Promql samples, int place) {
    return apart.isEmpty()
        ? samples.by(aggregation, key(place))
        : samples.without(aggregation, apart);
  }

  private InputSamples input(Input input, List<String> key) {
    InputSamples queried = InputSamples.of(input, labels, key, numbers.ruler());
    // A recorded sample has lost its age.
    if (input.maxAge().isPresent() || !isRecorded.test(input)) {
      return queried;
    }
    recorded.put(input.name(), queried.all());
    return queried.from(
        numbers.values(List.of(input.name())).without("max", List.of(NumberSeries.NAME)));
  }

  @Override
  public List<RecordingRule> rules() {
    return recorded.isEmpty()
        ? List.of()
        : List.of(
            numbers
                .rule(NumberSeries.named(recorded))
                .withComment("The results of the long queries"));
  }

  @Override
  public Promql whileAnswered(Promql result) {
    return recorded.isEmpty() ? result : numbers.whileFresh(result);
  }

  @Override
  public Rows atAnyTime() {
    return new QueriedRows(check, ofVotes, numbers.atAnyTime(), isRecorded);
  }

  @Override
  public RowVector all() {
    return all;
  }

  @Override
  public Matching matching() {
    return Matching.ALL_LABELS;
  }

  @Override
  public RowVector column(int place) {
    Promql values = found(place);
    Promql keys = byKey("group", first.all(), place);
    Optional<Promql> hasTotal = hasTotal(place);
    if (hasTotal.isPresent()) {
      InputSamples input = columns.get(place);
      Promql total = values.apply("and", hasTotal.get()).apply("unless", input.unusable());
      values = values.or(keys.apply("*", on().manyToOne(), total));
      keys = keys.unless(on(), input.nameless());
    }
    OptionalDouble absent = absent(place);
    if (absent.isPresent()) {
      double number = absent.getAsDouble();
      values = values.or(key(place).isEmpty() && !isSplit ? vector(number) : keys.times(number));
    }
    return aggregated(place, values).reading(Set.of(place));
  }

  @Override
  public Samples samples(int place) {
    if (hasTotal(place).isPresent()) {
      return Rows.super.samples(place);
    }
    RowVector samples =
        question.fold().isPresent()
            ? aggregated(place, found(place))
            : unaggregated(place, columns.get(place).all());
    return new Samples(samples.reading(Set.of(place)), absent(place));
  }

  /** Without a fold, the samples of a key are equal or ambiguous, so any of them will do. */
  private Promql found(int place) {
    Promql samples = columns.get(place).all();
    String aggregation = question.fold().orElse(Fold.MAX).name().toLowerCase(Locale.ROOT);
    return place == 0 && !isGrouped ? samples : byKey(aggregation, samples, place);
  }

  /** Returns a vector with the labels of {@link #found}. */
  private RowVector aggregated(int place, Promql series) {
    if (place == 0 || isSplit) {
      return RowVector.ofRows(series);
    }
    return isGrouped && labels.join().containsAll(labels.group())
        ? new RowVector(series, Optional.empty(), /* isOnlyRows= */ false, Set.of())
        : RowVector.byKey(labels.join(), series);
  }

  /** Returns a vector with the labels of the samples of a query. */
  private RowVector unaggregated(int place, Promql series) {
    if (!apart.isEmpty()) {
      return RowVector.ofRows(byKey("max", series, place));
    }
    return place == 0 && !isGrouped
        ? RowVector.ofRows(series)
        : RowVector.byKey(key(place), series);
  }

  private List<String> key(int place) {
    return place == 0 || isSplit ? labels.group() : labels.join();
  }

  private boolean isLaterQuery(int place) {
    return place > 0 && !isSplit;
  }

  private Optional<Promql> hasTotal(int place) {
    return isLaterQuery(place) ? columns.get(place).hasTotal() : Optional.empty();
  }

  /** Returns the number for a missing sample, unless {@code valid} rejects it anyway. */
  private OptionalDouble absent(int place) {
    OptionalDouble absent = place > 0 || isSplit ? question.absent() : OptionalDouble.empty();
    boolean isInvalid =
        absent.isPresent()
            && check.idle().isEmpty()
            && ConditionTranslator.requirements(check.bands()).stream()
                .anyMatch(test ->
                    test instanceof Limit limit
                        && limit.place() == place
                        && ConditionTranslator.truth(limit, absent.getAsDouble()) != Truth.HOLDS);
    return isInvalid ? OptionalDouble.empty() : absent;
  }

  @Override
  public RowSet usable(int place, boolean isProved) {
    InputSamples input = columns.get(place);
    boolean hasTotal = hasTotal(place).isPresent();
    boolean mayBeAbsent = absent(place).isPresent() && !hasTotal;
    boolean hidesUnusable =
        input.maxAge().isPresent() || question.fold().filter(by -> by != Fold.SUM).isPresent();
    RowSet usable = RowSet.all(this);
    if (hidesUnusable) {
      usable = RowSet.of(this, unaggregated(place, input.unusable())).not();
    }
    boolean mayBeNan = !hidesUnusable || question.fold().equals(Optional.of(Fold.SUM));
    if (!isProved && mayBeAbsent && mayBeNan) {
      usable = usable.and(RowSet.of(this, samples(place).vector().map(Promql::onlyNan)).not());
    } else if (!isProved && !mayBeAbsent && (mayBeNan || place > 0 || isSplit)) {
      usable = usable.and(RowSet.of(this, samples(place).vector().map(Promql::withoutNan)));
    }
    return usable;
  }

  @Override
  public RowSet present(int place) {
    if ((place == 0 && !isSplit) || absent(place).isPresent()) {
      return RowSet.all(this);
    }
    InputSamples input = columns.get(place);
    RowSet own = RowSet.of(this, unaggregated(place, input.all()));
    return isSplit || labels.join().isEmpty()
        ? own
        : own.or(RowSet.of(this, RowVector.byKey(List.of(), input.nameless())));
  }

  /** A group has a label if all its samples agree in it. */
  @Override
  public RowSet having(String label, String value) {
    List<String> group = labels.group();
    if (!isGrouped || group.contains(label) || !(apart.isEmpty() || apart.contains(label))) {
      return Rows.super.having(label, value);
    }
    if (!apart.isEmpty()) {
      Promql others = first.all().apply("unless", first.all().having(label, value));
      RowSet hasOthers = RowSet.of(this, unaggregated(0, others));
      List<String> rest = apart.stream().filter(other -> !other.equals(label)).toList();
      Promql count = first.all().without("group", rest).without("count", apart);
      return value.isEmpty()
          ? hasOthers.not().or(RowSet.of(this, RowVector.ofRows(count.apply(">", 1))))
          : hasOthers.not();
    }
    Promql values = first.all().by("group", CheckLabels.plus(group, label));
    RowSet differ =
        RowSet.of(this, RowVector.byKey(group, values.by("count", group).apply(">", 1)));
    RowSet some = RowSet.of(this, RowVector.byKey(group, values.having(label, value)));
    return value.isEmpty() ? some.or(differ) : some.and(differ.not());
  }

  @Override
  public RowSet merged(int place) {
    Promql samples = columns.get(place).all();
    Promql count =
        question.fold().orElseThrow() == Fold.SUM
            ? samples.by("count", key(place))
            : samples.distinctBy(key(place));
    return RowSet.of(this, aggregated(place, count.apply(">", 1)));
  }

  @Override
  public RowSet ratable() {
    RowSet ratable = labels.identified(this);
    if (isGrouped
        || columns.size() == 1
        || question.joinOn().isPresent()
        || first.hasOneSampleFor(labels.group())) {
      return ratable;
    }
    Promql tooMany = first.values().distinctBy(labels.group()).apply(">", MAX_DIFFERENT);
    return ratable.and(RowSet.of(this, RowVector.byKey(labels.group(), tooMany)).not());
  }

  /** The library rates every combination of different numbers, which PromQL cannot. */
  @Override
  public Optional<Promql> incomplete() {
    List<Promql> voters = new ArrayList<>();
    for (int place = isSplit ? 0 : 1; place < columns.size(); place++) {
      InputSamples input = columns.get(place);
      List<String> key = key(place);
      if (!apart.isEmpty()) {
        if (input.alternatives().stream().anyMatch(labels::needsMetric)) {
          voters.add(input.values().distinctWithout(apart).apply(">", 1));
        }
      } else if (question.fold().isEmpty() && !input.hasOneSampleFor(key)) {
        Promql differing = input.values().distinctBy(key).apply(">", 1);
        voters.add(key.containsAll(voter()) ? differing : all.series().and(on(key), differing));
      }
    }
    return voters.stream().reduce(Promql::or);
  }

  /**
   * A sample that lacks a join label could belong to any row that would get the number of {@code
   * absent}.
   */
  @Override
  public Optional<Promql> doubtful() {
    return InputSamples.nameless(
        IntStream.range(0, columns.size())
            .filter(place -> isLaterQuery(place) && absent(place).isPresent())
            .filter(place -> hasTotal(place).isEmpty())
            .mapToObj(columns::get)
            .toList());
  }

  @Override
  public List<String> voter() {
    return labels.voter();
  }

  @Override
  public Promql ofVoters(Promql series) {
    if (labels.equals(ofVotes)) {
      return first.ofHeardVoters(series);
    }
    // The first alternative that has samples is chosen for a host, not for each of its targets.
    return first.alternatives().size() == 1 || mayRateAllTargets()
        ? series
        : series.and(on(labels.voter()), first.with(ofVotes, ofVotes.voter()).all());
  }

  /**
   * Alternatives that are names of one metric hardly ever occur on the same host. If they do,
   * rating the further targets can only make the host's vote worse.
   */
  private boolean mayRateAllTargets() {
    return columns.size() > 1
        && SimilarSelectors.merge(first.alternatives()).size() == 1
        && !(check.combination() instanceof Combination.Exactly);
  }

  @Override
  public Promql withVoter(Promql series) {
    if (labels.equals(ofVotes)) {
      return series;
    }
    // The regular expression is slow, so it runs once for each target and not for each of its rows.
    boolean hasParts = !apart.isEmpty() || !labels.voter().containsAll(labels.join());
    return ofVotes.addHost(hasParts ? series.by("max", labels.voter()) : series);
  }

  @Override
  public boolean areVoters() {
    return isGrouped && apart.isEmpty() && labels.group().equals(ofVotes.voter());
  }
}
