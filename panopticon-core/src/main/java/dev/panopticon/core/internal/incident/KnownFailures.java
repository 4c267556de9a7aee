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
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Promise 8: finds the failing checks that tell a person nothing new about a component.
 *
 * @param failures those of the component
 */
public record KnownFailures(ClusterStatus status, List<Failure> failures) {

  /** Collects the failures of a component. */
  public static KnownFailures of(String component, List<Incident> incidents, ClusterStatus status) {
    return new KnownFailures(
        status,
        incidents.stream()
            .flatMap(one -> one.failures().stream())
            .filter(one -> one.place().component().equals(component))
            .toList());
  }

  /** Returns whether a check must not end an acknowledgement, although it has changed since. */
  public boolean isCovered(Check check, Instant acknowledgedAt) {
    List<Failure> own =
        failures.stream().filter(one -> one.place().check().equals(check.id())).toList();
    boolean waitsForHoldTime =
        own.stream()
            .anyMatch(
                one ->
                    !one.place().target().isEmpty()
                        && one.lasts()
                        && one.notice() == Failure.Notice.WAITING);
    return waitsForHoldTime
        || isRestart(check)
        || new KnownFailures(status, own).onlyRecur(acknowledgedAt);
  }

  /** Returns whether there are outages, and all of them come and go as they were acknowledged. */
  public boolean onlyRecur(Instant acknowledgedAt) {
    return mayRecur(acknowledgedAt)
        && failures.stream()
            .filter(one -> one.lasts() && one.severity() == Rating.CRITICAL)
            .allMatch(one -> Recurrence.isExpected(one, acknowledgedAt, status.at()));
  }

  /** Returns whether an outage was acknowledged as one that comes and goes, and may still do so. */
  public boolean mayRecur(Instant acknowledgedAt) {
    return failures.stream()
        .anyMatch(one -> Recurrence.isExpected(one, acknowledgedAt, status.at()));
  }

  /** Returns whether a check fails as in a restart, after the team was paged for a total outage. */
  boolean isRestart(Check check) {
    return failures.stream()
        .filter(KnownFailures::isTotal)
        .anyMatch(outage -> isRestart(check, outage));
  }

  private boolean isRestart(Check check, Failure outage) {
    ComponentStatus component = status.component(outage.place().component()).orElse(null);
    CheckStatus failed =
        Stream.ofNullable(component)
            .flatMap(one -> one.checks().stream())
            .filter(one -> one.check().id().equals(outage.place().check()))
            .findFirst()
            .orElse(null);
    if (component == null || failed == null || failed.check().id().equals(check.id())) {
      return false;
    }
    boolean isBrief =
        status.faults().stream()
            .filter(
                one ->
                    one.component().equals(outage.place().component())
                        && one.check().equals(check.id()))
            .allMatch(one -> status.at().isBefore(one.since().plus(Times.RESTART)));
    if (servesNobody(failed.check())) {
      // A service that stays down is a fault of its own, which the repair of a cause will not end.
      return (isOfInstances(check) || check.isSymptom())
          && failed.measured().isAnswered()
          && (isBrief || component.explainedBy(failed).isEmpty());
    }
    // Any other check may be about a disk or a certificate, so a lasting stop must still page.
    return isOfInstances(check)
        && isBrief
        && !failed.check().isSymptom()
        && failed.measured().isAnswered()
        && outage.state() != Failure.State.FAILING;
  }

  private static boolean isTotal(Failure failure) {
    return failure.notice() == Failure.Notice.ANNOUNCED
        && failure.place().target().isEmpty()
        && failure.course().percent() >= Worsening.TOTAL_PERCENT
        && Set.of(Failure.State.FAILING, Failure.State.HELD, Failure.State.UNSEEN)
            .contains(failure.state());
  }

  private static boolean servesNobody(Check failed) {
    return Signs.countsFailures(failed)
        || Signs.isReadiness(failed)
        || (Signs.isLiveness(failed) && !Signs.isScrape(failed));
  }

  private static boolean isOfInstances(Check check) {
    return Signs.isLiveness(check) || Signs.readsTargets(check) || check.meaning() == Meaning.PODS;
  }
}
