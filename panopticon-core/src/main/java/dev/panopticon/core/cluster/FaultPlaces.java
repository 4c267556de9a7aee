package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.node.Machines;
import dev.panopticon.core.node.Nodes;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Decides whether a fault of machines is on those that another fault depends on. */
final class FaultPlaces {
  private final Cluster cluster;
  private final Supplier<Nodes> nodes;
  private final Map<String, List<CheckStatus>> checks;
  private final Map<String, Machines> machines = new HashMap<>();
  private final Map<List<String>, List<String>> placesOfComponents = new HashMap<>();

  FaultPlaces(Cluster cluster, Supplier<Nodes> nodes, Map<String, List<CheckStatus>> checks) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.checks = checks;
  }

  /** Compares a trouble of machines with a fault, each given with its check. */
  boolean match(Trouble trouble, CheckStatus cause, Trouble fault, CheckStatus effect) {
    String id = trouble.component().id();
    Machines hosts = machines.computeIfAbsent(id, key -> new Machines(nodes.get(), checks(key)));
    Collection<String> own = hosts.placesOf(effect, checks(fault.component().id()));
    if (fault.isSymptom()
        && fault.component().isServiceOfStack()
        && !own.stream().allMatch(hosts::contains)) {
      // A route is served by the instances of its service.
      own = hosts.placesOf(checks(fault.component().id()));
    }
    return hosts.concerns(
        cause,
        Timing.recentInstances(trouble, fault),
        fault.isSymptom() ? onPath(fault.component(), own, id, hosts) : own);
  }

  /**
   * Returns the places of a symptom, and of all that its component depends on. A place that matches
   * no machine only counts for a component that says that it runs on them.
   */
  private Set<String> onPath(Component start, Collection<String> own, String id, Machines hosts) {
    Set<String> places = new HashSet<>(counted(start, own, id, hosts));
    Topology topology = cluster.topology();
    topology
        .components(topology.neededBy(start))
        .filter(one -> !one.representsMachines())
        .map(one ->
            placesOfComponents.computeIfAbsent(
                List.of(id, one.id()),
                key -> counted(one, hosts.placesOf(checks(one.id())), id, hosts)))
        .forEach(places::addAll);
    return places;
  }

  private static List<String> counted(
      Component component, Collection<String> places, String id, Machines hosts) {
    boolean runsThere = component.dependencies().stream().anyMatch(edge -> edge.on().equals(id));
    return places.stream().filter(place -> runsThere || hosts.contains(place)).toList();
  }

  private List<CheckStatus> checks(String component) {
    return checks.getOrDefault(component, List.of());
  }
}
