package dev.panopticon.rules.draft;

import dev.panopticon.core.text.PodNames;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The keys with which a component selects its targets and tells them apart. */
final class TargetKeys {
  static final String WHERE = "where";
  static final String BY = "by";
  static final String HOST_AND_INSTANCE = "[host, instance]";

  private TargetKeys() {}

  /** Returns {@code where} if one of the jobs is a part of a shared job. */
  static Map<String, Line> selecting(Inventory inventory, Collection<Job> jobs) {
    boolean isList = jobs.stream().anyMatch(Job::listsInstances);
    String remark = isList ? "no other label selects them, so add new instances here" : "";
    return jobs.stream().allMatch(job -> job.where().isEmpty())
        ? Map.of()
        : Map.of(WHERE, new Line(where(jobs, inventory.targets(jobs)), remark));
  }

  /** Returns the labels that select some jobs, each with all values that the targets have. */
  static String where(Collection<Job> jobs, List<Target> targets) {
    Map<String, String> where = new LinkedHashMap<>();
    for (Job job : jobs) {
      for (String label : job.where().keySet()) {
        boolean isOfWorkloads = PodNames.LABELS.contains(label) && !job.listsInstances();
        where.put(
            label,
            YamlValues.names(
                Target.values(
                    targets,
                    isOfWorkloads ? Target::podPattern : one -> one.labels().value(label))));
      }
    }
    return YamlValues.map(where);
  }

  /**
   * Limits a service or store to the namespace of its pods, so that a later namesake is not taken
   * for further instances. The series of a proxy may have the namespace of a backend.
   */
  static DraftComponent inItsNamespace(DraftComponent component, Inventory inventory) {
    List<Job> jobs = component.jobs();
    List<Target> targets = inventory.targets(jobs);
    boolean isWorkload =
        (component.isStore() || component.isApplication())
            && jobs.stream().noneMatch(Job::pushes)
            && targets.stream().allMatch(Target::isPod)
            && Target.common(targets, Target::namespace).isPresent()
            && inventory.applications().metrics(jobs.get(0)).stream()
                .flatMap(metric -> metric.series().stream())
                .allMatch(one -> one.labels().value("namespace").isEmpty());
    Line old = component.keys().get(WHERE);
    return isWorkload && (old == null || old.equals(Line.of(where(jobs, targets))))
        ? component.withKey(WHERE, inNamespaces(jobs, targets))
        : component;
  }

  /** Returns the labels that select some jobs in the namespaces of some targets. */
  static Line inNamespaces(List<Job> jobs, List<Target> targets) {
    boolean isOlder =
        targets.stream().anyMatch(one -> !one.namespace().equals(one.labels().value("namespace")));
    String label = isOlder ? "kubernetes_namespace" : "namespace";
    return Line.of(
        where(jobs.stream().map(job -> job.part("", Map.of(label, ""))).toList(), targets));
  }

  /** Returns {@code by} if the host does not tell the targets apart. */
  static Map<String, Line> identifying(Inventory inventory, List<Target> targets) {
    boolean haveHosts = targets.stream().anyMatch(target -> !target.host().isEmpty());
    if (inventory.machineLabel().isPresent() && !haveHosts) {
      String why = "these have no label " + inventory.machineLabel().get();
      return Map.of(BY, new Line("instance", why));
    }
    if (haveHosts && targets.stream().anyMatch(target -> target.host().isEmpty())) {
      return Map.of(BY, new Line(HOST_AND_INSTANCE, "some have no host label"));
    }
    return targets.stream().map(Target::machine).distinct().count() < targets.size()
        ? Map.of(BY, new Line(haveHosts ? HOST_AND_INSTANCE : "instance", "several on one machine"))
        : Map.of();
  }
}
