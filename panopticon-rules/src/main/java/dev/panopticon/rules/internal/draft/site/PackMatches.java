package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.inventory.Copies;
import dev.panopticon.rules.internal.inventory.Job;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The jobs whose metrics the packs know.
 *
 * @param found the jobs that have series of a selector, by title
 * @param knownFromThePast the jobs that have no metric of a pack now
 * @param leftOut the jobs that cannot be scraped by design. Any other job that is down is an outage
 */
public record PackMatches(
    Map<String, Set<Job>> found, Set<Job> knownFromThePast, Set<String> leftOut) {
  /** Copies the collections. */
  public PackMatches {
    found = Copies.ofSets(found);
    knownFromThePast = Collections.unmodifiableSet(new LinkedHashSet<>(knownFromThePast));
    leftOut = Collections.unmodifiableSet(new LinkedHashSet<>(leftOut));
  }

  /** Returns the jobs with the metric that a parameter asks for. */
  public Set<Job> jobs(Pack.Parameter parameter) {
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

  PackMatches with(PackMatches other, List<Job> added) {
    Map<String, Set<Job>> all = new HashMap<>(found);
    other.found.forEach((selector, jobs) -> {
      Set<Job> both = new TreeSet<>(jobs(selector));
      jobs.stream().filter(added::contains).forEach(both::add);
      all.put(selector, both);
    });
    return new PackMatches(all, knownFromThePast, leftOut);
  }
}
