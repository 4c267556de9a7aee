package dev.panopticon.core.internal.incident;

import java.time.Duration;

/** All fixed times between a failing check and its alert. Hold times come from the rules. */
final class Times {

  /** The effects of one fault show within this time. What begins later may be another fault. */
  static final Duration SAME_FAULT = Duration.ofMinutes(5);

  /** A failure that returns after a longer pause is a new one. */
  static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  /** A failure that came and went has become a lasting outage after this time without a pause. */
  static final Duration LASTING = Duration.ofMinutes(4);

  /** A longer outage is not one of a failure that comes and goes. */
  static final Duration BRIEF = Duration.ofMinutes(10);

  /** A failure that came and went counts as repaired after a pause of this length. */
  static final Duration RECURS_WITHIN = Duration.ofMinutes(30);

  /** The time for which a message mentions an earlier page for the same failure. */
  static final Duration REMEMBERED = Duration.ofHours(6);

  /** A service that is down for longer is not just being restarted. */
  static final Duration RESTART = Duration.ofMinutes(5);

  /** Successive restarts that have taken this long together are a crash loop. */
  static final Duration ALL_RESTARTS = Duration.ofMinutes(8);

  /** For this long after its page, an open incident counts towards a storm. */
  static final Duration NEW_INCIDENT = Duration.ofMinutes(15);

  /** The time for which the shared group of a storm takes further outages. */
  static final Duration STORM = Duration.ofMinutes(5);

  /** Nobody repairs a fault this soon after its page, so one that has ended may return. */
  static final Duration RESPONSE = Duration.ofMinutes(2);

  /** Limits how long the possible return of a brief failure delays the news of its end. */
  static final Duration MAX_FIRST_PAUSE = Duration.ofSeconds(90);

  /**
   * How long a repaired part waits for the rest of its incident. After a gap, ranges take five
   * minutes to fill, and then the hold times apply.
   */
  static final Duration LINGER = Duration.ofMinutes(7);

  /** The most common scrape interval, in which the other targets of a lost node fail too. */
  static final Duration SCRAPE = Duration.ofSeconds(15);

  /** A good sample or two within this time do not show a repair. */
  static final Duration TWO_SCRAPES = SCRAPE.multipliedBy(2);

  /** A restart of Prometheus takes about this long, and its first scrapes twice as long. */
  static final Duration SOURCE_GRACE = Duration.ofSeconds(30);

  /** A source that keeps its own scrapes needs this long beyond a range, at the slowest polls. */
  static final Duration FIRST_POLLS = Duration.ofMinutes(5);

  /** Alertmanager may take this long to report an end, with the recommended group_interval. */
  static final Duration UNREPORTED = Duration.ofSeconds(90);

  /** After a repair, requests have usually reached every instance within this time. */
  static final Duration IDLE = Duration.ofMinutes(1);

  /** Two replicas see the same change within this time. */
  static final Duration REPLICA_LAG = Duration.ofMinutes(1);

  /** A rule file that was cut off looks like one from which a component was removed on purpose. */
  static final Duration OUTLIVES_COMPONENT = Duration.ofHours(24);

  /** Shorter, because checks are often renamed, or removed to end a false alarm. */
  static final Duration OUTLIVES_CHECK = Duration.ofHours(1);

  private Times() {}

  static <T extends Comparable<T>> T min(T one, T other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  static <T extends Comparable<T>> T max(T one, T other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  static Duration oneAndAHalf(Duration time) {
    return time.plus(time.dividedBy(2));
  }
}
