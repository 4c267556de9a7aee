package dev.panopticon.prometheus;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Finds how long a silence must last to reach its next renewal. Not thread-safe. */
final class SilenceLease {
  private static final Duration MIN_LENGTH = Duration.ofMinutes(5);

  private Optional<Instant> lastCall = Optional.empty();
  private Duration length = MIN_LENGTH;
  private Instant keptUntil = Instant.MIN;

  /** Records a chance to renew. An extra one between two polls does not shorten the lease. */
  void calledAt(Instant now) {
    Duration interval = Duration.between(lastCall.orElse(now), now);
    Duration needed = Collections.max(List.of(MIN_LENGTH, interval.multipliedBy(2).plusMinutes(1)));
    if (needed.compareTo(length) >= 0 || now.isAfter(keptUntil)) {
      length = needed;
      keptUntil = now.plus(needed);
    }
    lastCall = Optional.of(now);
  }

  Duration length() {
    return length;
  }
}
