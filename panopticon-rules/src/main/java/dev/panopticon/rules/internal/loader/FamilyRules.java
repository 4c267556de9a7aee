package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of a cluster that has families. Immutable.
 *
 * @param families the families by id, in the order of the files
 * @param written the enabled components that are written in full, and the templates of the
 *     families, by id and in the order of the files
 * @param disabled the ids of the disabled components
 * @param reader reads members
 * @param unratedWithin the jobs that need rules, if the cluster warns of unrated ones
 * @param workloads the templates for Kubernetes workloads, which are not among the others
 * @param ownWorkload the workload in which the status page runs, if that is known
 */
public record FamilyRules(
    Map<String, Family> families,
    Map<String, LoadedComponent> written,
    Set<String> disabled,
    MemberReader reader,
    Optional<JobScope> unratedWithin,
    Optional<WorkloadRules> workloads,
    Optional<WorkloadName> ownWorkload) {

  /** Returns the templates of all families, and those for workloads. */
  public List<LoadedComponent> templates() {
    return Stream.concat(families.values().stream().map(Family::template), workloadTemplates())
        .toList();
  }

  Stream<LoadedComponent> workloadTemplates() {
    return workloads.stream()
        .flatMap(all -> all.templates().stream())
        .map(WorkloadTemplate::loaded);
  }

  /** Returns what discovery needs of these rules. Each cluster of a fleet keeps its own copy. */
  FamilyRules forDiscovery() {
    return new FamilyRules(
        families,
        written,
        disabled,
        reader,
        unratedWithin,
        workloads.map(WorkloadRules::withOnlyKeysOfTemplates),
        ownWorkload);
  }

  /** Returns these rules as if the components of the workloads were written. */
  public FamilyRules with(Map<String, LoadedComponent> components) {
    return new FamilyRules(
        families, components, disabled, reader.lenient(), unratedWithin, workloads, ownWorkload);
  }

  /** Returns these rules for a status page that runs in a workload. */
  public FamilyRules runningIn(Optional<WorkloadName> own) {
    return new FamilyRules(families, written, disabled, reader, unratedWithin, workloads, own);
  }

  /** Returns the jobs that get basic checks if they have no rules. */
  public Optional<JobScope> basicallyRated() {
    return unratedWithin.filter(JobScope::isOnlyFailing);
  }

  /** Returns the lookups of all families. */
  public List<Lookup> lookups() {
    return families.values().stream()
        .flatMap(family -> family.lookups().stream())
        .distinct()
        .toList();
  }

  /** Returns the lookups that find calls. */
  public Set<Lookup> calls() {
    return families.values().stream()
        .flatMap(family -> family.calls().stream())
        .collect(Collectors.toSet());
  }

  /** Returns whether the files switch off a workload. */
  public boolean excludes(WorkloadName name) {
    return reader.changes().excludes(name, disabled);
  }

  /** Returns whether the files say that there is no component with this id. */
  public boolean excludes(String id) {
    return disabled.contains(id) || reader.changes().isExcluded(id);
  }

  /** Returns the matchers of the site, if each round lists all its targets. */
  public Optional<List<LabelMatcher>> listedSite() {
    return workloads
        .map(all -> all.questions().where())
        .or(() -> basicallyRated().map(JobScope::where));
  }
}
