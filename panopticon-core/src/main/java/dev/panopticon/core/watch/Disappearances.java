package dev.panopticon.core.watch;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a workload that has disappeared be a cause: it was removed, or all of its ready pods have
 * left the targets of Prometheus, as they do when their Service no longer selects them.
 *
 * <p>Neither is an outage by itself. It becomes one while it explains a symptom that began within
 * three minutes of it, and that no measured fault explains.
 */
final class Disappearances {
  private static final Duration MAX_DELAY = Duration.ofMinutes(3);

  /** kube-state-metrics may show a removal this much later than its effect. */
  private static final Duration MAX_LEAD = Duration.ofMinutes(1);

  private final ClusterStatus status;
  private final Map<Subject, Fault> faults;
  private final Map<Subject, Suspect> suspects = new HashMap<>();

  /** The check that shows that a workload has disappeared, and when that happened. */
  private record Suspect(ComponentStatus workload, CheckStatus check, Instant at) {
    Subject subject() {
      return Subject.check(workload.component().id(), check.check().id());
    }

    /** A workload that is wanted again has its checks on pods back. */
    boolean isGone() {
      return check.check().meaning() != Meaning.REMOVAL || pods().findAny().isEmpty();
    }

    boolean isStarting() {
      return pods().anyMatch(one -> one.measured().rating() == Rating.CRITICAL);
    }

    private Stream<CheckStatus> pods() {
      return workload.checks().stream().filter(one -> Signs.isReadiness(one.check()));
    }
  }

  private Disappearances(ClusterStatus status) {
    this.status = status;
    this.faults = FaultHistory.bySubject(status.faults());
    for (ComponentStatus workload : status.components()) {
      for (CheckStatus check : workload.checks()) {
        Subject subject = Subject.check(workload.component().id(), check.check().id());
        time(subject, check, workload)
            .ifPresent(at -> suspects.put(subject, new Suspect(workload, check, at)));
      }
    }
  }

  /** Returns a status with its history, in which the disappearances fail that explain a symptom. */
  static ClusterStatus blamed(ClusterStatus status) {
    return status.cluster().discovery().isEmpty() || status.faults().isEmpty()
        ? status
        : new Disappearances(status).blamed();
  }

  /** Lets all suspects fail, and keeps those that the rules for causes then blame. */
  private ClusterStatus blamed() {
    Map<Subject, Fault> failing = new HashMap<>();
    suspects.forEach(
        (subject, suspect) -> asFault(suspect).ifPresent(fault -> failing.put(subject, fault)));
    if (failing.isEmpty()) {
      return status;
    }
    Map<Subject, Fault> tried = FaultHistory.bySubject(with(failing).faults());
    suspects.forEach((subject, suspect) -> {
      if (symptoms(suspect)
          .flatMap(one -> Stream.ofNullable(tried.get(Subject.check(one.component(), one.check()))))
          .noneMatch(one -> blames(one, subject) || one.component().equals(subject.component()))) {
        failing.remove(subject);
      }
    });
    return failing.isEmpty() ? status : with(failing);
  }

  /** Returns when a workload disappeared, if this check shows that it has. */
  private Optional<Instant> time(Subject subject, CheckStatus check, ComponentStatus workload) {
    if (check.check().meaning() == Meaning.REMOVAL && !check.voters().isEmpty()) {
      String query = check.check().question().names().get(0);
      double seconds = check.voters().get(0).values().getOrDefault(query, 0.0);
      // The query is not exact, so a time that is already known stays.
      return faults.values().stream()
          .flatMap(one -> causes(one, subject))
          .map(Fault.Cause::since)
          .findFirst()
          .or(() -> Optional.of(status.at().minusSeconds((long) seconds)));
    }
    return Optional.ofNullable(faults.get(subject))
        .filter(fault ->
            !fault.isFirstSeen() && Signs.hasReadyPodsButNoTarget(check, workload.checks()))
        .map(Fault::since);
  }

  /** Returns the fault that a suspect has if it is to blame. It is as bad as its symptoms. */
  private Optional<Fault> asFault(Suspect suspect) {
    Subject subject = suspect.subject();
    return symptoms(suspect)
        .map(symptom ->
            isAtItsProxy(symptom, suspect)
                ? Rating.CRITICAL
                : check(symptom).orElseThrow().rating())
        .reduce(Rating::worst)
        .map(
            rating -> Rating.best(rating, suspect.check().check().atMost().orElse(Rating.CRITICAL)))
        .filter(rating -> rating.isWorseThan(suspect.check().measured().rating()))
        .map(rating ->
            new Fault(
                subject.component(),
                subject.check(),
                rating,
                suspect.at(),
                false,
                List.of(),
                List.of(),
                1,
                false,
                List.of()));
  }

  /**
   * Returns the symptoms that a suspect may have caused. It stays their cause until its pods are
   * ready.
   */
  private Stream<Fault> symptoms(Suspect suspect) {
    Subject subject = suspect.subject();
    return faults.values().stream()
        .filter(one ->
            suspect.isGone()
                ? follows(one, suspect.at())
                    || blames(one, subject)
                    || (one.component().equals(subject.component()) && !precedes(one, suspect.at()))
                : suspect.isStarting() && blames(one, subject))
        .filter(this::isSymptom)
        .filter(one ->
            isUnexplained(one) || (isAtItsProxy(one, suspect) && isLatestEvent(one, suspect)));
  }

  private boolean isSymptom(Fault fault) {
    return check(fault)
        .filter(one ->
            one.check().isSymptom() && one.rating() != Rating.UNKNOWN && !one.rating().isHealthy())
        .filter(Signs::provesFault)
        .isPresent();
  }

  private boolean isUnexplained(Fault symptom) {
    return symptom.causes().stream()
        .allMatch(cause ->
            cause.component().equals(symptom.component())
                || suspects.containsKey(Subject.check(cause.component(), cause.check())));
  }

  /**
   * Returns whether a proxy of the workload fails requests that it counts for no backend, as
   * Traefik does for a Service without endpoints. All requests for the workload then fail, however
   * small their share is.
   */
  private boolean isAtItsProxy(Fault symptom, Suspect suspect) {
    String copy = Position.Proxy.copyId(symptom.component(), symptom.check());
    return suspect.workload().component().position().proxies().stream()
            .anyMatch(
                proxy -> proxy.id().equals(symptom.component()) && !proxy.checks().contains(copy))
        && check(symptom).filter(one -> Signs.countsFailures(one.check())).isPresent();
  }

  /** Such a count covers many backends, so an earlier fault does not explain that it has spread. */
  private static boolean isLatestEvent(Fault symptom, Suspect suspect) {
    return blames(symptom, suspect.subject())
        || (symptom.since().isAfter(suspect.at())
            && symptom.instances().size() > 1
            && symptom.causes().stream().allMatch(cause -> cause.since().isBefore(suspect.at())));
  }

  private static boolean follows(Fault symptom, Instant disappearance) {
    return !symptom.isFirstSeen()
        && !symptom.since().isBefore(disappearance.minus(MAX_LEAD))
        && !symptom.since().isAfter(disappearance.plus(MAX_DELAY));
  }

  /** A workload is often removed because it fails, and those failures are no effect of that. */
  private static boolean precedes(Fault symptom, Instant disappearance) {
    return !symptom.isFirstSeen() && symptom.since().isBefore(disappearance.minus(MAX_LEAD));
  }

  private static boolean blames(Fault fault, Subject suspect) {
    return causes(fault, suspect).findAny().isPresent();
  }

  private static Stream<Fault.Cause> causes(Fault fault, Subject suspect) {
    return fault.causes().stream()
        .filter(cause -> Subject.check(cause.component(), cause.check()).equals(suspect));
  }

  private Optional<CheckStatus> check(Fault fault) {
    return status.component(fault.component()).stream()
        .flatMap(one -> one.checks().stream())
        .filter(one -> one.check().id().equals(fault.check()))
        .findFirst();
  }

  /** Returns the status in which the checks of some suspects fail. */
  private ClusterStatus with(Map<Subject, Fault> failing) {
    List<Fault> all = new ArrayList<>(status.faults());
    all.addAll(failing.values());
    return status
        .withChecks((component, rated) -> {
          Check check = rated.check();
          Fault fault = failing.get(Subject.check(component.id(), check.id()));
          return fault == null
              ? rated
              : check.toBuilder()
                  .bands(
                      Bands.healthy(Condition.of("nothing to fail without it", row -> false))
                          .withOtherwise(fault.rating()))
                  .build()
                  .rate(status.scenario().snapshot(), status.cluster().hostLabel());
        })
        .withFaults(all);
  }
}
