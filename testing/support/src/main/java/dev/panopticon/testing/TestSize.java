package dev.panopticon.testing;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Assumptions;

/**
 * How many tries a property has, how many rounds a long loop has, and how much of a large table is
 * run.
 *
 * <p>The profiles {@code system} and {@code long} set the system property {@code tests.size}.
 */
public enum TestSize {
  /** A tenth of all counts, and a sample of large tables. This is the default. */
  QUICK,
  /** Full counts, except in soak tests. */
  FULL,
  /** Full counts everywhere, and real hold times in the drills. */
  LONG;

  /** Counts up to this one are never reduced. */
  private static final int MIN_COUNT = 20;

  /** Returns the size of this run. */
  public static TestSize current() {
    return valueOf(System.getProperty("tests.size", QUICK.name()));
  }

  /** Returns whether this run is reduced. */
  public static boolean isQuick() {
    return current() == QUICK;
  }

  /**
   * Returns whether this run includes a row of a large table. A quick run includes about one row in
   * {@code oneIn}. The choice depends only on the row's name and on {@code -Dseed}, so it stays the
   * same when other rows are added.
   */
  public static boolean includes(String name, int oneIn) {
    long seed = name.hashCode() + (Long.getLong("seed", 1) << 32);
    return !isQuick() || new SplittableRandom(seed).nextInt(oneIn) == 0;
  }

  /** Skips a row of a parameterized test unless this run {@linkplain #includes includes} it. */
  public static void skipUnlessIncluded(String row, int oneIn) {
    Assumptions.assumeTrue(includes(row, oneIn), "not in the sample of this seed");
  }

  /** Skips a slow test in a quick run. */
  public static void skipUnlessFull() {
    Assumptions.assumeFalse(isQuick(), "only runs at the full size");
  }

  /**
   * In a quick run, skips a row of a slow parameterized test unless it is one of the given rows.
   */
  public static void skipUnlessFullOr(String row, String... quickRows) {
    Assumptions.assumeTrue(
        !isQuick() || List.of(quickRows).contains(row), "only runs at the full size");
  }

  /** Returns the count to use in this run, given the full count. */
  public static int of(int fullCount) {
    return isQuick() ? reduced(fullCount) : fullCount;
  }

  /** Returns the number of rounds of a soak test, which is full only in a long run. */
  public static int ofSoakTest(int fullCount) {
    return current() == LONG ? fullCount : reduced(fullCount);
  }

  private static int reduced(int fullCount) {
    return Math.max(fullCount / 10, Math.min(fullCount, MIN_COUNT));
  }
}
