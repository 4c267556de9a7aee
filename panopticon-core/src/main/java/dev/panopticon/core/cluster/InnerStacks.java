package dev.panopticon.core.cluster;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the candidates of {@link BlameRule#INNER_STACK}. */
final class InnerStacks {
  private final Topology topology;

  /** The services that a proxy or a probe lists as its dependencies. */
  private final Set<Component> entrances;

  /** The faults of the services in stacks without an entrance. */
  private final List<Trouble> inner;

  InnerStacks(Cluster cluster, List<Trouble> faults) {
    topology = cluster.topology();
    entrances =
        cluster.components().stream()
            .filter(
                one -> one.position().kind() == Kind.PROXY || one.position().kind() == Kind.PROBE)
            .flatMap(one -> one.dependencies().stream())
            .filter(edge -> !edge.impact().equals(Impact.none()))
            .flatMap(edge -> cluster.component(edge.on()).stream())
            .filter(Component::isServiceOfStack)
            .collect(Collectors.toSet());
    Set<String> entered =
        entrances.stream().flatMap(one -> one.stacks().stream()).collect(Collectors.toSet());
    inner =
        faults.stream()
            .filter(one -> one.showsFailures() || one.isAllDown())
            .filter(one -> isInner(one.component(), entered))
            .toList();
  }

  /** Nobody calls a service that has no requests of users, such as an operator. */
  private static boolean isInner(Component service, Set<String> entered) {
    return service.isServiceOfStack()
        && !service.stacks().contains(Position.ALL)
        && Collections.disjoint(service.stacks(), entered)
        && service.checks().stream()
            .anyMatch(check -> Signs.isOfUsers(check) && Signs.countsFailures(check));
  }

  /** Returns the faults of inner stacks that began with the failures of an entrance. */
  Stream<Trouble> mayExplain(Trouble failures) {
    Component entrance = failures.component();
    return entrances.contains(entrance)
        ? inner.stream()
            .filter(one -> one.isAsBadAs(failures) && topology.couldCall(entrance, one.component()))
            .filter(one -> Timing.beganTogether(one, failures))
        : Stream.empty();
  }
}
