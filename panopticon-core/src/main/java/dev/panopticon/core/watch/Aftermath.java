package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps a repair from raising a new alarm. Requests that waited for a store end late or fail just
 * after it is back, a returning member has no rate yet, and the range of a query still covers the
 * outage.
 *
 * @param before the state of the previous round
 */
record Aftermath(TrackerState before, Cluster cluster, Instant at) {
  /** Requests that waited have ended and were scraped within this time after a repair. */
  private static final Duration LATE = Duration.ofMinutes(1);

  /** While their cause lasts, failures that stop for less than this have only paused. */
  private static final Duration PAUSE = Duration.ofMinutes(2);

  /**
   * Returns whether a worse rating of a check must wait, because a repair may explain it, or a
   * better one, because there has been no repair.
   *
   * @param rated the checks that were already rated in this round
   */
  boolean holds(
      Component component, CheckStatus check, CheckMemory memory, Map<Subject, CheckMemory> rated) {
    Subject subject = Subject.check(component.id(), check.check().id());
    if (inEffect(subject).isWorseThan(check.rating())) {
      return component.position().kind() == Kind.SERVICE
          && mayHavePaused(subject, check.check(), memory);
    }
    // An instance that is down is down now, even if the excuses in its query read the past.
    if (check.rating().isHealthy()
        || Signs.isLiveness(check.check())
        || Signs.isStateOfContainers(check.check())) {
      return false;
    }
    Duration range = Signs.shortestRange(check.check());
    boolean hasWaitedSinceOutage =
        !memory.standing().isEmpty()
            && endsOfOutages(component, range)
                .filter(end -> hasWaitedSince(end, subject, memory))
                .anyMatch(end -> mayOnlySeeOutage(subject, check, range, end));
    return hasWaitedSinceOutage
        || ((memory.measured() == Rating.UNKNOWN || memory.gapSince().isPresent())
            && lacksShortWindow(check))
        || isLate(component, check, memory, range)
        || (lacksRate(check) && hasReturned(component, range, rated));
  }

  /**
   * A gap postpones the start of a wait, but not that of its fault. A range that fails in the round
   * of the repair has counted something before it.
   */
  private boolean hasWaitedSince(Instant end, Subject subject, CheckMemory memory) {
    return memory.standing().values().stream().noneMatch(end::isBefore)
        || fault(subject).anyMatch(fault -> !fault.since().isAfter(end));
  }

  private Stream<Fault> fault(Subject check) {
    return before.faults().stream()
        .filter(fault -> Subject.check(fault.component(), fault.check()).equals(check));
  }

  /**
   * Returns whether the fault of a check may be nothing but an outage that has ended. A range that
   * outlasts the excuse would raise its alarm anyway, so that waiting could only delay a real one.
   */
  private boolean mayOnlySeeOutage(
      Subject subject, CheckStatus check, Duration range, Instant end) {
    boolean hasNewStart =
        Signs.votes(check).silent() == 0
            && fault(subject).anyMatch(fault -> fault.since().isAfter(end.plus(LATE)));
    return !Signs.provesFault(check)
        || (range.compareTo(cluster.together()) <= 0
            && !hasNewStart
            && !Signs.ratesThePresent(check.check()));
  }

  /**
   * Returns whether another check reports an outage that a probe may see too, or has just done so.
   * That check shows the repair sooner than the probe's share of failures could.
   */
  boolean hasOutageOnTheWay(Component component, Subject probe) {
    if (component.checks().stream()
        .map(check -> Subject.check(component.id(), check.id()))
        .anyMatch(other -> !other.equals(probe) && isOrWasCritical(other))) {
      return true;
    }
    if (inEffect(probe) == Rating.CRITICAL) {
      return fault(probe).anyMatch(fault -> !fault.causes().isEmpty());
    }
    return cluster.components().stream()
        .filter(used -> isOrWasCritical(Subject.component(used.id())))
        .anyMatch(used -> !used.equals(component) && cluster.mayNeed(component, used));
  }

  private boolean isOrWasCritical(Subject subject) {
    return inEffect(subject) == Rating.CRITICAL || end(subject, Rating.CRITICAL, LATE).isPresent();
  }

  /** The instances may be back while another fault keeps the component critical. */
  private Stream<Instant> endsOfOutages(Component component, Duration within) {
    return Stream.concat(
            Stream.of(Subject.component(component.id())),
            component.checks().stream()
                .filter(Signs::isLiveness)
                .map(check -> Subject.check(component.id(), check.id())))
        .flatMap(subject -> end(subject, Rating.CRITICAL, within).stream());
  }

  /** A full disk lets some writes through, which does not show that users can do without it. */
  private boolean mayHavePaused(Subject subject, Check check, CheckMemory memory) {
    return cluster.downgradesUnneeded()
        && inEffect(subject) == Rating.CRITICAL
        && check.meaning() == Meaning.REQUESTS
        && memory.standing().values().stream().allMatch(since -> at.isBefore(since.plus(PAUSE)))
        && fault(subject).flatMap(fault -> fault.causes().stream()).anyMatch(this::isStillBroken);
  }

  private boolean isStillBroken(Fault.Cause cause) {
    CheckMemory memory = before.checks().get(Subject.check(cause.component(), cause.check()));
    return memory != null
        && memory.measured() == Rating.CRITICAL
        && cluster
            .component(cause.component())
            .filter(one -> one.position().kind() == Kind.STORE)
            .isPresent();
  }

  /**
   * Failures that go on are a new outage, so a critical rating does not wait for the whole range.
   * Nor does a warning that began after the late requests had been counted.
   */
  private boolean isLate(
      Component component, CheckStatus check, CheckMemory memory, Duration range) {
    Duration waited = Duration.between(memory.standing().getOrDefault(check.rating(), at), at);
    Duration within =
        check.rating() == Rating.CRITICAL
            ? LATE
            : LATE.plus(Collections.min(List.of(range, waited)));
    return countsRequests(check)
        && !check.check().holdTimes().worse().isZero()
        && cluster.components().stream().anyMatch(other -> wasRepaired(other, component, within));
  }

  /** Returns whether an outage that may have hurt a user of a component has just ended. */
  private boolean wasRepaired(Component used, Component user, Duration within) {
    if (end(Subject.component(used.id()), Rating.CRITICAL, within).isEmpty()) {
      return false;
    }
    return (user.position().isBehind(used.id()) && used.position().kind() != Kind.PROBE)
        || mayHurt(
            used,
            user,
            check ->
                end(Subject.check(used.id(), check.id()), Rating.CRITICAL, within).isPresent());
  }

  /** If it is only guessed that two components need each other, their symptoms do not count. */
  private boolean mayHurt(Component used, Component user, Predicate<Check> failed) {
    return cluster.mayNeed(user, used)
        && (!cluster.mayNeed(used, user)
            || user.dependencies().stream()
                .anyMatch(
                    edge -> edge.on().equals(used.id()) && !edge.impact().equals(Impact.maybe()))
            || used.checks().stream().anyMatch(check -> !check.isSymptom() && failed.test(check)));
  }

  private boolean hasReturned(
      Component component, Duration range, Map<Subject, CheckMemory> rated) {
    boolean wasAway = false;
    for (Check check : component.checks().stream().filter(Signs::isLiveness).toList()) {
      Subject subject = Subject.check(component.id(), check.id());
      CheckMemory now = rated.get(subject);
      if (now == null || !now.measured().isHealthy()) {
        return false;
      }
      wasAway |= !inEffect(subject).isHealthy() || end(subject, Rating.WARNING, range).isPresent();
    }
    return wasAway;
  }

  /**
   * Returns the causes that have just been repaired, and that a new fault belongs to. An outage
   * belongs only to a cause that was already blamed for its component.
   */
  List<Fault.Cause> causes(Component component, CheckStatus check, ClusterStatus status) {
    if (!countsRequests(check.measured())) {
      return List.of();
    }

    Map<Subject, Fault.Cause> causes = new LinkedHashMap<>();
    for (Fault fault : before.faults()) {
      for (Fault.Cause cause :
          fault.causes().isEmpty() ? List.of(asCause(fault)) : fault.causes()) {
        if (cause.wasInEffect()
            && cause.rating() == Rating.CRITICAL
            && (fault.component().equals(component.id())
                || check.measured().rating() != Rating.CRITICAL)
            && cluster
                .component(cause.component())
                .filter(used -> mayHurt(used, component, one -> one.id().equals(cause.check())))
                .isPresent()
            && cause
                .ended()
                .map(end -> at.isBefore(end.plus(LATE)))
                .orElseGet(() -> passes(cause, status))) {
          causes.putIfAbsent(Subject.check(cause.component(), cause.check()), cause);
        }
      }
    }
    return List.copyOf(causes.values());
  }

  private Fault.Cause asCause(Fault fault) {
    boolean isInEffect =
        inEffect(Subject.check(fault.component(), fault.check())) == fault.rating();
    return new Fault.Cause(
        fault.component(),
        fault.check(),
        fault.rating(),
        fault.since(),
        /* isGuess= */ true,
        isInEffect && !fault.isHarmless(),
        Optional.empty());
  }

  private static boolean passes(Fault.Cause cause, ClusterStatus status) {
    return status.component(cause.component()).stream()
        .flatMap(one -> one.checks().stream())
        .anyMatch(one -> one.check().id().equals(cause.check()) && one.rating().isHealthy());
  }

  private static boolean countsRequests(CheckStatus check) {
    return check.check().isSymptom()
        && !Signs.shortestRange(check.check()).isZero()
        && Signs.provesFault(check);
  }

  /** Just after a gap, only the longer windows have results, and they may show an old outage. */
  private static boolean lacksShortWindow(CheckStatus check) {
    String recent = Window.recent(Duration.ZERO).name(Window.REQUESTS);
    return check.check().question().names().contains(recent)
        && Signs.provesFault(check)
        && check.voters().stream().allMatch(voter -> voter.values().getOrDefault(recent, 0.0) == 0);
  }

  private static boolean lacksRate(CheckStatus check) {
    return check.isAnswered()
        && !Signs.isLiveness(check.check())
        && !Signs.shortestRange(check.check()).isZero()
        && !Signs.provesFault(check);
  }

  private Rating inEffect(Subject subject) {
    Tracked tracked = before.subjects().get(subject);
    return tracked == null ? Rating.HEALTHY : tracked.inEffect().rating();
  }

  /** Returns when a rating that was at least this bad ended, if that is recent. */
  private Optional<Instant> end(Subject subject, Rating rating, Duration within) {
    return Optional.ofNullable(before.subjects().get(subject))
        .filter(one -> one.ended().filter(was -> !rating.isWorseThan(was.rating())).isPresent())
        .map(one -> one.inEffect().since())
        .filter(end -> at.isBefore(end.plus(within)) && at.isBefore(end.plus(cluster.together())));
  }
}
