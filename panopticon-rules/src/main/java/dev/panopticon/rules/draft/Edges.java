package dev.panopticon.rules.draft;

import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.loader.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the dependencies between the components of a draft that are known or can be guessed. */
final class Edges {
  /** With more services than this, a guess that each calls all others would explain anything. */
  private static final int MAX_GUESSED_SERVICES = 10;

  /** The same holds for stores. It also keeps the file from growing with services times stores. */
  static final int MAX_GUESSED_STORES = 10;

  private static final String ENTRANCE_NAME =
      "(.*-)?(front|frontend|storefront|gateway|web|www|ui|bff)(-.*)?";

  private static final String HOST = "host";
  private static final String NONE = "none";
  private static final Line MAYBE = Line.of("maybe");
  private static final Map<String, Impact> PASSING =
      Map.of("hard", Impact.hard(), "warn", Impact.warn(), "soft", Impact.soft());

  private final Inventory inventory;
  private final Calls calls;
  private final List<DraftComponent> components;

  /** The applications, with or without a counter of requests. */
  private final List<DraftComponent> services;

  private final Map<String, Map<String, Line>> edges = new HashMap<>();

  /** The components that users reach first: the backends of proxies, or else those named so. */
  private final Set<String> entrances = new HashSet<>();

  /** The packs of the services that have the metrics of a store's clients, by the store's id. */
  private final Map<String, List<List<Pack>>> packsOfClients = new HashMap<>();

  private final Map<String, List<DraftComponent>> byPack = new HashMap<>();

  private Edges(Inventory inventory, Calls calls, List<DraftComponent> components) {
    this.inventory = inventory;
    this.calls = calls;
    this.components = components;
    this.services = components.stream().filter(DraftComponent::isApplication).toList();
  }

  /** Returns the impact of each dependency, by the ids of the dependent and the dependency. */
  static Map<String, Map<String, Line>> of(
      Inventory inventory, Calls calls, List<DraftComponent> components) {
    Edges found = new Edges(inventory, calls, components);
    found.all(Kind.PROXY).forEach(found::addBackends);
    found.addCalledServices();
    found.all(Kind.PROBE).forEach(found::addProbed);
    found.addStores();
    components.stream().filter(DraftComponent::isUsedByPods).forEach(found::addUsingPods);
    components.forEach(found::addRoles);
    components.forEach(found::addMachines);
    components.forEach(found::removeRedundant);
    components.forEach(found::connectOrphan);
    return found.edges;
  }

  private List<DraftComponent> all(Kind... kinds) {
    return components.stream().filter(one -> List.of(kinds).contains(one.kind())).toList();
  }

  private Map<String, Line> from(String id) {
    return edges.computeIfAbsent(id, key -> new LinkedHashMap<>());
  }

  /** Adds a dependency. One that is known replaces a guess. */
  private void add(DraftComponent from, DraftComponent to, Line impact) {
    if (!from.id().equals(to.id())) {
      from(from.id()).merge(to.id(), impact, (old, given) -> old.equals(MAYBE) ? given : old);
    }
  }

  /** Adds a known dependency if there is exactly one candidate, and guesses otherwise. */
  private void addOneOf(DraftComponent from, List<DraftComponent> candidates, Line impact) {
    candidates.forEach(to -> add(from, to, candidates.size() == 1 ? impact : MAYBE));
  }

  /**
   * Guesses the stores of each service. Among many stores, it gets those that are named after it
   * and, if they are few, the shared ones, or else the shared ones of its namespace.
   */
  private void addStores() {
    List<DraftComponent> shared = new ArrayList<>(all(Kind.STORE));
    if (shared.size() > MAX_GUESSED_STORES) {
      for (DraftComponent store : all(Kind.STORE)) {
        List<String> words = Calls.words(store.jobs().get(0).name());
        services.stream()
            .filter(service -> Collections.indexOfSubList(words, Calls.words(service.id())) >= 0)
            .max(Comparator.comparingInt(service -> service.id().length()))
            .ifPresent(
                owner -> {
                  add(owner, store, MAYBE);
                  shared.remove(store);
                });
      }
    }
    for (DraftComponent service : services) {
      List<DraftComponent> own = new ArrayList<>(shared);
      if (own.size() > MAX_GUESSED_STORES) {
        own.removeIf(store -> !namespace(store).equals(namespace(service)));
      }
      if (own.size() <= MAX_GUESSED_STORES) {
        own.stream().filter(store -> mayUse(service, store)).forEach(to -> add(service, to, MAYBE));
      }
    }
  }

  /** A service would have the metrics of a store's clients if a service with its packs has them. */
  private boolean mayUse(DraftComponent service, DraftComponent store) {
    return calls.isClient(service, store)
        || libraries(service).isEmpty()
        || !packsOfClients
            .computeIfAbsent(
                store.id(),
                id ->
                    services.stream()
                        .filter(one -> calls.isClient(one, store))
                        .map(Edges::libraries)
                        .distinct()
                        .toList())
            .contains(libraries(service));
  }

  /** Returns the packs that show which libraries a service uses. */
  private static List<Pack> libraries(DraftComponent service) {
    return service.packs().stream()
        .filter(pack -> !pack.name().equals(Shapes.PACK) && !pack.isAddition())
        .toList();
  }

  private String namespace(DraftComponent component) {
    return inventory.targets(component.jobs()).get(0).labels().value("namespace");
  }

  private void addUsingPods(DraftComponent system) {
    services.stream()
        .filter(service -> inventory.targets(service.jobs()).stream().anyMatch(Target::isPod))
        .forEach(service -> add(service, system, MAYBE));
  }

  private void addProbed(DraftComponent probe) {
    List<Target> targets = inventory.targets(probe.jobs());
    if (targets.stream().allMatch(this::mayBeNeeded)) {
      services.forEach(service -> add(service, probe, MAYBE));
      for (Target target : targets) {
        calls.resolve(target.instance(), all(Kind.STORE)).forEach(to -> add(probe, to, MAYBE));
        calls.resolve(target.instance(), all(Kind.MACHINES)).forEach(to -> add(probe, to, MAYBE));
      }
    } else {
      targets.forEach(target -> addProbed(probe, target));
    }
  }

  /** Only the same host and port prove what a probe reaches. */
  private void addProbed(DraftComponent probe, Target target) {
    List<DraftComponent> found =
        calls.resolve(target.instance(), all(Kind.PROXY, Kind.SERVICE, Kind.UNKNOWN, Kind.STORE));
    String address = Target.addressOf(target.instance());
    String usualPort = target.instance().startsWith("https:") ? ":443" : ":80";
    List<DraftComponent> exact =
        found.stream()
            .filter(
                one ->
                    calls.hasTarget(
                        one, own -> List.of(address, address + usualPort).contains(own.instance())))
            .toList();
    List<DraftComponent> proxies = found.stream().filter(all(Kind.PROXY)::contains).toList();
    if (!exact.isEmpty()) {
      addOneOf(probe, exact, new Line("hard", "runs at a probed address"));
    } else if (!proxies.isEmpty()) {
      proxies.forEach(to -> add(probe, to, MAYBE));
    } else {
      all(Kind.PROXY).forEach(to -> add(probe, to, MAYBE));
      (found.isEmpty() && all(Kind.PROXY).isEmpty() ? services : found)
          .forEach(to -> add(probe, to, MAYBE));
    }
  }

  /** A port is taken for that of a proxy on its machine, or of a service with its host's name. */
  private boolean mayBeNeeded(Target probed) {
    return ProbedPorts.isUnscraped(probed, inventory.targets())
        && calls.resolve(probed.instance(), all(Kind.PROXY)).isEmpty()
        && services.stream()
            .noneMatch(one -> probed.machine().replaceFirst("-?[0-9]+$", "").equals(one.id()));
  }

  private void addBackends(DraftComponent proxy) {
    List<DraftComponent> candidates = all(Kind.SERVICE, Kind.UNKNOWN, Kind.STORE);
    Set<String> named = new HashSet<>();
    for (String name : calls.names(proxy)) {
      List<DraftComponent> found = calls.resolve(name, candidates);
      addOneOf(proxy, found, new Line("soft", "is one of its backends"));
      found.forEach(backend -> named.add(backend.id()));
    }
    entrances.addAll(named);
    if (named.isEmpty()) {
      all(Kind.PROXY).forEach(to -> add(proxy, to, MAYBE));
      (services.isEmpty() ? all(Kind.UNKNOWN) : services).forEach(to -> add(proxy, to, MAYBE));
    } else {
      // A backend may have a name of its own. Behind a service, the others are reached anyway.
      services.stream()
          .filter(service -> services.stream().noneMatch(one -> named.contains(one.id())))
          .forEach(service -> add(proxy, service, MAYBE));
    }
  }

  /**
   * Adds the calls that client metrics show, and guesses those of services without such metrics. No
   * guess points against a known call, or from an inner service to an entrance.
   */
  private void addCalledServices() {
    List<DraftComponent> callees = all(Kind.SERVICE, Kind.UNKNOWN);
    List<DraftComponent> unmeasured = new ArrayList<>();
    for (DraftComponent service : services) {
      Set<String> names = calls.names(service);
      for (String name : names) {
        List<DraftComponent> found = calls.resolve(name, callees);
        (found.isEmpty() ? calls.resolve(name, all(Kind.STORE, Kind.PLATFORM)) : found)
            .forEach(to -> add(service, to, new Line("maybe", "its client metrics show calls")));
      }
      if (from(service.id()).isEmpty() && names.stream().noneMatch(Calls::isExternal)) {
        unmeasured.add(service);
      }
    }
    if (all(Kind.SERVICE).size() > MAX_GUESSED_SERVICES) {
      return;
    }
    if (services.size() > MAX_GUESSED_SERVICES) {
      unmeasured.removeIf(DraftComponent::lacksCounter);
      callees = callees.stream().filter(one -> !one.lacksCounter()).toList();
    }
    if (entrances.isEmpty()) {
      callees.stream()
          .map(DraftComponent::id)
          .filter(id -> id.matches(ENTRANCE_NAME))
          .forEach(entrances::add);
    }
    Map<String, Set<String>> known = new HashMap<>();
    callees.forEach(callee -> known.put(callee.id(), reached(callee.id(), new HashSet<>())));
    for (DraftComponent service : unmeasured) {
      for (DraftComponent other : callees) {
        boolean isUpwards =
            known.getOrDefault(other.id(), Set.of()).contains(service.id())
                || (entrances.contains(other.id()) && !entrances.contains(service.id()));
        // Without a symptom of its own to explain, a guess would only close a cycle.
        boolean isUseless = service.lacksCounter() && other.kind() == Kind.SERVICE;
        if (!isUpwards && !isUseless && mayBeGuessed(other)) {
          add(service, other, MAYBE);
        }
      }
    }
  }

  /**
   * The loss of a component that only guesses lead to is a warning, unless its own requests fail.
   * That is too mild for a job that has no check to show that its users are not served.
   */
  private boolean mayBeGuessed(DraftComponent callee) {
    return callee.checks().containsKey(UnknownJobs.CONNECTION)
        || callee.has(Shapes.PACK)
        || callee.jobs().stream().anyMatch(inventory::hasRequests);
  }

  private Set<String> reached(String id, Set<String> seen) {
    for (String next : from(id).keySet()) {
      if (seen.add(next)) {
        reached(next, seen);
      }
    }
    return seen;
  }

  /** Adds the dependencies that a pack declares, such as the database of a pooler. */
  private void addRoles(DraftComponent component) {
    for (Pack pack : component.packs()) {
      pack.impacts()
          .forEach(
              (role, impact) -> {
                if (!role.equals(HOST) && !pack.isAddition()) {
                  addOneOf(
                      component, players(pack, role), impact.isEmpty() ? MAYBE : Line.of(impact));
                }
              });
    }
  }

  private List<DraftComponent> players(Pack pack, String role) {
    return pack.players(role).stream()
        .map(player -> byPack.computeIfAbsent(player, this::withPack))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private List<DraftComponent> withPack(String name) {
    return components.stream().filter(one -> one.has(name)).toList();
  }

  /**
   * Adds the machines that a component runs on. Their warnings are not passed on, because one clock
   * that is not synchronised must not make every component a warning. Nothing is passed on to a
   * component that uses only some of the machines.
   */
  private void addMachines(DraftComponent component) {
    if (component.kind() == Kind.MACHINES || component.kind() == Kind.PROBE) {
      return;
    }
    Set<String> own = inventory.machines(component);
    for (DraftComponent hosts : all(Kind.MACHINES)) {
      Set<String> machines = inventory.machines(hosts);
      long shared = machines.stream().filter(own::contains).count();
      if (shared == machines.size()) {
        add(component, hosts, Line.of("soft"));
      } else if (shared > 0) {
        String remark = "runs on %d of %d machines".formatted(shared, machines.size());
        add(component, hosts, new Line("maybe", remark));
      } else if (inventory.targets(component.jobs()).stream().anyMatch(Target::isPod)) {
        add(component, hosts, MAYBE);
      }
    }
  }

  /** Removes the dependencies that pass on nothing more than another path does. */
  private void removeRedundant(DraftComponent component) {
    Map<String, Line> own = from(component.id());
    for (Map.Entry<String, Line> edge : List.copyOf(own.entrySet())) {
      String to = edge.getKey();
      Impact direct = PASSING.get(edge.getValue().yaml());
      if (direct != null
          && List.of(Rating.values()).stream()
              .noneMatch(
                  rating ->
                      direct
                          .passes(rating)
                          .isWorseThan(passed(component.id(), to, rating, true)))) {
        own.remove(to);
      }
    }
  }

  /** Returns the worst rating that reaches one component if another has the given rating. */
  private Rating passed(String id, String origin, Rating rating, boolean skipsDirectEdge) {
    if (id.equals(origin)) {
      return rating;
    }
    Rating worst = Rating.HEALTHY;
    for (Map.Entry<String, Line> edge : from(id).entrySet()) {
      Impact impact = PASSING.get(edge.getValue().yaml());
      if (impact != null && !(skipsDirectEdge && edge.getKey().equals(origin))) {
        worst = Rating.worst(worst, impact.passes(passed(edge.getKey(), origin, rating, false)));
      }
    }
    return worst;
  }

  /** Gives a component without any edge one that has no effect, as a place to add real ones. */
  private void connectOrphan(DraftComponent component) {
    if (from(component.id()).isEmpty()
        && edges.values().stream().noneMatch(others -> others.containsKey(component.id()))) {
      // The machines and the platform come last in the list.
      components.stream()
          .filter(other -> !other.id().equals(component.id()))
          .reduce((first, last) -> last)
          .ifPresent(
              other -> add(component, other, new Line(NONE, "no effect: no dependency was found")));
    }
  }
}
