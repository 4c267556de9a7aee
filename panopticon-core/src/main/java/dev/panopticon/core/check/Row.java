package dev.panopticon.core.check;

import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The input of a {@link Condition}: sample values that belong together, and their labels. For
 * example, a row may hold the used space and the total space of one disk.
 *
 * <p>A row usually has one number for each query of the check. A query can also be {@linkplain
 * Question.Split split} by a label, such as {@code state}. The row then has one number for each
 * listed value of that label.
 *
 * <p>Numbers are addressed by their index in {@link Question#names()}. Row objects are reused
 * during an evaluation, so a condition must not keep a reference to one.
 */
public final class Row {
  private static final Labels[] NO_SERIES = {};

  /**
   * The largest number that is accepted as a Unix time in seconds, which is in the year 11476. Any
   * time since 1979 is greater than this when given in milliseconds.
   *
   * @hidden
   */
  public static final double MOST_SECONDS = 3e11;

  /** The year 2000. Snapshots without a time, such as those of rule tests, are of 1970. */
  private static final Instant FIRST_TIME = Instant.ofEpochSecond(946_684_800);

  /** Only a source with a clock answers this, such as the series of a test, which begin in 1970. */
  private static final Query CLOCK = Query.of("time()");

  private final double[] numbers;

  /** The series that each queried number comes from, where there are several numbers. */
  private final Labels[] series;

  private final HostLabel hosts;
  private final boolean hasValue;
  private final double now;
  private List<Labels> labels = List.of();
  private SampleList samples = SampleList.copyOf(List.of());
  private int sample;

  /** The aggregation that produced each number; empty if fewer than two were aggregated. */
  private List<Optional<Fold>> folds = List.of();

  /** The places whose number stands in for a missing sample. */
  private Set<Integer> absent = Set.of();

  private Row(double[] numbers, Labels[] series, HostLabel hosts, boolean hasValue, double now) {
    this.numbers = numbers;
    this.series = series;
    this.hosts = hosts;
    this.hasValue = hasValue;
    this.now = now;
  }

  /**
   * Returns a row (the input of a condition) with the given sample values and no labels. Pass no
   * values to evaluate a constant expression.
   *
   * @param numbers the sample values, in the order of {@link Question#names()}; none may be NaN
   */
  public static Row of(double... numbers) {
    return new Row(numbers.clone(), NO_SERIES, HostLabel.NONE, numbers.length == 1, Double.NaN);
  }

  /** Returns a row of zeros, to be filled with samples of a snapshot at this time. */
  static Row of(Question question, HostLabel hosts, double now) {
    int names = question.names().size();
    int queried = names - (question.value().isPresent() ? 1 : 0);
    Labels[] series = queried == 1 ? NO_SERIES : new Labels[queried];
    Arrays.fill(series, Labels.none());
    return new Row(new double[names], series, hosts, question.isAboutOneNumber(), now);
  }

  /** Returns the value of {@code now}. An early time counts only if the source confirms it. */
  static double nowOf(Snapshot snapshot) {
    return snapshot.at().isBefore(FIRST_TIME) && !(snapshot.answer(CLOCK) instanceof Answer.Samples)
        ? Double.NaN
        : snapshot.at().getEpochSecond();
  }

  /**
   * Guards against a timestamp that is in milliseconds instead of seconds. Returns NaN if the
   * absolute value of the number exceeds 3e11, which is too large for a Unix time in seconds.
   * Otherwise returns the number unchanged.
   *
   * <p>Without this guard, such a timestamp would seem to lie far in the future. A check on the age
   * of the last backup, for example, would never fail.
   */
  public static double seconds(double number) {
    return Math.abs(number) > MOST_SECONDS ? Double.NaN : number;
  }

  /**
   * Returns the time of the snapshot as a Unix time in whole seconds. Returns NaN if the snapshot
   * has no real time, as with recorded samples that lack timestamps.
   */
  public double now() {
    return now;
  }

  /**
   * Returns one of the sample values in this row. It is never NaN. For example, if the queries of
   * the check are named {@code used} and {@code total}, then {@code number(1)} is the value of
   * {@code total}.
   *
   * @param place the position of the value's name in {@link Question#names()}, starting at 0
   */
  public double number(int place) {
    return numbers[place];
  }

  /**
   * Returns the value of the check: the result of its only query, or the value computed by its
   * {@link Measure}.
   *
   * @throws IllegalStateException if the check has several query results and no formula that
   *     combines them
   */
  public double value() {
    if (!hasValue) {
      throw new IllegalStateException("the check must have a value, had several numbers");
    }
    return numbers[numbers.length - 1];
  }

  /**
   * Returns the value of a label, or an empty string if there is no such label. If the check has
   * several queries, the label is read from the sample of the first one.
   *
   * <p>The name {@code host} is special. It gives the host of the sample, which is usually the
   * {@code instance} label without the port.
   *
   * <p>If several samples were aggregated into one number, they must all have the same value for
   * the label. Otherwise the result is an empty string.
   */
  public String label(String name) {
    if (!samples.isEmpty()) {
      return hosts.label(samples.labels(sample), name);
    }
    String label = labels.isEmpty() ? "" : hosts.label(labels.get(0), name);
    for (Labels sample : labels) {
      if (!hosts.label(sample, name).equals(label)) {
        return "";
      }
    }
    return label;
  }

  /**
   * Returns how a value in this row was aggregated, such as by sum or minimum, if it may be unsafe
   * to combine with the other values.
   *
   * <p>For example, a check takes the smallest free space and the smallest size of a host's disks.
   * These may belong to different disks, so dividing one by the other is meaningless. This method
   * returns {@link Fold#MIN} for both values.
   *
   * <p>The result is empty unless this value and at least one other value in the row are
   * aggregates. These values do not count as aggregates:
   *
   * <ul>
   *   <li>a value that comes from a single sample
   *   <li>a count of series
   *   <li>the minimum or maximum of samples that are all equal
   * </ul>
   *
   * @param place the position of the value's name in {@link Question#names()}, starting at 0
   */
  public Optional<Fold> fold(int place) {
    return place < folds.size() ? folds.get(place) : Optional.empty();
  }

  /**
   * Returns whether two or more values in this row are aggregates of several samples, such as the
   * smallest free space and the smallest size of a host's disks. Such values may come from
   * different series, so a formula that combines them can be meaningless.
   */
  public boolean hasFolds() {
    return !folds.isEmpty();
  }

  void folds(List<Optional<Fold>> theirs) {
    int count = 0;
    for (Optional<Fold> fold : theirs) {
      count += fold.isPresent() ? 1 : 0;
    }
    folds = count > 1 ? theirs : List.of();
  }

  /** Returns the number of values that have a series of their own. */
  int seriesCount() {
    return Math.max(1, series.length);
  }

  /** Returns the series of the number at this place; no labels where it has none, or several. */
  Labels series(int place) {
    if (series.length > 0) {
      return series[place];
    }
    if (!samples.isEmpty()) {
      return samples.labels(sample);
    }
    return labels.size() == 1 ? labels.get(0) : Labels.none();
  }

  /** Returns whether the voter has no sample at all for a place. */
  boolean isAbsent(int place) {
    return absent.contains(place);
  }

  void absent(Set<Integer> places) {
    absent = places;
  }

  /** Sets the labels of the samples that the numbers come from. */
  void labels(List<Labels> theirs) {
    labels = theirs;
  }

  /** Sets the only number and its labels, which are looked up when they are read. */
  void sample(SampleList theirs, int index) {
    samples = theirs;
    sample = index;
    numbers[0] = theirs.value(index);
  }

  void set(int place, double number) {
    numbers[place] = number;
  }

  void set(int place, double number, Labels theirs) {
    numbers[place] = number;
    if (series.length > 0) {
      series[place] = theirs;
    }
  }

  /** Returns a row that keeps these numbers and labels. */
  Row copy() {
    Labels[] kept = series.length == 0 ? NO_SERIES : series.clone();
    Row copy = new Row(Arrays.copyOf(numbers, numbers.length), kept, hosts, hasValue, now);
    copy.labels = labels;
    copy.samples = samples;
    copy.sample = sample;
    copy.folds = folds;
    copy.absent = absent;
    return copy;
  }

  /** Returns a copy in which one number is greater. */
  Row plus(int place, int more) {
    Row copy = copy();
    copy.numbers[place] += more;
    return copy;
  }

  boolean hasValue() {
    return hasValue;
  }
}
