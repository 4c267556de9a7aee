package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Puts each target into the part of its job to which it belongs. */
public final class Split {

  private Split() {}

  /**
   * Splits jobs by the labels that name applications, by the clusters and roles of systems, and by
   * program.
   */
  public static List<Target> byLabels(Scrapes scrapes) {
    List<Target> split =
        SharedJobs.splitEach(scrapes.targets(), new SharedJobs(scrapes::systems)::split);
    for (Pack pack : scrapes.catalogue().packs()) {
      split = JobParts.of(scrapes, pack, split);
    }
    return SharedJobs.splitEach(split, new MixedJobs(scrapes)::split);
  }

  /**
   * Splits jobs further by workload, namespace, container and probed port.
   *
   * @param independent for each job, the selectors of the stores whose servers do not copy each
   *     other
   */
  public static List<Target> byWorkloads(
      Scrapes scrapes, List<Target> targets, Map<Job, Set<String>> independent) {
    List<Target> split = WorkloadParts.of(scrapes, targets, independent);
    split = SharedJobs.namedApart(SharedJobs.splitEach(split, SharedJobs::byNamespace));
    split = SharedJobs.splitEach(split, new SidecarStores(scrapes)::split);
    split = ProbedPorts.split(scrapes, split);
    return JobParts.withoutSidecars(scrapes.jobsWithSidecars(), split);
  }
}
