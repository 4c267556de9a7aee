package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.inventory.Copies;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The scraped targets before their jobs are split, with all that tells them apart.
 *
 * @param catalogue the packs
 * @param targets the targets, each in its whole job
 * @param systemsByInstance the selectors of systems that find series of a job and instance
 * @param strangers the jobs and instances that answer, but have no metric of the systems in their
 *     job
 * @param clusterLabels the series that a pack names under {@code labels-of}, by the name of the
 *     pack
 * @param batchPods the pods of Kubernetes Jobs
 * @param jobsWithSidecars the jobs that also scrape the sidecar of the Prometheus operator
 * @param resolvers the jobs and instances of each group of probed name servers that stand in for
 *     each other
 */
public record Scrapes(
    Catalogue catalogue,
    List<Target> targets,
    Map<List<String>, Set<String>> systemsByInstance,
    Set<List<String>> strangers,
    Map<String, List<Labels>> clusterLabels,
    Set<String> batchPods,
    Set<String> jobsWithSidecars,
    List<Set<List<String>>> resolvers) {

  /** Copies the collections. */
  public Scrapes {
    targets = List.copyOf(targets);
    systemsByInstance = Copies.ofSets(systemsByInstance);
    resolvers = List.copyOf(resolvers);
    strangers = Set.copyOf(strangers);
    clusterLabels = Copies.ofLists(clusterLabels);
    batchPods = Collections.unmodifiableSet(new LinkedHashSet<>(batchPods));
    jobsWithSidecars = Collections.unmodifiableSet(new LinkedHashSet<>(jobsWithSidecars));
  }

  /**
   * Returns the selectors that find a system, rather than a service, among the series of a target.
   */
  public Set<String> systems(Target target) {
    return systemsByInstance.getOrDefault(Target.key(target.labels()), Set.of());
  }

  /**
   * Returns whether some targets are probes of several name servers that stand in for each other.
   */
  public boolean areResolvers(List<Target> some) {
    List<List<String>> keys =
        some.stream().map(one -> Target.key(one.labels())).distinct().toList();
    return keys.size() > 1 && resolvers.stream().anyMatch(group -> group.containsAll(keys));
  }

  /** Returns whether a target is known to be another program than the systems in its job. */
  public boolean isStranger(Target target) {
    return strangers.contains(Target.key(target.labels()));
  }

  /** Returns whether a target has the metrics of a system's pack. */
  public boolean isOf(Pack pack, Target target) {
    return !Collections.disjoint(systems(target), pack.selectors());
  }
}
