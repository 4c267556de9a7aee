package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the components that users are seen to do without: a dependent is seen working, and no
 * component that depends on them has a failing symptom.
 */
final class Witnesses {

  /** The components that a component with a bad symptom depends on, directly or indirectly. */
  private final Set<String> suspects;

  /** For each component, the dependents that are seen working, with the impact of their edge. */
  private final Map<String, Map<Component, Impact>> working = new HashMap<>();

  Witnesses(Cluster cluster, Function<Component, List<CheckStatus>> checks) {
    suspects =
        cluster.graph().neededBy(one -> checks.apply(one).stream().anyMatch(Witnesses::hurts));
    for (Component component : cluster.components()) {
      if (Symptoms.isSeenWorking(checks.apply(component))) {
        for (Dependency edge : component.dependencies()) {
          working.computeIfAbsent(edge.on(), id -> new HashMap<>()).put(component, edge.impact());
        }
      }
    }
  }

  /** A symptom that is still in effect counts, too: its cause has just been repaired. */
  private static boolean hurts(CheckStatus check) {
    return check.check().isSymptom()
        && !(check.rating().isHealthy() && check.measured().rating().isHealthy());
  }

  /** Returns whether a component may be the cause of a failing symptom. */
  boolean isSuspect(String component) {
    return suspects.contains(component);
  }

  /** Returns a dependent that works although it depends on a component in the given way. */
  Optional<Component> of(String component, Predicate<Impact> counts) {
    return working.getOrDefault(component, Map.of()).entrySet().stream()
        .filter(witness -> !isSuspect(component) && counts.test(witness.getValue()))
        .map(Map.Entry::getKey)
        .min(Comparator.comparing(Component::id));
  }

  /** Returns the faults, with the dead instances and exporters marked that have hurt no user. */
  static List<Fault> markHarmless(List<Fault> faults, ClusterStatus status) {
    if (faults.isEmpty()) {
      return faults;
    }
    Witnesses witnesses = new Witnesses(status.cluster(), one -> checks(status, one.id()));
    Predicate<Fault> isHarmless =
        fault ->
            !fault.since().isAfter(status.at().minus(Signs.HARMLESS_AFTER))
                && witnesses.of(fault.component(), edge -> !edge.equals(Impact.none())).isPresent()
                && checks(status, fault.component()).stream()
                    .anyMatch(one -> one.check().id().equals(fault.check()) && isOutage(one));
    return faults.stream()
        .map(one -> isHarmless.test(one) ? one.with(true, one.causes()) : one)
        .toList();
  }

  /** Returns whether a check only shows that an instance is down, or cannot be seen. */
  private static boolean isOutage(CheckStatus check) {
    return check.measured().isAnswered()
        && !check.measured().rating().isHealthy()
        && !check.isRecorded()
        && (Signs.isLiveness(check.check()) || !Signs.provesFault(check));
  }

  private static List<CheckStatus> checks(ClusterStatus status, String component) {
    return status.component(component).map(ComponentStatus::checks).orElse(List.of());
  }
}
