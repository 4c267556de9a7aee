package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.counter.Protocol;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The components of a cluster with those of its workloads, for one set of findings. Immutable once
 * it is constructed.
 */
final class WorkloadComponents {
  private static final String LISTED = "listed_workloads";

  /**
   * Shorter than the hold times of the checks that read kube-state-metrics, so that their cause
   * comes first.
   */
  private static final HoldTimes HOLD =
      new HoldTimes(Duration.ofMinutes(4), Duration.ZERO, Duration.ZERO, Duration.ZERO);

  private final WorkloadRules workloads;
  private final WorkloadFindings findings;
  private final SharedChecks shared;
  private final Owners owners;
  private final Map<String, String> jobsOfChanged = new HashMap<>();
  private final Supplier<WorkloadOwnerships> ownerships;
  private final Map<WorkloadMember, Member> members = new HashMap<>();
  private final Map<String, LoadedComponent> components = new LinkedHashMap<>();
  private final Map<String, List<WorkloadMember>> byName = new HashMap<>();

  /** The written components that have the checks of a member. */
  private final Set<String> joined = new HashSet<>();

  private final List<String> problems = new ArrayList<>();

  /**
   * Builds the components.
   *
   * @param previous the last result for the same rules, whose members need not be read again
   */
  WorkloadComponents(
      FamilyRules rules,
      Census census,
      WorkloadFindings findings,
      Optional<WorkloadComponents> previous) {
    this.workloads = rules.workloads().orElseThrow();
    this.findings = findings;
    this.ownerships = () -> new WorkloadOwnerships(rules, census, findings);
    this.owners = census.inventory().owners();
    this.shared =
        new SharedChecks(
            workloads.tests(),
            Linker.of(census.workloads()),
            census.inventory().backends(),
            findings.absent(),
            (pod, check) ->
                owners
                    .of(pod)
                    .map(WorkloadName::of)
                    .filter(name -> hasCheck(name, check.id()))
                    .isPresent());
    Optional.of(findings.problem()).filter(one -> !one.isEmpty()).ifPresent(problems::add);
    Map<String, LoadedComponent> written = new LinkedHashMap<>(rules.written());
    written.keySet().removeAll(findings.retired());
    findings.absent().stream()
        .filter(name -> !workloads.tests().contain(name.namespace()))
        .forEach(name ->
            written.computeIfPresent(
                name.id(), (id, one) -> WorkloadRules.isAddition(one) ? null : one));
    Map<WorkloadMember, Optional<MemberValues.Template>> templates = new HashMap<>();
    for (WorkloadMember member : findings.members()) {
      Member read =
          previous
              .map(last -> last.members.get(member))
              .orElseGet(() -> member.expand(rules, templates));
      members.put(member, read);
      if (member.hasOwnRules(rules) && !member.choice().job().isEmpty()) {
        jobsOfChanged.put(member.id(), member.choice().job());
      }
      read.loaded()
          .ifPresentOrElse(
              loaded -> {
                if (member.isWritten(rules)) {
                  written.computeIfPresent(
                      member.id(), (id, own) -> DockerOwners.join(own, loaded));
                  joined.add(member.id());
                  return;
                }
                components.put(member.id(), member.limitedIfOwn(loaded, rules));
                written.remove(member.id());
                member
                    .names()
                    .forEach(name ->
                        byName.computeIfAbsent(name, first -> new ArrayList<>()).add(member));
              },
              () ->
                  problems.add(
                      "the rules cannot be applied to '%s': %s"
                          .formatted(member.id(), read.problem())));
    }
    Map<String, Map<String, Impact>> backends = new HashMap<>();
    findings
        .entrances()
        .behind()
        .forEach((id, entrances) ->
            entrances
                .keySet()
                .forEach(entrance ->
                    backends
                        .computeIfAbsent(entrance, first -> new LinkedHashMap<>())
                        .put(id, Impact.maybe())));
    for (WorkloadMember member : findings.members()) {
      components.computeIfPresent(
          member.id(),
          (id, one) -> {
            one.component()
                .position()
                .proxies()
                .forEach(proxy ->
                    backends
                        .computeIfAbsent(proxy.id(), first -> new LinkedHashMap<>())
                        .put(id, Impact.soft()));
            return withEdges(
                one, member.choice().name(), member.placement().edges(), written.keySet());
          });
    }
    written.forEach((id, one) ->
        components.put(
            id,
            withEdges(
                one,
                new WorkloadName("", id),
                backends.getOrDefault(id, Map.of()),
                written.keySet())));
    problems.addAll(findings.entrances().addTo(components, rules));
    problems.addAll(findings.onDocker().addTo(components, rules));
  }

  /**
   * Adds found dependencies to the written ones, in which the name of a workload means that of the
   * same namespace first.
   */
  private LoadedComponent withEdges(
      LoadedComponent loaded, WorkloadName name, Map<String, Impact> found, Set<String> written) {
    Component component = loaded.component();
    Map<String, Impact> edges = new LinkedHashMap<>();
    for (Dependency edge : component.dependencies()) {
      List<String> ids =
          written.contains(edge.on()) ? List.of(edge.on()) : resolve(edge.on(), name);
      ids.forEach(id ->
          edges.putIfAbsent(
              id,
              ids.size() == 1 || edge.impact().equals(Impact.none())
                  ? edge.impact()
                  : Impact.maybe()));
    }
    found.forEach(edges::putIfAbsent);
    edges.remove(component.id());
    return loaded.with(
        component.toBuilder()
            .dependencies(
                edges.entrySet().stream()
                    .map(edge -> new Dependency(edge.getKey(), edge.getValue()))
                    .toList())
            .build());
  }

  /** A namespace that has its own namesake of the dependent is another environment. */
  private List<String> resolve(String name, WorkloadName dependent) {
    String namespace = dependent.namespace();
    List<WorkloadMember> all = new ArrayList<>(byName.getOrDefault(name, List.of()));
    all.removeIf(one -> {
      WorkloadName other = one.choice().name();
      return !namespace.isEmpty()
          && !other.namespace().equals(namespace)
          && !other.longId().equals(name)
          && byName
              .getOrDefault(
                  new WorkloadName(other.namespace(), dependent.name()).longId(), List.of())
              .stream()
              .anyMatch(namesake -> !namesake.choice().isRemoved());
    });
    return Stream.<Predicate<WorkloadMember>>of(
            one -> one.choice().name().namespace().equals(namespace) && !one.choice().isRemoved(),
            one -> one.id().equals(name),
            one -> !workloads.tests().contain(one.choice().name().namespace()))
        .map(test -> all.stream().filter(test).map(WorkloadMember::id).toList())
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .orElse(byName.containsKey(name) ? List.of() : List.of(name));
  }

  private boolean hasCheck(WorkloadName name, String id) {
    return byName.getOrDefault(name.longId(), List.of()).stream()
        .map(one -> components.get(one.id()))
        .flatMap(one -> one.checks().stream())
        .anyMatch(one -> one.check().id().equals(id));
  }

  /** Returns whether a target is known to be a pod of no workload, in a namespace that is rated. */
  boolean leavesOut(Target target) {
    return findings.canCompute()
        && !findings.isSilent()
        && findings.problem().isEmpty()
        && owners.isUnowned(target)
        && workloads.basic(new WorkloadName(target.namespace(), target.pod())).isPresent();
  }

  /** Returns the job that scrapes a member, if the member's rules differ from its template. */
  Optional<String> jobIfChanged(String id) {
    return Optional.ofNullable(jobsOfChanged.get(id));
  }

  WorkloadFindings findings() {
    return findings;
  }

  /** Returns the owners at the time when these components were built. */
  WorkloadOwnerships ownerships() {
    return ownerships.get();
  }

  SharedChecks shared() {
    return shared;
  }

  /** Returns the id of the family's own component. */
  String id() {
    return workloads.main().id();
  }

  /** Returns the members, followed by the written components that are not retired. */
  Map<String, LoadedComponent> components() {
    return components;
  }

  List<String> memberIds() {
    return findings.members().stream()
        .map(WorkloadMember::id)
        .filter(id -> components.containsKey(id) && !joined.contains(id))
        .toList();
  }

  /** Returns the ids of the members that nothing can call. */
  Set<String> workers() {
    return findings.members().stream()
        .filter(one -> one.placement().isWorker())
        .map(WorkloadMember::id)
        .collect(Collectors.toSet());
  }

  /** Returns whether a workload is known under a name, even if it wants no pods. */
  boolean knows(String name) {
    return byName.containsKey(name)
        || findings.absent().stream()
            .anyMatch(one -> one.id().equals(name) || one.longId().equals(name));
  }

  /** Returns whether Kubernetes has removed all workloads of a name. */
  boolean isAbsent(String name) {
    return knows(name)
        && byName.getOrDefault(name, List.of()).stream().allMatch(one -> one.choice().isRemoved());
  }

  /** Returns the services that serve a protocol, but only count the failures of other requests. */
  List<String> notRating(Protocol protocol) {
    return findings.members().stream()
        .filter(one ->
            findings.protocols().getOrDefault(one.choice().name(), Set.of()).contains(protocol))
        .filter(one -> workloads.template(one.choice().template()).kind() == Kind.SERVICE)
        .map(WorkloadMember::id)
        .filter(id -> {
          List<Query> failures = failures(id);
          Shapes shapes = workloads.questions().shapes().orElseThrow();
          return !failures.isEmpty()
              && failures.stream().noneMatch(one -> protocol.isCountedBy(one, shapes));
        })
        .toList();
  }

  /** Leaves out the optional checks, such as that on callers. */
  private List<Query> failures(String id) {
    return Stream.ofNullable(components.get(id))
        .flatMap(one -> one.checks().stream())
        .filter(one -> one.check().voters().expected() > 0)
        .flatMap(one -> one.guard().stream())
        .map(FailureGuard::failures)
        .toList();
  }

  Collection<Member> members() {
    return members.values();
  }

  List<String> problems() {
    return problems;
  }

  /**
   * Returns the check of the discovery. On Docker, that is the template's check of cAdvisor.
   *
   * @param problem the reason why the check is unknown, or an empty string
   */
  Check check(String problem) {
    return checksOfAgents()
        .filter(Check::isUp)
        .findFirst()
        .map(agents -> agents.toBuilder().unknownBecause(problem).build())
        .orElseGet(() -> checkOfKubernetes(problem));
  }

  private Stream<Check> checksOfAgents() {
    return workloads.questions().docker().stream()
        .flatMap(any -> workloads.main().loaded().component().checks().stream())
        .filter(WorkloadStandIns::isOfAgent)
        .map(one -> one.toBuilder().means(Meaning.DISCOVERY).build());
  }

  /**
   * Counts the workloads, so a cluster that is not discovered again is unknown once there are more.
   */
  private Check checkOfKubernetes(String problem) {
    List<Query> lists = workloads.questions().wanted();
    List<Query> count =
        findings.canCompute()
            ? List.of(
                Query.of(
                    "sum(max by (namespace, deployment, statefulset) (%s or %s or %s) > bool 0)"
                        .formatted(
                            lists.get(0).text(),
                            lists.get(1).text(),
                            workloads.questions().existing().text())))
            : lists;
    double limit = findings.canCompute() ? findings.count() : Double.POSITIVE_INFINITY;
    Condition isKnown =
        new Condition(
            LISTED + " <= " + SampleText.number(limit),
            "workloads at the time of discovery",
            new Condition.Limit(
                0, problem.isEmpty() ? limit : -1, Truth.HOLDS, Truth.HOLDS, Truth.FAILS),
            List.of());
    Question question =
        new Question(
            List.of(new Input(LISTED, count, Optional.empty(), Optional.empty())),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            OptionalDouble.empty());
    return Check.builder(
            "discovery",
            question,
            new Voters(List.of(), 1, List.of(), Optional.of(Rating.UNKNOWN), false),
            Bands.healthy(isKnown).withOtherwise(Rating.UNKNOWN))
        .about(
            new About(
                "Workloads that kube-state-metrics lists",
                "Whether every workload is known and rated.",
                "First: `kubectl get pods -A -l app.kubernetes.io/name=kube-state-metrics`. The workloads may be well.",
                Map.of()))
        .combine(Combination.worst())
        .holdTimes(HOLD)
        .means(Meaning.DISCOVERY)
        .unknownBecause(problem)
        .build();
  }

  /** Returns the family's own component, which rates nothing but the discovery. */
  Component component(List<String> allProblems) {
    boolean isDocker = workloads.questions().docker().isPresent();
    return Component.builder(id())
        .about(
            new About(
                isDocker ? "cAdvisor" : "List of workloads",
                "The discovery of the workloads that %s runs."
                    .formatted(isDocker ? "Docker" : "Kubernetes"),
                "",
                Map.of()))
        .position(new Position(List.of(Position.ALL), List.of()))
        .checks(
            Stream.concat(
                    Stream.of(check(String.join("; ", allProblems))),
                    checksOfAgents().filter(one -> !one.isUp()))
                .toList())
        .build();
  }
}
