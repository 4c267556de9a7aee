package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Keeps a single good sample from resolving an alert just after a restart or a gap. The tracker has
 * then not seen enough to tell whether the fault comes and goes. Not thread-safe.
 */
final class UnprovenRepairs {
  /** The time in which a fault that comes and goes each minute returns twice. */
  private static final Duration LEARNING_TIME = Duration.ofMinutes(3);

  private static final Duration MIN_PASSING_TIME = Duration.ofSeconds(45);

  private Instant watchedSince = Instant.EPOCH;

  /** Records a first round, or one in which the source failed. */
  void interrupted(Instant now) {
    watchedSince = now;
  }

  /**
   * Returns whether an alert whose checks pass must stay. Checks with {@code recover-for} have
   * waited already, and those without {@code for} are meant to follow each sample.
   */
  boolean keeps(Alert alert, ClusterStatus status, Instant now) {
    Duration passing =
        Duration.between(Collections.max(List.of(alert.seenAt(), watchedSince)), now);
    return now.isBefore(watchedSince.plus(LEARNING_TIME))
        && !passing.isNegative()
        && passing.compareTo(MIN_PASSING_TIME) < 0
        && status.component(alert.name().component()).stream()
            .flatMap(component -> component.checks().stream())
            .filter(alert.evidence()::has)
            .map(check -> check.check().holdTimes())
            .anyMatch(times -> times.better().isZero() && passing.compareTo(times.worse()) < 0);
  }
}
