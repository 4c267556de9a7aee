package dev.panopticon.prometheus.internal.query;

import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import java.net.http.HttpHeaders;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The difference between a server's clock and this machine's, estimated from the dates of its
 * responses.
 *
 * <p>A date has whole seconds, and a reply takes time, so each one tells only between which bounds
 * the difference is. What was taken for true stays so until a reply contradicts it; at first the
 * clocks are taken for equal. Thread-safe.
 */
final class ServerClock {
  /** A date is cut to its second. */
  private static final long DATE_MILLIS = 1_000;

  private static final Duration TOLERATED = Duration.ofSeconds(5);

  /** As old as a sample can be that a server shows as current: its lookback. */
  private static final Duration MAX_AHEAD = Duration.ofMinutes(5);

  /**
   * A date may be that of a proxy, and then a verdict is as old as that is behind. Prometheus's own
   * page warns from the same difference on.
   */
  private static final Duration MAX_BEHIND = Duration.ofSeconds(30);

  private volatile Duration ahead = Duration.ZERO;

  /** Returns the server's time. */
  Instant now(Clock here) {
    return here.instant().plus(ahead);
  }

  /** Returns by how much the server's clock is ahead of this machine's. */
  Duration ahead() {
    return ahead;
  }

  /**
   * Returns the offset of a date from the local time if it is too large to trust. The date may come
   * from a proxy or a cached response, and querying at that time would then return old samples.
   */
  static Optional<Duration> farAhead(Instant date, Instant sent, Instant received) {
    Duration least = Duration.between(received, date);
    Duration most = Duration.between(sent, date.plusMillis(DATE_MILLIS));
    return least.compareTo(MAX_AHEAD) > 0
        ? Optional.of(least)
        : most.negated().compareTo(MAX_BEHIND) > 0 ? Optional.of(most) : Optional.empty();
  }

  /**
   * Reads a date as HTTP writes it, to the second: {@code Mon, 23 Nov 2026 04:59:54 GMT}.
   *
   * @return empty if the string is not such a date
   */
  static Optional<Instant> parseDate(String text) {
    try {
      return Optional.of(
          ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
    } catch (DateTimeParseException noDate) {
      return Optional.empty();
    }
  }

  /** Takes the date of a reply, sent for and received at times of this machine. */
  synchronized void observe(Instant date, Instant sent, Instant received) {
    Duration least = Duration.between(received, date);
    Duration most = Duration.between(sent, date.plusMillis(DATE_MILLIS));
    if (ahead.compareTo(least) < 0 || ahead.compareTo(most) > 0) {
      ahead = Duration.ofMillis(least.plus(most).toMillis() / 2);
    }
  }

  /** Returns whether two differences are too far apart to be the same for a verdict. */
  static boolean areApart(Duration one, Duration other) {
    return one.minus(other).abs().compareTo(TOLERATED) > 0;
  }

  /**
   * The time at which a response was made, according to its headers.
   *
   * @param date the Date header, if there is one
   * @param ageSeconds how long a cache has kept it, or 0 if there is no Age header
   * @param sent when it was asked for, by this machine's clock
   * @param received when its head was here, by this machine's clock
   */
  record ResponseTime(Optional<Instant> date, long ageSeconds, Instant sent, Instant received) {

    static ResponseTime of(HttpHeaders headers, Instant sent, Instant received) {
      return new ResponseTime(
          headers.firstValue("Date").flatMap(ServerClock::parseDate),
          seconds(headers.firstValue("Age").orElse("").strip()),
          sent,
          received);
    }

    private static long seconds(String age) {
      if (age.isEmpty() || !age.matches("[0-9]+")) {
        return 0;
      }
      return age.length() > 9 ? 999_999_999 : Long.parseLong(age);
    }

    /**
     * Returns the reason to distrust the response, if any: it is older than the request, or its
     * date is too far from the local time. This also works for responses without samples.
     */
    Optional<String> doubt(FailureMessages messages) {
      long tookSeconds = Duration.between(sent, received).toSeconds();
      return ageSeconds > tookSeconds + 1
          ? Optional.of(messages.cached(ageSeconds))
          : date.flatMap(at -> ServerClock.farAhead(at, sent, received)).map(messages::otherClock);
    }

    /** Updates the estimate of a server's clock with this response. */
    void update(ServerClock clock) {
      date.filter(at -> ServerClock.farAhead(at, sent, received).isEmpty())
          .ifPresent(at -> clock.observe(at, sent, received));
    }
  }
}
