package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.sample.Labels;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a site has. The survey of {@code init} and each round of discovery yield one.
 *
 * @param present the current targets of each job; for a job without any, those that fell silent
 * @param former the targets that vanished within the last day, if that was read
 * @param bySeries the jobs by their label alone, or for a part of a shared job, by label and
 *     instance
 * @param owners the workloads that Kubernetes lists
 * @param backends by the pack or component that knows their proxy
 * @param calls by their caller
 */
public record Inventory(
    Map<Job, List<Target>> present,
    Map<Job, List<Target>> former,
    Map<List<String>, Job> bySeries,
    Owners owners,
    Map<String, List<Backend>> backends,
    Map<Call.Caller, List<Call>> calls) {

  /** Copies the collections. */
  public Inventory {
    present = Copies.ofLists(present);
    former = Copies.ofLists(former);
    bySeries = Map.copyOf(bySeries);
    backends = Copies.ofLists(backends);
    calls = Copies.ofLists(calls);
  }

  /** Creates an inventory that has only targets. */
  public Inventory(
      Map<Job, List<Target>> present,
      Map<Job, List<Target>> former,
      Map<List<String>, Job> bySeries) {
    this(present, former, bySeries, new Owners(List.of()), Map.of(), Map.of());
  }

  /** Returns the inventory of some targets whose jobs are not split. */
  public static Inventory of(List<Target> targets) {
    Map<Job, List<Target>> byJob = targets.stream().collect(Collectors.groupingBy(Target::job));
    Map<List<String>, Job> bySeries = new HashMap<>();
    byJob
        .keySet()
        .forEach(job ->
            bySeries.merge(List.of(job.label()), job, (one, other) -> one.pushes() ? other : one));
    return new Inventory(byJob, Map.of(), bySeries);
  }

  /** Returns the job of a series that has the labels {@code job} and {@code instance}. */
  public Optional<Job> jobOf(Labels series) {
    return Optional.ofNullable(bySeries.get(Target.key(series)))
        .or(() -> Optional.ofNullable(bySeries.get(List.of(series.value("job")))));
  }

  /** Returns all jobs, by title. */
  public Set<Job> jobs() {
    return new TreeSet<>(present.keySet());
  }

  /** Returns the targets, in the order of their jobs. */
  public List<Target> targets() {
    return targets(jobs());
  }

  /** Returns the current targets of some jobs. For a job without any, those that fell silent. */
  public List<Target> targets(Collection<Job> jobs) {
    return jobs.stream().flatMap(job -> present.getOrDefault(job, List.of()).stream()).toList();
  }

  /** Returns the targets of some jobs that vanished within the last day, the most recent first. */
  public List<Target> vanished(Collection<Job> jobs) {
    return jobs.stream().flatMap(job -> former.getOrDefault(job, List.of()).stream()).toList();
  }

  /** Returns the backends that a pack or component has found in some jobs. */
  public List<Backend> backends(String proxy, Collection<Job> jobs) {
    return backends.getOrDefault(proxy, List.of()).stream()
        .filter(one -> jobs.contains(one.job()))
        .toList();
  }

  /** Returns the names and addresses that some jobs or workloads call, sorted. */
  public List<String> calledBy(Collection<? extends Call.Caller> callers) {
    return callers.stream()
        .flatMap(one -> calls.getOrDefault(one, List.of()).stream())
        .map(Call::host)
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns a copy with these workloads. */
  public Inventory withOwners(Owners other) {
    return new Inventory(present, former, bySeries, other, backends, calls);
  }

  /** Returns a copy with these backends. */
  public Inventory withBackends(Map<String, List<Backend>> other) {
    return new Inventory(present, former, bySeries, owners, other, calls);
  }

  /** Returns a copy with these calls. */
  public Inventory withCalls(Collection<Call> other) {
    return new Inventory(
        present,
        former,
        bySeries,
        owners,
        backends,
        other.stream().distinct().collect(Collectors.groupingBy(Call::caller)));
  }

  /** Returns a copy that has some jobs of another inventory in place of some of its own. */
  public Inventory replacing(List<Job> removed, Inventory other, List<Job> added) {
    Map<Job, List<Target>> targets = new HashMap<>(present);
    removed.forEach(targets::remove);
    added.forEach(job -> targets.put(job, other.targets(List.of(job))));
    Map<Job, List<Target>> gone = new HashMap<>(former);
    added.forEach(job -> gone.put(job, other.vanished(List.of(job))));
    return new Inventory(targets, gone, bySeries, owners, backends, calls);
  }
}
