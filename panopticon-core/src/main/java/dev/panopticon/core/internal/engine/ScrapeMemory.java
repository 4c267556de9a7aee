package dev.panopticon.core.internal.engine;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Remembers the scrapes of a source that has no server, to answer queries with ranges and offsets.
 *
 * <p>It keeps the series that the queries of the last hour select, for as long as they read them.
 * Each answer says how much of its time was observed. A source calls {@link #begin}, scrapes, and
 * passes the samples to {@link Poll#finish}. Thread-safe.
 */
public final class ScrapeMemory {
  /** The most samples that are kept. Beyond it, the oldest are dropped. Each takes 16 bytes. */
  static final int MAX_SAMPLES = 1_200_000;

  /** The most series that are kept. Beyond it, nothing is. */
  static final int MAX_SERIES = 50_000;

  static final String FULL =
      "the source keeps at most %d series and %d samples: select fewer series, shorten the range, or use a Prometheus"
          .formatted(MAX_SERIES, MAX_SAMPLES);

  private static final long MAX_BURST_MILLIS = 1000;

  private final Object lock = new Object();
  private final Map<String, RememberedQuery> queries = new HashMap<>();
  private ScrapeLog log = new ScrapeLog();
  private KeptSeries series = new KeptSeries();
  private Wishes wishes = new Wishes(List.of());

  /** The time before which samples were dropped for lack of room. */
  private long horizon = Long.MIN_VALUE + 1;

  /** The number of scrapes that were stored. */
  private long version;

  /** Creates an empty memory. */
  public ScrapeMemory() {}

  /**
   * Begins a poll.
   *
   * @param texts the queries that are asked now. Each must {@linkplain
   *     CompiledQuery#readsOtherTimes read other times}
   */
  public Poll begin(Collection<String> texts, long epochMillis) {
    synchronized (lock) {
      if (epochMillis < log.last() - MAX_BURST_MILLIS) {
        forgetAll(); // The clock was set back.
      }
      boolean isChanged = false;
      boolean isRepeated = false;
      Map<String, RememberedQuery> asked = new HashMap<>();
      for (String text : texts) {
        RememberedQuery query = queries.get(text);
        if (query == null) {
          query = new RememberedQuery(CompiledQuery.of(text), log);
          queries.put(text, query);
          isChanged = true;
        }
        isRepeated |= query.lastAsked() == log.last();
        asked.put(text, query);
      }
      asked.values().forEach(query -> query.ask(epochMillis));
      if (queries.values().removeIf(query -> query.isUnused(epochMillis)) || isChanged) {
        wishes = new Wishes(queries.values());
        series.want(wishes);
      }
      return new Poll(epochMillis, asked, isRepeated || !isInBurst(epochMillis));
    }
  }

  /**
   * Returns whether a poll closely follows another, as when two clusters share a source. Its scrape
   * is not stored, because {@code irate} between the two would be noise.
   */
  private boolean isInBurst(long now) {
    return now < log.last() + Math.min(MAX_BURST_MILLIS, log.interval() / 10);
  }

  private void forgetAll() {
    queries.clear();
    log = new ScrapeLog();
    series = new KeptSeries();
    wishes = new Wishes(List.of());
    horizon = Long.MIN_VALUE + 1;
    version++;
  }

  /** Drops what is no longer read, and then the oldest samples until the rest fits. */
  private void trim(long now) {
    long longest = 0;
    int seriesCount = series.count();
    for (RememberedQuery query : queries.values()) {
      seriesCount += query.subqueries().stream().mapToInt(KeptSubquery::seriesCount).sum();
      longest = Math.max(longest, query.reach());
    }
    horizon = seriesCount > MAX_SERIES ? now : horizon;
    while (dropUnread(now) > MAX_SAMPLES && horizon < now) {
      long oldest = Math.max(horizon, now - longest);
      horizon = Math.min(now, oldest + (now - oldest) / 16 + 1);
    }
  }

  private long dropUnread(long now) {
    long samples = series.trim(now, horizon);
    for (RememberedQuery query : queries.values()) {
      for (KeptSubquery subquery : query.subqueries()) {
        samples += subquery.trim(now, horizon);
      }
    }
    return samples + log.trim(Math.max(horizon, now - wishes.longestRetention()));
  }

  /** One scrape of all targets. */
  public final class Poll {
    private final long now;
    private final Map<String, RememberedQuery> asked;
    private final boolean isToBeStored;
    private final Wishes wanted = wishes;
    private final List<RememberedQuery> known = List.copyOf(queries.values());
    private final ScrapeLog ownLog = log;
    private final long versionAtStart = version;

    private Poll(long now, Map<String, RememberedQuery> asked, boolean isToBeStored) {
      this.now = now;
      this.asked = asked;
      this.isToBeStored = isToBeStored;
    }

    /**
     * Returns whether a series of this metric may be needed. This is quicker than {@link #wants}.
     */
    public boolean mayWant(String metric) {
      return wanted.mayWant(metric);
    }

    /** Returns whether a series is needed. */
    public boolean wants(LabelSet labels) {
      return wanted.retention(labels) != Wishes.UNWANTED;
    }

    /**
     * Stores the scrape, and answers the queries. A poll that is never finished leaves a gap.
     *
     * @param samples at least the wanted samples of all targets, with their times
     * @param areScraped whether each target gave its samples, by its labels
     * @param isLate returns whether the deadline has passed
     */
    public Map<String, Recalled> finish(
        List<Element> samples, Map<LabelSet, Boolean> areScraped, BooleanSupplier isLate) {
      List<LabelSet> failed =
          areScraped.keySet().stream()
              .filter(target -> !areScraped.getOrDefault(target, false))
              .toList();
      synchronized (lock) {
        // Of two polls that overlap, either may have the older counts, which would look like a
        // reset.
        if (isToBeStored && !known.isEmpty() && version == versionAtStart && now > log.last()) {
          version++;
          series.add(samples, now, log);
          log.add(now, areScraped);
          known.forEach(query -> query.advance(series.store()));
          trim(now);
        }
        Map<String, Recalled> results = new HashMap<>();
        // After the clock was set back, the queries of this poll have lost their samples.
        long lostUntil = ownLog == log ? horizon : ScrapeLog.NEVER;
        asked.forEach((text, query) ->
            results.put(text, query.recall(series.store(), lostUntil, failed, isLate)));
        return results;
      }
    }
  }
}
