package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.ComponentKind;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.Stacks;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.internal.words.Words;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Problems;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the written component that rates the targets of a Docker service. That component gets the
 * checks on its containers, so that both are one cause.
 */
final class DockerOwners {
  /** The addresses that Docker gives to the containers on its bridge networks. */
  private static final Pattern ON_BRIDGE =
      Pattern.compile("172\\.(1[7-9]|2[0-9]|3[01])\\.0\\.[0-9]+");

  private static final Map<String, String> FORKS = Map.of("mariadb", "mysql", "valkey", "redis");

  private final List<FoundWorkload> services;
  private final Map<WorkloadName, String> owners = new HashMap<>();
  private final Set<WorkloadName> agents = new LinkedHashSet<>();

  /** The projects in which each written service may run, if it is none of their services. */
  private final Map<String, Set<String>> projects = new TreeMap<>();

  /**
   * Finds the owners.
   *
   * @param before the ids of the last round, because targets vanish with their containers
   */
  DockerOwners(FamilyRules rules, Census census, Map<WorkloadName, String> before) {
    List<FoundWorkload> all =
        census.workloads().stream().filter(one -> one.docker().isPresent()).toList();
    List<LoadedComponent> candidates =
        rules.written().values().stream()
            .filter(one -> !all.isEmpty() && WorkloadRules.isWhole(one))
            .filter(
                one -> !one.source().map().has(Family.EACH) && one.component().group().isEmpty())
            .toList();
    List<String> hosts = all.isEmpty() ? List.of() : hosts(census.inventory().targets());
    all.stream()
        .filter(one -> isScrapedExporter(one, hosts, candidates))
        .forEach(one -> agents.add(one.name()));
    this.services = all.stream().filter(one -> !agents.contains(one.name())).toList();
    for (LoadedComponent written : candidates) {
      if (!WorkloadRules.isProbe(written) && !written.component().representsMachines()) {
        serviceOf(written, WorkloadRules.targetsOf(written, census.inventory()))
            .ifPresent(name -> owners.putIfAbsent(name, written.component().id()));
      }
    }
    for (LoadedComponent written : candidates) {
      if (ComponentKind.of(written).kind() == Kind.SERVICE
          && !owners.containsValue(written.component().id())) {
        placeByAddresses(written, rules, census.inventory(), before);
      }
    }
  }

  /**
   * cAdvisor reports no addresses. But a job that finds containers by DNS has as many targets on a
   * bridge network as its service has containers. A service that the files mention stays apart.
   */
  private void placeByAddresses(
      LoadedComponent written,
      FamilyRules rules,
      Inventory site,
      Map<WorkloadName, String> before) {
    String id = written.component().id();
    List<Target> targets = WorkloadRules.targetsOf(written, site);
    List<FoundWorkload> open =
        services.stream()
            .filter(one -> !owners.containsKey(one.name()) && isApplication(one))
            .toList();
    List<FoundWorkload> named =
        open.stream()
            .filter(one -> readsJob(written.component(), List.of(one.name().namespace())))
            .toList();
    boolean areContainers =
        !targets.isEmpty() && targets.stream().allMatch(one -> isOnBridge(one, site));
    List<FoundWorkload> possible =
        !named.isEmpty() ? named : areContainers ? open : onMachinesOf(targets, open);
    Stream.<Predicate<FoundWorkload>>of(
            one -> id.equals(before.get(one.name())),
            one ->
                areContainers
                    && possible.contains(one)
                    && docker(one).containers().size() == targets.size())
        .map(test -> open.stream().filter(test).map(FoundWorkload::name).toList())
        .filter(found -> found.size() == 1)
        .map(found -> found.get(0))
        .filter(name -> !isMentioned(name, rules))
        .findFirst()
        .ifPresentOrElse(
            name -> owners.put(name, id),
            () ->
                possible.forEach(one ->
                    projects
                        .computeIfAbsent(id, first -> new TreeSet<>())
                        .add(one.name().namespace())));
  }

  private static boolean isMentioned(WorkloadName name, FamilyRules rules) {
    return rules.excludes(name)
        || Stream.of(name.id(), name.longId())
            .anyMatch(
                id -> rules.written().containsKey(id) || rules.reader().changes().isChanged(id));
  }

  /** Some clouds give such addresses to machines, which then have further targets. */
  private static boolean isOnBridge(Target target, Inventory site) {
    return ON_BRIDGE.matcher(target.machine()).matches()
        && site.targets().stream()
            .noneMatch(one -> one.machine().equals(target.machine()) && !one.equals(target));
  }

  private static List<FoundWorkload> onMachinesOf(List<Target> targets, List<FoundWorkload> all) {
    List<String> machines = Target.values(targets, Target::machine);
    return all.stream()
        .filter(one -> !Collections.disjoint(docker(one).machines(), machines))
        .toList();
  }

  static FoundWorkload.OnDocker docker(FoundWorkload service) {
    return service.docker().orElseThrow();
  }

  /** Returns whether a service is neither a store, nor a proxy, nor a tool of operators. */
  static boolean isApplication(FoundWorkload service) {
    return !docker(service).isStore()
        && !docker(service).isProxy()
        && !StackChoice.isTool(service.name().name());
  }

  private static List<String> hosts(List<Target> targets) {
    return Target.values(targets, one -> one.address().fullName().replaceFirst("^tasks[.]", ""));
  }

  /** A name alone proves nothing, because a worker may export invoices. */
  private static boolean isScrapedExporter(
      FoundWorkload found, List<String> hosts, List<LoadedComponent> written) {
    List<String> names =
        found.docker().stream()
            .flatMap(one -> Stream.concat(Stream.of(one.service().name()), one.images().stream()))
            .toList();
    List<String> jobs =
        names.stream()
            .filter(name -> name.contains("exporter"))
            .flatMap(name -> Stream.of(name, measured(name)))
            .toList();
    return names.stream().anyMatch(name -> name.contains("cadvisor"))
        || (!jobs.isEmpty()
            && (hasName(found, hosts)
                || written.stream().anyMatch(one -> readsJob(one.component(), jobs))));
  }

  /**
   * The first kind of match that leads to exactly one service decides. Among namesakes, that is the
   * one on the machines of the targets.
   */
  private Optional<WorkloadName> serviceOf(LoadedComponent written, List<Target> targets) {
    List<String> hosts = hosts(targets);
    List<String> names = List.of(written.component().id());
    Predicate<FoundWorkload> isJob = one -> readsJob(written.component(), names(one).toList());
    return Stream.<Predicate<FoundWorkload>>of(
            one -> hasName(one, hosts) && (isJob.test(one) || hasName(one, names)),
            one -> hasName(one, hosts),
            isJob,
            one -> hasName(one, hosts.stream().map(DockerOwners::measured).toList()),
            one -> hasName(one, names),
            one -> runsImageOf(written, one))
        .map(test -> services.stream().filter(test).toList())
        .map(found -> found.size() > 1 && !targets.isEmpty() ? onMachinesOf(targets, found) : found)
        .filter(found -> found.size() == 1)
        .map(found -> found.get(0).name())
        .findFirst();
  }

  private static String measured(String exporter) {
    return exporter.replaceFirst("[-_](exporter|metrics)", "");
  }

  private static Stream<String> names(FoundWorkload service) {
    return Stream.concat(Stream.of(service.name().name()), service.services().stream());
  }

  private static boolean hasName(FoundWorkload service, List<String> names) {
    return names(service)
        .map(Ids::words)
        .anyMatch(names.stream().map(Ids::words).toList()::contains);
  }

  /** The targets of a service may vanish with its containers, so the rules are asked. */
  private static boolean readsJob(Component written, List<String> names) {
    return Coverage.selections(written.checks().stream().filter(Signs::readsTargets)).stream()
        .anyMatch(read ->
            names.stream()
                .flatMap(name -> Stream.of(name, name.replaceFirst("-", "_")))
                .anyMatch(
                    job -> read.job().matches(Labels.of(Map.of(Labels.NAME, "up", "job", job)))));
  }

  private static boolean runsImageOf(LoadedComponent written, FoundWorkload service) {
    String title = written.component().about().title();
    if (title.isEmpty() || ComponentKind.of(written).kind() != Kind.STORE) {
      return false;
    }
    String word = Ids.words(title).get(0);
    String system = Words.SYSTEM_NAMES.getOrDefault(word, word);
    return service.docker().stream()
        .flatMap(one -> one.images().stream())
        .anyMatch(image ->
            FORKS.getOrDefault(image, image).matches(Pattern.quote(system) + "(ql|db|-server)?"));
  }

  /** Returns the id of the written component for each service that has one. */
  Map<WorkloadName, String> written() {
    return owners;
  }

  /** Returns the services, without those that only report on others. */
  List<FoundWorkload> services() {
    return services;
  }

  /** Returns the projects in which a written service may run, if it is none of their services. */
  Set<String> projectsOf(String written) {
    return projects.getOrDefault(written, Set.of());
  }

  /** Returns whether a service only reports on others, so that its scrapes show its loss. */
  boolean isAgent(WorkloadName name) {
    return agents.contains(name);
  }

  /** Returns a written component with the checks, the stack and the team of its service. */
  static LoadedComponent join(LoadedComponent written, LoadedComponent service) {
    Component own = written.component();
    Component found = service.component();
    List<String> ids = own.checks().stream().map(Check::id).toList();
    List<LoadedCheck> added =
        service.checks().stream().filter(one -> !ids.contains(one.check().id())).toList();
    Map<String, String> labels = new HashMap<>(found.labels());
    labels.putAll(own.labels());
    DockerSteps steps = new DockerSteps(written, found);
    Component both =
        own.toBuilder()
            .checks(
                Stream.concat(
                        own.checks().stream().map(steps::of),
                        added.stream().map(LoadedCheck::check))
                    .toList())
            .about(steps.about())
            .labels(labels)
            .changes(found.changes())
            .reasons(found.reasons())
            .build();
    return new LoadedComponent(
        both,
        written.source().withMap(withStacks(written, service)),
        written.parameters(),
        Stream.concat(written.checks().stream(), added.stream()).toList());
  }

  /**
   * A component in the default stack joins its project. A service stays in the default stack too,
   * because it may need what runs outside of Docker.
   */
  private static Mapping withStacks(LoadedComponent written, LoadedComponent service) {
    Mapping keys = written.source().map();
    List<String> own = stacks(written);
    Kind kind = ComponentKind.of(written).kind();
    if (!own.equals(List.of(StackChoice.DEFAULT))) {
      return keys;
    }
    Set<String> all = new LinkedHashSet<>(kind == Kind.STORE ? List.of() : own);
    all.addAll(kind == Kind.PROXY ? List.of(Position.ALL) : stacks(service));
    return keys.overriddenBy(WorkloadStandIns.keys(Map.of(Stacks.KEY, all), keys.place()));
  }

  static List<String> stacks(LoadedComponent component) {
    return Stacks.read(new MappingReader(component.source().map(), new Problems()));
  }
}
