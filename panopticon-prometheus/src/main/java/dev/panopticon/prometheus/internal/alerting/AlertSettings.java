package dev.panopticon.prometheus.internal.alerting;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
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

  /** Alertmanager reports an alert that expires as resolved, so a short stop must not cause it. */
  private static final int INTERVALS_UNTIL_END = 60;

  /** As Prometheus does: the heartbeat outlives three requests that are lost. */
  private static final int INTERVALS_UNTIL_HEARTBEAT_END = 4;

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
