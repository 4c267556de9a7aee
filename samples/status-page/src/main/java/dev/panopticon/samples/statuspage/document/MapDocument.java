package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.ComponentText;
import dev.panopticon.samples.statuspage.summary.Titles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The dependency graph as JSON, with edges from a component to those that it depends on. */
public final class MapDocument {
  /** The impact of edges from a group to its members. */
  static final String MEMBER = "member";

  private MapDocument() {}

  /**
   * Returns the document.
   *
   * @param written the cluster as the rule files define it, before any discovery
   */
  public static JsonObject of(ClusterStatus status, Cluster written) {
    Map<String, Set<String>> guesses = guesses(status.cluster(), written);
    List<JsonObject> nodes = new ArrayList<>();
    List<JsonObject> edges = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      nodes.add(node(component));
      edges.addAll(
          edges(component, status, guesses.getOrDefault(component.component().id(), Set.of())));
      edges.addAll(guessedCalls(component, status));
    }
    return JsonObject.of("nodes", nodes).with("edges", edges);
  }

  /**
   * Returns the targets of the {@code maybe} dependencies that are guesses, by component. All
   * others are measured calls. What every member of a family has is from its template.
   */
  private static Map<String, Set<String>> guesses(Cluster cluster, Cluster written) {
    Map<String, Set<String>> guesses = new HashMap<>();
    Cluster rules = cluster.discovery().isPresent() ? written : cluster;
    rules.components().forEach(one -> guesses.put(one.id(), maybe(rules, one.id())));
    Set<String> discovered = new HashSet<>();
    for (List<String> members :
        cluster.discovery().map(Discovery::members).orElse(Map.of()).values()) {
      Set<String> shared = members.size() < 2 ? new HashSet<>() : maybe(cluster, members.get(0));
      members.forEach(id -> shared.retainAll(maybe(cluster, id)));
      members.forEach(id -> guesses.computeIfAbsent(id, any -> new HashSet<>()).addAll(shared));
      discovered.addAll(members);
    }
    // A stack guesses dependencies on anything but other services, and none between members.
    for (Component from : cluster.components()) {
      Set<String> own = guesses.computeIfAbsent(from.id(), any -> new HashSet<>());
      for (String id : maybe(cluster, from.id())) {
        Component to = cluster.component(id).orElseThrow();
        if (from.isServiceOfStack() && to.isServiceOfStack()) {
          own.remove(id);
        } else if (from.sharesStackWith(to)
            && !(discovered.contains(from.id()) && discovered.contains(id))) {
          own.add(id);
        }
      }
    }
    return guesses;
  }

  /** Guessed calls are no dependencies. Returns an edge to each cause that only they lead to. */
  private static List<JsonObject> guessedCalls(ComponentStatus from, ClusterStatus status) {
    Component component = from.component();
    Set<String> reached = new HashSet<>(Set.of(component.id()));
    for (String id : ComponentText.needs(component)) {
      reached.add(id);
      status.component(id).ifPresent(needed -> reached.addAll(needed.explainedBy()));
    }
    return from.explainedBy().stream()
        .filter(id -> from.isExplainedByGuess() && !reached.contains(id))
        .flatMap(id -> status.cluster().component(id).stream())
        .filter(cause -> !ComponentText.needs(cause).contains(component.id()))
        .map(cause ->
            edge(component, cause.id(), Impact.maybe().word(), true).with("measured", false))
        .toList();
  }

  private static Set<String> maybe(Cluster cluster, String id) {
    return cluster.component(id).stream()
        .flatMap(component -> component.dependencies().stream())
        .filter(edge -> edge.impact().equals(Impact.maybe()))
        .map(Dependency::on)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns whether a dependency is the cause of a component's faults, or on the way to it. */
  private static boolean explains(ClusterStatus status, String on, ComponentStatus from) {
    return from.explainedBy().contains(on)
        || status.component(on).stream()
            .flatMap(target -> target.explainedBy().stream())
            .anyMatch(from.explainedBy()::contains);
  }

  private static JsonObject node(ComponentStatus component) {
    String id = component.component().id();
    return JsonObject.of("id", id)
        .with("title", Titles.of(component.component().about(), id))
        .with("rating", component.rating())
        .with("role", component.role().word());
  }

  private static List<JsonObject> edges(
      ComponentStatus from, ClusterStatus status, Set<String> guesses) {
    List<JsonObject> edges = new ArrayList<>();
    Component component = from.component();
    for (Dependency dependency : component.dependencies()) {
      Rating felt = dependency.impact().passes(rating(status, dependency.on()));
      boolean isMaybe = dependency.impact().equals(Impact.maybe());
      boolean carries = !felt.isHealthy() || (isMaybe && explains(status, dependency.on(), from));
      edges.add(
          edge(component, dependency.on(), dependency.impact().word(), carries)
              .with("measured", isMaybe && !guesses.contains(dependency.on())));
    }
    component
        .group()
        .ifPresent(group ->
            group
                .members()
                .forEach(member -> {
                  boolean carries = !from.own().isHealthy() && !rating(status, member).isHealthy();
                  edges.add(edge(component, member, MEMBER, carries).with("measured", false));
                }));
    return edges;
  }

  private static JsonObject edge(Component from, String to, String impact, boolean carries) {
    return JsonObject.of("from", from.id())
        .with("to", to)
        .with("impact", impact)
        .with("carries", carries);
  }

  private static Rating rating(ClusterStatus status, String id) {
    return status.component(id).map(ComponentStatus::rating).orElse(Rating.UNKNOWN);
  }
}
