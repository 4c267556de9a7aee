package dev.panopticon.rules.internal.draft.compare;

import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A component of an existing file.
 *
 * @param part what it says. Its jobs are those of the site of which it reads a target
 * @param selectors its matchers of jobs, by their text
 * @param requests how it rates requests
 * @param hasBackends whether it is a proxy with checks for each backend
 * @param at where the file says so
 */
record WrittenPart(
    Part part,
    Map<String, JobSelector> selectors,
    Requests requests,
    boolean hasBackends,
    Places at) {
  /**
   * How a component rates requests.
   *
   * @param metrics the counters that it reads
   * @param isTold whether the file names the counter, rather than a pack
   * @param lacksCounter whether it has the pack for any service, but tells it no counter
   * @param hasSymptoms whether any of its checks rates what users get
   */
  record Requests(
      List<String> metrics, boolean isTold, boolean lacksCounter, boolean hasSymptoms) {}

  /**
   * The targets that a component reads in one job.
   *
   * @param job the matcher of the job, as PromQL without spaces
   * @param isOfPart whether further matchers limit it to a part of that job
   */
  record JobSelector(String job, boolean isOfPart, Selector selector) {
    boolean matches(Target target) {
      return selector.matches(target.labels());
    }
  }

  /** Places such as {@code cluster.yaml:12}. A key that is missing has that of the component. */
  record Places(String component, String where, String behind, String counter) {}

  WrittenPart {
    selectors = Collections.unmodifiableMap(new LinkedHashMap<>(selectors));
  }

  String id() {
    return part.id();
  }

  /** Returns whether it reads a target of one of some jobs. */
  boolean reads(Collection<Job> jobs) {
    return !Collections.disjoint(part.jobs(), jobs);
  }

  /** Returns whether a part of a job is selected by a label that this component does not use. */
  boolean lacksLabelOf(Part other) {
    return !part.selection().where().keySet().containsAll(other.job().where().keySet());
  }
}
