package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stops the clocks of a check while it is not measured. The check is shown as unknown, but its
 * memory and its rating in effect stay as they were, and go on when the gap ends.
 *
 * <p>A gap begins with a failed query, once {@code unknown-grace} is over. It ends when samples
 * rate the check again, which can be some scrapes after the first answer.
 */
final class Gaps {
  private Gaps() {}

  /** Returns whether a measurement begins or continues a gap. */
  static boolean hides(CheckStatus raw, CheckMemory before, Instant at) {
    return before.gapSince().isPresent()
        ? !raw.isAnswered() || raw.rating() == Rating.UNKNOWN
        : !raw.isAnswered()
            && before.known().isPresent()
            && HoldTimeFilter.standIn(before, raw.check(), at).isEmpty();
  }

  /**
   * Returns the status and the memory during a gap. Like any other rating, unknown is shown after a
   * hold time, but a wait that had begun before the gap counts towards it.
   */
  static HoldTimeFilter during(CheckStatus raw, CheckMemory before, Tracked last, Instant at) {
    Rating shown = last.standing().rating();
    Rating nearest = last.inEffect().rating().isHealthy() ? Rating.WARNING : Rating.UNKNOWN;
    Instant since = before.doubtedSince().orElse(before.standing().getOrDefault(nearest, at));
    HoldTimes times = raw.check().holdTimes();
    return new HoldTimeFilter(
        shown == raw.rating() || HoldTimeFilter.hasLasted(times, shown, raw.rating(), since, at)
            ? raw
            : raw.held(
                shown,
                before.evidence(),
                HoldTimeFilter.waiting(times, shown, raw.rating(), since)),
        new CheckMemory(
            before.measured(),
            before.evidence(),
            HoldTimeFilter.known(raw, at).or(before::known),
            before.standing(),
            before.changes(),
            before.voters(),
            LastVotes.of(raw, before.votes()),
            before.failing(),
            before.interrupted(),
            before.streaks(),
            before.origins(),
            before.gapSince().or(() -> Optional.of(at)),
            Optional.of(since)));
  }

  /** Returns the memory after a gap, whose waits and streaks have not grown in it. */
  static CheckMemory resumed(CheckMemory before, Instant at) {
    if (before.gapSince().isEmpty()) {
      return before;
    }
    Duration gap = Duration.between(before.gapSince().get(), at);
    Map<Rating, List<Instant>> streaks = new EnumMap<>(Rating.class);
    before
        .streaks()
        .forEach((rating, times) ->
            streaks.put(rating, times.stream().map(one -> one.plus(gap)).toList()));
    return new CheckMemory(
        before.measured(),
        before.evidence(),
        before.known(),
        later(before.standing(), gap),
        before.changes(),
        before.voters(),
        before.votes(),
        before.failing(),
        later(before.interrupted(), gap),
        streaks,
        before.origins());
  }

  private static Map<Rating, Instant> later(Map<Rating, Instant> times, Duration gap) {
    Map<Rating, Instant> later = new EnumMap<>(Rating.class);
    times.forEach((rating, time) -> later.put(rating, time.plus(gap)));
    return later;
  }

  /**
   * Returns what to show after a gap, until the samples agree with the rating in effect. Once the
   * check was shown as unknown, or its {@code for} is over, the gap must not make it look better
   * than its samples, nor bring back a fault that they no longer show.
   *
   * @param since the time since which no sample has confirmed the rating in effect
   */
  static HoldTimeFilter after(HoldTimeFilter next, Rating last, Instant since, Instant at) {
    Rating inEffect = next.status().rating();
    CheckStatus raw = next.status().measured();
    HoldTimes times = raw.check().holdTimes();
    Rating measured = next.memory().measured();
    boolean isWorse = measured.isWorseThan(inEffect);
    if (measured == inEffect || (!isWorse && times.better().isZero())) {
      return next;
    }
    Instant measuredSince = next.memory().standing().getOrDefault(measured, at);
    // A warning that outlasts its recover-for is held for a reason, which may last for hours.
    boolean isKept =
        inEffect == Rating.WARNING
            && !isWorse
            && HoldTimeFilter.hasLasted(times, inEffect, measured, measuredSince, at);
    boolean isDue =
        (last == Rating.UNKNOWN && !isKept)
            || (isWorse && HoldTimeFilter.hasLasted(times, inEffect, measured, since, at));
    Rating shown =
        !isDue
            ? inEffect
            : isWorse
                ? Rating.worst(inEffect, Rating.best(measured, Rating.UNKNOWN))
                : Rating.UNKNOWN;
    CheckStatus status =
        shown == inEffect
            ? next.status()
            : shown == raw.rating()
                ? raw
                : raw.held(
                    shown,
                    shown == Rating.UNKNOWN ? Evidence.UNANSWERED : next.memory().evidence(),
                    HoldTimeFilter.waiting(times, shown, measured, measuredSince));
    CheckMemory memory = next.memory();
    return isWorse || shown != inEffect
        ? new HoldTimeFilter(status, memory.with(memory.origins(), Optional.of(since)))
        : next;
  }
}
