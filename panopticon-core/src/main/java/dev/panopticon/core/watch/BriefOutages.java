package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.Changes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Counts the outages of a check on failed requests that do not outlast their hold time, such as a
 * gap at each release. The third of a day is a warning at once and for a while, and so is each
 * further one.
 */
final class BriefOutages {
  private static final int RETURNING = 3;
  private static final Duration REMEMBERED = Duration.ofDays(1);
  private static final Duration WARNS_FOR = Duration.ofMinutes(30);

  /** An outage may cross the limit several times while it leaves the window. */
  private static final Duration SAME_OUTAGE = Duration.ofMinutes(2);

  private BriefOutages() {}

  /** With {@code flapping}, a check counts its changes in that way. */
  static boolean areCounted(Check check) {
    return check.holdTimes().flapping().isZero()
        && check.requests().filter(one -> one.rule() instanceof FailureRule).isPresent();
  }

  /**
   * Returns the last time at which each of the latest ones was measured. An outage that takes
   * effect is reported anyway, and starts the count anew.
   *
   * @param isAftermath whether the check may only see an outage that another one has reported
   */
  static Changes next(
      Rating inEffect, Changes before, CheckStatus raw, Instant at, boolean isAftermath) {
    // The gaps of different backends or callers do not add up.
    boolean fails =
        raw.rating() == Rating.CRITICAL
            && !isAftermath
            && Signs.votes(raw).expected() == 1
            && Signs.provesFault(raw);
    if (inEffect == Rating.CRITICAL || (!fails && before.at().isEmpty())) {
      return FlappingDetector.none();
    }
    List<Instant> times = new ArrayList<>(before.at());
    times.removeIf(at.minus(REMEMBERED)::isAfter);
    if (fails) {
      times.removeIf(at.minus(SAME_OUTAGE)::isBefore);
      times.add(at);
    }
    return new Changes(times.subList(Math.max(0, times.size() - RETURNING), times.size()), false);
  }

  /** Returns why some outages are a warning now, or nothing if they are not. */
  static Optional<String> warning(Changes outages, Instant at) {
    return Optional.of(outages.at())
        .filter(all -> all.size() == RETURNING)
        .map(all -> all.get(RETURNING - 1).plus(WARNS_FOR))
        .filter(at::isBefore)
        .map(until ->
            "held at warning until %s, because its requests have failed %d times since %s"
                .formatted(until, RETURNING, outages.at().get(0)));
  }
}
