package dev.panopticon.rules.internal.draft.link;

import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Copies;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the dependencies between the components of a draft that the metrics show. */
final class Edges {

  private static final String HOST = "host";

  /** The role of probes and proxies for what is behind them, which only their targets show. */
  private static final String SERVICE = "service";

  private static final List<Impact> PASSING = List.of(Impact.hard(), Impact.warn(), Impact.soft());

  private final Site site;
  private final Linker<Part> linker;
  private final StackLabel stacks;
  private final List<Part> parts;

  /** The applications, with or without a counter of requests. */
  private final List<Part> services;

  private final Map<String, Map<String, Edge>> edges = new HashMap<>();

  /** The values of each label by which a proxy names a service, by the ids of service and proxy. */
  private final Map<String, Map<String, Map<String, Set<String>>>> behind = new HashMap<>();

  /** The probes of ports that services may need. */
  private final Set<String> innerProbes = new HashSet<>();

  private boolean hasPodsElsewhere;

  private final Map<String, List<Part>> byPack = new HashMap<>();

  Edges(Site site, StackLabel stacks, List<Part> parts, Set<String> busy) {
    this.site = site;
    this.linker = Part.linker(parts, site);
    this.stacks = stacks;
    this.parts = parts;
    this.services = parts.stream().filter(Part::isApplication).toList();
    parts.forEach(part -> from(part.id()).putAll(part.links().edges()));
    all(Kind.PROXY).forEach(this::addBackends);
    stacks.shareStores(one -> hasUsers(one, busy));
    services.forEach(this::addCalls);
    parts.stream().filter(Part::probesAddresses).forEach(this::addProbed);
    all(Kind.STORE).forEach(this::ruleOutOthers);
    parts.forEach(this::addRoles);
    parts.forEach(this::addMachines);
    parts.forEach(this::removeRedundant);
  }

  private boolean hasUsers(Part one, Set<String> busy) {
    if (StackChoice.isTool(one.id())) {
      return false;
    }
    return one.kind() == Kind.PROXY
        || one.kind() == Kind.PROBE
        || (one.lacksCounter() && behind.containsKey(one.id()))
        || busy.contains(one.id());
  }

  /** Returns a part with its links, and with the hint from which its other dependencies follow. */
  Part withLinks(Part part) {
    if (part.packs().stream().anyMatch(Pack::isTemplate)) {
      // Discovery finds the stack and the team of each member, which may run on any machine.
      Map<String, Edge> machines = new TreeMap<>();
      all(Kind.MACHINES).forEach(one -> machines.put(one.id(), Edge.GUESS));
      return part.withLinks(new Links(List.of(), Map.of(), machines, Optional.empty()));
    }
    Map<String, Map<String, List<String>>> proxies = new TreeMap<>();
    behind
        .getOrDefault(part.id(), Map.of())
        .forEach((proxy, labels) -> proxies.put(proxy, Copies.ofLists(new TreeMap<>(labels))));
    // Without a stack, nothing is guessed to need it.
    List<String> own = part.wasNeverUp(site) && proxies.isEmpty() ? List.of() : stacks.of(part);
    Part placed = part.withLinks(new Links(own, proxies, from(part.id()), stacks.teamOf(part)));
    return hint(part).map(hint -> placed.withKey("init", hint)).orElse(placed);
  }

  /** Returns what the guesses need to know about a component, and its packs do not say. */
  private Optional<Value> hint(Part part) {
    if (probesResolvers(part)) {
      Map<String, Value> dns = new LinkedHashMap<>();
      dns.put("kind", Value.text("platform"));
      dns.put("used-by-pods", Value.of(true));
      return Optional.of(new Value.Fields(dns).because("services and probes may need DNS"));
    }
    if (innerProbes.contains(part.id())) {
      return Optional.of(
          Value.field("kind", Value.text("store")).because("services may need this port"));
    }
    if (part.kind() == Kind.PROXY
        && part.packs().stream().noneMatch(pack -> pack.kind() == Kind.PROXY)) {
      return Optional.of(Value.field("kind", Value.text("proxy")));
    }
    if (part.kind() == Kind.MACHINES && hasPodsElsewhere) {
      return Optional.of(Value.field("used-by-pods", Value.of(true)));
    }
    if (part.kind() != Kind.UNKNOWN || part.isApplication()) {
      return Optional.empty();
    }
    // The loss of a store is a warning while the services work. That is too mild for an unknown
    // job.
    return Optional.of(
        part.isStore(site)
            ? Value.field("kind", Value.text("unknown"))
                .because("write `store` if services can work without it")
            : Value.field("kind", Value.text("platform"))
                .because("write `store` if services may need it"));
  }

  /** Returns the candidates in the stack of a component, or all if it has none of them. */
  private List<Part> nearest(Part from, List<Part> candidates) {
    List<Part> near = candidates.stream().filter(one -> areInOneStack(from, one)).toList();
    return near.isEmpty() ? candidates : near;
  }

  private boolean areInOneStack(Part one, Part other) {
    return Position.overlap(stacks.of(one), stacks.of(other));
  }

  private List<Part> all(Kind... kinds) {
    return parts.stream().filter(is(kinds)).toList();
  }

  private static Predicate<Part> is(Kind... kinds) {
    return one -> List.of(kinds).contains(one.kind());
  }

  private static Predicate<Part> is(Part part) {
    return one -> one.id().equals(part.id());
  }

  /** Returns the impact of each dependency of a component, by the id of the dependency. */
  private Map<String, Edge> from(String id) {
    return edges.computeIfAbsent(id, key -> new LinkedHashMap<>());
  }

  /**
   * Adds a dependency. One that is known replaces a guess. Nothing needs a job that was never up.
   */
  private void add(Part from, Part to, Edge impact) {
    if (!from.id().equals(to.id()) && !to.wasNeverUp(site)) {
      from(from.id()).merge(to.id(), impact, (old, given) -> old.equals(Edge.GUESS) ? given : old);
    }
  }

  /** Adds a known dependency if there is exactly one candidate, and guesses otherwise. */
  private void addOneOf(Part from, List<Part> candidates, Edge impact) {
    candidates.forEach(to -> add(from, to, candidates.size() == 1 ? impact : Edge.GUESS));
  }

  /** A service would have the metrics of a store's clients if a service with its packs has them. */
  private void ruleOutOthers(Part store) {
    List<Part> near = services.stream().filter(one -> areInOneStack(one, store)).toList();
    List<List<Pack>> ofClients =
        near.stream()
            .filter(one -> isClient(one, store))
            .map(Edges::libraries)
            .filter(packs -> !packs.isEmpty())
            .distinct()
            .toList();
    near.stream()
        .filter(one -> !isClient(one, store) && ofClients.contains(libraries(one)))
        .forEach(one -> add(one, store, new Edge(Impact.none(), "it has no connection pool")));
  }

  private boolean isClient(Part service, Part store) {
    return site.facts(service.job()).clientOf().contains(store.packs().get(0).name());
  }

  /** Returns the packs that show which libraries a service uses. */
  private static List<Pack> libraries(Part service) {
    return service.packs().stream()
        .filter(pack -> !pack.name().equals(Shapes.PACK) && !pack.isAddition())
        .toList();
  }

  private boolean probesResolvers(Part part) {
    return part.probesAddresses() && site.facts(part.job()).areResolvers();
  }

  private void addProbed(Part probe) {
    List<Target> targets = site.targets(probe.jobs());
    if (probesResolvers(probe)) {
      all(Kind.PLATFORM).stream()
          .filter(Part::isUsedByPods)
          .forEach(to -> add(probe, to, Edge.GUESS));
    }
    if (probesResolvers(probe) || targets.stream().allMatch(this::mayBeNeeded)) {
      innerProbes.add(probe.id());
      for (Target target : targets) {
        linker
            .ofHost(target.instance(), is(Kind.STORE))
            .found()
            .forEach(to -> add(probe, to, Edge.GUESS));
        linker
            .ofHost(target.instance(), is(Kind.MACHINES))
            .found()
            .forEach(to -> add(probe, to, Edge.GUESS));
      }
      return;
    }
    Predicate<Part> usual = is(Kind.PROXY, Kind.SERVICE, Kind.UNKNOWN, Kind.STORE);
    Map<Target, List<Part>> found = new LinkedHashMap<>();
    for (Target target : targets) {
      List<String> names = List.of(target.instance());
      found.put(
          target,
          nearest(probe, linker.ofHost(target.instance(), withSystems(usual, names)).found()));
    }
    if (found.entrySet().stream()
        .allMatch(
            one -> one.getValue().size() == 1 && runsAt(one.getKey(), one.getValue().get(0)))) {
      found
          .values()
          .forEach(
              one -> addOneOf(probe, one, new Edge(Impact.hard(), "runs at a probed address")));
    } else {
      // Without a proxy, an address that matches nothing may be that of any service of the stack.
      boolean isOpen = found.containsValue(List.of()) && all(Kind.PROXY).isEmpty();
      found.values().stream()
          .flatMap(List::stream)
          .filter(one -> !isOpen || !one.isApplication())
          .forEach(one ->
              add(
                  probe,
                  one,
                  new Edge(Impact.maybe(), "has the name or host of a probed address")));
    }
  }

  /** Only the same host and port prove what a probe reaches. */
  private boolean runsAt(Target probed, Part part) {
    return linker.isAt(probed.instance(), is(part));
  }

  /** A port is taken for that of a proxy on its machine, or of a service with its host's name. */
  private boolean mayBeNeeded(Target probed) {
    return Target.isUnscraped(probed, site.inventory().targets())
        && linker.ofHost(probed.instance(), is(Kind.PROXY)).found().isEmpty()
        && services.stream()
            .noneMatch(one -> probed.machine().replaceFirst("-?[0-9]+$", "").equals(one.id()));
  }

  /** Adds the systems, such as Keycloak, that a name stands for if no usual candidate has it. */
  private Predicate<Part> withSystems(Predicate<Part> usual, Collection<String> names) {
    List<Part> systems = linker.mentionedIn(names, is(Kind.PLATFORM)).found();
    return systems.isEmpty() || !linker.mentionedIn(names, usual).found().isEmpty()
        ? usual
        : usual.or(systems::contains);
  }

  private void addBackends(Part proxy) {
    Predicate<Part> usual = is(Kind.SERVICE, Kind.UNKNOWN, Kind.STORE);
    for (Backend backend : proxy.backends(site)) {
      List<String> names = backend.ownNames();
      List<Part> found =
          nearest(
              proxy,
              linker.ofBackend(backend, Linker.ANY_NAMESPACE, withSystems(usual, names)).found());
      boolean isSure =
          found.size() == 1
              && (found.get(0).isApplication()
                  || !linker.mentionedIn(names, is(found.get(0))).found().isEmpty());
      if (isSure && !backend.labels().isEmpty()) {
        if (found.get(0).isApplication()) {
          stacks.share(proxy, stacks.of(found.get(0)));
        }
        backend.addTo(
            behind
                .computeIfAbsent(found.get(0).id(), id -> new HashMap<>())
                .computeIfAbsent(proxy.id(), id -> new HashMap<>()));
      } else {
        addOneOf(proxy, found, new Edge(Impact.soft(), "is one of its backends"));
      }
    }
  }

  private void addCalls(Part service) {
    for (String name : site.inventory().calledBy(service.jobs())) {
      List<Part> found = linker.ofHost(name, is(Kind.SERVICE, Kind.UNKNOWN)).found();
      nearest(
              service,
              found.isEmpty() ? linker.ofHost(name, is(Kind.STORE, Kind.PLATFORM)).found() : found)
          .forEach(
              to -> add(service, to, new Edge(Impact.maybe(), "its client metrics show calls")));
    }
  }

  /** Adds the dependencies that a pack declares, such as the database of a pooler. */
  private void addRoles(Part part) {
    for (Pack pack : part.packs()) {
      for (Map.Entry<String, String> role : pack.impacts().entrySet()) {
        if (!List.of(HOST, SERVICE).contains(role.getKey()) && !pack.isAddition()) {
          Edge impact = edge(role.getValue());
          List<Part> players =
              nearest(part, players(pack, role.getKey())).stream()
                  .filter(one -> !isStoreOfOtherTeam(one, part))
                  .toList();
          addOneOf(part, players, impact);
        }
      }
    }
  }

  /** The store that a system really uses may have no exporter. */
  private boolean isStoreOfOtherTeam(Part store, Part user) {
    return store.kind() == Kind.STORE && stacks.isOfTeam(user) && !areInOneStack(store, user);
  }

  private static Edge edge(String impact) {
    return Stream.concat(PASSING.stream(), Stream.of(Impact.none()))
        .filter(one -> one.word().equals(impact))
        .findFirst()
        .map(one -> new Edge(one, ""))
        .orElse(Edge.GUESS);
  }

  private List<Part> players(Pack pack, String role) {
    return pack.players(role).stream()
        .map(player -> byPack.computeIfAbsent(player, this::withPack))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private List<Part> withPack(String name) {
    return parts.stream().filter(one -> one.has(name)).toList();
  }

  /**
   * Adds the machines that a component runs on. Their warnings are not passed on, because one clock
   * that is not synchronised must not make every component a warning. Nothing is passed on to a
   * component that uses only some of the machines.
   */
  private void addMachines(Part part) {
    if (part.kind() == Kind.MACHINES || part.kind() == Kind.PROBE) {
      return;
    }
    Set<String> own = site.machines(part.jobs());
    for (Part hosts : all(Kind.MACHINES)) {
      Set<String> machines = site.machines(hosts.jobs());
      long shared = machines.stream().filter(own::contains).count();
      if (shared == machines.size()) {
        add(part, hosts, new Edge(Impact.soft(), ""));
      } else if (shared > 0) {
        String remark = "runs on %d of %d machines".formatted(shared, machines.size());
        add(part, hosts, new Edge(Impact.maybe(), remark));
      } else if (site.targets(part.jobs()).stream().anyMatch(Target::isPod)) {
        hasPodsElsewhere = true;
      }
    }
  }

  /** Removes the dependencies that pass on nothing more than another path does. */
  private void removeRedundant(Part part) {
    Map<String, Edge> own = from(part.id());
    for (Map.Entry<String, Edge> edge : List.copyOf(own.entrySet())) {
      String to = edge.getKey();
      Impact direct = edge.getValue().impact();
      Predicate<Rating> addsNothing =
          rating ->
              PASSING.contains(direct)
                  && !direct.passes(rating).isWorseThan(passed(part.id(), to, rating, true));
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
    for (Map.Entry<String, Edge> edge : from(id).entrySet()) {
      Impact impact = edge.getValue().impact();
      if (PASSING.contains(impact) && !(skipsDirectEdge && edge.getKey().equals(origin))) {
        worst = Rating.worst(worst, impact.passes(passed(edge.getKey(), origin, rating, false)));
      }
    }
    return worst;
  }
}
