package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Selection;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decides how a part selects its targets and tells them apart. */
final class Selections {
  static final List<String> HOST_AND_INSTANCE = List.of("host", "instance");
  private static final List<String> INSTANCE = List.of("instance");

  private Selections() {}

  /** Returns the selection of some jobs, which has labels if one is a part of a shared job. */
  static Selection of(Site site, Collection<Job> jobs) {
    return new Selection(
        where(jobs, site.targets(jobs)),
        jobs.stream().anyMatch(Job::listsInstances),
        List.of(),
        "");
  }

  /** Returns the labels that select some jobs, each with all values that the targets have. */
  static Map<String, List<String>> where(Collection<Job> jobs, List<Target> targets) {
    Map<String, List<String>> where = new LinkedHashMap<>();
    for (Job job : jobs) {
      for (String label : job.where().keySet()) {
        boolean isOfWorkloads = PodNames.LABELS.contains(label) && !job.listsInstances();
        where.put(
            label,
            Target.values(
                targets, isOfWorkloads ? Target::podPattern : one -> one.labels().value(label)));
      }
    }
    return where;
  }

  /**
   * Limits a service or store to the namespace of its pods, so that a later namesake is not taken
   * for further instances. The series of a proxy may have the namespace of a backend.
   */
  static Part inItsNamespace(Part part, Site site) {
    List<Job> jobs = part.jobs();
    List<Target> targets = site.targets(jobs);
    boolean isWorkload =
        (part.isStore(site) || part.isApplication())
            && jobs.stream().noneMatch(Job::pushes)
            && targets.stream().allMatch(Target::isPod)
            && Target.common(targets, Target::namespace).isPresent()
            && site.applications().metrics(jobs.get(0)).stream()
                .flatMap(metric -> metric.series().stream())
                .allMatch(one -> one.labels().value("namespace").isEmpty());
    Selection old = part.selection();
    boolean isOfItsJobs = old.where().isEmpty() || old.where().equals(where(jobs, targets));
    return isWorkload && isOfItsJobs && !old.listsInstances()
        ? part.withSelection(old.withWhere(inNamespaces(jobs, targets)))
        : part;
  }

  /** Returns the labels that select some jobs in the namespaces of some targets. */
  static Map<String, List<String>> inNamespaces(List<Job> jobs, List<Target> targets) {
    boolean isOlder =
        targets.stream().anyMatch(one -> !one.namespace().equals(one.labels().value("namespace")));
    String label = isOlder ? "kubernetes_namespace" : "namespace";
    return where(jobs.stream().map(job -> job.part("", Map.of(label, ""))).toList(), targets);
  }

  /** Adds other labels if the host does not tell the targets apart. */
  static Selection identifying(Selection selection, Site site, List<Target> targets) {
    boolean haveHosts = targets.stream().anyMatch(target -> !target.host().isEmpty());
    if (site.machineLabel().isPresent() && !haveHosts) {
      String why = "these have no label " + site.machineLabel().get();
      return selection.withBy(INSTANCE, why);
    }
    if (haveHosts && targets.stream().anyMatch(target -> target.host().isEmpty())) {
      return selection.withBy(HOST_AND_INSTANCE, "some have no host label");
    }
    return targets.stream().map(Target::machine).distinct().count() < targets.size()
        ? selection.withBy(haveHosts ? HOST_AND_INSTANCE : INSTANCE, "several on one machine")
        : selection;
  }
}
