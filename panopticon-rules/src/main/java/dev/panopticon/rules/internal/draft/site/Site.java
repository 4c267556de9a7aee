package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All that the survey has found on a server.
 *
 * @param where the labels of the site's series; empty if the server has only one site
 * @param catalogue the packs whose metrics were looked for
 * @param inventory its targets, workloads, backends and calls
 * @param machineLabel the label that tells machines apart, if {@code instance} does not
 * @param matches the jobs that the packs know
 * @param applications the counters of the jobs that are no known system
 * @param factsByJob what else the series of each job say
 * @param workloadFacts what else Kubernetes and exporters say
 * @param families the families that would have members, the largest first
 * @param omissions the reason for each thing that is not rated
 * @param warnings the likely causes of false alarms in the jobs that are rated
 */
public record Site(
    Map<String, String> where,
    Catalogue catalogue,
    Inventory inventory,
    Optional<String> machineLabel,
    PackMatches matches,
    Applications applications,
    Map<Job, JobFacts> factsByJob,
    WorkloadFacts workloadFacts,
    List<Members> families,
    Map<String, String> omissions,
    List<String> warnings) {

  /** Copies the collections. */
  public Site {
    where = Collections.unmodifiableMap(new LinkedHashMap<>(where));
    factsByJob = Collections.unmodifiableMap(new LinkedHashMap<>(factsByJob));
    families = List.copyOf(families);
    omissions = Collections.unmodifiableMap(new LinkedHashMap<>(omissions));
    warnings = List.copyOf(warnings);
  }

  /** Returns all jobs, by title. */
  public Set<Job> jobs() {
    return inventory.jobs();
  }

  /** Returns the current targets of some jobs. For a job without any, those that fell silent. */
  public List<Target> targets(Collection<Job> jobs) {
    return inventory.targets(jobs);
  }

  /** Returns what the series of a job say. */
  public JobFacts facts(Job job) {
    return factsByJob.getOrDefault(job, JobFacts.NONE);
  }

  /** Returns the machines on which some jobs have targets. */
  public Set<String> machines(Collection<Job> jobs) {
    return targets(jobs).stream().map(Target::machine).collect(Collectors.toSet());
  }

  /** Returns whether some jobs have pods among their targets. */
  public boolean arePods(Collection<Job> jobs) {
    return targets(jobs).stream().anyMatch(Target::isPod);
  }

  /** Returns whether the site is one namespace of a Kubernetes cluster. */
  public boolean isOneNamespace() {
    return where.containsKey("namespace");
  }

  /** Returns whether a job has request metrics that a pack can rate. */
  public boolean hasRequests(Job job) {
    return matches.hasAny(job, catalogue.ofRequests())
        || applications
            .counter(job)
            .filter(one -> one.fit() != ServiceCounter.Fit.GUESS)
            .isPresent();
  }

  /** Returns whether a job counts its requests, but no longer with a metric of a pack. */
  public boolean hasRenamedCounter(Job job) {
    return matches.knownFromThePast().contains(job)
        && applications
            .counter(job)
            .filter(one -> one.fit() == ServiceCounter.Fit.REQUESTS)
            .isPresent();
  }

  /** Returns the workloads that Kubernetes lists. */
  public List<Workload> workloads() {
    return inventory.owners().workloads();
  }

  /** Returns a copy that has some jobs of another site in place of some of its own. */
  public Site replacing(List<Job> removed, Site other, List<Job> added) {
    return new Site(
        where,
        catalogue,
        inventory.replacing(removed, other.inventory, added),
        machineLabel,
        matches.with(other.matches, added),
        applications,
        factsByJob,
        workloadFacts,
        families,
        omissions,
        warnings);
  }
}
