package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Ending;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits a job by the names of its pods. A PodMonitor may select several workloads, and copies none
 * of their labels.
 *
 * @param systems the selectors that find a system, rather than a service, among the series of a
 *     target
 * @param stores those of the selectors that find a store
 * @param independent those that find a store whose servers in this job do not copy each other
 */
record WorkloadParts(
    Function<Target, Set<String>> systems, Set<String> stores, Set<String> independent) {

  /** Returns all targets, each in the part of its job to which it belongs. */
  static List<Target> of(Scrapes scrapes, List<Target> all, Map<Job, Set<String>> independent) {
    List<Pack> packs = scrapes.catalogue().packs();
    Set<String> ofStores =
        packs.stream()
            .filter(pack -> pack.kind() == Kind.STORE)
            .flatMap(pack -> pack.selectors().stream())
            .collect(Collectors.toSet());
    // The pods of a Kubernetes Job end by design, so they get no part of their own.
    Predicate<Target> isBatch =
        one -> scrapes.batchPods().contains(one.pod()) || PodNames.isOfCronJob(one.pod());
    return SharedJobs.splitEach(
        all,
        targets -> {
          Job job = targets.get(0).job();
          boolean staysWhole =
              packs.stream()
                  .filter(pack -> targets.stream().anyMatch(one -> scrapes.isOf(pack, one)))
                  .anyMatch(pack -> isDedicated(job, pack));
          return staysWhole
              ? targets
              : new WorkloadParts(
                      scrapes::systems, ofStores, independent.getOrDefault(job, Set.of()))
                  .split(targets, isBatch);
        });
  }

  /** The job of a system such as Flux has workloads that its pack rates, but does not look for. */
  private static boolean isDedicated(Job job, Pack pack) {
    return !pack.isAddition()
        && (pack.kind() != Kind.STORE || !pack.hints().clustersBy().isEmpty())
        && job.name().contains(pack.name().replaceFirst("-.*", ""));
  }

  private List<Target> split(List<Target> targets, Predicate<Target> isBatch) {
    Job job = targets.get(0).job();
    List<Target> lasting = targets.stream().filter(isBatch.negate()).toList();
    List<Target> present =
        lasting.stream().filter(one -> one.state() != Target.State.GONE).toList();
    if (job.listsInstances()
        || !targets.stream().allMatch(Target::isPod)
        || targets.stream().allMatch(WorkloadParts::isSidecar)) {
      return targets;
    }
    if (needsParts(job, groups(present))) {
      return groups(lasting).stream()
          .flatMap(group -> inPart(name(group).isEmpty() ? job.name() : name(group), group))
          .toList();
    }
    // Once the pod of an exporter has no target, only the rules show which workload is missing.
    boolean isExporter =
        Target.workload(present).filter(Owners::isExporter).isPresent()
            && !Collections.disjoint(systems(present), stores);
    return isExporter ? inPart(job.name(), targets).toList() : targets;
  }

  /** The same program runs beside many workloads. */
  private static boolean isSidecar(Target target) {
    return Words.SIDECARS
        .matcher(target.job().label() + " " + target.labels().value(Workload.CONTAINER))
        .find();
  }

  /** A monitor or label that is not named after its only service may select further ones later. */
  private boolean needsParts(Job job, List<List<Target>> groups) {
    List<List<Target>> named = groups.stream().filter(group -> !name(group).isEmpty()).toList();
    List<String> namespaces =
        named.stream().flatMap(group -> Target.values(group, Target::namespace).stream()).toList();
    String monitor = job.name().replaceFirst(".*/", "");
    boolean isGeneral =
        (job.name().contains("/") || job.label().equals("kubernetes-pods"))
            && named.stream()
                .anyMatch(group ->
                    systems(group).isEmpty()
                        && !name(group).contains(monitor)
                        && !monitor.contains(name(group)));
    return isGeneral || Set.copyOf(namespaces).size() < namespaces.size();
  }

  private List<List<Target>> groups(List<Target> targets) {
    List<List<Target>> groups = new ArrayList<>();
    for (List<Target> workload :
        targets.stream()
            .collect(Collectors.groupingBy(Target::workloadName, TreeMap::new, Collectors.toList()))
            .values()) {
      groups.stream()
          .filter(group -> belongTogether(group, workload))
          .findFirst()
          .ifPresentOrElse(
              group -> group.addAll(workload), () -> groups.add(new ArrayList<>(workload)));
    }
    return groups;
  }

  /** Workloads belong together if they are behind one Service, or are the roles of one system. */
  private boolean belongTogether(List<Target> one, List<Target> other) {
    List<Target> both = Stream.concat(one.stream(), other.stream()).toList();
    boolean areNamedAlike =
        Target.common(both, target -> target.pod().replaceFirst("-.*", "")).isPresent();
    Set<String> found = systems(both);
    if (found.isEmpty()) {
      return Target.common(both, target -> target.labels().value("service"))
          .map(Ending.SERVICE::strip)
          .filter(name -> both.stream().allMatch(target -> target.pod().startsWith(name)))
          .isPresent();
    }
    if (independent.containsAll(found)) {
      return false;
    }
    boolean isOneApplication =
        Target.common(
                both, target -> Coverage.first(Conventions.APPLICATION_LABELS, target.labels()))
            .isPresent();
    boolean arePlatforms =
        Collections.disjoint(found, stores) && !systems(one).isEmpty() && !systems(other).isEmpty();
    // A pack may find only the replicas, or only the primary.
    boolean areRoles =
        Target.common(
                both, target -> Ending.STANDBY.strip(Ending.ROLE.strip(target.workloadName())))
            .isPresent();
    return isOneApplication
        || areRoles
        || ((areNamedAlike || arePlatforms)
            && new SharedJobs(systems).areOneSystem(List.of(one, other)));
  }

  private Set<String> systems(List<Target> targets) {
    return targets.stream().map(systems).flatMap(Set::stream).collect(Collectors.toSet());
  }

  private static String name(List<Target> group) {
    return group.get(0).workloadName();
  }

  private static Stream<Target> inPart(String name, List<Target> group) {
    Target first = group.get(0);
    String label =
        PodNames.LABELS.stream()
            .filter(one -> !first.labels().value(one).isEmpty())
            .findFirst()
            .orElseThrow();
    Job part = first.job().selecting(name, Map.of(label, Target.values(group, Target::podPattern)));
    return group.stream().map(one -> one.in(part));
  }
}
