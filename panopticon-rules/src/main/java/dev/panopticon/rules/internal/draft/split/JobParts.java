package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.loader.InitHints;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits a job into the clusters and roles that a pack tells apart. The parts of one cluster have
 * the same name.
 */
final class JobParts {
  private static final String POD = "pod";

  /** The labels that can stand in for one that the targets lack, the most durable first. */
  private static final List<String> SUBSTITUTES = List.of("namespace", POD, "instance");

  private final InitHints hints;
  private final List<String> labels;

  /** The labels of the series that the pack names, by job and pod or instance. */
  private final Map<List<String>, Labels> series = new HashMap<>();

  private JobParts(InitHints hints, List<Labels> named) {
    this.hints = hints;
    this.labels = Stream.concat(hints.clustersBy().stream(), hints.rolesBy().stream()).toList();
    named.forEach(one -> series.put(key(one), one));
  }

  /** Splits the jobs in which a pack finds its system. */
  static List<Target> of(Scrapes scrapes, Pack pack, List<Target> all) {
    if (pack.hints().clustersBy().isEmpty() && pack.hints().rolesBy().isEmpty()) {
      return all;
    }
    List<String> selectors = pack.parameters().stream().map(Parameter::foundBy).toList();
    Set<Job> jobs =
        Target.byJob(all).stream()
            .filter(own ->
                pack.kind() == Kind.SERVICE
                    ? own.stream().allMatch(one -> scrapes.systems(one).isEmpty() && !mayMove(one))
                    : own.stream()
                        .map(scrapes::systems)
                        .anyMatch(found -> !Collections.disjoint(found, selectors)))
            .map(own -> own.get(0).job())
            .collect(Collectors.toSet());
    if (jobs.isEmpty()) {
      return all;
    }
    JobParts parts =
        new JobParts(pack.hints(), scrapes.clusterLabels().getOrDefault(pack.name(), List.of()));
    return SharedJobs.splitEach(
        all, own -> jobs.contains(own.get(0).job()) ? parts.split(own) : own);
  }

  /**
   * The instances of a service cannot be listed if each release gives them new names or addresses.
   */
  private static boolean mayMove(Target target) {
    return target.isPod() || (!target.isCurrent() && target.instance().matches("[0-9.:]+"));
  }

  /** Limits the jobs that also scrape a sidecar to the endpoints of their other targets. */
  static List<Target> withoutSidecars(Set<String> jobs, List<Target> all) {
    List<Target> limited = new ArrayList<>();
    for (List<Target> ofJob : Target.byJob(all)) {
      Job job = ofJob.get(0).job();
      List<String> endpoints = Target.values(ofJob, one -> one.labels().value("endpoint"));
      Job part =
          jobs.contains(job.label())
              ? job.selecting(job.name(), Map.of("endpoint", endpoints))
              : job;
      ofJob.forEach(target -> limited.add(target.in(part)));
    }
    return limited;
  }

  private static List<String> key(Labels of) {
    return List.of(of.value("job"), of.value(of.value(POD).isEmpty() ? "instance" : POD));
  }

  private String value(Target target, String label) {
    return series.getOrDefault(key(target.labels()), target.labels()).value(label);
  }

  /** Returns the targets of one job, each in the part to which it belongs. */
  private List<Target> split(List<Target> targets) {
    // A target that has never answered proves no second cluster.
    List<Target> known =
        targets.stream()
            .filter(one -> one.state() != Target.State.GONE)
            .filter(one -> hints.labelsOf().isEmpty() || series.containsKey(key(one.labels())))
            .toList();
    List<String> varying =
        labels.stream()
            .filter(name -> Target.values(known, one -> value(one, name)).size() > 1)
            .toList();
    if (varying.isEmpty()) {
      return targets;
    }
    Collection<List<Target>> parts =
        targets.stream()
            .collect(
                Collectors.groupingBy(
                    one -> varying.stream().map(label -> value(one, label)).toList()))
            .values();
    List<String> selecting =
        Stream.concat(Stream.of(varying), SUBSTITUTES.stream().map(List::of))
            .filter(names -> separate(names, parts))
            .findFirst()
            .orElse(List.of());
    List<Target> split = new ArrayList<>();
    for (List<Target> part : parts) {
      Map<String, List<String>> where = new LinkedHashMap<>();
      selecting.forEach(
          name -> where.put(name, Target.values(part, one -> one.labels().value(name))));
      Job job = part.get(0).job().selecting(name(part.get(0), varying), where);
      part.forEach(target -> split.add(target.in(job)));
    }
    return selecting.isEmpty() ? targets : split;
  }

  private String name(Target target, List<String> varying) {
    String name =
        hints.clustersBy().stream()
            .filter(varying::contains)
            .map(label -> value(target, label))
            .filter(value -> !value.isEmpty())
            .collect(Collectors.joining("-"));
    return name.isEmpty() ? target.job().name() : name;
  }

  /** Returns whether no two parts have targets with the same values of these labels. */
  private static boolean separate(List<String> names, Collection<List<Target>> parts) {
    Function<Target, String> own =
        one -> names.stream().map(one.labels()::value).toList().toString();
    List<String> all = parts.stream().flatMap(part -> Target.values(part, own).stream()).toList();
    return all.stream().distinct().count() == all.size();
  }
}
