package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Splits a job that lists different programs, as people get by adding targets to the example
 * configuration of Prometheus. A pack would otherwise miss its metrics on the other targets.
 *
 * <p>Targets belong together if one pack knows both. A target that no pack knows belongs to the
 * system that has its port, because it may only be down, unless it is seen to be another program.
 */
record MixedJobs(Scrapes scrapes) {
  /** Returns the targets of one job, each in the part of the job to which it belongs. */
  List<Target> split(List<Target> targets) {
    boolean hasStrangers = targets.stream().anyMatch(scrapes::isStranger);
    if (targets.stream().anyMatch(one -> one.isPod() || (!one.host().isEmpty() && !hasStrangers))) {
      return targets;
    }
    Map<Pack, List<Target>> systems = systems(targets);
    if (systems.isEmpty()
        || systems.keySet().stream().anyMatch(pack -> pack.kind() == Kind.PROBE)) {
      return targets;
    }
    Map<String, List<Target>> parts = new TreeMap<>();
    targets.forEach(one ->
        parts.computeIfAbsent(name(one, targets, systems), key -> new ArrayList<>()).add(one));
    if (parts.size() == 1) {
      return targets;
    }
    List<Target> split = new ArrayList<>();
    parts.forEach((name, own) -> {
      Job part =
          own.get(0)
              .job()
              .selecting(name, Map.of("instance", Target.values(own, Target::instance)));
      own.forEach(one -> split.add(one.in(part)));
    });
    return split;
  }

  /** Returns the targets of each system. Packs that share a target are one system. */
  private Map<Pack, List<Target>> systems(List<Target> targets) {
    Map<Pack, List<Target>> systems = new LinkedHashMap<>();
    List<Target> known = targets.stream().filter(one -> !scrapes.systems(one).isEmpty()).toList();
    for (Pack pack : scrapes.catalogue().packs()) {
      List<Target> own =
          known.stream()
              .filter(one ->
                  scrapes.isOf(pack, one) || scrapes.systems(one).contains(pack.hints().single()))
              .toList();
      if (pack.isSystem() && !own.isEmpty()) {
        List<Pack> same =
            systems.keySet().stream()
                .filter(other -> !Collections.disjoint(systems.get(other), own))
                .toList();
        Set<Target> all = new LinkedHashSet<>(own);
        same.forEach(other -> all.addAll(systems.remove(other)));
        systems.put(same.isEmpty() ? pack : same.get(0), List.copyOf(all));
      }
    }
    return systems;
  }

  private String name(Target target, List<Target> all, Map<Pack, List<Target>> systems) {
    List<Predicate<Map.Entry<Pack, List<Target>>>> tests =
        List.of(
            system -> system.getValue().contains(target),
            system -> ports(system.getValue()).contains(port(target)),
            system ->
                systems.size() == 1 && mayBeFailing(target, system.getKey(), system.getValue()));

    return tests.stream()
        .filter(any -> !scrapes.isStranger(target))
        .flatMap(test -> systems.entrySet().stream().filter(test))
        .findFirst()
        .map(system -> system.getKey().id())
        .orElseGet(() -> program(target, all) + "-" + port(target));
  }

  /** The host names an unknown program only if it runs nothing else, as a container does. */
  private static String program(Target target, List<Target> all) {
    Map<Boolean, Set<String>> hosts =
        all.stream()
            .collect(
                Collectors.partitioningBy(
                    one -> port(one).equals(port(target)),
                    Collectors.mapping(Target::machine, Collectors.toSet())));
    boolean isOwnHost =
        Collections.disjoint(
                hosts.getOrDefault(true, Set.of()), hosts.getOrDefault(false, Set.of()))
            && target.machine().matches("\\p{L}.*")
            && !Words.LOOPBACK.matcher(target.machine()).matches();
    return isOwnHost ? target.machine().replaceFirst("-?[0-9]+$", "") : target.job().name();
  }

  /**
   * Returns whether a target on another port may be a failing instance of a system. The exporter of
   * a dead store or proxy is up, but lacks the metrics by which its pack is found.
   */
  private static boolean mayBeFailing(Target target, Pack pack, List<Target> known) {
    return !target.isUp()
        || ports(known).size() > 1
        || pack.kind() == Kind.STORE
        || pack.kind() == Kind.PROXY;
  }

  private static List<String> ports(List<Target> targets) {
    return Target.values(targets, MixedJobs::port);
  }

  private static String port(Target target) {
    return target.address().port();
  }
}
