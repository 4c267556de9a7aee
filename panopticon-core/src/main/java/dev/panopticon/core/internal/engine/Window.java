package dev.panopticon.core.internal.engine;

/** One series of a range vector: a view of at least one sample, oldest first. */
final class Window implements Values {
  private final LabelSet labels;
  private final long start;
  private final long end;
  private final long[] times;
  private final double[] values;
  private final int from;
  private final int size;
  private final boolean mayFall;
  private final long absentAt;

  Window(
      LabelSet labels,
      long start,
      long end,
      long[] times,
      double[] values,
      int from,
      int to,
      boolean mayFall,
      long absentAt) {
    this.absentAt = absentAt;
    this.mayFall = mayFall;
    this.labels = labels;
    this.start = start;
    this.end = end;
    this.times = times;
    this.values = values;
    this.from = from;
    this.size = to - from;
  }

  /** Returns the samples of a counter, which was 0 if it is known to have begun in this range. */
  Window asCounter() {
    if (absentAt <= start) {
      return this;
    }
    long[] allTimes = new long[size + 1];
    double[] allValues = new double[size + 1];
    allTimes[0] = absentAt;
    System.arraycopy(times, from, allTimes, 1, size);
    System.arraycopy(values, from, allValues, 1, size);
    return new Window(
        labels, start, end, allTimes, allValues, 0, size + 1, mayFall, Long.MIN_VALUE);
  }

  LabelSet labels() {
    return labels;
  }

  /** Returns the time at which the range starts. A sample at this very time is not part of it. */
  long start() {
    return start;
  }

  long end() {
    return end;
  }

  /** Returns false if no sample is lower than the one before it, as is usual for a counter. */
  boolean mayFall() {
    return mayFall;
  }

  long time(int index) {
    return times[from + index];
  }

  @Override
  public double value(int index) {
    return values[from + index];
  }

  @Override
  public int size() {
    return size;
  }
}
