package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.probe.UnreadSeries;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Suggestion;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Applies {@code remove}, {@code add} and {@code set} to the series of a test, so that computed
 * queries see the change too.
 */
final class SeriesChangeReader {
  private static final List<String> KEYS = List.of("remove", "add", "set");
  private static final int MAX_LISTED = 5;

  private final ChangeReader.Rules rules;
  private final Instant from;
  private final Problems problems;
  private TestSeries series;

  /**
   * Creates a reader.
   *
   * @param from the time at which the changes begin
   */
  SeriesChangeReader(ChangeReader.Rules rules, TestSeries before, Instant from, Problems problems) {
    this.rules = rules;
    this.series = before;
    this.from = from;
    this.problems = problems;
  }

  TestSeries change(MappingReader test) {
    if (!series.isScrapedAt(from)) {
      String message =
          "series can only change at a multiple of their interval, %s: move the step"
              .formatted(Durations.printSetting(series.interval()));
      KEYS.stream().filter(test::has).forEach(key -> test.report(Code.VALUE, key, message));
    }
    test.section(SeriesReader.SERIES).forEach(entry -> requireRead(entry.key()));
    test.scalars("remove").forEach(key -> change(key, Point.Gap.STALE));
    test.map("add").ifPresent(map -> map.forEach(this::add));
    test.map("set").ifPresent(map -> map.forEach(this::set));
    return series;
  }

  private void set(Entry entry) {
    ChangeReader.value(entry.value(), problems)
        .ifPresent(value -> change(entry.key(), new Point.Value(value)));
  }

  private void change(Scalar key, Point point) {
    Optional<Selector> selector = ChangeReader.selector(key, problems);
    if (selector.isEmpty()) {
      return;
    }
    if (series.labels().stream().anyMatch(selector.get()::matches)) {
      requireRead(key);
      series = series.with(selector.get()::matches, from, point);
    } else {
      problems.add(
          Code.TEST_SERIES,
          key.place(),
          "no series matches '%s'%s".formatted(key.text(), instead(key.text())));
    }
  }

  /** Says what could be meant: other labels of this metric, or another metric. */
  private String instead(String selector) {
    String metric = ChangeReader.metric(selector);
    List<String> ofMetric =
        series.labels().stream()
            .filter(labels -> labels.metric().equals(metric))
            .limit(MAX_LISTED)
            .map(Labels::toString)
            .toList();
    return ofMetric.isEmpty()
        ? Suggestion.of(metric, series.labels().stream().map(Labels::metric).distinct().toList())
        : "; there are " + String.join(", ", ofMetric);
  }

  private void add(Entry entry) {
    Labels labels = ChangeReader.newSeries(entry.key(), problems).orElse(null);
    if (labels == null) {
      return;
    }
    if (series.hasValue(labels, from)) {
      problems.add(
          Code.TEST_SERIES,
          entry.key().place(),
          "'%s' already has a sample: use 'set' to change its value".formatted(entry.name()));
    }
    requireRead(entry.key());
    ChangeReader.value(entry.value(), problems)
        .ifPresent(value ->
            series = series.with(labels).with(labels::equals, from, new Point.Value(value)));
  }

  /** Reports a misspelt metric, and a new series that lacks a label of the queries. */
  private void requireRead(Scalar key) {
    unread(key, series.labels(), rules)
        .ifPresent(why -> problems.add(Code.TEST_SERIES_UNASKED, key.place(), why));
  }

  /** Returns why no query reads what a key selects or adds, or empty if one may. */
  static Optional<String> unread(Scalar key, Collection<Labels> series, ChangeReader.Rules rules) {
    String metric = ChangeReader.metric(key.text());
    if (!metric.matches("[\\w:]+")) {
      return Optional.empty();
    }
    UnreadSeries unread = new UnreadSeries(rules.cluster());
    List<Labels> selected = SeriesReader.selected(key.text(), series);
    List<Optional<String>> reasons =
        selected.isEmpty()
            ? List.of(unread.ofMetric(metric))
            : selected.stream().map(unread::of).toList();
    return reasons.stream().allMatch(Optional::isPresent) && !rules.packs().noteMetric(metric, key)
        ? reasons.get(0)
        : Optional.empty();
  }
}
