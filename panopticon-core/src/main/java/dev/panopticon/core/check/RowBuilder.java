package dev.panopticon.core.check;

import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.internal.pairing.PairedSamples;
import dev.panopticon.core.internal.pairing.SamplePairing;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the rows of one voter. A row has one number for each name that the conditions can use.
 *
 * <p>Each name, such as {@code used} or {@code limit}, first gets a column with the numbers of its
 * samples. If labels tell which samples belong together, such as those of one pool, each such set
 * is a row. Otherwise every combination of one number from each column is a row.
 */
final class RowBuilder {
  /**
   * The numbers of one name.
   *
   * @param numbers the numbers; duplicates are kept only for the first query
   * @param series the series of each number; empty if a number has none, or several
   * @param fold the aggregation that produced the number from differing samples, if any
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Column(double[] numbers, List<Labels> series, Optional<Fold> fold) {
    static Column of(double number, Optional<Fold> fold) {
      return new Column(new double[] {number}, List.of(), fold);
    }

    Labels series(int index) {
      return series.isEmpty() ? Labels.none() : series.get(index);
    }
  }

  private final OptionalDouble absent;
  private final List<Column> columns = new ArrayList<>();
  private final Set<Integer> absentColumns = new HashSet<>();

  /** The labels of the first query's samples. */
  private final List<Labels> labels;

  /** Whether the samples of the first query are used as they are, and not split or folded. */
  private final boolean hasRowPerSample;

  private final boolean hasJoinLabels;

  /** The first name without a number. If there is one, there are no rows. */
  private @Nullable String missing;

  /** The samples that belong together; null if the rows are all combinations. */
  private @Nullable PairedSamples paired;

  private RowBuilder(Question question, List<List<Sample>> group) {
    this.absent = question.absent();
    this.hasJoinLabels = question.joinOn().isPresent();
    this.labels = group.get(0).stream().map(Sample::labels).toList();
    this.hasRowPerSample = question.inputs().get(0).split().isEmpty() && question.fold().isEmpty();
  }

  /** Returns the rows of samples that are rated together. */
  static RowBuilder of(Question question, List<List<Sample>> group, SamplePairing pairing) {
    RowBuilder rows = new RowBuilder(question, group);
    Optional<Question.Split> split = question.inputs().get(0).split();
    if (split.isPresent()) {
      for (String value : split.get().values()) {
        rows.addColumn(value, withLabel(group.get(0), split.get().label(), value), question);
      }
    } else {
      for (int i = 0; i < group.size(); i++) {
        rows.addColumn(question.inputs().get(i).name(), group.get(i), question);
      }
    }
    boolean isPaired = rows.hasRowPerSample && group.size() > 1 && question.joinOn().isEmpty();
    if (isPaired && rows.missing == null) {
      rows.paired = pairing.pair(group, question.absent().isPresent()).orElse(null);
    }
    return rows;
  }

  static List<Sample> withLabel(List<Sample> samples, String label, String value) {
    return samples.stream().filter(sample -> sample.labels().value(label).equals(value)).toList();
  }

  private void addColumn(String name, List<Sample> samples, Question question) {
    if (!samples.isEmpty()) {
      columns.add(
          question.fold().isPresent()
              ? fold(question.fold().get(), samples)
              : numbers(samples, columns.isEmpty()));
    } else if (absent.isPresent()) {
      absentColumns.add(columns.size());
      columns.add(Column.of(absent.getAsDouble(), Optional.empty()));
    } else if (missing == null) {
      missing = name;
    }
  }

  /** Drops duplicate numbers, except in the first column, whose labels identify the rows. */
  private static Column numbers(List<Sample> samples, boolean isFirst) {
    if (samples.size() == 1) {
      Sample only = samples.get(0);
      return new Column(new double[] {only.value()}, List.of(only.labels()), Optional.empty());
    }
    Set<Double> known = new HashSet<>();
    List<Sample> distinct =
        isFirst ? samples : samples.stream().filter(sample -> known.add(sample.value())).toList();
    return new Column(
        distinct.stream().mapToDouble(Sample::value).toArray(),
        distinct.stream().map(Sample::labels).toList(),
        Optional.empty());
  }

  /** Aggregates samples. A duplicate series counts once, or is unusable if its values differ. */
  private static Column fold(Fold fold, List<Sample> samples) {
    if (samples.size() == 1 && fold != Fold.COUNT) {
      return Column.of(samples.get(0).value(), Optional.empty());
    }
    Map<Labels, Double> series = new HashMap<>(2 * samples.size());
    for (Sample sample : samples) {
      series.merge(
          sample.labels(), sample.value(), (one, other) -> one.equals(other) ? one : Double.NaN);
    }
    // Sorted, because a sum of doubles depends on its order, and a rating must not.
    DoubleSummaryStatistics numbers =
        series.values().stream().mapToDouble(number -> number).sorted().summaryStatistics();
    boolean unusable = Double.isNaN(numbers.getMin()); // it is NaN if any number is
    boolean isOfSeveral =
        switch (fold) {
          case SUM -> numbers.getCount() > 1;
          case MIN, MAX -> numbers.getMin() < numbers.getMax();
          case COUNT -> false;
        };
    return Column.of(
        unusable ? Double.NaN : folded(fold, numbers),
        isOfSeveral ? Optional.of(fold) : Optional.empty());
  }

  private static double folded(Fold fold, DoubleSummaryStatistics numbers) {
    return switch (fold) {
      case SUM -> numbers.getSum();
      case MIN -> numbers.getMin();
      case MAX -> numbers.getMax();
      case COUNT -> numbers.getCount();
    };
  }

  /** Returns the first name that has no number. */
  Optional<String> missing() {
    return Optional.ofNullable(missing);
  }

  /** Returns whether the number of distinct rows exceeds the maximum. Equal numbers count once. */
  boolean hasTooManyRows() {
    if (paired == null) {
      return hasTooManyCombinations();
    }
    List<List<Optional<Sample>>> rows = paired.rows();
    return paired.hasTooManyRows()
        || (rows.size() > VoterEvaluator.MAX_ROWS && countDistinct(rows) > VoterEvaluator.MAX_ROWS);
  }

  private long countDistinct(List<List<Optional<Sample>>> rows) {
    return rows.stream().map(row -> row.stream().map(this::number).toList()).distinct().count();
  }

  private boolean hasTooManyCombinations() {
    if (hasJoinLabels && columns.stream().skip(1).allMatch(one -> one.numbers().length == 1)) {
      return false; // There is one row for each sample of the first query, as without a join.
    }
    long product = 1;
    for (Column column : columns) {
      double[] numbers = column.numbers();
      product *= numbers.length == 1 ? 1 : Arrays.stream(numbers).distinct().count();
      if (product > VoterEvaluator.MAX_ROWS) {
        return true;
      }
    }
    return false;
  }

  /** Returns why a sample is in no row, if one is. */
  Optional<String> unpaired(List<String> names) {
    if (paired == null) {
      return Optional.empty();
    }
    return paired
        .unpaired(names)
        .map(lack -> lack + "; to pair samples whose labels differ, set 'join-on' or 'fold'");
  }

  /** Writes each row into the same reused object, and then calls {@code rate}. */
  void forEachRow(Row row, Runnable rate) {
    row.absent(Set.of(absentColumns.toArray(Integer[]::new))); // each vote keeps it
    row.folds(hasRowPerSample ? List.of() : columns.stream().map(Column::fold).toList());
    if (paired != null) {
      paired.rows().forEach(samples -> ratePaired(samples, row, rate));
      return;
    }
    Column first = columns.get(0);
    for (int i = 0; i < first.numbers().length; i++) {
      row.labels(hasRowPerSample ? List.of(labels.get(i)) : labels);
      row.set(0, first.numbers()[i], first.series(i));
      rateCombinations(1, row, rate);
    }
  }

  /** Completes a row in every possible way, from the column at this index on. */
  private void rateCombinations(int place, Row row, Runnable rate) {
    if (place == columns.size()) {
      rate.run();
      return;
    }
    Column column = columns.get(place);
    for (int i = 0; i < column.numbers().length; i++) {
      row.set(place, column.numbers()[i], column.series(i));
      rateCombinations(place + 1, row, rate);
    }
  }

  private void ratePaired(List<Optional<Sample>> samples, Row row, Runnable rate) {
    row.labels(List.of(samples.get(0).orElseThrow().labels()));
    for (int place = 0; place < samples.size(); place++) {
      Optional<Sample> sample = samples.get(place);
      row.set(place, number(sample), sample.map(Sample::labels).orElse(Labels.none()));
    }
    rate.run();
  }

  private double number(Optional<Sample> sample) {
    return sample.map(Sample::value).orElseGet(absent::orElseThrow);
  }
}
