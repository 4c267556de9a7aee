package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Cycles;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.Dependencies;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.Stacks;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The components of a cluster for one set of findings. It takes time in proportion to the number of
 * members and calls. Immutable once it is constructed.
 */
final class Expansion {
  private static final int MAX_PROBLEMS = 3;

  private final FamilyRules rules;
  private final Map<String, FamilyFindings> findings;
  private final Optional<WorkloadComponents> workloads;
  private final Set<String> workloadIds;
  private final MemberIds ids;
  private final Map<Member.Identity, Member> members = new HashMap<>();
  private final Map<String, LoadedComponent> loaded = new LinkedHashMap<>();
  private final Map<String, Component> components = new LinkedHashMap<>();
  private final Map<String, Map<String, Impact>> edges = new LinkedHashMap<>();
  private final Set<String> unknownNames = new TreeSet<>();
  private final Map<String, List<String>> problems = new LinkedHashMap<>();

  /** The written components that are members or once were, with the id of their family. */
  private final Map<String, String> joined = new HashMap<>();

  /**
   * Builds the components.
   *
   * @param previous the last expansion of the same rules, whose members need not be read again
   */
  Expansion(
      FamilyRules written,
      Map<String, FamilyFindings> findings,
      Optional<WorkloadComponents> workloads,
      Optional<Expansion> previous) {
    this.rules = workloads.map(found -> written.with(found.components())).orElse(written);
    this.workloads = workloads;
    this.workloadIds = Set.copyOf(workloads.map(WorkloadComponents::memberIds).orElse(List.of()));
    this.findings = findings;
    this.ids = new MemberIds(rules, findings);
    previous.ifPresent(last -> joined.putAll(last.joined));
    rules
        .written()
        .forEach((id, component) -> {
          Family family = rules.families().get(id);
          if (family != null) {
            addFamily(
                family,
                previous
                    .filter(last -> last.workloads.equals(workloads))
                    .map(last -> last.members)
                    .orElse(Map.of()));
          } else if (!ids.isMember(id)) {
            addWritten(component);
          }
        });
    edges.values().forEach(this::dropDisabled);
    workloads.ifPresentOrElse(this::dropMissing, this::addMissing);
    breakCycles();
    findings.forEach(this::addCalls);
    components.replaceAll(this::finish);
    workloads.ifPresent(all ->
        components.put(all.id(), all.component(Text.limit(problems(all.id()), MAX_PROBLEMS))));
    Map<String, Stacks.Membership> families = new HashMap<>();
    for (Family family : rules.families().values()) {
      Stacks.Membership own = new Stacks.Membership(family, !found(family).calls().isEmpty());
      ids.members(family.id()).forEach(member -> families.put(member.id(), own));
    }
    Stacks.withGuesses(
            loaded(), families, workloads.map(WorkloadComponents::workers).orElse(Set.of()))
        .forEach(one -> components.put(one.component().id(), one.component()));
  }

  private FamilyFindings found(Family family) {
    return Objects.requireNonNull(findings.get(family.id()));
  }

  private List<String> problems(String family) {
    return problems.computeIfAbsent(family, id -> new ArrayList<>());
  }

  private Map<String, Impact> edges(String from) {
    return edges.computeIfAbsent(from, id -> new LinkedHashMap<>());
  }

  private void add(Component component) {
    components.put(component.id(), component);
    Map<String, Impact> own = edges(component.id());
    component.dependencies().forEach(edge -> own.put(edge.on(), edge.impact()));
    own.remove(component.id());
  }

  private void addFamily(Family family, Map<Member.Identity, Member> known) {
    add(Component.builder(family.id()).build()); // keeps its position until all problems are known
    problems(family.id()).addAll(found(family).problems());
    problems(family.id()).addAll(ids.collisions(family.id()));
    for (Member.Identity identity : ids.members(family.id())) {
      Optional<LoadedComponent> own = Optional.ofNullable(rules.written().get(identity.id()));
      Member member =
          Objects.requireNonNullElseGet(
              known.get(identity), () -> Member.read(family, identity, own, rules.reader()));
      members.put(identity, member);
      own.filter(any -> !workloadIds.contains(identity.id()))
          .ifPresent(component -> joined.put(identity.id(), family.id()));
      if (member.loaded().isPresent()) {
        loaded.put(identity.id(), member.loaded().get());
        add(member.loaded().get().component());
      } else {
        String problem =
            "the rules cannot be applied to %s: %s"
                .formatted(MemberIds.quote(identity.name()), member.problem());
        problems(family.id()).add(problem);
        add(
            unknown(
                own.map(LoadedComponent::component).orElseGet(() -> empty(identity.id(), family)),
                family,
                problem));
      }
    }
  }

  /** A component that loses the checks of its family must not seem to have recovered. */
  private void addWritten(LoadedComponent written) {
    Component component = written.component();
    loaded.put(component.id(), written);
    Optional<Family> former =
        Optional.ofNullable(joined.get(component.id())).map(rules.families()::get);
    String problem =
        "it is no longer found as a member of '%s', whose checks it had; if it is gone for good, remove it from the rule files";
    add(
        former
            .map(family -> unknown(component, family, problem.formatted(family.id())))
            .orElse(component));
  }

  private static Component empty(String id, Family family) {
    return Component.builder(id).displayGroup(family.heading()).build();
  }

  private Component unknown(Component component, Family family, String problem) {
    Component base =
        Component.builder(family.id())
            .check(new FamilyComponent(family, found(family)).check(problem))
            .build();
    return component.toBuilder().extend(base).build();
  }

  /**
   * Adds an unknown component for each member that the files name but that was not found. While a
   * family has no members at all, its own component stands in for them.
   */
  private void addMissing() {
    Optional<Family> blind =
        rules.families().values().stream().filter(family -> found(family).isBlind()).findFirst();
    Set<String> named = new LinkedHashSet<>();
    components
        .values()
        .forEach(component -> component.group().ifPresent(group -> named.addAll(group.members())));
    if (blind.isEmpty()) {
      named.addAll(rules.reader().changes().ids());
      edges.values().forEach(targets -> named.addAll(targets.keySet()));
    }
    named.removeAll(components.keySet());
    List<String> known = List.copyOf(components.keySet());
    Family family = blind.orElse(rules.families().values().iterator().next());
    for (String id : named) {
      String problem =
          rules.reader().changes().isChanged(id)
              ? "the rule files add to a member '%s', but no family has found it%s; if it is not meant as a member, give it checks, or write 'checks: {}'"
              : "the rule files depend on '%s', but no family has found such a member%s";
      String hint = named.size() > MAX_PROBLEMS ? "" : Suggestion.nearestOf(id, known);
      add(unknown(empty(id, family), family, problem.formatted(id, hint)));
    }
    for (Map<String, Impact> targets : edges.values()) {
      for (String target : List.copyOf(targets.keySet())) {
        if (!components.containsKey(target)) {
          targets.merge(
              family.id(),
              targets.remove(target),
              (old, next) -> Dependencies.passesNothing(old) ? next : old);
        }
      }
    }
  }

  /** Kubernetes says which workloads exist, so it is no error if the files name another. */
  private void dropMissing(WorkloadComponents found) {
    problems(found.id()).addAll(found.problems());
    for (Component component : List.copyOf(components.values())) {
      component.group().stream()
          .flatMap(group -> group.members().stream())
          .filter(id -> !components.containsKey(id))
          .toList()
          .forEach(id ->
              add(
                  Component.builder(id)
                      .check(
                          found.check(
                              "the group '%s' lists it, but there is no such workload"
                                  .formatted(component.id())))
                      .build()));
    }
    unknownNames.addAll(rules.reader().changes().ids());
    edges.values().forEach(targets -> unknownNames.addAll(targets.keySet()));
    unknownNames.removeIf(name -> components.containsKey(name) || found.knows(name));
    edges.values().forEach(targets -> targets.keySet().retainAll(components.keySet()));
  }

  /** Returns the names in the files that no workload has. */
  Set<String> unknownNames() {
    return unknownNames;
  }

  private void dropDisabled(Map<String, Impact> targets) {
    targets
        .entrySet()
        .removeIf(edge ->
            !components.containsKey(edge.getKey())
                && rules.excludes(edge.getKey())
                && Dependencies.passesNothing(edge.getValue()));
  }

  /**
   * Reports the cycles that only exist with the members, such as a template that depends on two of
   * its own members. A dependency of a member in each cycle becomes {@code maybe}.
   */
  private void breakCycles() {
    Map<String, String> families = new HashMap<>();
    members.keySet().forEach(member -> families.put(member.id(), member.family()));
    workloadIds.forEach(id -> families.put(id, workloads.orElseThrow().id()));
    for (List<List<String>> cycles = cycles(); !cycles.isEmpty(); cycles = cycles()) {
      for (List<String> cycle : cycles) {
        // The loader has refused every cycle without a member.
        String member = cycle.stream().filter(families::containsKey).findFirst().orElseThrow();
        edges(member).put(cycle.get(cycle.indexOf(member) + 1), Impact.maybe());
        problems(Objects.requireNonNull(families.get(member)))
            .add(
                "circular dependencies: %s; change one of these impacts to 'maybe'"
                    .formatted(String.join(" -> ", cycle)));
      }
    }
  }

  private List<List<String>> cycles() {
    Map<String, Set<String>> needs = new LinkedHashMap<>();
    components.forEach((id, component) -> {
      Set<String> targets = new LinkedHashSet<>(edges(id).keySet());
      targets.removeIf(
          target -> Dependencies.passesNothing(Objects.requireNonNull(edges(id).get(target))));
      component.group().ifPresent(group -> targets.addAll(group.members()));
      needs.put(id, targets);
    });
    return Cycles.find(needs);
  }

  private void addCalls(String family, FamilyFindings found) {
    Map<String, Optional<String>> resolved = new HashMap<>();
    Map<String, Set<String>> calls = new HashMap<>();
    for (List<String> call : found.calls()) {
      Optional<String> from =
          resolved.computeIfAbsent(call.get(0), name -> ids.resolve(family, name));
      Optional<String> to =
          resolved.computeIfAbsent(call.get(1), name -> ids.resolve(family, name));
      if (from.isPresent() && to.isPresent() && !from.equals(to)) {
        calls.computeIfAbsent(from.get(), id -> new TreeSet<>()).add(to.get());
      }
    }
    calls.forEach(
        (from, targets) -> targets.forEach(to -> edges(from).putIfAbsent(to, Impact.maybe())));
  }

  private Component finish(String id, Component component) {
    Family family = rules.families().get(id);
    if (family != null) {
      return new FamilyComponent(family, found(family))
          .component(Text.limit(problems(id), MAX_PROBLEMS));
    }
    List<Dependency> all =
        edges(id).entrySet().stream()
            .map(edge -> new Dependency(edge.getKey(), edge.getValue()))
            .toList();
    return all.equals(component.dependencies())
        ? component
        : component.toBuilder().dependencies(all).build();
  }

  List<Component> components() {
    return components.values().stream()
        .map(one -> workloads.map(all -> adapted(one, all)).orElse(one))
        .toList();
  }

  /** A mesh or a service graph remembers a service for a day after Kubernetes has removed it. */
  private Component adapted(Component component, WorkloadComponents found) {
    if (ids.isMember(component.id()) && found.isAbsent(component.id())) {
      return Components.withChecks(
          component.checks().stream()
              .map(check -> check.isSymptom() ? SharedChecks.whileCalled(check) : check)
              .toList(),
          component);
    }
    return workloadIds.contains(component.id()) ? component : found.shared().adapt(component);
  }

  /** Returns the written components and the members, with their keys. */
  List<LoadedComponent> loaded() {
    return loaded.entrySet().stream()
        .map(one -> one.getValue().with(Objects.requireNonNull(components.get(one.getKey()))))
        .toList();
  }

  /** Returns the queries of members that {@code where} limits. */
  Map<String, WrittenQuery> written() {
    Map<String, WrittenQuery> written = new HashMap<>();
    members.values().forEach(member -> written.putAll(member.written()));
    workloads.ifPresent(all -> all.members().forEach(member -> written.putAll(member.written())));
    return written;
  }

  Map<String, List<String>> memberIds() {
    Map<String, List<String>> all = new LinkedHashMap<>();
    findings
        .keySet()
        .forEach(family ->
            all.put(family, ids.members(family).stream().map(Member.Identity::id).toList()));
    workloads.ifPresent(found -> all.put(found.id(), found.memberIds()));
    return Collections.unmodifiableMap(all);
  }

  /** Returns the problems of all families, each with the id of its family. */
  List<String> allProblems() {
    List<String> all = new ArrayList<>();
    workloads
        .filter(found -> found.findings().isSilent())
        .ifPresent(found -> all.add(found.id() + ": kube-state-metrics lists no workload"));
    problems.forEach((family, own) ->
        Text.limit(own, MAX_PROBLEMS).forEach(problem -> all.add(family + ": " + problem)));
    return List.copyOf(all);
  }

  Optional<WorkloadOwnerships> ownerships() {
    return workloads.map(WorkloadComponents::ownerships);
  }

  Optional<Set<String>> workloadIds() {
    return workloads.map(any -> workloadIds);
  }
}
