package dev.panopticon.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for other threads and processes. The timeout only guards against a hanging test. */
public final class Polling {
  /** A deadline that a test does not mean to reach, even on a very busy machine. */
  public static final Duration PATIENCE = Duration.ofMinutes(2);

  private Polling() {}

  /** Returns Awaitility's settings for polling in the thread of the test. */
  public static ConditionFactory await() {
    return Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .atMost(PATIENCE);
  }

  /** Waits until a condition is true, and fails with the description if it never is. */
  public static void await(Callable<Boolean> condition, Supplier<String> description) {
    await().untilAsserted(() -> Assertions.assertThat(condition.call()).as(description).isTrue());
  }
}
