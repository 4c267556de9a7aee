package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lets a check that fails most of the time take effect, although it never fails for its whole
 * {@code for}. This applies to {@linkplain Signs#isOfAvailability checks of availability}. In other
 * checks, only silent voters count, because for a value such as the length of a queue, {@code for}
 * is meant to ignore peaks. Their streak ends with an outage of the component. {@link Waits}
 * handles the checks with {@code recover-for}.
 *
 * <p>A streak begins with a failure. Its <em>lead</em> is the time for which the check has failed
 * since then, minus the time for which it has not. It is at most twice {@code for}, so that a long
 * outage does not make rare failures count afterwards. The streak ends when the lead is used up,
 * when the check has not failed for twice its {@code for} or five minutes, or when the next failure
 * is of other instances.
 *
 * <p>Once the fault has returned twice within ten times {@code for}, a lead of {@code for} puts it
 * into effect, and it stays in effect until the streak ends. So one restart or two change nothing,
 * and an ordinary outage ends without delay.
 *
 * <p>A probe stands for users, who are hurt long before most requests fail. If it is rated <em>by
 * share</em>, its lead grows while more than a sixth of the probes fail, and brief failures may be
 * five minutes apart. Once it is in effect, it ends only after a pause of eight times the recent
 * ones, but of five to ten minutes.
 *
 * @param times for each rating, the times at which its failures began and ended, in turn
 * @param failing the voters that have failed in these streaks
 */
record Streaks(Map<Rating, List<Instant>> times, List<String> failing) {
  private static final Streaks NONE = new Streaks(Map.of(), List.of());
  private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  /** Two failures that have ended, and the start of a third. */
  private static final int RETURNED_TWICE = 5;

  private static final int HOLD_TIMES_TO_RETURN = 10;

  /** The number of successful probes that make up for a failed one. */
  private static final int PROBES_PER_FAILURE = 5;

  private static final int PAUSES_TO_RECOVER = 8;

  /** The way in which failures add up to a streak. */
  enum Counting {
    /** The time for which the check fails. */
    BY_TIME,

    /** The share of the probes that fail. */
    BY_SHARE,

    /** As {@link #BY_TIME}, but an outage ends that explains why the check was silent. */
    AFTER_OUTAGE
  }

  /** Returns the streaks after a measurement. */
  static Streaks next(
      Rating inEffect, CheckMemory before, CheckStatus raw, Instant at, Counting counting) {
    HoldTimes hold = raw.check().holdTimes();
    if (hold.worse().isZero()
        || !hold.better().isZero()
        || (raw.rating().isHealthy()
            && (before.streaks().isEmpty()
                || (counting == Counting.AFTER_OUTAGE && !Signs.isOfAvailability(raw.check()))))) {
      return NONE;
    }
    boolean isByShare = counting == Counting.BY_SHARE;
    boolean counts =
        raw.isAnswered() && (Signs.isOfAvailability(raw.check()) || failsOnlyBySilence(raw));
    Map<Rating, List<Instant>> times = new EnumMap<>(Rating.class);
    Set<String> failing = new TreeSet<>();
    for (Rating rating : ratings(raw.check())) {
      boolean fails = counts && (raw.rating() == rating || raw.rating() == Rating.CRITICAL);
      List<Instant> streak = new ArrayList<>(before.streaks().getOrDefault(rating, List.of()));
      boolean isFlaky = isByShare && !rating.isWorseThan(inEffect) && isFlaky(streak, hold.worse());
      if (isPaused(streak)
          && ((isFlaky ? hasRecovered(streak, at) : isOver(streak, hold.worse(), at, isByShare))
              || (fails && !isSameFault(before, raw)))) {
        streak.clear();
      }
      if (!streak.isEmpty()) {
        failing.addAll(before.failing());
      }
      if (fails == (streak.size() % 2 == 0)) {
        streak.add(at);
      }
      if (fails) {
        failing.addAll(Waits.failing(raw));
      }
      if (!streak.isEmpty()) {
        times.put(rating, shortened(streak, hold.worse(), isByShare));
      }
    }
    if (!failing.isEmpty() && raw.isAnswered()) {
      failing.retainAll(names(raw)); // replaced instances must not pile up
    }
    return new Streaks(times, List.copyOf(failing));
  }

  private static boolean failsOnlyBySilence(CheckStatus raw) {
    Votes votes = Signs.votes(raw);
    return votes.silent() > 0 && votes.critical() == 0;
  }

  private static Set<String> names(CheckStatus raw) {
    return raw.voters().stream().map(VoterStatus::voter).collect(Collectors.toSet());
  }

  /**
   * Other warnings are about shares such as that of errors, which often lie on both sides of a
   * limit.
   */
  private static List<Rating> ratings(Check check) {
    return Signs.isLiveness(check) || Signs.isProbe(check)
        ? List.of(Rating.WARNING, Rating.CRITICAL)
        : List.of(Rating.CRITICAL);
  }

  private static boolean isPaused(List<Instant> streak) {
    return !streak.isEmpty() && streak.size() % 2 == 0;
  }

  private static boolean isOver(
      List<Instant> paused, Duration holdTime, Instant at, boolean isByShare) {
    Duration maxPause =
        isByShare && hasBriefFailure(paused, holdTime)
            ? MAX_PAUSE
            : Collections.min(List.of(holdTime.multipliedBy(2), MAX_PAUSE));
    return lead(paused, holdTime, at, isByShare).compareTo(Duration.ZERO) <= 0
        || !at.isBefore(paused.get(paused.size() - 1).plus(maxPause));
  }

  private static boolean isFlaky(List<Instant> streak, Duration holdTime) {
    return streak.size() >= RETURNED_TWICE
        && (!isPaused(streak) || hasBriefFailure(streak, holdTime));
  }

  private static boolean hasRecovered(List<Instant> paused, Instant at) {
    Duration longest =
        Collections.max(
            List.of(
                Duration.between(paused.get(1), paused.get(2)),
                Duration.between(paused.get(3), paused.get(4))));
    Duration pause = Duration.between(paused.get(paused.size() - 1), at);
    return pause.compareTo(MAX_PAUSE.multipliedBy(2)) >= 0
        || (pause.compareTo(MAX_PAUSE) >= 0
            && pause.compareTo(longest.multipliedBy(PAUSES_TO_RECOVER)) >= 0);
  }

  /** Returns whether one of the last two failures was brief, unlike an ordinary outage. */
  private static boolean hasBriefFailure(List<Instant> paused, Duration holdTime) {
    Duration brief = holdTime.multipliedBy(3).dividedBy(2);
    return IntStream.of(paused.size() - 4, paused.size() - 2)
        .anyMatch(i -> i >= 0 && paused.get(i).plus(brief).isAfter(paused.get(i + 1)));
  }

  private static boolean isSameFault(CheckMemory before, CheckStatus raw) {
    return Signs.votes(raw).healthy() == 0
        || !Collections.disjoint(Set.copyOf(before.failing()), Waits.failing(raw));
  }

  private static Duration lead(
      List<Instant> streak, Duration holdTime, Instant at, boolean isByShare) {
    int weight = isByShare ? PROBES_PER_FAILURE : 1;
    Duration max = holdTime.multipliedBy(2);
    Duration lead = Duration.ZERO;
    for (int i = 0; i < streak.size(); i++) {
      Duration length =
          Duration.between(streak.get(i), i + 1 < streak.size() ? streak.get(i + 1) : at);
      lead =
          i % 2 == 0
              ? Collections.min(List.of(lead.plus(length), max))
              : lead.minus(length.dividedBy(weight));
    }
    return lead;
  }

  /** Keeps three failures, by replacing the first two with one that gives the same lead. */
  private static List<Instant> shortened(
      List<Instant> streak, Duration holdTime, boolean isByShare) {
    if (streak.size() <= RETURNED_TWICE + 1) {
      return streak;
    }
    List<Instant> rest = new ArrayList<>(streak.subList(2, streak.size()));
    Duration lead = lead(streak.subList(0, 2), holdTime, rest.get(0), isByShare);
    rest.set(0, rest.get(0).minus(lead.isNegative() ? Duration.ZERO : lead));
    return rest;
  }

  /** Returns the rating that these streaks put into effect, or keep in effect. */
  Rating rating(Rating inEffect, Duration holdTime, Instant at, Counting counting) {
    boolean isByShare = counting == Counting.BY_SHARE;
    Rating worst = Rating.HEALTHY;
    for (Map.Entry<Rating, List<Instant>> entry : times.entrySet()) {
      List<Instant> streak = entry.getValue();
      if (isByShare && entry.getKey() == inEffect && isFlaky(streak, holdTime)) {
        worst = Rating.worst(worst, inEffect);
      } else if (streak.size() >= RETURNED_TWICE
          && at.isBefore(streak.get(1).plus(holdTime.multipliedBy(HOLD_TIMES_TO_RETURN)))) {
        // Missing samples have hidden the rating, but have not ended the streak.
        boolean wasHidden = inEffect == Rating.UNKNOWN;
        boolean isDue =
            (wasHidden || !isPaused(streak))
                && lead(streak, holdTime, at, isByShare).compareTo(holdTime) >= 0;
        if (isDue || (!wasHidden && !entry.getKey().isWorseThan(inEffect))) {
          worst = Rating.worst(worst, entry.getKey());
        }
      }
    }
    return worst;
  }
}
