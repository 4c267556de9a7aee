package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
          outages(component, check)
              .findFirst()
              .ifPresent(outage -> marked.put(check, check.asPartOf(outage.check())));
        } else if (check.measured().isBlind() && component.component().representsMachines()) {
          endingOutage(component).ifPresent(outage -> marked.put(check, check.asPartOf(outage)));
        }
      }
    }
    return marked.isEmpty()
        ? status
        : status.withChecks((component, check) -> marked.getOrDefault(check, check));
  }

  /** When lost machines return, other targets on them can answer before their exporters do. */
  private Optional<Check> endingOutage(ComponentStatus machines) {
    return machines.checks().stream()
        .filter(one -> one.check().isUp() && wasJustCritical(tracked(subject(machines, one))))
        .map(CheckStatus::check)
        .findFirst();
  }

  private boolean wasJustCritical(@Nullable Tracked tracked) {
    return tracked != null
        && (tracked.inEffect().rating() == Rating.CRITICAL
            || (tracked.ended().filter(last -> last.rating() == Rating.CRITICAL).isPresent()
                && status.at().isBefore(tracked.inEffect().since().plus(REFILL_TIME))));
  }

  /**
   * A pack of trends can be a component of its own. It then has no check of liveness, lists its
   * system as a dependency without impact, and reads the same job.
   */
  private Stream<CheckStatus> outages(ComponentStatus component, CheckStatus part) {
    Subject silent = subject(component, part);
    Stream<CheckStatus> ofSystem =
        component.component().checks().stream().anyMatch(Signs::isLiveness) || !isOnlySilent(part)
            ? Stream.empty()
            : component.component().dependencies().stream()
                .filter(edge -> edge.impact().equals(Impact.none()))
                .flatMap(edge -> status.component(edge.on()).stream())
                .flatMap(system -> outagesIn(system, part, silent))
                .filter(outage -> !Collections.disjoint(jobs(outage), jobs(part)));
    return Stream.concat(outagesIn(component, part, silent), ofSystem);
  }

  private Stream<CheckStatus> outagesIn(ComponentStatus owner, CheckStatus part, Subject silent) {
    return owner.checks().stream()
        .filter(outage ->
            accountsFor(outage, part)
                || isReturning(outage, subject(owner, outage), part, silent)
                || hasJustEnded(outage, subject(owner, outage), part, silent));
  }

  private static Set<String> jobs(CheckStatus check) {
    return check.check().queries().stream()
        .flatMap(query -> QueryFacts.of(query.text()).jobMatchers().stream())
        .collect(Collectors.toSet());
  }

  /** The silence of some instances weighs as much as their loss, which is a warning. */
  private static Rating weight(CheckStatus part) {
    return part.rating() == Rating.UNKNOWN && !Signs.isProbe(part.check())
        ? Rating.best(Rating.UNKNOWN, part.measured().withoutSilentVoters().rating())
        : part.rating();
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
    if (!now.isAnswered() || weight(part).isWorseThan(Rating.best(outage.rating(), now.rating()))) {
      return false;
    }
    boolean isDown =
        Signs.isLiveness(outage.check())
            || (now.rating() == Rating.CRITICAL && Signs.provesFault(now));
    // A service without instances serves no request, whoever counts them.
    return (Signs.isAllDown(now) && part.check().idle().isPresent())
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

  /**
   * Returns whether a check still has its rating from the last outage, while the next one waits for
   * its hold time. One missed scrape would otherwise page for that check.
   */
  private boolean isReturning(
      CheckStatus outage, Subject ofOutage, CheckStatus part, Subject ofPart) {
    Tracked tracked = tracked(ofOutage);
    Tracked silent = tracked(ofPart);
    return tracked != null
        && silent != null
        && tracked.ended().isPresent()
        && tracked.inEffect().rating().isHealthy()
        && part.rating() == silent.inEffect().rating()
        && !silent.inEffect().since().isAfter(tracked.inEffect().since())
        && isOnlySilent(part)
        && accountsFor(outage.measured(), part);
  }

  /**
   * Returns whether the range of a check that failed in an outage has had no time to fill again.
   */
  private boolean hasJustEnded(
      CheckStatus outage, Subject ofOutage, CheckStatus part, Subject ofPart) {
    Tracked tracked = tracked(ofOutage);
    Tracked silent = tracked(ofPart);
    if (tracked == null || silent == null || !outage.measured().rating().isHealthy()) {
      return false;
    }
    Standing last = tracked.inEffect();
    boolean isOver = last.rating().isHealthy();
    Standing failed = isOver ? tracked.ended().orElse(last) : last;
    Instant end = isOver ? last.since() : status.at();
    if (!status.at().isBefore(end.plus(refillTime(part)))) {
      return false;
    }
    boolean wasCritical = failed.rating() == Rating.CRITICAL;
    boolean isOfOutage =
        isOnlySilent(part)
            ? Signs.isLiveness(outage.check()) || wasCritical
            : outage.check().isUp() && wasCritical && part.check().idle().isPresent();
    boolean beganInIt =
        !isOver
            || (part.rating() == silent.inEffect().rating()
                && !silent.inEffect().since().isAfter(end));
    return isOfOutage && (wasCritical || !weight(part).isWorseThan(failed.rating())) && beganInIt;
  }

  /**
   * Requests that still fail when their range has long left the outage are a fault of their own.
   */
  private static Duration refillTime(CheckStatus part) {
    return isOnlySilent(part)
        ? REFILL_TIME
        : Collections.min(List.of(REFILL_TIME, Signs.shortestRange(part.check()).multipliedBy(2)));
  }

  private @Nullable Tracked tracked(Subject check) {
    return before.subjects().get(check);
  }

  private static Subject subject(ComponentStatus component, CheckStatus check) {
    return Subject.check(component.component().id(), check.check().id());
  }
}
