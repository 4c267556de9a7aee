package dev.panopticon.core.cluster;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The ratings of all components, computed from their own ratings and their dependencies. */
final class RatingTable {
  private final Map<String, Rating> own = new HashMap<>();
  private final Map<String, Rating> ratings = new HashMap<>();
  private final Cluster cluster;

  /** The ratings as they would be if no exporter had failed; only those that differ. */
  private final Map<String, Rating> withoutBlindness = new HashMap<>();

  private final Function<Component, ServiceState> service;

  /**
   * Computes all ratings.
   *
   * @param given the components' own ratings; a missing one is healthy, or for a group the combined
   *     rating of its members
   */
  RatingTable(Cluster cluster, Map<String, Rating> given) {
    this(cluster, given, Map.of(), component -> ServiceState.NOT_MEASURED);
  }

  /**
   * Computes all ratings. A failed exporter reaches a component that is seen working as a warning
   * at most.
   *
   * @param blind the own ratings of blind components without their blind checks
   */
  RatingTable(
      Cluster cluster,
      Map<String, Rating> given,
      Map<String, Rating> blind,
      Function<Component, ServiceState> service) {
    this.cluster = cluster;
    this.service = service;
    for (Component component : cluster.order()) {
      Rating itself = given.get(component.id());
      if (itself == null) {
        itself = component.group().map(this::combine).orElse(Rating.HEALTHY);
      }
      own.put(component.id(), itself);
      Rating rating = itself;
      Rating proved = blind.getOrDefault(component.id(), itself);
      for (Dependency dependency : component.dependencies()) {
        rating = Rating.worst(rating, passed(component, dependency));
        proved = Rating.worst(proved, passedWithoutBlindness(dependency));
      }
      ratings.put(component.id(), rating);
      if (proved != rating) {
        withoutBlindness.put(component.id(), proved);
      }
    }
  }

  /** Returns the rating that a component gets from one of its dependencies. */
  Rating passed(Component component, Dependency dependency) {
    Rating proved = passedWithoutBlindness(dependency);
    if (!withoutBlindness.containsKey(dependency.on())) {
      return proved;
    }
    Rating passed = dependency.impact().passes(of(dependency.on()));
    return service.apply(component) == ServiceState.WORKING
        ? Rating.worst(proved, Rating.best(passed, Rating.WARNING))
        : passed;
  }

  private Rating passedWithoutBlindness(Dependency dependency) {
    Impact impact = dependency.impact();
    // In a cycle, a dependency that passes on nothing may not be rated yet.
    return impact.passes(Rating.CRITICAL).isHealthy()
        ? Rating.HEALTHY
        : impact.passes(withoutBlindness.getOrDefault(dependency.on(), of(dependency.on())));
  }

  private Rating combine(Group group) {
    int[] counts = new int[4];
    for (String member : group.members()) {
      switch (of(member)) {
        case HEALTHY -> counts[0]++;
        case WARNING -> counts[1]++;
        case UNKNOWN -> counts[2]++;
        case CRITICAL -> counts[3]++;
      }
    }
    Votes votes = new Votes(counts[0], counts[1], counts[2], counts[3], 0);
    return group.combination().rate(votes, group.combination().defaultSilence());
  }

  Rating own(String component) {
    return known(own, component);
  }

  Rating of(String component) {
    return known(ratings, component);
  }

  private static Rating known(Map<String, Rating> ratings, String component) {
    Rating rating = ratings.get(component);
    if (rating == null) {
      throw new IllegalStateException(
          "a dependency must be rated before its dependents, but was not: " + component);
    }
    return rating;
  }

  /** Returns the worst rating of the components outside groups, each limited by its cap. */
  Rating ofCluster() {
    Set<String> members = new HashSet<>();
    cluster.order().forEach(c -> c.group().ifPresent(group -> members.addAll(group.members())));
    Set<String> unneeded = cluster.downgradesUnneeded() ? unneeded() : Set.of();
    Rating rating = Rating.HEALTHY;
    for (Component component : cluster.order()) {
      if (!members.contains(component.id())) {
        Rating cap =
            unneeded.contains(component.id())
                ? Rating.WARNING
                : component.atMost().orElse(Rating.CRITICAL);
        rating = Rating.worst(rating, Rating.best(cap, of(component.id())));
      }
    }
    return rating;
  }

  /** Returns the unhealthy components that all their dependents are seen to work without. */
  private Set<String> unneeded() {
    Map<String, Boolean> isUnneeded = new HashMap<>();
    for (Component component : cluster.order()) {
      for (Dependency dependency : component.dependencies()) {
        Impact impact = dependency.impact();
        if (!impact.equals(Impact.none()) && !of(dependency.on()).isHealthy()) {
          // On a cycle, the other component may be the way by which users reach this one.
          boolean isOptional =
              (impact.equals(Impact.soft())
                      || impact.equals(Impact.maybe())
                      || (isOnlyUnseen(dependency.on()) && isInStack(component, dependency)))
                  && !isIdleBackend(dependency.on(), component)
                  && !cluster.topology().areOnCycle(component.id(), dependency.on());
          boolean worksWithout = isOptional && service.apply(component) == ServiceState.WORKING;
          if (!worksWithout || !component.position().doubtful().contains(dependency.on())) {
            isUnneeded.merge(dependency.on(), worksWithout, Boolean::logicalAnd);
          }
        } else if (impact.equals(Impact.none()) && isInStack(component, dependency)) {
          isUnneeded.putIfAbsent(dependency.on(), true); // it has ruled out a guess
        }
      }
    }
    isUnneeded.values().removeIf(unneeded -> !unneeded);
    // If its own symptoms fail, it has users, even if the cluster file does not list them.
    isUnneeded
        .keySet()
        .removeIf(id -> service.apply(cluster.component(id).orElseThrow()) == ServiceState.FAILING);
    // A job of unknown kind may do work that no request shows.
    isUnneeded
        .keySet()
        .removeIf(id -> cluster.component(id).orElseThrow().position().kind() == Kind.UNKNOWN);
    return isUnneeded.keySet();
  }

  /** A dead exporter must not count for more because a guess was replaced by the truth. */
  private boolean isOnlyUnseen(String id) {
    return Rating.UNKNOWN.isWorseThan(withoutBlindness.getOrDefault(id, Rating.CRITICAL));
  }

  /** That a proxy serves its other backends does not show that users can do without this one. */
  private boolean isIdleBackend(String id, Component proxy) {
    Component backend = cluster.component(id).orElseThrow();
    return backend.position().isBehind(proxy.id())
        && service.apply(backend) == ServiceState.NOT_MEASURED
        && !isOnlyUnseen(id);
  }

  private boolean isInStack(Component component, Dependency dependency) {
    return component.sharesStackWith(cluster.component(dependency.on()).orElseThrow());
  }

  /** Returns the ratings of all components, in the order of the rule files. */
  Map<String, Rating> all() {
    Map<String, Rating> all = new LinkedHashMap<>();
    cluster.components().forEach(component -> all.put(component.id(), of(component.id())));
    return all;
  }
}
