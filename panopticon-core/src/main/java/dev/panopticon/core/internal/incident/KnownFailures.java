package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Promise 8: finds the failing checks that tell a person nothing new about a component. */
public record KnownFailures(String component, List<Incident> incidents, ClusterStatus status) {

  /** From this share of failed requests on, a probe fails several times in a row by chance. */
  private static final int PROBED_PERCENT = 20;

  /** Returns whether a check must not end an acknowledgement, although it has changed since. */
  public boolean isCovered(Check check, Instant acknowledgedAt) {
    List<Failure> own = failures().filter(one -> one.place().check().equals(check.id())).toList();
    boolean waitsForHoldTime =
        own.stream()
            .anyMatch(one ->
                !one.place().target().isEmpty()
                    && one.lasts()
                    && one.notice() == Failure.Notice.WAITING);
    return waitsForHoldTime
        || isProbeOf(component, check)
        || isRestart(check)
        || onlyRecur(own, acknowledgedAt)
        || isOfPagedNodes(check);
  }

  /**
   * Returns whether no instance has answered since a check paged. That is only known if a single
   * healthy instance would have improved its rating.
   */
  public boolean isStillAllDown(Check check) {
    return failures()
            .filter(one -> one.place().check().equals(check.id()))
            .anyMatch(one -> isTotal(one) && one.course().percent() == 100)
        && status.component(component).stream()
            .flatMap(one -> one.checks().stream())
            .filter(one -> one.check().id().equals(check.id()))
            .anyMatch(one -> Signs.isAllDown(one) && needsOneInstance(one));
  }

  private static boolean needsOneInstance(CheckStatus check) {
    Votes withOne = new Votes(1, 0, 0, Signs.votes(check).expected() - 1, 0);
    return check.check().combination().rate(withOne, Rating.CRITICAL) != Rating.CRITICAL;
  }

  /** Returns whether a check of this component only repeats the failed requests of a service. */
  public boolean isProbeOf(String service, Check check) {
    Instant failingSince =
        failures()
            .filter(one -> one.place().check().equals(check.id()))
            .filter(one -> one.lasts() && one.state() != Failure.State.PASSING)
            .map(one -> one.course().returnedAt())
            .reduce(status.at(), Times::min);
    return new KnownFailures(service, incidents, status).explainsProbe(check, failingSince);
  }

  /**
   * Returns whether a check is a probe that comes and goes with the failed requests for which the
   * component has paged. One that fails without a pause shows more than those.
   */
  boolean explainsProbe(Check check, Instant failingSince) {
    return Signs.isBlackboxProbe(check)
        && status.at().isBefore(failingSince.plus(Times.LASTING))
        && failures()
            .anyMatch(one ->
                one.notice() == Failure.Notice.ANNOUNCED
                    && one.state() == Failure.State.FAILING
                    && one.course().seenPercent() >= PROBED_PERCENT);
  }

  /** The owner of a node is paged for it before its own checks have passed their hold times. */
  private boolean isOfPagedNodes(Check check) {
    List<String> paged =
        failures()
            .filter(one -> one.lasts() && NodeOwners.isOfOwner(one.place()))
            .flatMap(one -> one.place().nodes().stream())
            .toList();
    return !paged.isEmpty()
        && status.component(component).stream()
            .flatMap(one -> one.checks().stream())
            .filter(one -> one.check().id().equals(check.id()))
            .anyMatch(one ->
                !status.nodes().missedBy(one).isEmpty()
                    && one.voters().stream()
                        .filter(voter -> !voter.rating().isHealthy())
                        .allMatch(voter -> paged.contains(status.nodes().of(voter))));
  }

  /** Returns whether there are outages, and all of them come and go as they were acknowledged. */
  public boolean onlyRecur(Instant acknowledgedAt) {
    return onlyRecur(failures().toList(), acknowledgedAt);
  }

  private boolean onlyRecur(List<Failure> some, Instant acknowledgedAt) {
    return some.stream().anyMatch(one -> Recurrence.isExpected(one, acknowledgedAt, status.at()))
        && some.stream()
            .filter(one -> one.lasts() && one.severity() == Rating.CRITICAL)
            .allMatch(one -> Recurrence.isExpected(one, acknowledgedAt, status.at()));
  }

  /** Returns whether an outage was acknowledged as one that comes and goes, and may still do so. */
  public boolean mayRecur(Instant acknowledgedAt) {
    return failures()
        .anyMatch(one ->
            Recurrence.isExpected(one, acknowledgedAt, status.at())
                || Recurrence.isInSecondPause(one, acknowledgedAt));
  }

  /**
   * Returns whether a check fails as in a restart, after the team was paged for a total outage of
   * the component. That must be its own: if a service stops behind a failed store, repairing the
   * store is no longer enough.
   */
  boolean isRestart(Check check) {
    List<CheckStatus> checks =
        status.component(component).map(ComponentStatus::checks).orElse(List.of());
    return incidents.stream()
        .filter(one -> one.cause().equals(component))
        .flatMap(this::failures)
        .filter(one -> isTotal(one) && !one.place().check().equals(check.id()))
        .anyMatch(outage ->
            checks.stream()
                .filter(one -> one.check().id().equals(outage.place().check()))
                .anyMatch(failed -> isRestart(check, outage, failed.measured())));
  }

  private boolean isRestart(Check check, Failure outage, CheckStatus failed) {
    Check rule = failed.check();
    if (!failed.isAnswered() || (rule.isSymptom() && !Signs.countsFailures(rule))) {
      return false;
    }
    if (servesNobody(failed)) {
      return isOfInstances(check) || check.isSymptom();
    }
    // Another check may be about a disk or a certificate, so a lasting stop must still page.
    return isOfInstances(check)
        && isBrief(check)
        && !isCrashLoop(check)
        && (rule.isSymptom() || isOfInstances(rule) || outage.state() != Failure.State.FAILING);
  }

  private boolean isBrief(Check check) {
    return status.faults().stream()
        .filter(one -> one.component().equals(component) && one.check().equals(check.id()))
        .allMatch(one -> status.at().isBefore(one.since().plus(Times.RESTART)));
  }

  /** Each crash is brief, so the times of successive ones are added up. */
  private boolean isCrashLoop(Check check) {
    return failures()
        .filter(one -> one.lasts() && one.place().check().equals(check.id()))
        .map(Failure::history)
        .anyMatch(past ->
            past.longest().multipliedBy(past.briefOutages()).compareTo(Times.ALL_RESTARTS) >= 0);
  }

  private Stream<Failure> failures() {
    return incidents.stream().flatMap(this::failures);
  }

  private Stream<Failure> failures(Incident incident) {
    return incident.failures().stream().filter(one -> one.place().component().equals(component));
  }

  private static boolean isTotal(Failure failure) {
    return failure.notice() == Failure.Notice.ANNOUNCED
        && failure.place().target().isEmpty()
        && failure.course().percent() >= Worsening.TOTAL_PERCENT
        && Set.of(Failure.State.FAILING, Failure.State.HELD, Failure.State.UNSEEN)
            .contains(failure.state());
  }

  private static boolean servesNobody(CheckStatus total) {
    Check rule = total.check();
    return Signs.isAllDown(total)
        || Signs.isBlackboxProbe(rule)
        || (rule.meaning() == Meaning.REQUESTS
            && rule.unit().filter(unit -> unit.name().equals("ratio")).isPresent());
  }

  private static boolean isOfInstances(Check check) {
    return Signs.isLiveness(check) || Signs.readsTargets(check) || check.meaning() == Meaning.PODS;
  }
}
