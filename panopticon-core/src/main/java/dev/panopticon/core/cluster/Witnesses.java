package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the components that users are seen to do without: a dependent is seen working, and no
 * component that depends on them has a failing symptom.
 */
final class Witnesses {

  /** The components that a component with a bad symptom depends on, directly or indirectly. */
  private final BitSet suspects = new BitSet();

  private final BitSet working = new BitSet();
  private final BitSet hurt = new BitSet();
  private final Cluster cluster;
  private final Topology topology;

  Witnesses(Cluster cluster, Function<Component, List<CheckStatus>> checks) {
    this.cluster = cluster;
    this.topology = cluster.topology();
    for (Component component : cluster.components()) {
      List<CheckStatus> own = checks.apply(component);
      if (own.stream().anyMatch(Witnesses::hurts)) {
        hurt.set(topology.index(component));
        suspects.or(topology.neededBy(component));
      }
      working.set(topology.index(component), Symptoms.isSeenWorking(own));
    }
  }

  /** A symptom that is still in effect counts, too: its cause has just been repaired. */
  private static boolean hurts(CheckStatus check) {
    return check.check().isSymptom()
        && !(check.rating().isHealthy() && check.measured().rating().isHealthy());
  }

  /** Returns whether a component may be the cause of a failing symptom. */
  boolean isSuspect(String component) {
    return suspects.get(topology.index(component));
  }

  /** Returns a dependent that works although it depends on a component in the given way. */
  Optional<Component> of(String component, Predicate<Impact> counts) {
    Component used = cluster.component(component).orElse(null);
    if (used == null || working.isEmpty() || isSuspect(component)) {
      return Optional.empty();
    }
    BitSet users = topology.usersOf(used);
    users.and(working);
    return topology
        .components(users)
        .filter(user -> counts.test(topology.impact(user, used)))
        .filter(user -> !user.position().doubtful().contains(component))
        .min(Comparator.comparing(Component::id));
  }

  /**
   * Returns a service that is seen working, if neither a component nor any service that may need it
   * has a failing symptom. Proxies and probes do not count: they also fail for other teams, and
   * each service has its own part of their checks. Only a store can have another as its witness.
   */
  Optional<Component> ofAllUsers(Component used) {
    List<Component> users =
        Stream.concat(Stream.of(used), topology.components(topology.usersOf(used)))
            .filter(one -> !List.of(Kind.PROXY, Kind.PROBE).contains(one.position().kind()))
            .toList();
    return users.stream().anyMatch(one -> hurt.get(topology.index(one)))
        ? Optional.empty()
        : users.stream()
            .filter(one -> working.get(topology.index(one)))
            .filter(one -> one.equals(used) || used.position().kind() == Kind.STORE)
            .filter(one -> !one.position().doubtful().contains(used.id()))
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
                && witnesses.of(fault.component(), any -> true).isPresent()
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
