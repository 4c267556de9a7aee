package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Decision;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.ComponentKind;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the hosts of proxies and the addresses of probes to the services of Docker, or else to
 * the projects that they may reach. Docker has no object like an Ingress that would tell.
 */
final class DockerRoutes {
  /** Clients may be able to make up hosts. Further ones stay with their proxy. */
  private static final int MAX_UNKNOWN = 100;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.@-]{0,99}");

  private final FamilyRules rules;
  private final DockerOwners owners;
  private final Map<WorkloadName, String> ids;
  private final List<FoundWorkload> services;

  /** The services that are the proxies of the files, by their ids. */
  private final Map<String, FoundWorkload> proxies = new HashMap<>();

  /** The service behind each host or backend, by its name. */
  private final Map<String, WorkloadName> known = new TreeMap<>();

  /** The backends and addresses that lead to no known service, by their name and entrance. */
  private final Map<String, Map<String, Map<String, Set<String>>>> unknown = new TreeMap<>();

  /** The proxies that serve each name. */
  private final Map<String, Set<String>> servedBy = new TreeMap<>();

  /** The projects that each probe reaches, and those that it reaches by unknown ways. */
  private final Map<String, Set<String>> probed = new TreeMap<>();

  private final Map<String, Set<FoundWorkload>> guessed = new TreeMap<>();
  private final Set<String> linkedProbes = new HashSet<>();

  DockerRoutes(FamilyRules rules, DockerOwners owners, Map<WorkloadName, String> ids) {
    this.rules = rules;
    this.owners = owners;
    this.ids = ids;
    this.services = owners.services().stream().filter(one -> !rules.excludes(one.name())).toList();
    services.stream()
        .filter(one -> isOf(Kind.PROXY, id(one)))
        .forEach(one -> proxies.put(id(one), one));
  }

  private String id(FoundWorkload service) {
    return Objects.requireNonNull(ids.get(service.name()));
  }

  private boolean isOf(Kind kind, String id) {
    LoadedComponent written = rules.written().get(id);
    return written != null
        && WorkloadRules.isWhole(written)
        && ComponentKind.of(written).kind() == kind;
  }

  private static String project(FoundWorkload service) {
    return service.name().namespace();
  }

  /**
   * Returns the service behind a backend, and notes it if there is none.
   *
   * @param linked the services that have its name or its address
   */
  Optional<WorkloadName> addBackend(String proxy, Backend backend, Decision<WorkloadName> linked) {
    String value = backend.labels().values().stream().findFirst().orElse("");
    if (services.isEmpty() || !NAME.matcher(value).matches() || value.endsWith("@internal")) {
      return linked.only();
    }
    String name = name(value);
    List<FoundWorkload> reached = reachedBy(proxy);
    Optional<WorkloadName> owner =
        linked
            .only()
            .or(() -> only(reached, one -> linked.found().contains(one.name())))
            .or(() -> only(reached, one -> isNamed(name, one.name().name(), id(one))))
            .or(() ->
                only(
                    reached,
                    one -> isNamed(name, project(one)) && DockerOwners.isApplication(one)));
    servedBy.computeIfAbsent(name, first -> new TreeSet<>()).add(proxy);
    if (owner.isPresent()) {
      known.put(name, owner.get());
    } else if (unknown.size() < MAX_UNKNOWN || unknown.containsKey(name)) {
      addUnknown(name, proxy, backend);
    }
    return owner;
  }

  /** Returns the name of a backend without Traefik's provider. */
  static String name(String backend) {
    return backend.replaceFirst("@.*", "").toLowerCase(Locale.ROOT);
  }

  private void addUnknown(String name, String entrance, Backend backend) {
    backend.addTo(
        unknown
            .computeIfAbsent(name, first -> new TreeMap<>())
            .computeIfAbsent(entrance, first -> new TreeMap<>()));
  }

  private Optional<WorkloadName> only(List<FoundWorkload> all, Predicate<FoundWorkload> test) {
    List<FoundWorkload> found =
        all.stream().filter(test).filter(one -> !proxies.containsValue(one)).toList();
    return found.size() == 1 ? Optional.of(found.get(0).name()) : Optional.empty();
  }

  /** Returns whether the first word of a host, after {@code www}, is one of some names. */
  private static boolean isNamed(String host, String... names) {
    List<String> first = Ids.words(host.replaceFirst("^www[.]", "").replaceFirst("[.].*", ""));
    return Stream.of(names).map(Ids::words).anyMatch(first::equals);
  }

  /**
   * A proxy reaches all services, unless several projects have their own. It then reaches its own
   * project, and those on its machines that have none.
   */
  private List<FoundWorkload> reachedBy(String proxy) {
    FoundWorkload own = proxies.get(proxy);
    if (own == null || !isOfOneProject(own)) {
      return services;
    }
    Set<String> served =
        proxies.values().stream().map(DockerRoutes::project).collect(Collectors.toSet());
    Set<String> machines = DockerOwners.docker(own).machines();
    return services.stream()
        .filter(one ->
            project(one).equals(project(own))
                || (!served.contains(project(one))
                    && !Collections.disjoint(DockerOwners.docker(one).machines(), machines)))
        .toList();
  }

  private boolean isOfOneProject(FoundWorkload proxy) {
    return proxies.values().stream().anyMatch(other -> !project(other).equals(project(proxy)))
        && services.stream()
            .anyMatch(
                one -> project(one).equals(project(proxy)) && DockerOwners.isApplication(one));
  }

  /**
   * Returns the service behind a probed address. All backends must have been added, because only a
   * proxy shows that a host belongs to this site.
   *
   * @param urls all addresses of the probe
   * @param linked the service that has that very address or name
   */
  Optional<WorkloadName> addAddress(
      String probe, String url, Set<String> urls, Backend address, Optional<WorkloadName> linked) {
    if (services.isEmpty()) {
      return linked;
    }
    String host = Address.of(url).fullName();
    Optional<String> name =
        Stream.concat(
                Stream.of(host).filter(servedBy::containsKey),
                servedBy.keySet().stream()
                    .filter(one ->
                        isNamed(host, one)
                            && (!one.matches(Words.COMMON_SERVICES) || isOfOwnDomain(host, urls))))
            .findFirst()
            .or(() -> remainingBackend(host, urls));
    Optional<WorkloadName> owner = linked.or(() -> name.map(known::get));
    Set<String> projects = probed.computeIfAbsent(probe, first -> new TreeSet<>());
    name.map(servedBy::get).orElse(Set.of()).stream()
        .flatMap(proxy -> Stream.ofNullable(proxies.get(proxy)))
        .forEach(proxy -> projects.add(project(proxy)));
    if (owner.isPresent() || name.filter(unknown::containsKey).isPresent()) {
      linkedProbes.add(probe);
      owner.ifPresentOrElse(
          one -> projects.add(one.namespace()),
          () -> addUnknown(name.orElseThrow(), probe, address));
    } else {
      for (FoundWorkload service : mayServe(host, services)) {
        projects.add(project(service));
        guessed.computeIfAbsent(probe, first -> new HashSet<>()).add(service);
      }
    }
    return owner;
  }

  /**
   * Any provider has a host such as {@code api}. It is one of this site if another probed host of
   * its domain is named after a backend.
   */
  private boolean isOfOwnDomain(String host, Set<String> urls) {
    return urls.stream()
        .map(url -> Address.of(url).fullName())
        .filter(other -> domain(other).equals(domain(host)))
        .anyMatch(other ->
            servedBy.keySet().stream()
                .anyMatch(one -> isNamed(other, one) && !one.matches(Words.COMMON_SERVICES)));
  }

  /**
   * Traefik names its backends after services, and not after their hosts. So a host with the name
   * of a project leads to the one backend of that project after which no probed host is named.
   */
  private Optional<String> remainingBackend(String host, Set<String> urls) {
    List<String> left =
        known.entrySet().stream()
            .filter(one -> !one.getKey().contains(".") && isNamed(host, one.getValue().namespace()))
            .map(Map.Entry::getKey)
            .filter(
                name -> urls.stream().noneMatch(url -> isNamed(Address.of(url).fullName(), name)))
            .toList();
    return left.size() == 1 ? Optional.of(left.get(0)) : Optional.empty();
  }

  private static String domain(String host) {
    return host.substring(host.indexOf('.') + 1);
  }

  /** A host that is named after a project or a service leads there, by way of any web server. */
  private static List<FoundWorkload> mayServe(String host, List<FoundWorkload> all) {
    Set<String> named =
        all.stream()
            .filter(one ->
                isNamed(host, project(one))
                    || (isNamed(host, one.name().name())
                        && !one.name().name().matches(Words.COMMON_SERVICES)))
            .map(DockerRoutes::project)
            .collect(Collectors.toSet());
    Set<String> withApplications =
        all.stream()
            .filter(DockerOwners::isApplication)
            .map(DockerRoutes::project)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(one ->
            named.isEmpty()
                || named.contains(project(one))
                || (DockerOwners.docker(one).isProxy() && !withApplications.contains(project(one))))
        .toList();
  }

  /** Returns the links that follow from all backends and addresses. */
  DockerLinks links() {
    Map<String, Set<String>> stacks = new TreeMap<>();
    rules.written().keySet().forEach(id -> stacks.put(id, stacksOf(id)));
    stacks.values().removeIf(Set::isEmpty);
    Map<String, Set<String>> needs = new TreeMap<>();
    guessed.forEach((probe, all) -> needs.put(probe, withoutKnown(all.stream())));
    needs.keySet().retainAll(linkedProbes); // the stacks of any other probe guess the same
    Set<String> taken = new HashSet<>(ids.values());
    taken.addAll(rules.written().keySet());
    rules.templates().forEach(one -> taken.add(one.component().id()));
    List<UnknownHost> hosts = new ArrayList<>();
    unknown.forEach((name, entrances) -> {
      String id = Ids.free(Ids.of(name), taken);
      taken.add(id);
      if (!rules.excludes(id)) {
        hosts.add(host(id, name, entrances, stacks));
      }
    });
    Map<String, String> byName = new TreeMap<>();
    known.forEach((name, owner) -> byName.put(name, Objects.requireNonNull(ids.get(owner))));
    hosts.forEach(host -> byName.put(host.name(), host.id()));
    return new DockerLinks(stacks, needs, hosts, byName);
  }

  /** Returns the stacks that a written component has in place of the default one, if any. */
  private Set<String> stacksOf(String id) {
    LoadedComponent written = Objects.requireNonNull(rules.written().get(id));
    if (services.isEmpty() || !DockerOwners.stacks(written).equals(List.of(StackChoice.DEFAULT))) {
      return Set.of();
    }
    FoundWorkload proxy = proxies.get(id);
    if (proxy != null) {
      return isOfOneProject(proxy) ? Set.of(project(proxy)) : Set.of();
    }
    if ((isOf(Kind.STORE, id) || isOf(Kind.PROXY, id)) && !owners.written().containsValue(id)) {
      return Set.of(Position.ALL); // it runs outside of Docker, for any project
    }
    Set<String> all = new TreeSet<>(probed.getOrDefault(id, owners.projectsOf(id)));
    if (!all.isEmpty()) {
      all.add(StackChoice.DEFAULT);
    }
    return all;
  }

  private UnknownHost host(
      String id,
      String name,
      Map<String, Map<String, Set<String>>> entrances,
      Map<String, Set<String>> stacks) {
    Set<String> serving = Objects.requireNonNull(servedBy.get(name));
    List<FoundWorkload> possible =
        mayServe(name, serving.stream().flatMap(one -> reachedBy(one).stream()).toList());
    Set<String> needs = withoutKnown(possible.stream());
    stacks.keySet().stream()
        .filter(one -> isOf(Kind.STORE, one) && !owners.written().containsValue(one))
        .forEach(needs::add);
    List<String> projects =
        Stream.of(
                possible.stream().filter(one -> isNamed(name, project(one))),
                serving.stream()
                    .flatMap(one -> Stream.ofNullable(proxies.get(one)))
                    .filter(this::isOfOneProject))
            .map(some -> some.map(DockerRoutes::project).distinct().toList())
            .filter(found -> !found.isEmpty())
            .findFirst()
            .orElse(List.of());
    boolean hasTeam = rules.reader().defaults().section("labels").has("team");
    return new UnknownHost(
        id, name, StackChoice.teamOf(projects).filter(any -> !hasTeam), entrances, needs);
  }

  /** Returns the ids of those services that may serve users, and have no host of their own. */
  private Set<String> withoutKnown(Stream<FoundWorkload> all) {
    return all.filter(one -> !known.containsValue(one.name()) && !proxies.containsValue(one))
        .filter(one -> !StackChoice.isTool(one.name().name()) && !isOf(Kind.PLATFORM, id(one)))
        .map(this::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
