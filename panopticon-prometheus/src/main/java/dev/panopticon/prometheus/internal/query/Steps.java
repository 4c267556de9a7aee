package dev.panopticon.prometheus.internal.query;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Evenly spaced instants, in whole milliseconds.
 *
 * @param count how many there are, at least 1
 */
public record Steps(Instant first, Duration step, long count) {

  /** Returns the steps from one instant to another. The end is included if it falls on a step. */
  public static Steps between(Instant from, Instant to, Duration step) {
    FetchOptions.requireInRange("step", step);
    if (from.isAfter(to)) {
      throw new IllegalArgumentException(
          "from must not be after to, was %s and %s".formatted(from, to));
    }
    Instant first = from.truncatedTo(ChronoUnit.MILLIS);
    Duration whole = Duration.ofMillis(step.toMillis());
    return new Steps(first, whole, Duration.between(first, to).dividedBy(whole) + 1);
  }

  /** Returns the one instant, in whole milliseconds. */
  static Steps only(Instant instant) {
    return between(instant, instant, Duration.ofMillis(1));
  }

  /**
   * Returns whether a server may answer one of them for this time: less than a step before, as some
   * servers align the start and the end of a range to its step. A later time is never right: it
   * could show what had not happened yet.
   */
  boolean meet(long epochMillis) {
    int index = indexOf(epochMillis);
    return index >= 0 && index < count;
  }

  /** Returns the index of the first of them that is not before this time. */
  public int indexOf(long epochMillis) {
    long before = first.toEpochMilli() - epochMillis;
    return Math.toIntExact(-Math.floorDiv(before, step.toMillis()));
  }

  Instant last() {
    return at(count - 1);
  }

  /** Returns each instant. */
  public List<Instant> instants() {
    return LongStream.range(0, count).mapToObj(this::at).toList();
  }

  /** Returns the same instants in parts of at most so many. */
  public Stream<Steps> parts(int most) {
    return LongStream.rangeClosed(0, (count - 1) / most).mapToObj(part -> part(part * most, most));
  }

  /** Returns some of them, from an index on. There are fewer than asked for at the end. */
  public Steps part(long index, long most) {
    return new Steps(at(index), step, Math.min(most, count - index));
  }

  /** Returns them in words. */
  @Override
  public String toString() {
    return count == 1 ? first.toString() : "%s to %s".formatted(first, last());
  }

  /** Returns the instant with an index. */
  public Instant at(long index) {
    return first.plus(step.multipliedBy(index));
  }
}
