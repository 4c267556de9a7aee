package dev.panopticon.prometheus.internal.alerting;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Which alerts are sent, and how often.
 *
 * @param withAffected whether components that are only affected by a root cause have alerts, too
 * @param generatorUrl the page to which all alerts link
 * @param resendEvery how often alerts are sent again while they are firing
 * @param withHeartbeat whether there is an alert that fires for as long as rounds arrive
 */
public record AlertSettings(
    boolean withAffected, Optional<URI> generatorUrl, Duration resendEvery, boolean withHeartbeat) {
  public static final AlertSettings DEFAULT =
      new AlertSettings(false, Optional.empty(), Duration.ofMinutes(1), false);

  private static final Duration MAX_SOURCE_GRACE = Duration.ofSeconds(30);

  /** The most common scrape interval. */
  private static final Duration MAX_NODE_GRACE = Duration.ofSeconds(15);

  /** An application that polls very often expects its alerts sooner. */
  private static final int MAX_NODE_GRACE_ROUNDS = 3;

  /** Alertmanager reports an alert that expires as resolved, so a short stop must not cause it. */
  private static final int INTERVALS_UNTIL_END = 60;

  /** As Prometheus does: the heartbeat outlives three requests that are lost. */
  private static final int INTERVALS_UNTIL_HEARTBEAT_END = 4;

  /** Returns how long the source may fail before it gets an alert. */
  Duration sourceGrace() {
    return resendEvery.compareTo(MAX_SOURCE_GRACE) < 0 ? resendEvery : MAX_SOURCE_GRACE;
  }

  /** Returns how long a source that answers again may take to scrape its first samples. */
  Duration sourceWarmUp() {
    return sourceGrace().multipliedBy(2);
  }

  /** Returns how long a warning about an instance waits for the other jobs of its node to fail. */
  Duration nodeGrace(Duration betweenRounds) {
    Duration rounds = betweenRounds.multipliedBy(MAX_NODE_GRACE_ROUNDS);
    return Collections.min(List.of(MAX_NODE_GRACE, resendEvery, rounds));
  }

  /** Returns how long a firing alert lasts if it is not sent again. */
  Duration lifetime() {
    return resendEvery.multipliedBy(INTERVALS_UNTIL_END);
  }

  /** Returns whether a replica that saw a fault at this time may be about to report it again. */
  boolean isRecent(Instant seenAt, Instant now) {
    return Duration.between(seenAt, now).abs().compareTo(confirmedWithin()) < 0;
  }

  /** Returns the time within which a replica that sees a fault sends its alert again. */
  Duration confirmedWithin() {
    return resendEvery.multipliedBy(2);
  }

  /** Returns how long the heartbeat lasts if it is not sent again. */
  Duration heartbeatLifetime() {
    return resendEvery.multipliedBy(INTERVALS_UNTIL_HEARTBEAT_END);
  }
}
