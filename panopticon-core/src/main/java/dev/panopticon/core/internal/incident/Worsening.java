package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure.History;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident.Reason;
import dev.panopticon.core.internal.traffic.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Promise 3: finds the critical failures that have got much worse since their page. */
record Worsening(Observation round, Acknowledgements acknowledgements) {

  /** From this share on, a failure counts as total. */
  static final int TOTAL_PERCENT = 80;

  /** A failure is much worse if only this part of what still worked is left. */
  private static final double MUCH_LESS = 0.25;

  /** An acknowledged share must double, and rise by at least these points, to be news. */
  private static final int MIN_RISE = 25;

  /** Returns why a failure must page again, if it must. */
  Optional<Reason> reason(TrackedFailure failure, Instant pagedAt) {
    if (hasBecomeTotal(failure, pagedAt) || hasReturnedWorse(failure, pagedAt)) {
      return Optional.of(Reason.TOTAL);
    }
    if (Recurrence.hasBecomeLasting(failure, round) && !round.isWithin(Times.UNREPORTED, pagedAt)) {
      return Optional.of(Reason.LASTING);
    }
    if (hasRelapsed(failure, pagedAt)) {
      return Optional.of(Reason.RELAPSE);
    }
    return hasOutgrownAcknowledgement(failure, pagedAt)
        ? Optional.of(Reason.ACKNOWLEDGEMENT_ENDED)
        : Optional.empty();
  }

  /** Notes what this round shows of a failure, so that the same change does not page twice. */
  void remember(TrackedFailure failure, Instant pagedAt) {
    int known = failure.percent;
    int now = percent(failure);
    History history = failure.history;
    if (history.briefOutages() == 0
        || Recurrence.hasBecomeLasting(failure, round)
        || isWorseThanBefore(failure)) {
      failure.history = Recurrence.anew(history.pages(), Math.max(history.percent(), now));
    }
    if (!round.isWithin(Times.LASTING, failure.returnedAt)) {
      failure.returns = 0;
      failure.longestPause = Duration.ZERO;
    }
    if (countsRequests(failure)
        && (failure.seenPercent == 0
            || isFilling(failure, pagedAt)
            || !isAcknowledgedSince(pagedAt, failure))) {
      failure.seenPercent = now;
    }
    if (known == 0 || isFilling(failure, pagedAt)) {
      failure.percent = Math.max(known, now);
    } else if (isMuchWorse(now, known)) {
      failure.percent = 100;
    } else if (isMuchWorse(known, now)) {
      failure.percent = now;
      failure.improvedAt = round.at;
    } else if (wasJustTotal(failure) && known < TOTAL_PERCENT) {
      failure.percent = Math.min(known, now); // the share falls until its range is past the outage
    }
  }

  /** An outage that only another replica has measured has no share to compare with. */
  private boolean hasReturnedWorse(TrackedFailure failure, Instant pagedAt) {
    return failure.history.percent() > 0
        && isWorseThanBefore(failure)
        && pagedAt.isBefore(failure.returnedAt);
  }

  /** Returns whether a failure is much worse than the brief outages before it. */
  boolean isWorseThanBefore(TrackedFailure failure) {
    return failure.history.briefOutages() > 0
        && isMuchWorse(percent(failure), failure.history.percent());
  }

  /**
   * Returns whether an outage is back after a repair that its team must have seen succeed, because
   * the outage was long or a person was working on it.
   */
  private boolean hasRelapsed(TrackedFailure failure, Instant pagedAt) {
    boolean wasLong =
        failure.returnedAt.equals(round.at)
            && failure.longestPause.compareTo(Times.MAX_FIRST_PAUSE) > 0
            && !round.isWithin(Times.SAME_FAULT.plus(failure.longestPause), pagedAt);
    boolean wasAcknowledged =
        round.hasJustTakenEffect(failure.place)
            && isAcknowledgedSince(pagedAt, failure)
            && !isAcknowledgedSince(failure.returnedAt, failure);
    return !acknowledgements.expects(failure, Objects.requireNonNull(failure.incident))
        && ((failure.returns == 1 && wasLong)
            || (Recurrence.isEarlyReturn(failure) && wasAcknowledged));
  }

  /**
   * Returns whether a partial failure has become total. The end of a brief improvement is news only
   * to a person who has acknowledged the milder failure.
   */
  private boolean hasBecomeTotal(TrackedFailure failure, Instant pagedAt) {
    return failure.percent > 0
        && !isFilling(failure, pagedAt)
        && isMuchWorse(percent(failure), failure.percent)
        && (!wasJustTotal(failure) || isAcknowledgedSince(failure.improvedAt, failure));
  }

  /** A person who has acknowledged a few failed requests does not know of many. */
  private boolean hasOutgrownAcknowledgement(TrackedFailure failure, Instant pagedAt) {
    int seen = failure.seenPercent;
    return seen > 0
        && percent(failure) >= Math.max(2 * seen, seen + MIN_RISE)
        && !isFilling(failure, pagedAt)
        && isAcknowledgedSince(pagedAt, failure)
        && !acknowledgements.expects(failure, Objects.requireNonNull(failure.incident));
  }

  private boolean countsRequests(TrackedFailure failure) {
    return round
        .check(failure.place)
        .map(CheckStatus::check)
        .filter(check -> Signs.countsFailures(check) && !Signs.readsProbes(check))
        .isPresent();
  }

  private boolean wasJustTotal(TrackedFailure failure) {
    return round.isWithin(Times.MAX_PAUSE, failure.improvedAt);
  }

  private boolean isAcknowledgedSince(Instant time, TrackedFailure failure) {
    return acknowledgements
        .since(Objects.requireNonNull(failure.incident), failure.component())
        .filter(at -> at.toEpochMilli() >= time.toEpochMilli())
        .isPresent();
  }

  /** Returns whether a new failure is total, while those of its alert so far were all partial. */
  boolean isFirstTotal(TrackedFailure failure, List<TrackedFailure> others, Instant pagedAt) {
    int percent = percent(failure);
    return others.stream()
        .filter(TrackedFailure::isCritical)
        .allMatch(one -> isMuchWorse(percent, one.percent) && !isFilling(one, pagedAt));
  }

  private static boolean isMuchWorse(int percent, int before) {
    return before < TOTAL_PERCENT && 100 - percent <= (100 - before) * MUCH_LESS;
  }

  /**
   * A share rises by itself until the range of its query, and all scrapes, lie within the fault.
   * The other checks of the component follow a page a little later.
   */
  private boolean isFilling(TrackedFailure failure, Instant pagedAt) {
    Place place = failure.place;
    Optional<Check> check = round.check(place).map(CheckStatus::check);
    Duration range = check.map(Signs::shortestRange).orElse(Duration.ZERO);
    boolean countsInstances = check.filter(one -> !one.voters().by().isEmpty()).isPresent();
    Duration scrapes =
        countsInstances ? Times.min(round.holdTime(place), Times.TWO_SCRAPES) : Duration.ZERO;
    Duration filling = Times.oneAndAHalf(Times.max(range, scrapes));
    return pagedAt.equals(round.at)
        || round.isWithin(Times.min(filling, Times.UNREPORTED), pagedAt)
        || round.isWithin(Times.min(filling, range.plus(Times.TWO_SCRAPES)), failure.since);
  }

  /**
   * Returns the share of the requests that fail, or else that of the instances. Without new
   * requests it stays as it was, whatever leaves the longer windows.
   */
  private int percent(TrackedFailure failure) {
    Place place = failure.place;
    CheckStatus check = round.check(place).orElse(null);
    if (check == null) {
      return 100;
    }
    List<VoterStatus> voters =
        place.target().isEmpty()
            ? check.voters()
            : round.voter(check, place.target()).stream().toList();
    if (failure.percent > 0
        && !voters.isEmpty()
        && voters.stream().allMatch(Worsening::hasOnlyOldRequests)) {
      return failure.percent;
    }
    double share =
        voters.stream()
            .filter(one -> !one.isIdle())
            .mapToDouble(one -> share(check.check(), one))
            .average()
            .orElse(1);
    return (int) Math.ceil(100 * share);
  }

  private static boolean hasOnlyOldRequests(VoterStatus voter) {
    Map<String, Double> counts = voter.values();
    return voter.provesFault()
        && counts.containsKey(Window.LONG.name(Window.REQUESTS))
        && counts.getOrDefault(Window.recent(Duration.ZERO).name(Window.REQUESTS), 0.0) == 0;
  }

  private static double share(Check check, VoterStatus voter) {
    if (voter.rating().isHealthy()) {
      return 0;
    }
    double value = voter.value().orElse(0);
    return Signs.countsFailures(check) && value > 0 && value < 1 ? value : 1;
  }
}
