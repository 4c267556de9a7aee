package dev.panopticon.core.insight;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Lets a gate sleep and measure elapsed time. It does not provide the time of day. */
interface GateClock {
  /** The clock of this machine. */
  GateClock SYSTEM =
      new GateClock() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public boolean sleep(Duration span) {
          try {
            TimeUnit.NANOSECONDS.sleep(span.toNanos());
            return true;
          } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return false;
          }
        }
      };

  /** Returns the time of a monotonic clock, in nanoseconds. */
  long nanos();

  /** Sleeps. Returns false, and leaves the interrupt flag set, if the thread is interrupted. */
  boolean sleep(Duration span);
}
