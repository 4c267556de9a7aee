package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.engine.SeriesNotation.Point;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.promql.TestSeries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The series of a period, copied from a source when a query first reads them. Not thread-safe. */
final class CopiedSeries {
  private final SampleSource source;
  private final Instant start;
  private final Duration interval;
  private final int length;

  private final Map<Query, Set<Labels>> bySelector = new HashMap<>();
  private final Map<Query, Set<Labels>> byQuery = new HashMap<>();
  private final Map<Labels, List<Point>> points = new HashMap<>();

  CopiedSeries(SampleSource source, Instant start, Duration interval, int length) {
    this.source = source;
    this.start = start;
    this.interval = interval;
    this.length = length;
  }

  /** Returns the selectors of a query, which ask for the times of scrapes if they can. */
  static Stream<Query> selectors(Query query) {
    return QueryFacts.of(query.text()).parsed().stream()
        .flatMap(parsed -> parsed.selectorTexts().stream())
        .map(Query::of)
        .map(one -> canBeTimed(one) ? one.timed() : one);
  }

  /** The function {@code timestamp} drops the name, so it cannot keep several metrics apart. */
  private static boolean canBeTimed(Query selector) {
    return Queries.plain(selector).isPresent()
        && !QueryFacts.of(selector.text()).selectedMetric().isEmpty();
  }

  /**
   * Returns the series that some queries read.
   *
   * @throws UncheckedIOException if the source does not have a complete answer
   */
  Set<Labels> readBy(Collection<Query> queries) {
    List<Query> unread = queries.stream().filter(one -> !byQuery.containsKey(one)).toList();
    Set<Query> selectors = new LinkedHashSet<>();
    unread.stream().flatMap(CopiedSeries::selectors).forEach(selectors::add);
    selectors.removeAll(bySelector.keySet());
    if (!selectors.isEmpty()) {
      copy(selectors);
    }
    unread.forEach(query -> byQuery.put(query, union(selectors(query).toList(), bySelector)));
    return union(queries, byQuery);
  }

  private static Set<Labels> union(Collection<Query> keys, Map<Query, Set<Labels>> series) {
    Set<Labels> all = new LinkedHashSet<>();
    keys.forEach(key -> all.addAll(series.getOrDefault(key, Set.of())));
    return all;
  }

  /** Returns some of the series, in the given order. */
  TestSeries only(Collection<Labels> series) {
    Map<Labels, List<Point>> some = new LinkedHashMap<>();
    series.forEach(one -> some.put(one, Objects.requireNonNull(points.get(one))));
    return new TestSeries(start, interval, some, length);
  }

  private void copy(Set<Query> selectors) {
    Instant end = start.plus(interval.multipliedBy(length - 1L));
    List<Snapshot> steps = source.history(selectors, start, end, interval).toList();
    if (steps.size() != length) {
      throw new UncheckedIOException(new IOException("the source does not return its history"));
    }
    for (Query selector : selectors) {
      Map<Labels, Sample[]> found = new LinkedHashMap<>();
      for (int i = 0; i < length; i++) {
        for (Sample sample : samples(selector, steps.get(i))) {
          found.computeIfAbsent(sample.labels(), first -> new Sample[length])[i] = sample;
        }
      }
      found.forEach((labels, samples) -> {
        if (selector.isTimed() || !points.containsKey(labels)) {
          points.put(labels, points(samples));
        }
      });
      bySelector.put(selector, found.keySet());
    }
  }

  private static List<Sample> samples(Query selector, Snapshot step) {
    Answer answer = step.answer(selector);
    if (answer instanceof Answer.Samples all && !all.isPartial()) {
      return all.samples();
    }
    if (answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_DATA) {
      return List.of();
    }
    String cause = answer instanceof Answer.Failed failed ? failed.cause() : "a partial answer";
    throw new UncheckedIOException(
        new IOException("%s cannot be read: %s".formatted(selector, cause)));
  }

  /** A sample that the source returns again was not scraped again, so it is not repeated. */
  private static List<Point> points(Sample[] samples) {
    Point[] points = new Point[samples.length];
    for (int i = 0; i < samples.length; i++) {
      Sample before = i == 0 ? null : samples[i - 1];
      if (samples[i] == null) {
        points[i] = before == null ? Point.Gap.MISSING : Point.Gap.STALE;
      } else if (before != null && before.time().isPresent() && before.equals(samples[i])) {
        points[i] = Point.Gap.MISSING;
      } else {
        points[i] = new Point.Value(samples[i].value());
      }
    }
    return new ArrayList<>(Arrays.asList(points));
  }
}
