package dev.panopticon.rules.draft;

import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the dependencies between the components of a draft that the metrics show. */
final class Edges {

  static final String BEHIND = "behind";

  private static final String HOST = "host";

  /** The role of probes and proxies for what is behind them, which only their targets show. */
  private static final String SERVICE = "service";

  /** Tools for the operators of stores. Their requests do not show that a store is theirs alone. */
  private static final Pattern CONSOLE =
      Pattern.compile(
          "pgadmin|pgweb|phpmyadmin|adminer|mongo-express|redis-?(insight|commander)|kibana|akhq|kafka-ui|operator");

  private static final Line MAYBE = Line.of("maybe");
  private static final Map<String, Impact> PASSING =
      Map.of("hard", Impact.hard(), "warn", Impact.warn(), "soft", Impact.soft());

  private final Inventory inventory;
  private final Calls calls;
  private final StackLabel stacks;
  private final List<DraftComponent> components;

  /** The applications, with or without a counter of requests. */
  private final List<DraftComponent> services;

  private final Map<String, Map<String, Line>> edges = new HashMap<>();

  /** The values of each label by which a proxy names a service, by the ids of service and proxy. */
  private final Map<String, Map<String, Map<String, Set<String>>>> behind = new HashMap<>();

  /** The probes of ports that services may need. */
  private final Set<String> innerProbes = new HashSet<>();

  private boolean hasPodsElsewhere;

  private final Map<String, List<DraftComponent>> byPack = new HashMap<>();

  Edges(Inventory inventory, Calls calls, StackLabel stacks, List<DraftComponent> components) {
    this.inventory = inventory;
    this.calls = calls;
    this.stacks = stacks;
    this.components = components;
    this.services = components.stream().filter(DraftComponent::isApplication).toList();
    all(Kind.PROXY).forEach(this::addBackends);
    stacks.shareStores(this::hasUsers);
    services.forEach(this::addCalls);
    all(Kind.PROBE).forEach(this::addProbed);
    all(Kind.STORE).forEach(this::ruleOutOthers);
    components.forEach(this::addRoles);
    components.forEach(this::addMachines);
    components.forEach(this::removeRedundant);
  }

  private boolean hasUsers(DraftComponent one) {
    if (CONSOLE.matcher(one.id()).find()) {
      return false;
    }
    return one.kind() == Kind.PROXY
        || one.kind() == Kind.PROBE
        || (one.lacksCounter() && behind.containsKey(one.id()))
        || (one.isApplication() && one.jobs().stream().anyMatch(inventory::isBusy));
  }

  /** Returns a component with the keys from which its other dependencies follow. */
  DraftComponent withPosition(DraftComponent component) {
    DraftComponent placed =
        component.withKey("stack", Line.of(YamlValues.names(stacks.of(component))));
    Map<String, String> proxies = behind(component);
    if (!proxies.isEmpty()) {
      placed = placed.withKey(BEHIND, Line.of(YamlValues.map(proxies)));
    }
    Optional<Line> hint = hint(component);
    return hint.isPresent() ? placed.withKey("init", hint.get()) : placed;
  }

  /** Returns the labels of a service as YAML, by the id of each proxy that it is behind. */
  Map<String, String> behind(DraftComponent component) {
    Map<String, String> proxies = new TreeMap<>();
    behind
        .getOrDefault(component.id(), Map.of())
        .forEach(
            (proxy, labels) -> {
              Map<String, String> lists = new TreeMap<>();
              labels.forEach((label, values) -> lists.put(label, YamlValues.names(values)));
              proxies.put(proxy, YamlValues.map(lists));
            });
    return proxies;
  }

  /** Returns what the guesses need to know about a component, and its packs do not say. */
  private Optional<Line> hint(DraftComponent component) {
    if (innerProbes.contains(component.id())) {
      return Optional.of(new Line("{ kind: store }", "services may need this port"));
    }
    if (component.kind() == Kind.PROXY
        && component.packs().stream().noneMatch(pack -> pack.kind() == Kind.PROXY)) {
      return Optional.of(Line.of("{ kind: proxy }"));
    }
    if (component.kind() == Kind.MACHINES && hasPodsElsewhere) {
      return Optional.of(Line.of("{ used-by-pods: true }"));
    }
    if (component.kind() != Kind.UNKNOWN || component.isApplication()) {
      return Optional.empty();
    }
    // The loss of a store is a warning while the services work. That is too mild for an unknown
    // job.
    return Optional.of(
        component.isStore()
            ? Line.of("{ kind: store }")
            : new Line("{ kind: platform }", "write `store` if services may need it"));
  }

  /** Returns the candidates in the stack of a component, or all if it has none of them. */
  private List<DraftComponent> nearest(DraftComponent from, List<DraftComponent> candidates) {
    List<DraftComponent> near =
        candidates.stream().filter(one -> areInOneStack(from, one)).toList();
    return near.isEmpty() ? candidates : near;
  }

  boolean areInOneStack(DraftComponent one, DraftComponent other) {
    return Position.overlap(stacks.of(one), stacks.of(other));
  }

  private List<DraftComponent> all(Kind... kinds) {
    return components.stream().filter(one -> List.of(kinds).contains(one.kind())).toList();
  }

  /** Returns the impact of each dependency of a component, by the id of the dependency. */
  Map<String, Line> from(String id) {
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

  /** A service would have the metrics of a store's clients if a service with its packs has them. */
  private void ruleOutOthers(DraftComponent store) {
    List<DraftComponent> near = services.stream().filter(one -> areInOneStack(one, store)).toList();
    List<List<Pack>> ofClients =
        near.stream()
            .filter(one -> calls.isClient(one, store))
            .map(Edges::libraries)
            .filter(packs -> !packs.isEmpty())
            .distinct()
            .toList();
    near.stream()
        .filter(one -> !calls.isClient(one, store) && ofClients.contains(libraries(one)))
        .forEach(one -> add(one, store, new Line("none", "it has no connection pool")));
  }

  /** Returns the packs that show which libraries a service uses. */
  private static List<Pack> libraries(DraftComponent service) {
    return service.packs().stream()
        .filter(pack -> !pack.name().equals(Shapes.PACK) && !pack.isAddition())
        .toList();
  }

  private void addProbed(DraftComponent probe) {
    List<Target> targets = inventory.targets(probe.jobs());
    if (targets.stream().allMatch(this::mayBeNeeded)) {
      innerProbes.add(probe.id());
      for (Target target : targets) {
        calls.resolve(target.instance(), all(Kind.STORE)).forEach(to -> add(probe, to, MAYBE));
        calls.resolve(target.instance(), all(Kind.MACHINES)).forEach(to -> add(probe, to, MAYBE));
      }
      return;
    }
    List<DraftComponent> usual = all(Kind.PROXY, Kind.SERVICE, Kind.UNKNOWN, Kind.STORE);
    Map<Target, List<DraftComponent>> found = new LinkedHashMap<>();
    for (Target target : targets) {
      List<String> names = List.of(target.instance());
      found.put(target, nearest(probe, calls.resolve(names, withSystems(usual, names))));
    }
    if (found.entrySet().stream()
        .allMatch(
            one -> one.getValue().size() == 1 && runsAt(one.getKey(), one.getValue().get(0)))) {
      found
          .values()
          .forEach(one -> addOneOf(probe, one, new Line("hard", "runs at a probed address")));
    } else {
      // Without a proxy, an address that matches nothing may be that of any service of the stack.
      boolean isOpen = found.containsValue(List.of()) && all(Kind.PROXY).isEmpty();
      found.values().stream()
          .flatMap(List::stream)
          .filter(one -> !isOpen || !one.isApplication())
          .forEach(
              one ->
                  add(probe, one, new Line("maybe", "has the name or host of a probed address")));
    }
  }

  /** Only the same host and port prove what a probe reaches. */
  private boolean runsAt(Target probed, DraftComponent component) {
    String address = Target.addressOf(probed.instance());
    String usualPort = probed.instance().startsWith("https:") ? ":443" : ":80";
    return calls.hasTarget(
        component, own -> List.of(address, address + usualPort).contains(own.instance()));
  }

  /** A port is taken for that of a proxy on its machine, or of a service with its host's name. */
  private boolean mayBeNeeded(Target probed) {
    return ProbedPorts.isUnscraped(probed, inventory.targets())
        && calls.resolve(probed.instance(), all(Kind.PROXY)).isEmpty()
        && services.stream()
            .noneMatch(one -> probed.machine().replaceFirst("-?[0-9]+$", "").equals(one.id()));
  }

  /** Adds the systems, such as Keycloak, that a name stands for if no usual candidate has it. */
  private List<DraftComponent> withSystems(List<DraftComponent> usual, Collection<String> names) {
    List<DraftComponent> systems = calls.named(names, all(Kind.PLATFORM));
    return systems.isEmpty() || !calls.named(names, usual).isEmpty()
        ? usual
        : Stream.concat(usual.stream(), systems.stream()).toList();
  }

  private void addBackends(DraftComponent proxy) {
    List<DraftComponent> usual = all(Kind.SERVICE, Kind.UNKNOWN, Kind.STORE);
    for (Backends.Backend backend : calls.backends(proxy)) {
      // Servers are often named after their machines, such as docker-1.
      List<String> names =
          backend.names().stream()
              .filter(name -> name.contains(":") || backend.labels().containsValue(name))
              .toList();
      List<DraftComponent> found =
          nearest(proxy, backend.resolve(calls, withSystems(usual, names)));
      boolean isSure =
          found.size() == 1
              && (found.get(0).isApplication() || !calls.named(names, found).isEmpty());
      if (isSure && !backend.labels().isEmpty()) {
        if (found.get(0).isApplication()) {
          stacks.share(proxy, stacks.of(found.get(0)));
        }
        Map<String, Set<String>> labels =
            behind
                .computeIfAbsent(found.get(0).id(), id -> new HashMap<>())
                .computeIfAbsent(proxy.id(), id -> new HashMap<>());
        backend
            .labels()
            .forEach(
                (label, value) -> labels.computeIfAbsent(label, key -> new TreeSet<>()).add(value));
      } else {
        addOneOf(proxy, found, new Line("soft", "is one of its backends"));
      }
    }
  }

  private void addCalls(DraftComponent service) {
    for (String name : calls.names(service)) {
      List<DraftComponent> found = calls.resolve(name, all(Kind.SERVICE, Kind.UNKNOWN));
      nearest(
              service,
              found.isEmpty() ? calls.resolve(name, all(Kind.STORE, Kind.PLATFORM)) : found)
          .forEach(to -> add(service, to, new Line("maybe", "its client metrics show calls")));
    }
  }

  /** Adds the dependencies that a pack declares, such as the database of a pooler. */
  private void addRoles(DraftComponent component) {
    for (Pack pack : component.packs()) {
      for (Map.Entry<String, String> role : pack.impacts().entrySet()) {
        if (!List.of(HOST, SERVICE).contains(role.getKey()) && !pack.isAddition()) {
          Line impact = role.getValue().isEmpty() ? MAYBE : Line.of(role.getValue());
          addOneOf(component, nearest(component, players(pack, role.getKey())), impact);
        }
      }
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
        hasPodsElsewhere = true;
      }
    }
  }

  /** Removes the dependencies that pass on nothing more than another path does. */
  private void removeRedundant(DraftComponent component) {
    Map<String, Line> own = from(component.id());
    for (Map.Entry<String, Line> edge : List.copyOf(own.entrySet())) {
      String to = edge.getKey();
      Impact direct = PASSING.get(edge.getValue().yaml());
      Predicate<Rating> addsNothing =
          rating ->
              direct != null
                  && !direct.passes(rating).isWorseThan(passed(component.id(), to, rating, true));
      if (Stream.of(Rating.values()).allMatch(addsNothing)) {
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
}
