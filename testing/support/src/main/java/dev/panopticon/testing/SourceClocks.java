package dev.panopticon.testing;

import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;

/**
 * Stops the clock of a {@code PrometheusSource}, so that written samples do not age while a test
 * runs. The source must reach its server through an {@code UndatedRelay}.
 */
public final class SourceClocks {
  private SourceClocks() {}

  /** Returns a copy of a source that evaluates every fetch at this instant. */
  @SuppressWarnings("unchecked") // this module is built before that of the source
  public static <S> S pin(S source, Instant now) {
    try {
      Method withClock = source.getClass().getDeclaredMethod("withClock", Clock.class);
      withClock.setAccessible(true);
      return (S) withClock.invoke(source, Clock.fixed(now, ZoneOffset.UTC));
    } catch (ReflectiveOperationException other) {
      throw new IllegalArgumentException(source + " has no clock", other);
    }
  }
}
