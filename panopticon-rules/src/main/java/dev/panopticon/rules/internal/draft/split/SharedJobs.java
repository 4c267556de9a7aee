package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Splits a job that several applications share, such as {@code kubernetes-pods} of the Prometheus
 * Helm chart, by the labels of its targets.
 */
public final class SharedJobs {

  /** The selectors that find a system, rather than a service, among the series of a target. */
  private final Function<Target, Set<String>> systems;

  SharedJobs(Function<Target, Set<String>> systems) {
    this.systems = systems;
  }

  /** Returns whether a job of this name is meant for any application. */
  public static boolean isShared(String job) {
    return job.matches(Words.SHARED_JOBS);
  }

  /** Returns whether a label may select a part of a job. */
  public static boolean selectsParts(String label) {
    return label.equals(Job.EXPORTED)
        || Conventions.NAMESPACE_LABELS.contains(label)
        || Conventions.TEAM_LABELS.contains(label)
        || Workload.selectsPods(label)
        || Coverage.namesApplication(label);
  }

  /** Returns the targets of one job, each in the part of the job to which it belongs. */
  List<Target> split(List<Target> targets) {
    Collection<List<Target>> parts = parts(targets, Conventions.APPLICATION_LABELS);
    if (!isShared(targets.get(0).job().label())) {
      return areSeveral(parts) && !areOneSystem(parts) ? flatten(parts) : targets;
    }
    List<Target> all = flatten(parts);
    for (List<String> labels :
        List.of(
            Conventions.RELEASE_LABELS,
            Conventions.NAMESPACE_LABELS,
            Conventions.COMPONENT_LABELS)) {
      List<Target> finer = new ArrayList<>();
      for (List<Target> part : Target.byJob(all)) {
        Collection<List<Target>> own = parts(part, labels);
        boolean isSplit =
            areSeveral(own) && !(labels.equals(Conventions.COMPONENT_LABELS) && areOneSystem(own));
        finer.addAll(isSplit ? flatten(own) : part);
      }
      all = finer;
    }
    return all;
  }

  /** Splits the pods of a job by namespace: a ServiceMonitor gives all namespaces the same job. */
  static List<Target> byNamespace(List<Target> targets) {
    return targets.stream().allMatch(Target::isPod)
        ? by(Conventions.NAMESPACE_LABELS, targets)
        : targets;
  }

  /** Adds the namespace to the names that parts of different jobs have in different namespaces. */
  static List<Target> namedApart(List<Target> all) {
    Map<String, List<Target>> byName =
        all.stream()
            .filter(one -> one.isPod() && one.state() != Target.State.GONE)
            .collect(Collectors.groupingBy(one -> one.job().name()));
    return splitEach(
        all,
        part -> {
          Job job = part.get(0).job();
          boolean isAmbiguous =
              Target.values(byName.getOrDefault(job.name(), List.of()), Target::namespace).size()
                  > 1;
          Job named =
              Target.common(part, Target::namespace)
                  .filter(any -> isAmbiguous)
                  .map(namespace -> job.part(job.name() + "-" + namespace, Map.of()))
                  .orElse(job);
          return part.stream().map(one -> one.in(named)).toList();
        });
  }

  /** Splits a job by the first of some labels, if all current targets have one of them. */
  static List<Target> by(List<String> labels, List<Target> targets) {
    Collection<List<Target>> parts = parts(targets, labels);
    if (!areSeveral(parts)
        || targets.stream()
            .anyMatch(one -> one.isCurrent() && Coverage.first(labels, one.labels()).isEmpty())) {
      return targets;
    }
    String name = targets.get(0).job().name();
    return flatten(parts).stream()
        .map(one ->
            one.in(one.job().part(name + "-" + Coverage.first(labels, one.labels()), Map.of())))
        .toList();
  }

  private static Collection<List<Target>> parts(List<Target> targets, List<String> labels) {
    return Target.byJob(targets.stream().map(one -> one.in(part(one, targets, labels))).toList());
  }

  /** Returns the part of a target. Its labels exclude the targets that an earlier label names. */
  private static Job part(Target target, List<Target> all, List<String> labels) {
    Job job = target.job();
    Map<String, String> where = new LinkedHashMap<>();
    for (String label : labels) {
      String value = target.labels().value(label);
      if (!value.isEmpty()) {
        List<Target> alike =
            all.stream().filter(other -> other.labels().value(label).equals(value)).toList();
        where.keySet().removeIf(earlier -> lack(alike, earlier));
        where.put(label, value);
        boolean isFirst = job.name().equals(job.label());
        return job.part(
            isFirst || value.contains(job.name()) ? value : job.name() + "-" + value, where);
      }
      if (!lack(all, label)) {
        where.put(label, "");
      }
    }
    return job.part(job.name(), where);
  }

  private static boolean lack(List<Target> targets, String label) {
    return targets.stream().allMatch(target -> target.labels().value(label).isEmpty());
  }

  /** Targets that are gone may have had other labels. */
  private static boolean areSeveral(Collection<List<Target>> parts) {
    return parts.stream()
            .filter(part -> part.stream().anyMatch(one -> one.state() != Target.State.GONE))
            .count()
        > 1;
  }

  /**
   * Returns whether all parts that answer belong to the same system, as machines of any role do.
   */
  boolean areOneSystem(Collection<List<Target>> parts) {
    List<Set<String>> found =
        parts.stream()
            .filter(part -> part.stream().anyMatch(Target::isUp))
            .map(part ->
                part.stream()
                    .flatMap(target -> systems.apply(target).stream())
                    .collect(Collectors.toSet()))
            .toList();
    if (found.isEmpty()) {
      return true;
    }
    Set<String> common = new HashSet<>(found.get(0));
    found.forEach(common::retainAll);
    return !common.isEmpty();
  }

  static List<Target> splitEach(List<Target> targets, UnaryOperator<List<Target>> split) {
    return flatten(Target.byJob(targets).stream().map(split).toList());
  }

  private static List<Target> flatten(Collection<List<Target>> parts) {
    return parts.stream().flatMap(List::stream).toList();
  }
}
