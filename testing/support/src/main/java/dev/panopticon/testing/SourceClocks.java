package dev.panopticon.testing;

import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;

/** Replaces the clock of a source, so that a test decides how old its samples are. */
public final class SourceClocks {
  private SourceClocks() {}

  /**
   * Returns a copy of a source that evaluates every fetch at this instant. A {@code
   * PrometheusSource} must reach its server through an {@code UndatedRelay}.
   */
  public static <S> S pin(S source, Instant now) {
    return follow(source, () -> now);
  }

  /** Returns a copy of a source that takes the time of each fetch from a simulated clock. */
  @SuppressWarnings("unchecked") // this module is built before that of the source
  public static <S> S follow(S source, InstantSource clock) {
    try {
      Method withClock = source.getClass().getDeclaredMethod("withClock", Clock.class);
      withClock.setAccessible(true);
      return (S) withClock.invoke(source, clock.withZone(ZoneOffset.UTC));
    } catch (ReflectiveOperationException other) {
      throw new IllegalArgumentException(source + " has no clock", other);
    }
  }
}
