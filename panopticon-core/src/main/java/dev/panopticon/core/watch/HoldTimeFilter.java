package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.Changes;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Known;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the hold times of a check to its measured rating.
 *
 * @param status its status with the rating in effect
 * @param memory the state to keep for the next snapshot
 */
record HoldTimeFilter(CheckStatus status, CheckMemory memory) {

  private static final Duration MAX_JITTER = Duration.ofMillis(250);

  /** The first rating of a check has no history: it takes effect at once. */
  static HoldTimeFilter first(CheckStatus raw, Instant at) {
    CheckMemory memory =
        new CheckMemory(
            raw.rating(),
            raw.evidence(),
            known(raw, at),
            Map.of(),
            FlappingDetector.none(),
            voters(List.of(), raw),
            LastVotes.of(raw, Map.of()),
            List.of(),
            Map.of());
    return new HoldTimeFilter(raw, memory);
  }

  /** Treats a new check as one that was healthy until now. */
  static HoldTimeFilter fromHealthy(CheckStatus raw, Instant at) {
    CheckMemory healthy =
        new CheckMemory(
            Rating.HEALTHY,
            Evidence.UNPROVED,
            Optional.empty(),
            Map.of(),
            FlappingDetector.none(),
            List.of());
    return next(
        Rating.HEALTHY, healthy, raw, at, /* isAftermath= */ false, Streaks.Counting.BY_TIME);
  }

  /**
   * Applies the hold times to a new measurement of a check whose rating was {@code inEffect}.
   *
   * @param isAftermath whether its queries may still see an outage that has ended, or only a pause
   *     in one that has not
   */
  static HoldTimeFilter next(
      Rating inEffect,
      CheckMemory before,
      CheckStatus raw,
      Instant at,
      boolean isAftermath,
      Streaks.Counting counting) {
    HoldTimes times = raw.check().holdTimes();
    Optional<Known> standIn =
        raw.isAnswered() ? Optional.empty() : standIn(before, raw.check(), at);
    Rating measured = standIn.map(Known::rating).orElse(raw.rating());
    Evidence evidence = standIn.map(Known::evidence).orElse(raw.evidence());
    Map<Rating, Instant> standing = between(inEffect, measured, Waits.resumed(before, raw), at);
    boolean mustWait =
        inEffect.isWorseThan(measured)
            ? standIn.isPresent() || (isAftermath && raw.isAnswered() && !times.better().isZero())
            : measured != inEffect && (isAftermath || (!times.worse().isZero() && raw.isFading()));
    boolean mayHover = times.flapping().isZero() && !raw.check().hover().isZero();
    boolean countsOutages = BriefOutages.areCounted(raw.check());
    Changes changes =
        countsOutages
            ? BriefOutages.next(inEffect, before.changes(), raw, at, isAftermath)
            : mayHover
                ? crossings(before, raw, at)
                : FlappingDetector.next(
                    before.changes(), measured != before.measured(), at, times.flapping());
    boolean hovers =
        mayHover && inEffect == Rating.WARNING && measured.isHealthy() && changes.at().size() > 1;
    Streaks streaks = Streaks.next(inEffect, before, raw, at, counting);

    Rating ofStreaks =
        raw.isAnswered() ? streaks.rating(inEffect, times.worse(), at, counting) : Rating.HEALTHY;
    Rating byHoldTimes =
        mustWait || hovers
            ? inEffect
            : Rating.worst(reached(inEffect, standing, at, times), ofStreaks);
    Optional<String> returning =
        countsOutages ? BriefOutages.warning(changes, at) : Optional.empty();
    Rating now = returning.isPresent() ? Rating.worst(byHoldTimes, Rating.WARNING) : byHoldTimes;
    Waits waits =
        Waits.next(
            before,
            raw,
            Rating.worst(inEffect, measured),
            between(now, measured, standing, at),
            at);
    boolean isHeld = now == inEffect && now != measured;
    CheckMemory memory =
        new CheckMemory(
            measured,
            isHeld ? before.evidence() : evidence,
            raw.isAnswered() ? known(raw, at) : standIn,
            waits.standing(),
            changes,
            voters(before.voters(), raw),
            LastVotes.of(raw, before.votes()),
            times.better().isZero() ? streaks.failing() : waits.failing(),
            waits.interrupted(),
            streaks.times());
    CheckStatus shown =
        now == measured && standIn.isEmpty()
            ? raw
            : raw.held(
                now,
                memory.evidence(),
                returning
                    .filter(any -> now == Rating.WARNING)
                    .orElseGet(() ->
                        hovers ? hovering(changes, raw) : why(now, memory, standIn, raw, at)));
    return new HoldTimeFilter(shown, memory).remarkOnFlapping(at, times.flapping());
  }

  /** Returns the last two times at which a value crossed its limit. A missing one crosses none. */
  private static Changes crossings(CheckMemory before, CheckStatus raw, Instant at) {
    List<Instant> times = new ArrayList<>(before.changes().at());
    if (before.measured().isHealthy() && !raw.rating().isHealthy() && Signs.provesFault(raw)) {
      times.add(at);
    }
    times.removeIf(time -> time.isBefore(at.minus(raw.check().hover())));
    return new Changes(times.subList(Math.max(0, times.size() - 2), times.size()), false);
  }

  private static String hovering(Changes crossings, CheckStatus raw) {
    return "held at warning until %s, because it keeps crossing its limit"
        .formatted(crossings.at().get(0).plus(raw.check().hover()));
  }

  static Optional<Known> known(CheckStatus raw, Instant at) {
    return raw.isAnswered()
        ? Optional.of(new Known(raw.rating(), raw.evidence(), at, raw.check().fingerprint()))
        : Optional.empty();
  }

  /** Returns the last result, as long as it stands in for failed queries. */
  static Optional<Known> standIn(CheckMemory before, Check check, Instant at) {
    Duration grace = check.holdTimes().unknownGrace();
    return before
        .known()
        .filter(known -> Duration.between(known.at(), at).compareTo(grace) < 0)
        .filter(known -> check.isStoredAs(known.rule()));
  }

  /**
   * Returns the names of the known voters. If a new voter appears while others are silent, it is
   * unclear which one it replaces, so the names of the silent voters are dropped.
   */
  private static List<String> voters(List<String> before, CheckStatus raw) {
    Voters voters = raw.check().voters();
    if (voters.by().isEmpty() || !voters.names().isEmpty()) {
      return List.of();
    }
    if (!raw.isAnswered()) {
      return before;
    }
    List<String> heard = raw.voters().stream().map(VoterStatus::voter).toList();
    boolean isSomeSilent = heard.size() < voters.expected();
    return isSomeSilent && new HashSet<>(before).containsAll(heard) ? before : heard;
  }

  /**
   * Returns, for each rating between the one in effect and the measured one, the time since which
   * it has been reached.
   */
  private static Map<Rating, Instant> between(
      Rating inEffect, Rating measured, Map<Rating, Instant> before, Instant at) {
    Map<Rating, Instant> standing = new EnumMap<>(Rating.class);
    for (Rating rating : Rating.values()) {
      boolean isWorse = rating.isWorseThan(inEffect) && !rating.isWorseThan(measured);
      boolean isBetter = inEffect.isWorseThan(rating) && !measured.isWorseThan(rating);
      if (isWorse || isBetter) {
        standing.put(rating, before.getOrDefault(rating, at));
      }
    }
    return standing;
  }

  /** Returns the rating closest to the measured one that has lasted for its hold time. */
  private static Rating reached(
      Rating inEffect, Map<Rating, Instant> standing, Instant at, HoldTimes times) {
    Rating farthest = inEffect;
    for (Map.Entry<Rating, Instant> entry : standing.entrySet()) {
      boolean isWorse = entry.getKey().isWorseThan(inEffect);
      if (hasLasted(times, inEffect, entry.getKey(), entry.getValue(), at)) {
        farthest =
            isWorse
                ? Rating.worst(farthest, entry.getKey())
                : Rating.best(farthest, entry.getKey());
      }
    }
    return farthest;
  }

  /** Rounds begin a few milliseconds early or late, which must not cost a whole further round. */
  static boolean hasLasted(
      HoldTimes times, Rating inEffect, Rating next, Instant since, Instant at) {
    Duration hold = holdTime(times, inEffect, next);
    Duration jitter = Collections.min(List.of(hold.dividedBy(100), MAX_JITTER));
    return Duration.between(since, at).plus(jitter).compareTo(hold) >= 0;
  }

  private static Duration holdTime(HoldTimes times, Rating inEffect, Rating next) {
    return next.isWorseThan(inEffect) ? times.worse() : times.better();
  }

  /** Returns why a measured rating has not taken effect, while it waits for its hold time. */
  static String waiting(HoldTimes times, Rating inEffect, Rating measured, Instant since) {
    return "%s and not yet for %s"
        .formatted(
            heldSince(inEffect, measured, since),
            Durations.print(holdTime(times, inEffect, measured)));
  }

  private static String heldSince(Rating inEffect, Rating measured, Instant since) {
    boolean isWorse = measured.isWorseThan(inEffect);
    boolean isFarthest = isWorse ? measured.worse().isEmpty() : measured.better().isEmpty();
    String beyond = isFarthest ? "" : isWorse ? " or worse" : " or better";
    return "held at %s because it has been %s%s since %s"
        .formatted(inEffect.word(), measured.word(), beyond, since);
  }

  private static String why(
      Rating now, CheckMemory memory, Optional<Known> standIn, CheckStatus raw, Instant at) {
    HoldTimes times = raw.check().holdTimes();
    Rating measured = memory.measured();
    String grace =
        standIn
            .map(known ->
                "%s, last known at %s, is kept for %s"
                    .formatted(measured.word(), known.at(), Durations.print(times.unknownGrace())))
            .orElse("");
    if (now == measured) {
      return grace;
    }
    boolean isWorse = measured.isWorseThan(now);
    if (!isWorse && times.better().isZero() && standIn.isEmpty()) {
      return "held at %s because it fails %s"
          .formatted(
              now.word(),
              Signs.isBlackboxProbe(raw.check()) ? "again and again" : "most of the time");
    }
    Instant since = memory.standing().getOrDefault(measured, at);
    boolean isOverdue = Duration.between(since, at).compareTo(holdTime(times, now, measured)) >= 0;
    if (!isWorse && standIn.isEmpty() && isOverdue) {
      return "held at %s because its cause has not been repaired".formatted(now.word());
    }
    String held =
        isWorse && isOverdue
            ? heldSince(now, measured, since)
                + (raw.isFading()
                    ? " but with fewer failures in the last scrape"
                    : " but its range still covers an outage that has ended")
            : waiting(times, now, measured, since);
    return grace.isEmpty() ? held : held + ", " + grace;
  }

  private HoldTimeFilter remarkOnFlapping(Instant at, Duration window) {
    Changes changes = memory.changes();
    return changes.flapping()
        ? new HoldTimeFilter(status.withRemark(flapping(changes, at, window)), memory)
        : this;
  }

  private static String flapping(Changes changes, Instant at, Duration window) {
    return "flapping: %d changes in %s (%.0f %%)"
        .formatted(
            changes.at().size(),
            Durations.print(window),
            FlappingDetector.percent(changes.at(), at, window));
  }
}
