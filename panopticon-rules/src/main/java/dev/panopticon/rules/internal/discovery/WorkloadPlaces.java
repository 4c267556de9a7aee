package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.Decision;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Route;
import dev.panopticon.rules.internal.inventory.Scrape;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.ComponentKind;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.Stacks;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadTemplate;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the place of each workload among the others: its kind, its stack, its proxies and its
 * calls.
 */
final class WorkloadPlaces {

  /**
   * The place of one workload.
   *
   * @param hosts the names under which others call it
   * @param behind the labels of its backends, by the id of the proxy
   * @param edges the dependencies that its metrics show, or rule out
   * @param isWorker whether nothing can call it
   */
  record Placement(
      Kind kind,
      Decision<String> stack,
      Set<String> hosts,
      Map<String, Map<String, Set<String>>> behind,
      Map<String, Impact> edges,
      boolean isWorker) {}

  private final FamilyRules rules;
  private final WorkloadRules workloads;
  private final Map<WorkloadName, String> ids;
  private final Inventory inventory;
  private final Linker<WorkloadName> linker;
  private final Map<Route, Instant> routes;
  private final DockerRoutes onDocker;
  private final Map<String, Map<String, Map<String, Set<String>>>> entrances = new TreeMap<>();
  private final Map<WorkloadName, FoundWorkload> found = new HashMap<>();
  private final Map<WorkloadName, WorkloadChoice> choices = new HashMap<>();
  private final Map<WorkloadName, Set<String>> hosts = new HashMap<>();
  private final Map<WorkloadName, Map<String, Map<String, Set<String>>>> behind = new HashMap<>();
  private final Map<WorkloadName, Map<String, Impact>> edges = new HashMap<>();

  /** The namespaces that have a service. The stores of the others are shared. */
  private final Set<String> stacks;

  WorkloadPlaces(
      FamilyRules rules,
      Census census,
      List<WorkloadChoice> chosen,
      Map<WorkloadName, String> ids,
      DockerRoutes onDocker) {
    this.rules = rules;
    this.onDocker = onDocker;
    this.workloads = rules.workloads().orElseThrow();
    this.ids = ids;
    this.inventory = census.inventory();
    this.linker = Linker.of(census.workloads());
    this.routes = census.routes();
    census.workloads().forEach(one -> found.put(one.name(), one));
    chosen.forEach(one -> one.workloads().forEach(part -> choices.put(WorkloadName.of(part), one)));
    inventory
        .backends()
        .forEach((proxy, all) -> all.forEach(backend -> addBackend(proxy, backend)));
    rules.written().values().stream()
        .filter(WorkloadRules::isProbe)
        .forEach(probe -> addAddresses(probe, census.addresses()));
    chosen.stream().filter(one -> !one.isRemoved()).forEach(this::addCalls);
    chosen.stream()
        .filter(one ->
            !one.isBasic()
                && !workloads.template(one.template()).systems().isEmpty()
                && kind(one) == Kind.SERVICE)
        .collect(Collectors.groupingBy(one -> List.of(one.name().namespace(), one.template())))
        .values()
        .forEach(alike -> ruleOutStores(alike, chosen));
    this.stacks =
        Stream.concat(
                chosen.stream().filter(this::mayHaveUsers).map(one -> one.name().namespace()),
                Stacks.ofUsers(rules.written().values()))
            .collect(Collectors.toSet());
  }

  Placement of(WorkloadChoice choice) {
    WorkloadName name = choice.name();
    Kind kind = kind(choice);

    return new Placement(
        kind,
        new StackChoice(stacks).ofWorkload(name, kind, workloads.tests().contain(name.namespace())),
        hosts.getOrDefault(name, Set.of()),
        behind.getOrDefault(name, Map.of()),
        edges.getOrDefault(name, Map.of()),
        kind == Kind.SERVICE && isWorker(choice));
  }

  /** Its pods are behind no Service, and no metric shows that they get requests in another way. */
  private boolean isWorker(WorkloadChoice choice) {
    FoundWorkload workload = found(choice);
    return workload.lacksService()
        && workload.protocols().isEmpty()
        && workload.scrapes().keySet().stream().allMatch(one -> one.service().isEmpty())
        && !behind.containsKey(choice.name())
        && !hosts.containsKey(choice.name())
        && !entrances.containsKey(ids.getOrDefault(choice.name(), ""));
  }

  /**
   * Without telling metrics, a stateful set may be a store, and a deployment is a service unless it
   * belongs to a written component.
   */
  private Kind kind(WorkloadChoice choice) {
    WorkloadTemplate template = workloads.template(choice.template());
    if (!template.isPlain() && !choice.isBasic()) {
      return template.kind();
    }
    LoadedComponent written = rules.written().get(ids.get(choice.name()));
    if (written != null && WorkloadRules.isWhole(written)) {
      return ComponentKind.of(written).kind();
    }
    if (behind.containsKey(choice.name()) || hosts.containsKey(choice.name())) {
      return Kind.SERVICE;
    }
    if (found(choice).scrapes().keySet().stream().anyMatch(Scrape::isTaken)
        && choice.job().isEmpty()
        && !choice.isRemoved()) {
      return Kind.PLATFORM;
    }
    return choice.mayKeepData() ? Kind.UNKNOWN : Kind.SERVICE;
  }

  /** Returns the links that no {@link Placement} has. */
  FoundEntrances entrances() {
    return new FoundEntrances(entrances);
  }

  /** If no result has the address of a target, the targets are only the exporter itself. */
  private void addAddresses(LoadedComponent probe, Map<String, Set<String>> withResults) {
    String id = probe.component().id();
    Set<String> urls = new TreeSet<>(withResults.getOrDefault(id, Set.of()));
    List<String> targets =
        Target.values(WorkloadRules.targetsOf(probe, inventory), Target::instance);
    if (urls.isEmpty() || !Collections.disjoint(urls, targets)) {
      urls = new TreeSet<>(targets);
    }
    for (String url : urls) {
      Backend address = Backend.of(Labels.of(Map.of("instance", url)));
      onDocker
          .addAddress(id, url, urls, address, linker.ofAddress(url, routes).only())
          .ifPresent(owner -> addEntrance(owner, id, address));
    }
  }

  private void addEntrance(WorkloadName owner, String entrance, Backend backend) {
    WorkloadChoice choice = choices.get(owner);
    Set<String> rating =
        choice == null
            ? workloads.naming(Objects.requireNonNull(found.get(owner)))
            : Set.of(Objects.requireNonNull(ids.get(choice.name())));
    if (rating.size() == 1 && !rating.contains(entrance)) {
      backend.addTo(
          entrances
              .computeIfAbsent(rating.iterator().next(), id -> new TreeMap<>())
              .computeIfAbsent(entrance, id -> new TreeMap<>()));
    }
  }

  /**
   * Returns whether a workload that is gone may still be the cause of failures: something names it,
   * or it may have been a store.
   */
  boolean mayBeMissed(WorkloadChoice choice) {
    WorkloadName name = choice.name();
    return !workloads.tests().contain(name.namespace())
        && (behind.containsKey(name)
            || hosts.containsKey(name)
            || choice.mayKeepData()
            || entrances.containsKey(ids.getOrDefault(name, "")));
  }

  private FoundWorkload found(WorkloadChoice choice) {
    return Objects.requireNonNull(found.get(choice.name()));
  }

  private boolean mayHaveUsers(WorkloadChoice choice) {

    return !choice.isRemoved()
        && kind(choice) == Kind.SERVICE
        && !StackChoice.isTool(choice.name().name());
  }

  private void addBackend(String proxy, Backend backend) {
    WorkloadName owner =
        onDocker.addBackend(proxy, backend, linker.ofBackend(backend, routes)).orElse(null);
    if (owner == null || backend.labels().isEmpty()) {
      return;
    }
    WorkloadChoice choice = choices.get(owner);
    if (choice == null || WorkloadRules.isWhole(rules.written().get(ids.get(owner)))) {
      addEntrance(owner, proxy, backend);
    } else {
      backend.addTo(
          behind
              .computeIfAbsent(choice.name(), name -> new TreeMap<>())
              .computeIfAbsent(proxy, id -> new TreeMap<>()));
    }
  }

  private Map<String, Impact> edges(WorkloadChoice from) {
    return edges.computeIfAbsent(from.name(), name -> new TreeMap<>());
  }

  private void addCalls(WorkloadChoice caller) {
    for (String host : inventory.calledBy(List.of(caller.name()))) {
      Optional<WorkloadName> name = linker.ofHost(host, caller.name().namespace()).only();
      WorkloadChoice callee = name.map(choices::get).orElse(null);
      if (callee == null) {
        name.map(found::get).map(workloads::naming).orElse(Set.of(host)).stream()
            .filter(id -> rules.written().containsKey(id) && !rules.families().containsKey(id))
            .forEach(id -> edges(caller).put(id, Impact.maybe()));
      } else if (!callee.equals(caller)) {
        edges(caller).put(Objects.requireNonNull(ids.get(callee.name())), Impact.maybe());
        hosts
            .computeIfAbsent(callee.name(), key -> new TreeSet<>())
            .add(Address.withoutClusterDomain(host));
      }
    }
  }

  /**
   * A service would have the metrics of a store's clients if a neighbour with the same libraries
   * has them.
   */
  private void ruleOutStores(List<WorkloadChoice> alike, List<WorkloadChoice> all) {
    String namespace = alike.get(0).name().namespace();
    workloads
        .clients()
        .forEach((store, sign) -> {
          List<WorkloadChoice> others =
              alike.stream()
                  .filter(one ->
                      found(one).scrapes().values().stream()
                          .noneMatch(metrics -> metrics.recent().contains(sign)))
                  .toList();
          if (others.size() < alike.size()) {
            Stream<String> stores =
                rules.written().containsKey(store)
                    ? Stream.of(store)
                    : all.stream()
                        .filter(one ->
                            one.template().equals(store)
                                && one.name().namespace().equals(namespace))
                        .map(one -> ids.get(one.name()));
            stores.forEach(id -> others.forEach(one -> edges(one).putIfAbsent(id, Impact.none())));
          }
        });
  }
}
