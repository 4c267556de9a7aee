package dev.panopticon.core.sample;

import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The series that some queries select, found by their metric names. */
final class WantedSeries {
  /** The label by which Prometheus 3 can select the type of a metric. */
  static final String TYPE = "__type__";

  /** With more selectors for one metric, it is quicker to keep all its series than to try each. */
  private static final int MAX_SELECTORS = 200;

  private boolean needsTypes;
  private final boolean isAll;
  private final Map<String, List<Selector>> byMetric = new HashMap<>();
  private final List<Selector> others = new ArrayList<>();

  private WantedSeries(boolean isAll) {
    this.isAll = isAll;
  }

  /** Wants every series. */
  static WantedSeries all() {
    return new WantedSeries(true);
  }

  /**
   * Wants what these queries select, and {@code up}, which is needed to detect Prometheus replicas.
   */
  static WantedSeries of(Collection<Query> queries) {
    WantedSeries wanted = new WantedSeries(false);
    wanted.add(Selector.parse("up"));
    for (Query query : queries) {
      QueryFacts facts = QueryFacts.of(query.text()).withoutExcuseOfDown();
      // One scrape cannot answer a query with a range, so that need not even be compiled.
      if (facts.longest().isZero() && !wanted.hasAllSeriesOf(facts)) {
        QueryReading.of(query).selectors().forEach(wanted::add);
      }
    }
    return wanted;
  }

  /** Returns whether a query selects by {@link #TYPE}, which counters then need as a label. */
  boolean needsTypes() {
    return needsTypes;
  }

  private boolean hasAllSeriesOf(QueryFacts query) {
    return !query.metrics().isEmpty()
        && query.matchers().stream().noneMatch(matcher -> matcher.label().equals(TYPE))
        && query.metrics().stream()
            .allMatch(name -> byMetric.getOrDefault(name, List.of()).size() > MAX_SELECTORS);
  }

  private void add(Selector selector) {
    needsTypes |= selector.dependsOn(TYPE);
    if (selector.metric().isEmpty()) {
      others.add(selector);
      return;
    }
    List<Selector> own =
        byMetric.computeIfAbsent(selector.metric().get(), none -> new ArrayList<>());
    if (own.size() <= MAX_SELECTORS) {
      own.add(selector);
    }
  }

  /** Returns whether a series of this metric may be wanted. */
  boolean mayContain(String metric) {
    return isAll || !others.isEmpty() || byMetric.containsKey(metric);
  }

  /** Returns whether a series is wanted. */
  boolean contains(Labels series) {
    List<Selector> own = byMetric.getOrDefault(series.metric(), List.of());
    return isAll
        || own.size() > MAX_SELECTORS
        || own.stream().anyMatch(selector -> selector.matches(series))
        || others.stream().anyMatch(selector -> selector.matches(series));
  }
}
