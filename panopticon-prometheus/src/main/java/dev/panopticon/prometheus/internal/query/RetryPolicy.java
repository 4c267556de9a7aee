package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Repeats failed requests where that may help. It waits about 100 ms, then twice as long, but not
 * less than the server wants, and never so long that the deadline would pass. Each pause is
 * shortened by up to a half at random, so that many who failed together do not come back together.
 */
public final class RetryPolicy {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

  /** Waits between two requests; tests replace it. */
  public interface Sleeper {
    /** Returns after this time. */
    void sleep(Duration pause) throws InterruptedException;
  }

  private final LongSupplier nanos;
  private final DoubleSupplier jitter;
  private final Sleeper sleeper;

  /**
   * Creates a policy with the given clock, jitter and way of waiting.
   *
   * @param nanos the machine's steady clock
   * @param jitter gives 0 to 1: how much of the half a pause is shortened by
   */
  public RetryPolicy(LongSupplier nanos, DoubleSupplier jitter, Sleeper sleeper) {
    this.nanos = nanos;
    this.jitter = jitter;
    this.sleeper = sleeper;
  }

  /** Returns the policy of a source, with pauses of random length. */
  public static RetryPolicy atRandom() {
    return new RetryPolicy(
        System::nanoTime,
        () -> ThreadLocalRandom.current().nextDouble(),
        pause -> TimeUnit.NANOSECONDS.sleep(pause.toNanos()));
  }

  /** Returns the time of this machine's steady clock. */
  public long nanos() {
    return nanos.getAsLong();
  }

  /** Returns the first answer, or the last failure; an interrupt ends it, and stays set. */
  Outcome ask(Supplier<Outcome> request, long endNanos) {
    long began = nanos.getAsLong();
    Outcome outcome = request.get();
    for (int count = 0; count < outcome.retry().most(); count++) {
      Duration pause = pause(count, outcome.retry().atLeast());
      // A server that needed most of the time to fail would only waste the rest.
      long needed = outcome.errorStatus() == 0 ? 0 : nanos.getAsLong() - began;
      boolean isInTime =
          pause.plusNanos(needed).compareTo(Duration.ofNanos(endNanos - nanos.getAsLong())) < 0;
      if (!isInTime || !sleep(pause)) {
        return outcome;
      }
      began = nanos.getAsLong();
      outcome = request.get();
    }
    return outcome;
  }

  private Duration pause(int count, Duration atLeast) {
    long most = FIRST_PAUSE.toNanos() << count;
    Duration own = Duration.ofNanos((long) (most * (1 - jitter.getAsDouble() / 2)));
    return atLeast.isZero() ? own : atLeast.plus(own);
  }

  private boolean sleep(Duration pause) {
    try {
      sleeper.sleep(pause);
      return true;
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * How often to repeat a request after a failure, and how long to wait at least.
   *
   * <p>Failures that would only repeat are not retried: a rejected query, wrong credentials or
   * certificates, and a response that is too large, is not from the API, or is not HTTP.
   *
   * @param most how many more times
   * @param atLeast the wait that the server requests, or zero
   */
  record Retry(int most, Duration atLeast) {
    static final Retry NEVER = new Retry(0, Duration.ZERO);
    static final Retry ONCE = new Retry(1, Duration.ZERO);
    private static final Retry TWICE = new Retry(2, Duration.ZERO);

    /** Returns the retries for an HTTP error status. */
    static Retry afterStatus(int status, HttpHeaders headers) {
      return switch (status) {
        case 408, 500 -> ONCE;
        case 429 -> afterWait(2, headers);
        case 502, 504 -> TWICE;
        case 503 -> afterWait(1, headers);
        default -> NEVER;
      };
    }

    /** Returns the retries for a network failure, based on its type. */
    static Retry afterFailure(Throwable failure) {
      for (Throwable at = failure; at != null; at = at.getCause()) {
        if (at instanceof UnresolvedAddressException
            || at instanceof UnknownHostException
            || at instanceof NoRouteToHostException
            || at instanceof HttpConnectTimeoutException
            || at instanceof ProtocolException
            || at instanceof NumberFormatException
            || at instanceof SSLException) {
          return NEVER;
        }
      }
      return failure instanceof ConnectException ? TWICE : ONCE;
    }

    /** Returns the retries for a decompression failure. Only a truncated body is retried. */
    static Retry afterUnpacking(Throwable failure) {
      return failure instanceof EOFException ? ONCE : NEVER;
    }

    /** Reads {@code Retry-After}: seconds, or a date, which counts from that of the reply. */
    private static Retry afterWait(int most, HttpHeaders headers) {
      String text = headers.firstValue("Retry-After").orElse("").strip();
      if (text.isEmpty()) {
        return new Retry(most, Duration.ZERO);
      }
      if (text.matches("[0-9]{1,9}")) {
        return new Retry(most, Duration.ofSeconds(Long.parseLong(text)));
      }
      Optional<Instant> until = ServerClock.parseDate(text);
      Optional<Instant> now = headers.firstValue("Date").flatMap(ServerClock::parseDate);
      if (until.isEmpty() || now.isEmpty()) {
        return NEVER;
      }
      Duration wait = Duration.between(now.get(), until.get());
      return new Retry(most, wait.isNegative() ? Duration.ZERO : wait);
    }
  }

  /**
   * The result of one request.
   *
   * @param retry how often it may help to ask once more; never where it is answered
   * @param errorStatus the HTTP status of an error response; otherwise 0
   * @param badRequest the body of an HTTP 400, which must not be shown; otherwise empty
   * @param gap what a partial answer would lack, if the error says that a part of the storage has
   *     failed
   */
  record Outcome(Answer answer, Retry retry, int errorStatus, String badRequest, Answer.Gap gap) {
    /** Returns whether the server, or a proxy before it, does not accept POST. */
    boolean isMethodRefused() {
      return errorStatus == 405 || errorStatus == 501;
    }

    /** Returns whether the server complains about the number of requests. */
    boolean isRateLimited() {
      return errorStatus == 429;
    }

    /** Returns an answer that stays the same however often it is asked for. */
    static Outcome of(Answer answer) {
      return new Outcome(answer, Retry.NEVER, 0, "", Answer.Gap.NONE);
    }

    static Outcome failed(String cause, Retry retry) {
      return new Outcome(Answer.failed(cause), retry, 0, "", Answer.Gap.NONE);
    }
  }
}
