package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.inventory.ClusterCensus;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.ClusterLoader;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.FleetFile;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.problem.Problems;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives loaded rules their discovery, and reads what it has found. */
public final class Discoveries {

  private Discoveries() {}

  /** Returns a loader whose clusters discover what their files ask for. */
  public static ClusterLoader loader(Problems problems) {
    return loader(problems, Optional.empty());
  }

  /** Returns a loader for a status page that runs in one of the workloads. */
  public static ClusterLoader loader(Problems problems, Optional<WorkloadName> own) {
    return new ClusterLoader(
        problems,
        (cluster, components, rules) -> complete(cluster, components, rules.runningIn(own)));
  }

  private static Cluster complete(Cluster cluster, List<Component> components, FamilyRules rules) {
    if (!rules.templates().isEmpty()) {
      return cluster.withDiscovery(FamilyDiscovery.of(rules));
    }
    JobScope scope = rules.unratedWithin().orElse(null);
    if (scope == null) {
      return cluster.withComponents(components);
    }
    return scope.isOnlyFailing()
        ? cluster.withDiscovery(
            new GapDiscovery(
                new RuleGaps(
                    rules,
                    scope,
                    components,
                    List.copyOf(rules.written().values()),
                    Set.of(),
                    Optional.empty()),
                Optional.empty(),
                BasicRating.NONE))
        : cluster.withComponents(UnratedJobs.withCheck(components, Map.of(), scope));
  }

  /**
   * Returns a cluster with the members that a source has, in place of the templates of their
   * families. A cluster without families is returned as it is.
   */
  public static LoadedCluster discover(LoadedCluster rules, SampleSource source) {
    return rules.cluster().discovery().isEmpty()
        ? rules
        : withMembersOf(rules, rules.cluster().discover(source));
  }

  /**
   * Returns the ids of the discovered workloads, or empty if the files have no templates for them.
   */
  public static Optional<Set<String>> workloads(LoadedCluster rules) {
    return rules.cluster().discovery().orElse(null) instanceof FamilyDiscovery discovery
        ? discovery.expansion().workloadIds()
        : Optional.empty();
  }

  /**
   * Returns the names in the files that no discovered workload has. They may be retired, or
   * misspelt.
   */
  public static Set<String> unknownWorkloads(LoadedCluster rules) {
    return rules.cluster().discovery().orElse(null) instanceof FamilyDiscovery discovery
            && discovery.problems().isEmpty()
        ? discovery.expansion().unknownNames()
        : Set.of();
  }

  /**
   * Returns the owner of each workload, job, backend and call of a source.
   *
   * @param found the cluster whose members these rules have, with its basic checks
   */
  public static List<Ownership> ownerships(
      LoadedCluster rules, Cluster found, SampleSource source) {
    Optional<WorkloadOwnerships> workloads =
        rules.cluster().discovery().orElse(null) instanceof FamilyDiscovery discovery
            ? discovery.expansion().ownerships()
            : Optional.empty();
    return new Ownerships(rules, found, workloads).all(source);
  }

  /** Returns these rules with the members that a discovery has already found. */
  public static LoadedCluster withMembersOf(LoadedCluster rules, Cluster found) {
    if (!(found.discovery().orElse(null) instanceof FamilyDiscovery discovery)) {
      return rules;
    }
    List<LoadedComponent> rated = discovery.expansion().loaded();
    Map<String, ComponentSource> all = new LinkedHashMap<>();
    rated.forEach(one -> all.put(one.component().id(), one.source()));
    Set<String> enabled =
        rules.components().stream().map(one -> one.component().id()).collect(Collectors.toSet());
    rules.sources().stream()
        .filter(one -> !enabled.contains(one.id()))
        .forEach(one -> all.putIfAbsent(one.id(), one));
    Map<String, WrittenQuery> queries = new HashMap<>(rules.written());
    queries.putAll(discovery.expansion().written());
    return new LoadedCluster(
        found, rules.root(), rules.parameters(), rated, all.values(), queries, rules.where());
  }

  /** Asks for the clusters of a fleet that are neither known nor switched off. */
  public static ClusterCensus newClusters(
      FleetFile fleet, Collection<String> known, SampleSource source) {
    return newClusters(fleet, known, Duration.ZERO, source);
  }

  /** Asks for those of the new clusters that already had a target some time ago. */
  public static ClusterCensus newClusters(
      FleetFile fleet, Collection<String> known, Duration ago, SampleSource source) {
    // A cluster that was lost just before a restart is still missed.
    return ClusterCensus.take(
        fleet.label(),
        fleet.where(),
        Stream.concat(known.stream(), fleet.disabled().stream()).toList(),
        Duration.ofHours(1),
        ago,
        source);
  }

  /**
   * Returns the rules of each cluster of a fleet. Any other rules, and those of an empty fleet, are
   * returned as they are.
   */
  public static List<LoadedCluster> eachCluster(LoadedCluster rules, SampleSource source) {
    List<LoadedCluster> all =
        rules.fleet().stream()
            .flatMap(fleet ->
                Stream.concat(
                        fleet.expected().stream(),
                        newClusters(fleet, fleet.expected(), source).values().stream())
                    .limit(FleetFile.MAX_CLUSTERS)
                    .flatMap(value ->
                        fleet
                            .cluster(value, new Problems())
                            .map(own ->
                                fleet.hasEntry(value)
                                    ? own
                                    : fleet.fitted(value, own, ClusterSizes.of(own, source)))
                            .stream()))
            .toList();
    return all.isEmpty() ? List.of(rules) : all;
  }
}
