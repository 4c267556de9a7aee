package dev.panopticon.core.internal.engine;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The last values of the series that their targets no longer list. They outlast the samples, so
 * that a counter which returns is not taken for a new one.
 */
final class AbsentSeries {
  private final Map<LabelSet, Map<LabelSet, Double>> byMetric = new HashMap<>();

  /** The metrics whose series were dropped for lack of room. Any of their series may be old. */
  private final Set<LabelSet> dropped = new HashSet<>();

  private int count;

  /** Returns the labels that all series of one metric of a target share. */
  static LabelSet metricOfTarget(LabelSet series) {
    return series.only(List.of(LabelSet.NAME, "job", "instance"));
  }

  void add(LabelSet series, double lastValue) {
    if (count >= ScrapeMemory.MAX_SERIES) {
      if (dropped.size() >= ScrapeMemory.MAX_SERIES) {
        dropped.clear();
      }
      dropped.addAll(byMetric.keySet());
      byMetric.clear();
      count = 0;
    }
    Map<LabelSet, Double> values =
        byMetric.computeIfAbsent(metricOfTarget(series), first -> new HashMap<>());
    count += values.put(series, lastValue) == null ? 1 : 0;
  }

  /** Notes that a series is listed, and returns whether its value may include earlier counts. */
  boolean remove(LabelSet series, double value) {
    LabelSet metric = metricOfTarget(series);
    Map<LabelSet, Double> values = byMetric.get(metric);
    Double last = values == null ? null : values.remove(series);
    if (values == null || last == null) {
      return dropped.contains(metric);
    }
    count--;
    if (values.isEmpty()) {
      byMetric.remove(metric);
    }
    return value >= last;
  }

  /**
   * Notes that a series has fallen. If it is a counter, its target has restarted, and the other
   * series of the metric will count from 0 too.
   */
  void reset(LabelSet series) {
    if (count > 0 || !dropped.isEmpty()) {
      LabelSet metric = metricOfTarget(series);
      Map<LabelSet, Double> values = byMetric.remove(metric);
      count -= values == null ? 0 : values.size();
      dropped.remove(metric);
    }
  }
}
