package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.engine.SeriesNotation;
import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Instants;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.trial.RuleTest.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the keys {@code series} and {@code interval} of one file and of its tests. */
final class SeriesReader {
  static final String SERIES = "series";
  private static final String INTERVAL = "interval";
  private static final String RECORDED = "recorded";

  /** The most values that a file may write. */
  private static final int MAX_VALUES_IN_FILE = 5_000_000;

  /** The most that the number of a test's series times that of its scrapes may be. */
  private static final int MAX_VALUES_IN_TEST = 2_000_000;

  private static final Duration MAX_INTERVAL = Duration.ofDays(365);
  private static final Instant MAX_START = Instant.parse("9999-01-01T00:00:00Z");

  private final boolean hasSharedSeries;
  private final Duration sharedInterval;
  private final Instant start;
  private final boolean isRecorded;
  private final Map<Labels, List<Point>> shared = new LinkedHashMap<>();
  private final List<Scalar> sharedKeys;
  private int values;

  /** Reads what a file states for all its tests. The default interval is that of promtool. */
  SeriesReader(MappingReader file, Problems problems) {
    hasSharedSeries = file.has(SERIES);
    sharedInterval = interval(file, problems).orElse(Duration.ofMinutes(1));
    read(file, List.of(), shared, problems);
    start = start(file).orElse(TestSeries.START);
    isRecorded = file.has(RECORDED);
    // Recorded series cannot be misspelt, and must outlast the checks that read them.
    sharedKeys = isRecorded ? List.of() : file.section(SERIES).stream().map(Entry::key).toList();
  }

  /** Returns whether the series of the file were copied from a server. */
  boolean isRecorded() {
    return isRecorded;
  }

  private static Optional<Instant> start(MappingReader file) {
    Optional<String> text = file.scalar(RECORDED).map(one -> one.text().strip());
    Optional<Instant> start =
        text.flatMap(Instants::parse)
            .filter(time -> !time.isBefore(Instant.EPOCH) && time.isBefore(MAX_START))
            .map(time -> time.truncatedTo(ChronoUnit.MILLIS));
    if (text.isPresent() && start.isEmpty()) {
      file.report(
          Code.VALUE,
          RECORDED,
          "'recorded' must be a time like 2026-11-24T07:00:00Z, was '%s'".formatted(text.get()));
    } else if (text.isPresent() && !file.has(SERIES)) {
      file.report(Code.CONFLICT, RECORDED, "'recorded' has no effect in a file without 'series'");
    }
    return start;
  }

  /** Reports the series of the file that no test reads. Parameters can change the queries. */
  void requireRead(List<ChangeReader.Rules> tested, Problems problems) {
    for (Scalar key : sharedKeys) {
      Function<ChangeReader.Rules, Optional<String>> unread =
          rules -> SeriesChangeReader.unread(key, shared.keySet(), rules);
      if (!tested.isEmpty() && tested.stream().map(unread).allMatch(Optional::isPresent)) {
        problems.add(
            Code.TEST_SERIES_UNASKED, key.place(), unread.apply(tested.get(0)).orElseThrow());
      }
    }
  }

  /** Returns whether the queries of a test run on series. */
  boolean hasSeries(MappingReader test) {
    return test.has(SERIES) || inherits(test);
  }

  /** The samples of a test replace the series of its file too. */
  private boolean inherits(MappingReader test) {
    return hasSharedSeries && !TestFileReader.hasSamples(test);
  }

  /** Returns the series of a test, among them its samples, which keep their values throughout. */
  Optional<TestSeries> read(MappingReader test, List<Sample> samples, Problems problems) {
    if (!hasSeries(test)) {
      if (test.has(INTERVAL)) {
        test.report(Code.CONFLICT, INTERVAL, "'interval' has no effect in a test without 'series'");
      }
      return Optional.empty();
    }
    Duration interval = interval(test, problems).orElse(sharedInterval);
    Map<Labels, List<Point>> series = new LinkedHashMap<>(inherits(test) ? shared : Map.of());
    List<Labels> inherited =
        Stream.concat(series.keySet().stream(), samples.stream().map(Sample::labels)).toList();
    read(test, inherited, series, problems);

    long length =
        Math.max(
            series.values().stream().mapToInt(List::size).max().orElse(0),
            lastStep(test).dividedBy(interval) + 1);
    if (length > MAX_VALUES_IN_TEST / Math.max(1, series.size() + samples.size())) {
      problems.add(
          Code.LIMIT,
          test.place(),
          ("a test can have at most %d values, counted as its series and samples times its"
                  + " intervals: use a longer 'interval'")
              .formatted(MAX_VALUES_IN_TEST));
      return Optional.of(new TestSeries(interval, Map.of(), 1));
    }
    for (Sample sample : samples) {
      series.putIfAbsent(
          sample.labels(), Collections.nCopies((int) length, new Point.Value(sample.value())));
    }
    return Optional.of(new TestSeries(start, interval, series, (int) length));
  }

  /** Gives each entry's values to the inherited series that it selects, or else to a new one. */
  private void read(
      MappingReader keys,
      List<Labels> inherited,
      Map<Labels, List<Point>> series,
      Problems problems) {
    Set<Labels> added = new HashSet<>();
    Map<String, List<Labels>> earlier = new LinkedHashMap<>();
    for (Entry entry : keys.map(SERIES).stream().flatMap(Mapping::stream).toList()) {
      List<Point> points = points(entry, problems);
      List<Labels> selected = selected(entry.name(), inherited);
      selected.forEach(labels -> series.put(labels, points));
      earlier.forEach((key, own) -> {
        if (!own.isEmpty() && selected.containsAll(own)) {
          problems.add(
              Code.TEST_SAMPLES,
              entry.key().place(),
              "this replaces all values of '%s': write the wider key first".formatted(key));
        }
      });
      earlier.put(entry.name(), selected);
      if (selected.isEmpty()) {
        try {
          Labels labels = Labels.of(SeriesNotation.labels(entry.name()).pairs());
          series.put(labels, points);
          if (!added.add(labels)) {
            problems.add(
                Code.TEST_SAMPLES,
                entry.key().place(),
                "the series %s is written twice: remove one".formatted(labels));
          }
        } catch (IllegalArgumentException notSeries) {
          problems.add(
              Code.TEST_SAMPLES, entry.key().place(), String.valueOf(notSeries.getMessage()));
        }
      }
    }
  }

  /**
   * Reports the first series whose values run out before a step that expects something. A check
   * without samples often fails, so such a test could pass without testing its fault.
   */
  static void requireLongEnough(Scalar test, List<Step> steps, Problems problems) {
    steps.stream()
        .filter(step -> !step.expectation().isEmpty())
        .map(Step::samples)
        .flatMap(rated -> rated.series().stream().flatMap(all -> tooShort(all, rated.at())))
        .findFirst()
        .ifPresent(message -> problems.add(Code.TEST_SAMPLES, test.place(), message));
  }

  private static Stream<String> tooShort(TestSeries all, Instant rated) {
    String message =
        "the values of %s stop at %s, but the test is rated at %s: write more values, or end them"
            + " with 'stale' or '_' if the series is meant to stop";
    String time = Durations.printSetting(Duration.between(all.start(), rated));
    return all.labels().stream()
        .flatMap(series ->
            all.stopsBefore(series, rated).stream()
                .map(end -> message.formatted(series, Durations.printSetting(end), time)));
  }

  static List<Labels> selected(String selector, Collection<Labels> series) {
    try {
      return series.isEmpty()
          ? List.of()
          : series.stream().filter(Selector.parse(selector)::matches).toList();
    } catch (IllegalArgumentException notPlain) {
      return List.of(); // it is no series either, which is reported
    }
  }

  private List<Point> points(Entry entry, Problems problems) {
    Place place = entry.value().place();
    if (!(entry.value() instanceof Scalar text) || text.text().isBlank()) {
      problems.add(
          Code.SHAPE,
          place,
          "the series '%s' needs values in one string, such as '0+10x30'".formatted(entry.name()));
      return List.of();
    }
    try {
      List<Point> points =
          values > MAX_VALUES_IN_FILE ? List.of() : SeriesNotation.points(text.text());
      values += points.size();
      if (values <= MAX_VALUES_IN_FILE) {
        return points;
      }
      problems.add(
          Code.LIMIT,
          place,
          "the series of a file can have at most %d values: use a longer 'interval', or split the file"
              .formatted(MAX_VALUES_IN_FILE));
    } catch (IllegalArgumentException bad) {
      problems.add(Code.TEST_SAMPLES, place, String.valueOf(bad.getMessage()));
    }
    return List.of();
  }

  private static Optional<Duration> interval(MappingReader keys, Problems problems) {
    Optional<Scalar> text = keys.scalar(INTERVAL);
    Optional<Duration> interval =
        text.flatMap(one -> Durations.parse(one.text().strip()))
            .filter(one -> one.compareTo(MAX_INTERVAL) <= 0 && one.toMillis() > 0);
    if (text.isPresent() && interval.isEmpty()) {
      problems.add(
          Code.VALUE,
          text.get().place(),
          "'interval' must be a duration like 1m, from 1ms to 365d, was '%s'"
              .formatted(text.get().text().strip()));
    }
    return interval;
  }

  /** Mistakes in the steps are reported when they are read. */
  private static Duration lastStep(MappingReader test) {
    return test.node("steps").orElse(null) instanceof Sequence steps
        ? steps.items().stream()
            .flatMap(step ->
                step instanceof Mapping keys
                    ? Durations.parse(keys.text("at").strip()).stream()
                    : Stream.empty())
            .max(Duration::compareTo)
            .orElse(Duration.ZERO)
        : Duration.ZERO;
  }
}
