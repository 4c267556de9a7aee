package dev.panopticon.core.watch;

import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Cuts the gaps out of the time that a {@link ReferenceTracker} sees, and shows them as unknown.
 */
final class ReferenceGaps {
  private final HoldTimes times;
  private final ReferenceTracker tracker;
  private final TreeMap<Instant, Rating> measured = new TreeMap<>();
  private final List<Instant> gap = new ArrayList<>();
  private Duration cut = Duration.ZERO;
  private Instant doubtedSince;
  private Rating inEffect = Rating.HEALTHY;
  private Rating shown = Rating.HEALTHY;

  ReferenceGaps(HoldTimes times, boolean isOfRequests) {
    this.times = times;
    tracker = new ReferenceTracker(times, isOfRequests);
  }

  /** Returns the rating that is shown after one more answer. */
  Rating next(Instant now, String answer) {
    boolean isGap =
        gap.isEmpty()
            ? answer.equals("failed") && tracker.hasOutdatedAnswer(now.minus(cut))
            : answer.equals("failed") || answer.equals("unknown");
    return isGap ? inGap(now) : measure(now, answer);
  }

  private Rating inGap(Instant now) {
    gap.add(now);
    measured.put(now, Rating.UNKNOWN);
    if (doubtedSince == null) {
      Rating nearest = inEffect.isHealthy() ? Rating.WARNING : Rating.UNKNOWN;
      doubtedSince = now.minus(tracker.waited(nearest, now.minus(cut)));
    }
    if (isDoubtedFor(shown == Rating.CRITICAL ? times.better() : times.worse(), now)) {
      shown = Rating.UNKNOWN;
    }
    return shown;
  }

  private boolean isDoubtedFor(Duration time, Instant now) {
    return doubtedSince != null && !now.isBefore(doubtedSince.plus(time));
  }

  private Rating measure(Instant now, String answer) {
    if (!gap.isEmpty()) {
      cut = cut.plus(Duration.between(gap.get(0), now));
      gap.clear();
    }
    inEffect = tracker.next(now.minus(cut), answer);
    Rating latest = tracker.lastMeasured();
    measured.put(now, latest);
    boolean isWorse = latest.isWorseThan(inEffect);
    boolean wasUnknown = doubtedSince != null && shown == Rating.UNKNOWN;
    boolean isDue =
        isWorse
            ? wasUnknown || isDoubtedFor(times.worse(), now)
            : wasUnknown && !times.better().isZero();
    boolean isRecovering =
        latest.isHealthy()
            && inEffect == Rating.WARNING
            && tracker.waited(Rating.HEALTHY, now.minus(cut)).compareTo(times.better()) < 0;
    Rating between = Stream.of(Rating.UNKNOWN, inEffect, latest).sorted().toList().get(1);
    shown = !isDue ? inEffect : isRecovering ? Rating.UNKNOWN : between;
    if (!isWorse && shown == inEffect) {
      doubtedSince = null;
    }
    return shown;
  }

  /** Returns the best rating that was measured as long ago as bad news may be held, or later. */
  Rating bestWithinHoldTime() {
    Instant from = measured.floorKey(measured.lastKey().minus(times.worse()));
    return measured.tailMap(from == null ? measured.firstKey() : from).values().stream()
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }
}
