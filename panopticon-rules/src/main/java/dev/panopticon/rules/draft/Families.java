package dev.panopticon.rules.draft;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.text.Durations;
import dev.panopticon.rules.draft.RulePack.Parameter;
import dev.panopticon.rules.internal.loader.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the families of a draft. Only one source of services is used, so that none is rated
 * twice:
 *
 * <ol>
 *   <li>the family with calls, such as a service graph or mesh, that knows the most services
 *   <li>otherwise the families without calls, such as deployments, if one has many members
 *   <li>otherwise a family whose members are jobs, if there are many
 * </ol>
 *
 * <p>If there are only a few workloads or jobs, the other packs are used, because they know the
 * expected number of instances.
 */
final class Families {
  private static final int MANY = 20;
  private static final long MIN_WINDOW_SECONDS = 60;
  private static final long MAX_WINDOW_SECONDS = 360;

  private static final String JOB = "job";

  /** The label for the namespace of a member, by the label for its name. */
  private static final Map<String, String> NAMESPACES =
      Map.of(
          "deployment",
          "namespace",
          "statefulset",
          "namespace",
          "dst_deployment",
          "dst_namespace",
          "destination_workload",
          "destination_workload_namespace",
          "server",
          "server_k8s_namespace_name");

  private final ServerQueries server;
  private final Map<Pack, List<Sample>> found = new LinkedHashMap<>();
  private final Map<Pack, Set<String>> names = new LinkedHashMap<>();
  private final Map<Pack, DraftComponent> chosen = new LinkedHashMap<>();

  /** The ids of the members of the service graph or mesh. */
  private final Set<String> called = new HashSet<>();

  private final Set<String> excluded = new TreeSet<>();
  private final List<DraftComponent> replaced = new ArrayList<>();

  private Families(ServerQueries server) {
    this.server = server;
  }

  /** Queries a server for the members that each family would have. */
  static Families find(ServerQueries server, Collection<Pack> packs) throws DraftException {
    Families families = new Families(server);
    List<Pack> sources =
        packs.stream()
            .filter(pack -> !pack.memberLabel().isEmpty() && !pack.hints().members().isEmpty())
            .toList();
    Map<String, List<Sample>> answers =
        server.askAll(sources.stream().map(Families::query).toList());
    for (Pack source : sources) {
      List<Sample> samples = answers.getOrDefault(query(source), List.of());
      if (!samples.isEmpty()) {
        families.found.put(source, samples);
        families.names.put(source, values(samples, source.memberLabel()));
      }
    }
    return families;
  }

  private static String query(Pack source) {
    Set<String> labels = new TreeSet<>(List.of(JOB, source.memberLabel(), namespaceLabel(source)));
    return "count by (%s) (%s)".formatted(String.join(", ", labels), source.hints().members());
  }

  private static String namespaceLabel(Pack source) {
    return NAMESPACES.getOrDefault(source.memberLabel(), "namespace");
  }

  private Set<String> namespaces(Pack source) {
    Set<String> all = values(found.getOrDefault(source, List.of()), namespaceLabel(source));
    all.remove("");
    return all;
  }

  /** Returns the namespaces in which a service graph or mesh has seen calls. */
  Set<String> calledNamespaces() {
    return sourceOfCalls().map(this::namespaces).orElse(Set.of());
  }

  private static Set<String> values(List<Sample> samples, String label) {
    return samples.stream()
        .map(sample -> sample.labels().value(label))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isOfJobs(Pack source) {
    return source.memberLabel().equals(JOB);
  }

  /** Returns the families of one kind that have members, the largest first. */
  private List<Pack> bySize(Predicate<Pack> kind) {
    return names.keySet().stream()
        .filter(kind)
        .sorted(Comparator.comparingInt(source -> -names(source).size()))
        .toList();
  }

  /** Returns whether a service graph or a mesh gives something to rate, even without any job. */
  boolean hasCalls() {
    return sourceOfCalls().isPresent();
  }

  private Optional<Pack> sourceOfCalls() {
    return bySize(source -> source.findsCalls() && !isOfJobs(source)).stream().findFirst();
  }

  /**
   * Chooses the families.
   *
   * @param components the components for the jobs of the server
   * @return these components, without what the families rate instead
   */
  List<DraftComponent> choose(List<DraftComponent> components, Inventory inventory)
      throws DraftException {
    List<DraftComponent> rest = new ArrayList<>(components);
    Optional<Pack> calls = sourceOfCalls();
    List<Pack> workloads = bySize(source -> !source.findsCalls() && !isOfJobs(source));
    if (calls.isPresent()) {
      names(calls.get()).forEach(name -> called.add(Ids.of(name)));
      add(calls.get(), rest, window(calls.get()));
      adoptWriters(calls.get(), rest);
      nameAfterMembers(rest);
    } else if (!workloads.isEmpty() && names(workloads.get(0)).size() >= MANY) {
      for (Pack source : workloads) {
        // Two families cannot have a member of the same name.
        if (chosen.keySet().stream()
            .allMatch(other -> Collections.disjoint(names(other), names(source)))) {
          add(source, rest, Map.of());
        }
      }
    } else {
      for (Pack source : bySize(Families::isOfJobs)) {
        List<DraftComponent> members =
            new ArrayList<>(rest.stream().filter(one -> isMember(one, source)).toList());
        if (members.size() >= MANY) {
          // Only a component of its own can be behind a proxy.
          members.removeAll(Backends.among(rest, inventory, server));
        }
        if (members.size() >= MANY) {
          rest.removeAll(members);
          replaced.addAll(members);
          addJobs(source, members, rest);
        }
      }
    }
    return rest;
  }

  private boolean isMember(DraftComponent component, Pack source) {
    return source.hints().replaces().stream().anyMatch(component::has)
        && component.checks().isEmpty()
        && !component.has(Shapes.PACK) // the family would not see its work
        && component.jobs().stream()
            .allMatch(
                job ->
                    !job.pushes() && job.where().isEmpty() && names(source).contains(job.label()));
  }

  /**
   * Adds a family of jobs, which keep the other packs that they all have. It skips jobs that
   * another component already rates.
   */
  private void addJobs(Pack source, List<DraftComponent> members, List<DraftComponent> rest)
      throws DraftException {
    List<Job> jobs = members.stream().flatMap(one -> one.jobs().stream()).toList();
    Set<String> others = new TreeSet<>(names(source));
    Job.labels(jobs).forEach(others::remove);
    names(source).removeAll(others);
    Map<String, Line> parameters = new LinkedHashMap<>(window(source));
    parameter(source, "_ignored")
        .filter(name -> !others.isEmpty())
        .ifPresent(name -> parameters.put(name, Line.list(others, "other components rate these")));
    List<Pack> packs = new ArrayList<>(List.of(source));
    Map<String, Line> keys = new LinkedHashMap<>();
    if (members.stream().allMatch(one -> one.keys().containsKey("runbook"))) { // they are pods
      keys.put(
          "runbook",
          Line.of("\"First: `kubectl get pods -A | grep ${name}`, then read their logs.\""));
    }
    for (Pack pack : members.get(0).packs()) {
      if (!source.hints().replaces().contains(pack.name())
          && members.stream().allMatch(one -> one.has(pack.name()))) {
        packs.add(pack);
        parameter(pack, "_job").ifPresent(name -> parameters.put(name, Line.of("\"${name}\"")));
        String voters = pack.about().voters();
        if (pack.declares(voters)) {
          parameters.put(voters, new Line("1", "a removed target is a scale-down"));
          String least = "{ at-least: %s }".formatted(voters);
          keys.put("voters", Line.of(least));
        }
      }
    }
    chosen.put(
        source,
        new DraftComponent(
            freeId(rest, source), Kind.SERVICE, packs, jobs, 0, parameters, keys, Map.of()));
  }

  private static Optional<String> parameter(Pack pack, String suffix) {
    return pack.parameters().stream()
        .map(Parameter::name)
        .filter(name -> name.endsWith(suffix))
        .findFirst();
  }

  private void add(Pack source, List<DraftComponent> others, Map<String, Line> parameters) {
    String id = freeId(others, source);
    chosen.put(
        source,
        new DraftComponent(
            id, Kind.SERVICE, List.of(source), List.of(), 0, parameters, Map.of(), Map.of()));
    Line off = new Line("false", "the family of %s.yaml rates this".formatted(source.name()));
    for (String replaced : source.hints().replaces()) {
      String[] path = replaced.split("/", 2);
      others.replaceAll(
          one ->
              path.length == 2 && one.has(path[0])
                  ? one.withCheckKey(one.idOf(path[0], path[1]), "enabled", off)
                  : one);
    }
  }

  private String freeId(List<DraftComponent> others, Pack source) {
    Set<String> taken = new HashSet<>();
    others.forEach(other -> taken.add(other.id()));
    names(source).forEach(name -> taken.add(Ids.of(name)));
    return Ids.free(source.id(), taken);
  }

  /**
   * Leaves a job that only pushes the series of a family to that family. Its series come and go
   * with the traffic, so they do not show whether it runs.
   */
  private void adoptWriters(Pack source, List<DraftComponent> components) {
    Set<String> labels = values(found.getOrDefault(source, List.of()), JOB);
    List<DraftComponent> writers =
        components.stream()
            .filter(one -> one.kind() == Kind.UNKNOWN && labels.contains(one.jobs().get(0).label()))
            .filter(one -> one.jobs().get(0).hasOnlyOwnMetrics())
            .toList();
    components.removeAll(writers);
    List<Job> jobs = writers.stream().flatMap(one -> one.jobs().stream()).toList();
    chosen.computeIfPresent(source, (same, one) -> one.withJobs(jobs));
  }

  /** A component with the id of a member adds to it. The job {@code shop/cart} is {@code cart}. */
  private void nameAfterMembers(List<DraftComponent> components) {
    for (int i = 0; i < components.size(); i++) {
      DraftComponent component = components.get(i);
      if ((component.kind() == Kind.SERVICE || component.kind() == Kind.UNKNOWN)
          && !ratesRequests(component.id())) {
        String id = Ids.of(component.jobs().get(0).name().replaceFirst(".*/", ""));
        if (ratesRequests(id) && components.stream().noneMatch(one -> one.id().equals(id))) {
          components.set(i, component.withId(id));
        }
      }
    }
  }

  /** Returns the parameter for a short window that holds three samples. */
  private Map<String, Line> window(Pack source) throws DraftException {
    Optional<String> parameter = parameter(source, "_window");
    String query = "max(count_over_time(%s[5m]))".formatted(source.hints().members());
    if (parameter.isEmpty()) {
      return Map.of();
    }
    Optional<Sample> most = server.ask(query).stream().findFirst();
    if (most.isEmpty()) {
      return Map.of();
    }
    long minutes = (long) Math.ceil(3 * 5 / most.get().value());
    long seconds = Math.min(MAX_WINDOW_SECONDS, Math.max(MIN_WINDOW_SECONDS, 60 * minutes));
    return Map.of(
        parameter.get(),
        new Line(
            Durations.printSetting(Duration.ofSeconds(seconds)),
            "the recent time in which errors must still show; it should hold three samples"));
  }

  /** Gives the chosen families their stacks. */
  void place(StackLabel stacks) {
    chosen.replaceAll(
        (source, family) ->
            stacks.addToFamily(
                family, namespaceLabel(source), isOfJobs(source) ? Set.of() : namespaces(source)));
  }

  /** Returns whether a chosen family of workloads has a member of this name. */
  boolean hasWorkload(String name) {
    return chosen.keySet().stream().anyMatch(one -> !one.findsCalls() && names(one).contains(name));
  }

  /** Returns the ids of the members that have a component for each of their namespaces instead. */
  Set<String> excluded() {
    return excluded;
  }

  /** Returns the components that the jobs of a family would have without it. */
  List<DraftComponent> replaced() {
    return replaced;
  }

  /** Returns the chosen families. */
  List<DraftComponent> all() {
    return List.copyOf(chosen.values());
  }

  /** Returns the chosen family of a service graph or mesh, if any. */
  Optional<DraftComponent> ofCalls() {
    return sourceOfCalls().map(chosen::get);
  }

  /** Returns whether a member with this id gets checks on the calls to it. */
  boolean ratesRequests(String id) {
    return called.contains(id);
  }

  /** Returns a line for each chosen family, with the number of its members. */
  List<String> summary() {
    List<String> lines = new ArrayList<>();
    chosen.forEach(
        (source, family) ->
            lines.add(
                "%s: %d found by %s; new ones are added automatically"
                    .formatted(family.id(), names(source).size(), source.name())));
    return lines;
  }

  private Set<String> names(Pack source) {
    return names.getOrDefault(source, Set.of());
  }
}
