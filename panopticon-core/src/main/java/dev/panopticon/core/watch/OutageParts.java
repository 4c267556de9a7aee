package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a component cannot report because it is down belongs to that outage.
 *
 * <p>Each range of a query runs empty at its own time, minutes or hours after an instance has died.
 * Such a check keeps its rating, but is marked, so that it neither notifies nor ends an
 * acknowledgement. A check that is worse than the outage is never marked.
 *
 * @param before the state of the previous round
 */
record OutageParts(TrackerState before, ClusterStatus status) {
  /** A rate needs two scrapes after the repair, and these can be a minute apart. */
  private static final Duration REFILL_TIME = Duration.ofMinutes(2);

  /** Returns the status with these checks marked. */
  ClusterStatus marked() {
    IdentityHashMap<CheckStatus, CheckStatus> marked = new IdentityHashMap<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        if (mayBePart(check)) {
          component.checks().stream()
              .filter(
                  outage -> accountsFor(outage, check) || hasJustEnded(component, outage, check))
              .findFirst()
              .ifPresent(outage -> marked.put(check, check.asPartOf(outage.check())));
        }
      }
    }
    return marked.isEmpty()
        ? status
        : status.withChecks((component, check) -> marked.getOrDefault(check, check));
  }

  private static boolean mayBePart(CheckStatus check) {
    return !check.rating().isHealthy()
        && !check.measured().rating().isHealthy()
        && check.measured().isAnswered()
        && !check.isBlind()
        && !Signs.isLiveness(check.check());
  }

  private static boolean accountsFor(CheckStatus outage, CheckStatus part) {
    CheckStatus now = outage.measured();
    if (!now.isAnswered()
        || part.rating().isWorseThan(Rating.best(outage.rating(), now.rating()))) {
      return false;
    }
    boolean isDown =
        Signs.isLiveness(outage.check())
            || (now.rating() == Rating.CRITICAL && Signs.provesFault(now));
    // The traffic of a service without instances is not missing, but zero.
    return Signs.isAllDown(now)
        || (isDown && isOnlySilent(part) && coversTheSilent(now, part.measured()));
  }

  private static boolean isOnlySilent(CheckStatus check) {
    return !Signs.provesFault(check.measured());
  }

  /** Returns false if an instance that works is silent too. */
  private static boolean coversTheSilent(CheckStatus outage, CheckStatus part) {
    Votes votes = Signs.votes(outage);
    Set<String> down = new HashSet<>(Waits.failing(outage));
    long stillHeard =
        part.voters().stream()
            .filter(voter -> voter.vote() == Vote.HEALTHY && down.contains(voter.voter()))
            .count();
    return votes.healthy() == 0
        || Signs.votes(part).silent() <= votes.expected() - votes.healthy() - stillHeard;
  }

  /** Returns whether a check that fell silent in an outage has had no time to get samples again. */
  private boolean hasJustEnded(ComponentStatus component, CheckStatus outage, CheckStatus part) {
    Tracked tracked = tracked(component, outage);
    Tracked silent = tracked(component, part);
    if (tracked == null
        || silent == null
        || !outage.measured().rating().isHealthy()
        || !isOnlySilent(part)) {
      return false;
    }
    Standing last = tracked.standing();
    boolean isOver = last.rating().isHealthy();
    Standing failed = isOver ? tracked.before().orElse(last) : last;
    Instant end = isOver ? last.since() : status.at();
    return (Signs.isLiveness(outage.check()) || failed.rating() == Rating.CRITICAL)
        && !part.rating().isWorseThan(failed.rating())
        && !silent.standing().rating().isHealthy()
        && !silent.standing().since().isAfter(end)
        && status.at().isBefore(end.plus(REFILL_TIME));
  }

  private @Nullable Tracked tracked(ComponentStatus component, CheckStatus check) {
    return before.subjects().get(Subject.check(component.component().id(), check.check().id()));
  }
}
