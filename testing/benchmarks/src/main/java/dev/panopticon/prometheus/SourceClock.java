package dev.panopticon.prometheus;

import java.time.InstantSource;
import java.time.ZoneOffset;

/** Lets a benchmark simulate the time of a source, which is not part of the API. */
public final class SourceClock {
  private SourceClock() {}

  /** Returns a source that takes the current time from the given clock. */
  public static PrometheusSource set(PrometheusSource source, InstantSource clock) {
    return source.withClock(clock.withZone(ZoneOffset.UTC));
  }
}
