package dev.panopticon.core.internal.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Series in memory, on which a {@link CompiledQuery} is evaluated.
 *
 * <p>Several threads may evaluate queries at once, but none while the store is changed.
 */
public final class SeriesStore {
  private static final int MAX_SELECTIONS = 10_000;

  private final Map<LabelSet, Series> all = new LinkedHashMap<>();
  private final Map<String, List<Series>> byMetric = new HashMap<>();

  /** The series that each filter selects, cached until a series is added or removed. */
  private final Map<SeriesFilter, List<Series>> selections = new ConcurrentHashMap<>();

  /** No sample is older. Most steps of a subquery over days lie before it in a test. */
  private long oldest = Long.MAX_VALUE;

  /** Creates an empty store. */
  public SeriesStore() {}

  /**
   * Adds a sample to a series.
   *
   * @throws IllegalArgumentException if the series already has a sample or marker that is as new
   */
  public void add(LabelSet labels, long epochMillis, double value) {
    appendable(labels, epochMillis).add(epochMillis, value);
  }

  /**
   * Adds a staleness marker, which ends a series at once instead of after the look-back.
   *
   * @throws IllegalArgumentException if the series already has a sample or marker that is as new
   */
  public void markStale(LabelSet labels, long epochMillis) {
    appendable(labels, epochMillis).markStale(epochMillis);
  }

  private Series appendable(LabelSet labels, long time) {
    Series series = series(labels, time);
    if (time <= series.newest()) {
      throw new IllegalArgumentException(
          "the samples of %s must be in the order of time, and each time may occur once"
              .formatted(labels));
    }
    return series;
  }

  /**
   * Returns the series with these labels, which is created if it is new.
   *
   * @param since the time of the next sample that is added to it
   */
  Series series(LabelSet labels, long since) {
    oldest = Math.min(oldest, since);
    Series series = all.get(labels);
    if (series == null) {
      series = new Series(labels);
      all.put(labels, series);
      byMetric.computeIfAbsent(labels.metric(), _ -> new ArrayList<>()).add(series);
      selections.clear();
    }
    return series;
  }

  /** Removes the series that have neither samples nor markers. */
  void removeEmpty() {
    if (all.values().removeIf(series -> series.size() == 0)) {
      byMetric.values().forEach(own -> own.removeIf(series -> series.size() == 0));
      byMetric.values().removeIf(List::isEmpty);
      selections.clear();
    }
  }

  /** Returns the series that a filter selects, or none if the store begins after a time. */
  List<Series> select(SeriesFilter filter, long until) {
    if (until < oldest) {
      return List.of();
    }
    List<Series> selected = selections.get(filter);
    if (selected == null) {
      String metric = filter.metric();
      Collection<Series> candidates =
          metric.isEmpty() ? all.values() : byMetric.getOrDefault(metric, List.of());
      selected = candidates.stream().filter(series -> filter.matches(series.labels())).toList();
      if (selections.size() >= MAX_SELECTIONS) {
        selections.clear();
      }
      selections.put(filter, selected);
    }
    return selected;
  }
}
