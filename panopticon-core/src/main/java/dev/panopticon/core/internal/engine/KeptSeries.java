package dev.panopticon.core.internal.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The scraped series that remembered queries select, each for as long as one of them reads it. */
final class KeptSeries {
  private final SeriesStore store = new SeriesStore();
  private final Map<LabelSet, Entry> entries = new HashMap<>();
  private Wishes wishes = new Wishes(List.of());

  private static final class Entry {
    private final Series series;
    private long retention;
    private long lastScraped;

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

  /** Adds a scrape, and marks the series that it lacks as stale. */
  void add(List<Element> samples, long now) {
    for (Element sample : samples) {
      Entry entry = entries.get(sample.labels());
      if (entry == null) {
        long retention = wishes.retention(sample.labels());
        if (retention == Wishes.UNWANTED) {
          continue;
        }
        LabelSet labels = sample.labels().interned();
        entry = new Entry(store.series(labels, Math.min(sample.sampledAt(), now)), retention);
        entries.put(labels, entry);
      }
      add(entry.series, sample, now);
      entry.lastScraped = now;
    }
    for (Entry entry : entries.values()) {
      if (entry.lastScraped != now) {
        entry.series.markStale(now);
      }
    }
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
