package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import org.jspecify.annotations.Nullable;

/** The times at which a store has observed its series. The defaults are those of Prometheus. */
interface Observations {
  /** The store has all samples that there ever were. */
  Observations COMPLETE = new Observations() {};

  /** The store has one scrape, so every series in it is current. */
  Observations ONE_SCRAPE =
      new Observations() {
        @Override
        public boolean isOfScrapedText() {
          return true;
        }

        @Override
        public long lookBackStart(long end) {
          return Long.MIN_VALUE;
        }
      };

  /** Returns whether the series come from exposition text, which has no native histograms. */
  default boolean isOfScrapedText() {
    return false;
  }

  /** Returns the time after which a sample must lie to be the current value at a time. */
  default long lookBackStart(long end) {
    return end - Selection.LOOK_BACK_MILLIS;
  }

  /**
   * Returns the start of a range of a series, or a later time if only the rest of it is to count.
   */
  default long rangeStart(LabelSet series, long start, long end) {
    return start;
  }

  /** Returns the results of a subquery's steps, if they were computed at their times. */
  default @Nullable KeptSubquery kept(Range subquery) {
    return null;
  }
}
