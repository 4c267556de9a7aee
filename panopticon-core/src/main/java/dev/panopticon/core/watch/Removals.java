package dev.panopticon.core.watch;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.evidence.Meaning;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets the removal of a workload be a cause. It is no fault by itself. It becomes one while it
 * explains a symptom that began within three minutes of it, and that no measured fault explains.
 */
final class Removals {

  private static final Duration MAX_DELAY = Duration.ofMinutes(3);

  /** kube-state-metrics may show a removal this much later than its effect. */
  private static final Duration MAX_LEAD = Duration.ofMinutes(1);

  private Removals() {}

  /** Returns a status with its history, in which the removals fail that explain a symptom. */
  static ClusterStatus blamed(ClusterStatus status) {
    if (status.cluster().discovery().isEmpty() || status.faults().isEmpty()) {
      return status;
    }
    Map<Subject, CheckStatus> removals = new HashMap<>();
    for (ComponentStatus component : status.components()) {
      component.checks().stream()
          .filter(one -> Meaning.of(one.check()) == Meaning.REMOVAL && !one.voters().isEmpty())
          .forEach(
              one ->
                  removals.put(Subject.check(component.component().id(), one.check().id()), one));
    }
    List<Fault> symptoms =
        status.faults().stream()
            .filter(fault -> isUnexplainedSymptom(fault, status, removals.keySet()))
            .toList();
    Map<Subject, Fault> suspects = new HashMap<>();
    removals.forEach(
        (subject, check) -> {
          Instant at =
              symptoms.stream()
                  .flatMap(one -> causes(one, subject))
                  .map(Fault.Cause::since)
                  .findFirst()
                  .orElseGet(
                      () ->
                          status
                              .at()
                              .minusSeconds(
                                  check
                                      .voters()
                                      .get(0)
                                      .values()
                                      .getOrDefault(Meaning.SINCE_REMOVAL, 0.0)
                                      .longValue()));
          List<CheckStatus> pods =
              status.component(subject.component()).orElseThrow().checks().stream()
                  .filter(one -> Signs.isReadiness(one.check()))
                  .toList();
          // A workload that is wanted again stays the cause until its pods are ready.
          boolean isStarting =
              pods.stream().anyMatch(one -> one.measured().rating() == Rating.CRITICAL);
          symptoms.stream()
              .filter(
                  one ->
                      pods.isEmpty()
                          ? follows(one, at)
                              || blames(one, subject)
                              || one.component().equals(subject.component())
                          : isStarting && blames(one, subject))
              .map(one -> check(one, status).orElseThrow().rating())
              .reduce(Rating::worst)
              .map(rating -> Rating.best(rating, check.check().atMost().orElse(Rating.CRITICAL)))
              .ifPresent(
                  rating ->
                      suspects.put(
                          subject,
                          new Fault(
                              subject.component(),
                              subject.check(),
                              rating,
                              at,
                              false,
                              List.of(),
                              List.of(),
                              1,
                              false,
                              List.of())));
        });
    List<Fault> tried = suspects.isEmpty() ? List.of() : failing(status, suspects).faults();
    Set<Subject> unexplained = FaultHistory.bySubject(symptoms).keySet();
    suspects
        .keySet()
        .removeIf(
            removal ->
                tried.stream()
                    .filter(
                        one -> unexplained.contains(Subject.check(one.component(), one.check())))
                    .noneMatch(
                        one ->
                            blames(one, removal) || one.component().equals(removal.component())));
    return suspects.isEmpty() ? status : failing(status, suspects);
  }

  private static boolean follows(Fault symptom, Instant removal) {
    return !symptom.isFirstSeen()
        && !symptom.since().isBefore(removal.minus(MAX_LEAD))
        && !symptom.since().isAfter(removal.plus(MAX_DELAY));
  }

  private static boolean blames(Fault fault, Subject removal) {
    return causes(fault, removal).findAny().isPresent();
  }

  private static Stream<Fault.Cause> causes(Fault fault, Subject removal) {
    return fault.causes().stream()
        .filter(cause -> Subject.check(cause.component(), cause.check()).equals(removal));
  }

  private static boolean isUnexplainedSymptom(
      Fault fault, ClusterStatus status, Set<Subject> removals) {
    return check(fault, status)
            .filter(
                one ->
                    one.check().isSymptom()
                        && one.rating() != Rating.UNKNOWN
                        && !one.rating().isHealthy()
                        && Signs.provesFault(one))
            .isPresent()
        && fault.causes().stream()
            .allMatch(
                cause ->
                    cause.component().equals(fault.component())
                        || removals.contains(Subject.check(cause.component(), cause.check())));
  }

  private static Optional<CheckStatus> check(Fault fault, ClusterStatus status) {
    return status.component(fault.component()).stream()
        .flatMap(one -> one.checks().stream())
        .filter(one -> one.check().id().equals(fault.check()))
        .findFirst();
  }

  private static ClusterStatus failing(ClusterStatus status, Map<Subject, Fault> removals) {
    return status
        .withChecks(
            (component, rated) -> {
              Check check = rated.check();
              Fault fault = removals.get(Subject.check(component.id(), check.id()));
              return fault == null
                  ? rated
                  : Check.builder(
                          check.id(),
                          check.question(),
                          check.voters(),
                          Bands.healthy(Condition.of("nothing to fail without it", row -> false))
                              .withOtherwise(fault.rating()))
                      .settingsOf(check)
                      .build()
                      .rate(status.scenario().snapshot(), status.cluster().hostLabel());
            })
        .withFaults(Stream.concat(status.faults().stream(), removals.values().stream()).toList());
  }
}
