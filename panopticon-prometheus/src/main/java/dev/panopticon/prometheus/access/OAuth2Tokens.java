package dev.panopticon.prometheus.access;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one access token for all requests, and renews it shortly before it expires or when a server
 * rejects it. Thread-safe.
 */
final class OAuth2Tokens implements Credentials {

  /** A token is renewed this long before it expires, or after half of a shorter lifetime. */
  private static final Duration MAX_MARGIN = Duration.ofMinutes(2);

  /** A token whose lifetime is unknown is renewed after this time. */
  private static final Duration ASSUMED_LIFETIME = Duration.ofHours(1);

  /** All queries of a fetch share one failure, instead of each asking the endpoint again. */
  static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  /** A server that rejects every token must not cause a renewal for each query. */
  static final Duration PAUSE_AFTER_REJECTION = Duration.ofSeconds(30);

  private final TokenEndpoint endpoint;
  private final LongSupplier nanoTime;
  private final ReentrantLock renewing = new ReentrantLock();

  private @Nullable Sent token;
  private long renewalNanos;
  private long expiryNanos;
  private boolean wasAccepted;
  private long nextRejectionNanos;
  private String failure = "";
  private long nextAttemptNanos;

  OAuth2Tokens(TokenEndpoint endpoint, LongSupplier nanoTime) {
    this.endpoint = endpoint;
    this.nanoTime = nanoTime;
    nextRejectionNanos = nanoTime.getAsLong();
    nextAttemptNanos = nextRejectionNanos;
  }

  @Override
  public String kind() {
    return "oauth2";
  }

  @Override
  public Sent read() throws AccessException {
    try {
      Sent valid = validToken();
      if (valid == null) {
        return awaitToken();
      }
      return claimEarlyRenewal() ? renewEarly(valid) : valid;
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw endpoint.failure("interrupted");
    }
  }

  private synchronized @Nullable Sent validToken() {
    return hasPassed(expiryNanos) ? null : token;
  }

  /**
   * Lets one request renew the token, once. The others go on with the token that is still valid.
   */
  private synchronized boolean claimEarlyRenewal() {
    boolean isDue = hasPassed(renewalNanos);
    if (isDue) {
      renewalNanos = expiryNanos;
    }
    return isDue;
  }

  private Sent renewEarly(Sent valid) throws InterruptedException {
    try {
      return renew();
    } catch (AccessException notYet) {
      return valid;
    }
  }

  private Sent awaitToken() throws AccessException, InterruptedException {
    renewing.lockInterruptibly();
    try {
      Sent valid = validToken();
      if (valid != null) {
        return valid;
      }
      if (!hasPassed(nextAttemptNanos)) {
        throw new AccessException(failure);
      }
      try {
        return renew();
      } catch (AccessException failed) {
        failure = String.valueOf(failed.getMessage());
        nextAttemptNanos = nanoTime.getAsLong() + PAUSE_AFTER_FAILURE.toNanos();
        throw failed;
      }
    } finally {
      renewing.unlock();
    }
  }

  private Sent renew() throws AccessException, InterruptedException {
    long requested = nanoTime.getAsLong();
    TokenEndpoint.Grant grant = endpoint.request();
    long lifetime = grant.lifetime().orElse(ASSUMED_LIFETIME).toNanos();
    Sent sent = new Sent("Bearer " + grant.token(), List.of(grant.token()));
    synchronized (this) {
      token = sent;
      wasAccepted = false;
      expiryNanos = requested + lifetime;
      renewalNanos = expiryNanos - Math.min(lifetime / 2, MAX_MARGIN.toNanos());
    }
    return sent;
  }

  /** Takes note of a response, and returns whether its request would now get another token. */
  synchronized boolean shouldRepeat(HttpResponse<?> response) {
    String sent = response.request().headers().firstValue("Authorization").orElse("");
    boolean isCurrent = token != null && token.header().equals(sent);
    if (response.statusCode() != 401) {
      wasAccepted |= isCurrent && response.statusCode() / 100 == 2;
      return false;
    }
    if (isCurrent && (wasAccepted || hasPassed(nextRejectionNanos))) {
      token = null;
      nextRejectionNanos = nanoTime.getAsLong() + PAUSE_AFTER_REJECTION.toNanos();
      return true;
    }
    return !isCurrent;
  }

  private boolean hasPassed(long nanos) {
    return nanoTime.getAsLong() - nanos >= 0;
  }
}
