package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which workloads exist. A missing answer removes nothing: a workload is gone only if all
 * of kube-state-metrics answers and does not list it, and none of its pods answers scrapes.
 */
final class WorkloadList {
  /** Kubernetes allows no other names, and these are safe in queries and commands. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

  /** Unlike a replica, a shard of kube-state-metrics lists workloads that no other pod does. */
  private static final Pattern SHARD = Pattern.compile(".*(-[0-9]{1,3}|shard.*)");

  private final Map<WorkloadName, WorkloadMemory> known;

  /** The workloads that are only known by the names of their pods. */
  private final Set<WorkloadName> guessed = new HashSet<>();

  /** The controllers whose targets a written component rated when they last had any. */
  private final Set<Workload> ratedApart = new HashSet<>();

  private Controllers controllers = Controllers.NONE;

  /** Takes the map that it keeps up to date. */
  WorkloadList(Map<WorkloadName, WorkloadMemory> known) {
    this.known = known;
  }

  void setControllers(Controllers current) {
    controllers = current;
  }

  /** Notes what Kubernetes lists, and returns why that may not be all, or an empty string. */
  String update(List<Sample> listed, List<Target> targets, Questions questions) {
    if (listed.isEmpty()) {
      guess(targets, questions);
      return "";
    }
    Set<WorkloadName> current = add(listed, controlled(targets, questions));
    guessed.removeAll(current);
    known.keySet().removeAll(guessed);
    guessed.clear();

    Map<WorkloadName, WorkloadMemory> missing = new HashMap<>(known);
    missing.keySet().removeAll(current);
    if (mayBeIncomplete(listed, targets, missing.values())) {
      return "a part of kube-state-metrics does not answer";
    }
    for (Sample sample : listed) {
      if (described(sample).isEmpty()) {
        return "a series of %s has no valid name and namespace".formatted(sample.labels().metric());
      }
    }
    if (!missing.isEmpty()) {
      missing
          .keySet()
          .removeAll(owners().group(targets.stream().filter(Target::isUp).toList()).keySet());
      missing.values().forEach(WorkloadMemory::unlist);
    }
    return listed.stream().anyMatch(WorkloadList::isMisplaced) ? Census.NO_HONOR_LABELS : "";
  }

  /** Notes the pods that each workload wants, and returns the names of these workloads. */
  private Set<WorkloadName> add(List<Sample> listed, Map<Workload, Integer> controlled) {
    Map<Workload, Integer> wanted = new HashMap<>(controlled);
    for (Sample sample : listed) {
      described(sample).ifPresent(one -> wanted.merge(one, (int) sample.value(), Math::max));
    }
    Map<WorkloadName, Map<Workload, Integer>> byName = new HashMap<>();
    wanted.forEach((one, pods) ->
        byName.computeIfAbsent(WorkloadName.of(one), name -> new HashMap<>()).put(one, pods));
    byName.forEach((name, pods) -> known.computeIfAbsent(name, WorkloadMemory::new).list(pods));
    return byName.keySet();
  }

  /** Returns whether a pod of kube-state-metrics is down that may know further workloads. */
  private static boolean mayBeIncomplete(
      List<Sample> listed, List<Target> targets, Collection<WorkloadMemory> missing) {
    Set<String> jobs =
        listed.stream().map(one -> one.labels().value("job")).collect(Collectors.toSet());
    boolean isAnyMissing = missing.stream().anyMatch(WorkloadMemory::isWanted);
    return targets.stream()
        .filter(one -> !one.isUp() && isReporter(one.labels(), jobs))
        .map(Target::pod)
        .anyMatch(pod -> isAnyMissing || SHARD.matcher(pod).matches());
  }

  private static boolean isMisplaced(Sample listed) {
    String own = listed.labels().value("exported_namespace");
    return !own.isEmpty() && !own.equals(listed.labels().value(Conventions.NAMESPACE_LABEL));
  }

  /**
   * Returns the controllers that have no other owner, with the pods that they want. The checks on
   * all daemon sets rate their pods, so a daemon set only counts if it is scraped.
   */
  private Map<Workload, Integer> controlled(List<Target> targets, Questions questions) {
    Map<Workload, Integer> all = new HashMap<>(controllers.wanted());
    Owners owners = new Owners(all.keySet(), controllers);
    Map<Workload, List<Labels>> scraped = new HashMap<>();
    for (Target target : targets) {
      owners
          .of(target.labels())
          .ifPresent(
              one -> scraped.computeIfAbsent(one, key -> new ArrayList<>()).add(target.labels()));
    }
    ratedApart.retainAll(all.keySet());
    ratedApart.removeAll(scraped.keySet());
    scraped.forEach((one, own) -> {
      if (own.stream().anyMatch(questions.isRead())) {
        ratedApart.add(one);
      }
    });
    known.values().removeIf(one -> ratedApart.containsAll(one.wanted().keySet()));
    all.keySet().removeAll(ratedApart);
    all.keySet()
        .removeIf(one ->
            one.is(Workload.DAEMON_SET)
                && scraped.getOrDefault(one, List.of()).stream().allMatch(questions.isIgnored()));
    return all;
  }

  /** Returns the workload that a series of kube-state-metrics describes, if it has a valid name. */
  static Optional<Workload> described(Sample sample) {
    return Workload.describedBy(sample.labels()).filter(WorkloadList::isValid);
  }

  static boolean isValid(Workload workload) {
    return NAME.matcher(workload.name()).matches()
        && NAME.matcher(workload.namespace()).matches()
        && !workload.namespace().contains(".");
  }

  /**
   * Until kube-state-metrics answers, the names of scraped pods show the workloads that are not
   * known yet, so that their outages are still seen.
   */
  private void guess(List<Target> targets, Questions questions) {
    Owners owners = owners();
    Map<Workload, Set<String>> pods = new HashMap<>();
    for (Target target : targets) {
      String pod = target.pod();
      Workload.ofPod(target.labels())
          .filter(one ->
              isValid(one)
                  && !one.is(Workload.DAEMON_SET)
                  && !PodNames.isOfCronJob(pod)
                  && owners.of(target.labels()).isEmpty()
                  && !questions.isTaken().test(target.labels()))
          .ifPresent(one -> pods.computeIfAbsent(one, first -> new HashSet<>()).add(pod));
    }
    pods.forEach((workload, own) -> {
      WorkloadName name = WorkloadName.of(workload);
      if (!known.containsKey(name)) {
        guessed.add(name);
      }
      WorkloadMemory memory = known.computeIfAbsent(name, WorkloadMemory::new);
      Map<Workload, Integer> wanted = new HashMap<>(memory.wanted());
      wanted.put(workload, own.size());
      memory.list(wanted);
    });
  }

  /** With annotations, the job of kube-state-metrics has other targets too. */
  private static boolean isReporter(Labels target, Set<String> jobs) {
    return jobs.contains(target.value("job"))
        && target.asMap().values().stream().anyMatch(value -> value.contains("kube-state-metrics"));
  }

  Owners owners() {
    return new Owners(
        known.values().stream().flatMap(one -> one.wanted().keySet().stream()).toList(),
        controllers);
  }
}
