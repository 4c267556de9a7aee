package dev.panopticon.core.internal.engine;

import static dev.panopticon.core.internal.engine.AbsentSeries.metricOfTarget;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The scraped series that remembered queries select, each for as long as one of them reads it. */
final class KeptSeries {
  private final SeriesStore store = new SeriesStore();
  private final Map<LabelSet, Entry> entries = new HashMap<>();
  private Wishes wishes = new Wishes(List.of());

  /** The wishes at the last scrape. */
  private Wishes scrapedWishes = wishes;

  /** The metrics that each target has ever had. */
  private final Set<LabelSet> knownMetrics = new HashSet<>();

  private final AbsentSeries absent = new AbsentSeries();

  private static final class Entry {
    private final Series series;
    private long retention;
    private long lastScraped;
    private double lastValue;

    private Entry(Series series, long retention) {
      this.series = series;
      this.retention = retention;
    }
  }

  SeriesStore store() {
    return store;
  }

  int count() {
    return entries.size();
  }

  /** Changes which series are kept, and for how long. */
  void want(Wishes others) {
    wishes = others;
    entries.forEach((labels, entry) -> entry.retention = wishes.retention(labels));
  }

  /**
   * Adds a scrape, and marks the series that it lacks as stale.
   *
   * @param log the scrapes before this one
   */
  void add(List<Element> samples, long now, ScrapeLog log) {
    List<Element> unknown = new ArrayList<>();
    List<Entry> present = new ArrayList<>();
    List<LabelSet> fallen = new ArrayList<>();
    for (Element sample : samples) {
      Entry entry = entries.get(sample.labels());
      if (entry != null) {
        if (entry.lastScraped != log.last()) {
          var _ = absent.remove(sample.labels(), sample.value());
        }
        if (sample.value() < entry.lastValue) {
          fallen.add(sample.labels());
        }
        add(entry.series, sample, now);
        entry.lastValue = sample.value();
        present.add(entry);
      } else if (wishes.retention(sample.labels()) != Wishes.UNWANTED) {
        unknown.add(sample);
      }
    }
    Set<LabelSet> metricsBefore = unknown.isEmpty() ? Set.of() : metricsAt(log.last());
    for (Element sample : unknown) {
      LabelSet labels = sample.labels().interned();
      Series series = store.series(labels, Math.min(sample.sampledAt(), now));
      boolean hasReturned = absent.remove(labels, sample.value());
      if (!hasReturned
          && sample.value() > 0
          && sample.sampledAt() > log.last()
          && isNew(labels, metricsBefore, log)) {
        series.markAbsent(log.last());
      }
      add(series, sample, now);
      Entry entry =
          entries.computeIfAbsent(labels, first -> new Entry(series, wishes.retention(labels)));
      entry.lastValue = sample.value();
      present.add(entry);
    }
    present.forEach(entry -> entry.lastScraped = now);
    for (Entry entry : entries.values()) {
      if (entry.lastScraped != now) {
        entry.series.markStale(now);
      }
      if (entry.lastScraped == log.last()) {
        absent.add(entry.series.labels(), entry.lastValue);
      }
    }
    fallen.forEach(absent::reset);
    if (knownMetrics.size() > ScrapeMemory.MAX_SERIES) {
      knownMetrics.clear();
    }
    unknown.forEach(sample -> knownMetrics.add(metricOfTarget(sample.labels())));
    scrapedWishes = wishes;
  }

  /**
   * Returns whether a series has only just begun, as Micrometer's counter of a status does with the
   * first such request. A whole metric that comes back was only left out by its exporter.
   */
  private boolean isNew(LabelSet series, Set<LabelSet> metricsBefore, ScrapeLog log) {
    LabelSet metric = metricOfTarget(series);
    return scrapedWishes.retention(series) != Wishes.UNWANTED
        && (metricsBefore.contains(metric) || !knownMetrics.contains(metric))
        && log.hasJustScraped(series);
  }

  private Set<LabelSet> metricsAt(long scrape) {
    return entries.entrySet().stream()
        .filter(one -> one.getValue().lastScraped == scrape)
        .map(one -> metricOfTarget(one.getKey()))
        .collect(Collectors.toSet());
  }

  /** An exporter may repeat its own timestamp, or have a clock that is ahead or behind. */
  private static void add(Series series, Element sample, long now) {
    long time = Math.min(sample.sampledAt(), now);
    if (time > series.newest()) {
      series.add(time, sample.value());
    } else if (series.isStale()) {
      series.add(series.newest() + 1, sample.value());
    }
  }

  /** Drops the samples that are no longer read or lie before a time, and counts the others. */
  long trim(long now, long horizon) {
    long samples = 0;
    boolean hasEmpty = false;
    for (Entry entry : entries.values()) {
      // The current sample stays, even if its exporter has given it an older timestamp.
      long current = entry.lastScraped == now ? entry.series.newest() : Long.MAX_VALUE;
      entry.series.dropBefore(Math.min(current, Math.max(horizon, now - entry.retention)));
      samples += entry.series.size();
      hasEmpty |= entry.series.size() == 0;
    }
    if (hasEmpty) {
      entries.values().removeIf(entry -> entry.series.size() == 0);
      store.removeEmpty();
    }
    return samples;
  }
}
