package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import java.time.Duration;
import java.util.Optional;

/**
 * The pause that a server has requested with {@code Retry-After}. It begins only after a fetch
 * without any answer, so that one query which is always refused cannot blind all checks.
 * Thread-safe.
 */
final class RequestedPause {

  /** The server is asked again after this time, even if it has requested a longer pause. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(2);

  private long answers;
  private long endNanos;
  private String cause = "";
  private boolean hasBegun;

  /** Notes the outcome of a request. */
  synchronized void record(RetryPolicy.Outcome outcome, long nanos) {
    Duration wanted = outcome.retry().atLeast();
    if (outcome.answer() instanceof Answer.Failed failed && !wanted.isZero()) {
      hasBegun = cause(nanos).isPresent();
      endNanos = nanos + (wanted.compareTo(MAX_PAUSE) < 0 ? wanted : MAX_PAUSE).toNanos();
      cause = failed.cause() + "; queries are paused, as its Retry-After header asks";
    } else if (!FailoverFetch.isMissing(outcome.answer())) {
      answers++;
    }
  }

  /** Returns the number of requests that have been answered so far. */
  synchronized long answers() {
    return answers;
  }

  /** Ends a fetch, given the number of {@link #answers} at its start. */
  synchronized void endFetch(long answersBefore) {
    if (answers > answersBefore) {
      cause = "";
    }
    hasBegun = !cause.isEmpty();
  }

  /** Returns why the server must not be asked now, or empty if it may be. */
  synchronized Optional<String> cause(long nanos) {
    return hasBegun && nanos - endNanos < 0 ? Optional.of(cause) : Optional.empty();
  }
}
