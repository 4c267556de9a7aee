package dev.panopticon.core.internal.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The samples and staleness markers of one series, in the order of time. */
final class Series {
  private static final long[] NO_TIMES = {};

  private final LabelSet labels;
  private long[] times = new long[4];
  private double[] values = new double[4];

  /** The samples are at the indexes from {@code first} to before {@code end}. */
  private int first;

  private int end;

  /** The times of the staleness markers. They are kept apart so that a range needs no copy. */
  private long[] staleTimes = NO_TIMES;

  /** The time of the last sample that is lower than the one before it. */
  private long lastFall = Long.MIN_VALUE;

  /** A time before its first sample at which it is known not to have existed. */
  private long absentAt = Long.MIN_VALUE;

  Series(LabelSet labels) {
    this.labels = labels;
  }

  LabelSet labels() {
    return labels;
  }

  /** Returns the time of the newest sample or marker. */
  long newest() {
    return Math.max(end == first ? Long.MIN_VALUE : times[end - 1], newestMarker());
  }

  private long newestMarker() {
    return staleTimes.length == 0 ? Long.MIN_VALUE : staleTimes[staleTimes.length - 1];
  }

  void add(long time, double value) {
    if (end == times.length) {
      resize();
    }
    if (end > first && value < values[end - 1]) {
      lastFall = time;
    }
    times[end] = time;
    values[end++] = value;
  }

  /** Moves the samples to the start of arrays that have room for some more. */
  void markAbsent(long time) {
    absentAt = time;
  }

  private void resize() {
    int size = end - first;
    int capacity = capacity(size);
    times = Arrays.copyOfRange(times, first, first + capacity);
    values = Arrays.copyOfRange(values, first, first + capacity);
    first = 0;
    end = size;
  }

  /** Returns the number of samples and markers. */
  int size() {
    return end - first + staleTimes.length;
  }

  /** Returns whether a marker follows the newest sample. */
  boolean isStale() {
    return staleTimes.length > 0 && newest() == newestMarker();
  }

  /** Removes the samples and markers before a time. */
  void dropBefore(long time) {
    while (first < end && times[first] < time) {
      first++;
    }
    if (staleTimes.length > 0 && staleTimes[0] < time) {
      staleTimes = Arrays.stream(staleTimes).filter(marker -> marker >= time).toArray();
    }
    if (times.length > capacity(capacity(end - first))) {
      resize();
    }
  }

  private static int capacity(int size) {
    return size + size / 8 + 4;
  }

  /** Marks the series as ended, unless it is already. */
  void markStale(long time) {
    if (end > first && times[end - 1] > newestMarker()) {
      staleTimes = Arrays.copyOf(staleTimes, staleTimes.length + 1);
      staleTimes[staleTimes.length - 1] = time;
    }
  }

  /** Returns the newest sample in {@code (after, until]}, unless a marker has ended it by then. */
  @Nullable Element latest(long after, long until) {
    int index = indexAfter(times, first, end, until) - 1;
    if (index < first || times[index] <= after) {
      return null;
    }
    int marker = indexAfter(staleTimes, 0, staleTimes.length, until) - 1;
    return marker >= 0 && staleTimes[marker] > times[index]
        ? null
        : new Element(labels, values[index], times[index]);
  }

  /** Returns the samples in {@code (after, until]}, or null if there are none. */
  @Nullable Window window(long after, long until) {
    int from = indexAfter(times, first, end, after);
    int to = indexAfter(times, from, end, until);
    return from == to
        ? null
        : new Window(
            labels, after, until, times, values, from, to, lastFall > times[from], absentAt);
  }

  /** Returns the first index in {@code [from, to]} that has no time up to the given one. */
  private static int indexAfter(long[] times, int from, int to, long time) {
    if (from == to || times[to - 1] <= time) {
      return to;
    }
    int found = Arrays.binarySearch(times, from, to, time);
    return found >= 0 ? found + 1 : -found - 1;
  }
}
