package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The jobs of a server: their targets, and the packs that know their metrics.
 *
 * @param machineLabel the label that tells machines apart, if {@code instance} does not
 * @param present the current targets of each job; for a job without any, those that fell silent
 * @param former the targets that vanished within the last day
 * @param owners the jobs by their label alone, or for a part of a shared job, by label and instance
 * @param found the jobs that have series of a selector, by title
 * @param knownFromThePast the jobs that have no metric of a pack now
 * @param leftOut the jobs that cannot be scraped by design. Any other job that is down is an outage
 */
public record Inventory(
    Optional<String> machineLabel,
    Map<Job, List<Target>> present,
    Map<Job, List<Target>> former,
    Map<List<String>, Job> owners,
    Map<String, Set<Job>> found,
    Set<Job> knownFromThePast,
    Set<String> leftOut) {

  /** Copies the collections. */
  public Inventory {
    present = Copies.ofLists(present);
    former = Copies.ofLists(former);
    owners = Collections.unmodifiableMap(new LinkedHashMap<>(owners));
    found = Copies.ofSets(found);
    knownFromThePast = Collections.unmodifiableSet(new LinkedHashSet<>(knownFromThePast));
    leftOut = Collections.unmodifiableSet(new LinkedHashSet<>(leftOut));
  }

  /** Returns the job of a series that has the labels {@code job} and {@code instance}. */
  public Optional<Job> jobOf(Labels series) {
    return Optional.ofNullable(owners.get(Target.key(series)))
        .or(() -> Optional.ofNullable(owners.get(List.of(series.value("job")))));
  }

  /** Returns the targets, by job and instance. */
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

  /** Returns all jobs, by title. */
  public Set<Job> jobs() {
    return new TreeSet<>(present.keySet());
  }

  /** Returns the jobs with the metric that a parameter asks for. */
  public Set<Job> jobs(Parameter parameter) {
    return jobs(parameter.foundBy());
  }

  /** Returns the jobs with series of a selector that a pack declares. */
  public Set<Job> jobs(String selector) {
    return found.getOrDefault(selector, Set.of());
  }

  /** Returns whether a pack asks for metrics of a job. */
  public boolean isKnown(Job job, Pack pack) {
    return pack.parameters().stream().anyMatch(parameter -> jobs(parameter).contains(job));
  }

  /** Returns whether a job has series of one of the selectors that packs declare. */
  public boolean hasAny(Job job, Collection<String> selectors) {
    return selectors.stream().anyMatch(selector -> jobs(selector).contains(job));
  }

  /** Returns a copy that has some jobs of another inventory in place of some of its own. */
  public Inventory replacing(List<Job> removed, Inventory other, List<Job> added) {
    Map<Job, List<Target>> targets = new HashMap<>(present);
    removed.forEach(targets::remove);
    added.forEach(job -> targets.put(job, other.targets(List.of(job))));
    Map<Job, List<Target>> gone = new HashMap<>(former);
    added.forEach(job -> gone.put(job, other.vanished(List.of(job))));
    Map<String, Set<Job>> all = new HashMap<>(found);
    other.found.forEach(
        (selector, jobs) -> {
          Set<Job> both = new TreeSet<>(jobs(selector));
          jobs.stream().filter(added::contains).forEach(both::add);
          all.put(selector, both);
        });
    return new Inventory(machineLabel, targets, gone, owners, all, knownFromThePast, leftOut);
  }
}
