package dev.panopticon.core.cluster;

import dev.panopticon.core.evidence.Position;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The calls between the services of a stack that are guessed. No guess replaces a dependency, or
 * points against one.
 *
 * <p>Their number grows with the square of the services, so they are not edges. They are sets of
 * indexes, which a round can intersect with the failing components without visiting each pair.
 */
final class GuessedCalls {
  private final DependencyGraph graph;
  private final List<Component> components;

  /** The components that stand at the same position, whatever their proxies are. */
  private final Map<Position, BitSet> peers = new HashMap<>();

  private final Map<Integer, BitSet> callees = new ConcurrentHashMap<>();
  private final Map<Integer, BitSet> callers = new ConcurrentHashMap<>();

  GuessedCalls(DependencyGraph graph, List<Component> components) {
    this.graph = graph;
    this.components = components;
    for (int i = 0; i < components.size(); i++) {
      Position own = components.get(i).position();
      Position shared = new Position(own.stacks(), own.depth(), own.guessesCalls(), List.of());
      peers.computeIfAbsent(shared, key -> new BitSet()).set(i);
    }
  }

  boolean mayCall(Component caller, Component callee) {
    return callees
        .computeIfAbsent(graph.index(caller.id()), this::findCallees)
        .get(graph.index(callee.id()));
  }

  /** Returns a new set of the services that a component may call. */
  BitSet callees(int caller) {
    return (BitSet) callees.computeIfAbsent(caller, this::findCallees).clone();
  }

  /** Returns a new set of the components that may call a service. */
  BitSet callers(int callee) {
    return (BitSet) callers.computeIfAbsent(callee, this::findCallers).clone();
  }

  private BitSet findCallees(int index) {
    Component caller = components.get(index);
    BitSet found = at(caller.position()::mayCall);
    if (!found.isEmpty()) {
      found.clear(index);
      caller.dependencies().forEach(edge -> found.clear(graph.index(edge.on())));
      found.andNot(graph.needing(index));
    }
    return found;
  }

  private BitSet findCallers(int index) {
    BitSet found = at(other -> other.mayCall(components.get(index).position()));
    if (!found.isEmpty()) {
      found.clear(index);
      graph.dependents(index, impact -> true).forEach(found::clear);
      found.andNot(graph.neededBy(index));
    }
    return found;
  }

  private BitSet at(Predicate<Position> where) {
    BitSet found = new BitSet();
    peers.keySet().stream().filter(where).map(peers::get).forEach(found::or);
    return found;
  }
}
