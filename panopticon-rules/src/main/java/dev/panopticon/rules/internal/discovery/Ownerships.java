package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Basis;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.TargetCensus;
import dev.panopticon.rules.internal.loader.BackendChecks;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the owner of everything on a site, for {@code explain}. */
final class Ownerships {
  private static final int MAX_NAMED = 3;

  private final LoadedCluster rules;
  private final Optional<WorkloadOwnerships> workloads;
  private final Coverage coverage;
  private final Map<String, LoadedComponent> components = new LinkedHashMap<>();

  /** The jobs that each component reads, by its id. Discovered workloads are not among them. */
  private final Map<String, List<Coverage.Selection>> read = new LinkedHashMap<>();

  /** Takes rules whose members have been discovered. */
  Ownerships(LoadedCluster rules, Cluster found, Optional<WorkloadOwnerships> workloads) {
    this.rules = rules;
    this.workloads = workloads;
    this.coverage = Coverage.ignoring(List.of(), JobScope.ignored(rules.root()));
    rules.components().forEach(one -> components.put(one.component().id(), one));
    Set<String> discovered = Discoveries.workloads(rules).orElse(Set.of());
    for (Component one : found.components()) {
      if (!discovered.contains(one.id())) {
        read.put(
            one.id(),
            Coverage.selections(
                one.checks().stream().filter(check -> !one.position().isOfProxy(check))));
      }
    }
  }

  List<Ownership> all(SampleSource source) {
    List<Query> presence = TargetCensus.queries(rules.where());
    Census census = Census.withoutWorkloads(presence, WorkloadRules.backends(components), source);
    Inventory site = census.inventory();
    return Stream.of(
            Stream.of(new Ownership("further jobs and backends", "unknown", census.failure()))
                .filter(any -> !census.isComplete()),
            workloads.stream().flatMap(WorkloadOwnerships::ofWorkloads),
            ofTargets(site.targets()),
            site.backends().entrySet().stream()
                .flatMap(
                    proxy -> proxy.getValue().stream().map(one -> ofBackend(proxy.getKey(), one))),
            workloads.stream().flatMap(WorkloadOwnerships::ofCalls))
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  /** Instances are only named if those of one job and workload have different owners. */
  private Stream<Ownership> ofTargets(List<Target> targets) {
    Map<Ownership, List<Target>> groups = new HashMap<>();
    for (Target target : targets) {
      Ownership written = ofTarget(target);
      groups
          .computeIfAbsent(
              workloads.map(all -> all.ofTarget(target, written)).orElse(written),
              key -> new ArrayList<>())
          .add(target);
    }
    Map<String, Long> owners =
        groups.keySet().stream()
            .collect(Collectors.groupingBy(Ownership::thing, Collectors.counting()));
    List<Ownership> all = new ArrayList<>();
    groups.forEach((one, own) -> {
      String names = Text.list(Target.values(own, Target::name), MAX_NAMED);
      all.add(
          owners.getOrDefault(one.thing(), 0L) > 1 ? one.of(one.thing() + " at " + names) : one);
    });
    return all.stream().sorted(Comparator.comparing(Ownership::thing));
  }

  /** A check on scrapes says which targets of a job are rated. Without any, other checks count. */
  private Ownership ofTarget(Target target) {
    String thing = "job " + target.job().label();
    Labels job = Labels.of(Job.UP, "job", target.job().label());
    Labels up = target.labels().with(Labels.NAME, Job.UP);
    List<String> ids = reading(one -> one.up().stream().anyMatch(own -> own.matches(up)));
    if (ids.isEmpty() && reading(one -> one.job().matches(job) && !one.up().isEmpty()).isEmpty()) {
      ids = reading(one -> one.job().matches(job));
    }
    if (ids.isEmpty()) {
      return coverage.ignores(up)
          ? Ownership.ignored(thing)
          : new Ownership(thing, Ownership.NONE, "fact: no enabled check selects these targets");
    }
    List<String> written = ids.stream().filter(components::containsKey).toList();
    return written.isEmpty()
        ? new Ownership(thing, ids.get(0), "fact: it has no rules, so it is rated in a basic way")
        : new Ownership(
            thing, Text.list(written, MAX_NAMED), "fact: its checks select these targets");
  }

  private List<String> reading(Predicate<Coverage.Selection> test) {
    return read.entrySet().stream()
        .filter(one -> one.getValue().stream().anyMatch(test))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The proxy's own checks rate a backend that has no other owner. */
  private Ownership ofBackend(String proxy, Backend backend) {
    String thing =
        "backend %s of %s"
            .formatted(String.join("/", new LinkedHashSet<>(backend.labels().values())), proxy);
    Ownership found =
        workloads
            .map(all -> all.ofBackend(thing, backend, proxy))
            .orElseGet(
                () -> new Ownership(thing, proxy, "fact: no component names it under `behind`"));
    return components.values().stream()
        .filter(one -> isBehind(one, proxy, backend))
        .map(one -> one.component().id())
        .filter(id -> !id.equals(found.owner()))
        .findFirst()
        .map(id -> new Ownership(thing, id, Basis.FILE.reason()))
        .orElse(found);
  }

  private static boolean isBehind(LoadedComponent service, String proxy, Backend backend) {
    Mapping wanted = service.source().map().section(BackendChecks.BEHIND).section(proxy);
    return !wanted.keys().isEmpty()
        && wanted.stream()
            .allMatch(label ->
                label
                    .value()
                    .scalars()
                    .anyMatch(one -> one.text().equals(backend.labels().get(label.name()))));
  }
}
