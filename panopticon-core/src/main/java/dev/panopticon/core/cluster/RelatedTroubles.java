package dev.panopticon.core.cluster;

import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the troubles of the dependencies, callers and proxies of a component. Not thread-safe. */
final class RelatedTroubles {
  private final Cluster cluster;
  private final Topology topology;
  private final Topology.Search search;
  private final Map<Integer, List<Trouble>> byComponent = new HashMap<>();

  /**
   * The components that have a trouble, and those among them that have more than symptoms or lost
   * traffic.
   */
  private final BitSet troubled = new BitSet();

  private final BitSet beyondSymptoms = new BitSet();
  private final BitSet beyondTraffic = new BitSet();

  /** The results of searches from the component that was last asked about. */
  private final Map<List<Object>, Map<Integer, Rating>> searches = new HashMap<>();

  private int lastSearched = -1;

  RelatedTroubles(Cluster cluster, Function<String, Rating> ownRating) {
    this.cluster = cluster;
    this.topology = cluster.topology();
    this.search = topology.new Search(ownRating);
  }

  /** Adds the troubles of a component. All must be added before the first search. */
  void add(Component component, List<Trouble> own) {
    troubled.set(topology.index(component));
    beyondSymptoms.set(topology.index(component), !own.stream().allMatch(Trouble::isSymptom));
    beyondTraffic.set(topology.index(component), !own.stream().allMatch(Trouble::isLostTraffic));
    byComponent.put(topology.index(component), own);
  }

  /** Returns the troubles of known dependencies that are bad enough to explain a fault. */
  Stream<Trouble> ofKnownDependencies(Trouble fault) {
    Stream<Trouble> passedOn = along(Topology.Edges.RATINGS, fault);
    return fault.isSymptom()
        ? Stream.concat(passedOn, along(Topology.Edges.CERTAIN, fault).filter(Trouble::isOpen))
        : passedOn;
  }

  /** Returns the faults of all that may be needed, if they are bad enough to explain a symptom. */
  Stream<Trouble> ofPossibleDependencies(Trouble symptom) {
    return along(Topology.Edges.POSSIBLE, symptom).filter(Trouble::isOpen);
  }

  /**
   * Returns the services that may be needed, and that stopped on some of their machines as a
   * symptom began. Each machine may serve an address of its own, so the others prove nothing.
   */
  Stream<Trouble> ofStoppedContainers(Trouble symptom) {
    BitSet needed = topology.neededBy(symptom.component());
    needed.and(troubled);
    return of(needed)
        .filter(one -> one.isOpen() && one.hasStoppedContainers() && !one.isAsBadAs(symptom))
        .filter(one -> Timing.beganTogether(one, symptom));
  }

  private Stream<Trouble> along(Topology.Edges edges, Trouble fault) {
    int start = topology.index(fault.component());
    if (start != lastSearched) {
      searches.clear();
      lastSearched = start;
    }
    List<Trouble> found = new ArrayList<>();
    searches
        .computeIfAbsent(
            List.of(fault.rating(), edges),
            key ->
                search.from(
                    start,
                    fault.rating(),
                    edges,
                    edges == Topology.Edges.POSSIBLE
                        ? withoutPeers(fault, beyondSymptoms)
                        : troubled))
        .forEach((component, sufficient) -> {
          for (Trouble trouble : byComponent.getOrDefault(component, List.of())) {
            if (!sufficient.isWorseThan(trouble.rating())) {
              found.add(trouble);
            }
          }
        });
    return found.stream();
  }

  /**
   * Returns the troubled components except those that both use and are used by that of a fault. The
   * rules would reject these one by one, which takes too long when all services of a large stack
   * fail.
   */
  private BitSet withoutPeers(Trouble fault, BitSet kept) {
    BitSet peers = topology.usedBy(fault.component());
    peers.and(topology.usersOf(fault.component()));
    peers.andNot(kept);
    BitSet others = (BitSet) troubled.clone();
    others.andNot(peers);
    return others;
  }

  /**
   * Returns the troubles of what a fault's component may use directly, unless that may need it in
   * turn.
   */
  Stream<Trouble> ofDirectDependencies(Trouble fault) {
    BitSet used = topology.usedBy(fault.component());
    used.and(withoutPeers(fault, new BitSet()));
    return of(used).filter(one -> !areOnCycle(one, fault));
  }

  /**
   * Returns the troubles of what may send requests to a fault's component, except the lost traffic
   * of its peers.
   */
  Stream<Trouble> ofCallers(Trouble fault) {
    BitSet users = topology.usersOf(fault.component());
    users.and(withoutPeers(fault, beyondTraffic));
    return of(users).filter(one -> !one.isLostTraffic() || !areOnCycle(one, fault));
  }

  /** Returns the faults of the proxies that a service is behind, if they are as bad as its own. */
  Stream<Trouble> ofProxies(Trouble fault) {
    return fault.component().position().proxies().stream()
        .flatMap(proxy -> cluster.component(proxy.id()).stream())
        .flatMap(this::of)
        .filter(one -> one.isOpen() && one.isAsBadAs(fault));
  }

  private Stream<Trouble> of(BitSet components) {
    return topology.components(components).flatMap(this::of);
  }

  Stream<Trouble> of(Component component) {
    return byComponent.getOrDefault(topology.index(component), List.of()).stream();
  }

  boolean areOnCycle(Trouble one, Trouble other) {
    return topology.areOnCycle(one.component().id(), other.component().id());
  }

  /** Returns whether the component of one trouble is known to need that of another. */
  boolean isKnownToNeed(Trouble user, Trouble used) {
    return topology.isListedAsNeeding(user.component(), used.component())
        && search
            .from(
                topology.index(user.component()), Rating.WARNING, Topology.Edges.CERTAIN, troubled)
            .containsKey(topology.index(used.component()));
  }
}
