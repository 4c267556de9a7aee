package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.machine.MachineNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the owner of a host that something calls, or of the backend of a proxy. On Docker, {@code
 * DockerRoutes} adds guesses of its own. Immutable.
 */
public final class Linker<T> {

  /** For a caller that may reach any namespace by a name without a domain. */
  public static final String ANY_NAMESPACE = "*";

  /** For a caller that reaches only what it names with a namespace. */
  public static final String NO_NAMESPACE = "";

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^a-z0-9]+");

  /** The kinds of names that a Service has. Only whole names match. */
  private static final Set<Basis> OF_SERVICE =
      Set.of(
          Basis.OWN_ENDPOINTS,
          Basis.ENDPOINTS,
          Basis.NAME,
          Basis.SCRAPED_SERVICE,
          Basis.SHORT_NAME);

  /** Returns what one kind of match finds for an address. */
  private interface Rule<T> {
    Stream<Entry<T>> find(Address address, String namespace, Predicate<Entry<T>> among);
  }

  private record Entry<T>(Candidate<T> candidate, int position, Basis basis, List<String> words) {}

  /** The first that finds anything decides. Later ones only choose among what it has found. */
  private final List<Rule<T>> rules =
      List.of(this::byAddress, this::byName, this::byMachine, this::byWords);

  private final Map<String, List<Entry<T>>> index = new HashMap<>();
  private final List<Entry<T>> loose = new ArrayList<>();
  private final Set<String> namespaces = new HashSet<>();

  /** Takes the possible owners. Decisions list them in this order. */
  public Linker(List<Candidate<T>> candidates) {
    for (int i = 0; i < candidates.size(); i++) {
      Candidate<T> candidate = candidates.get(i);
      int position = i;
      namespaces.addAll(candidate.namespaces());
      candidate
          .names()
          .forEach((basis, names) -> names.forEach(name -> add(candidate, position, basis, name)));
    }
  }

  /** Returns the linker for the workloads of a site. */
  public static Linker<WorkloadName> of(List<FoundWorkload> workloads) {
    return new Linker<>(workloads.stream().map(Candidate::of).toList());
  }

  private void add(Candidate<T> candidate, int position, Basis basis, String name) {
    Entry<T> entry = new Entry<>(candidate, position, basis, words(name));
    if (basis == Basis.WORDS) {
      loose.add(entry);
    } else if (!name.isEmpty()) {
      Stream.of(name, basis == Basis.SCRAPED_SERVICE ? Ending.SERVICE.strip(name) : name)
          .map(one -> OF_SERVICE.contains(basis) ? key(one) : one)
          .distinct()
          .forEach(key -> index.computeIfAbsent(key, first -> new ArrayList<>()).add(entry));
    }
  }

  private static List<String> words(String name) {
    return List.of(BETWEEN_WORDS.split(name.toLowerCase(Locale.ROOT), -1));
  }

  private static String key(String name) {
    return String.join("-", words(name));
  }

  /** Returns the owner of a host, an address or a gRPC service, for a caller in a namespace. */
  public Decision<T> ofHost(String host, String namespace) {
    return decision(hosts(List.of(host), namespace, any -> true), "");
  }

  /** Returns the owner of a host among some candidates, for a caller that may be anywhere. */
  public Decision<T> ofHost(String host, Predicate<T> among) {
    return decision(
        hosts(List.of(host), ANY_NAMESPACE, one -> among.test(one.candidate.owner())), "");
  }

  /**
   * Returns the owner of a probed address, by way of its Ingress if it has one.
   *
   * @param routes when each was last seen
   */
  public Decision<T> ofAddress(String url, Map<Route, Instant> routes) {
    return routes.keySet().stream()
        .filter(route -> route.matches(url))
        .max(Route.PRECEDENCE)
        .map(route -> ofRoute(route, routes))
        .orElseGet(() -> ofHost(url, NO_NAMESPACE));
  }

  /** A host and path that lead nowhere now stay with the owner that they last had. */
  private Decision<T> ofRoute(Route route, Map<Route, Instant> routes) {
    TreeMap<Instant, List<Entry<T>>> byTime = new TreeMap<>();
    routes.forEach((one, seen) -> {
      if (one.host().equals(route.host())
          && one.path().equals(route.path())
          && one.isExact() == route.isExact()) {
        named(one.service().name(), one.service().namespace(), any -> true)
            .forEach(found -> byTime.computeIfAbsent(seen, first -> new ArrayList<>()).add(found));
      }
    });
    return byTime.isEmpty()
        ? Decision.none()
        : decision(byTime.lastEntry().getValue(), " (by way of an Ingress)");
  }

  /** Returns whether a candidate has a target with the very host and port of a URL. */
  public boolean isAt(String url, Predicate<T> candidate) {
    String address = Address.of(url).text();
    return Stream.of(address, address + (url.startsWith("https:") ? ":443" : ":80"))
        .flatMap(one -> at(one, Set.of(Basis.ADDRESS), ANY_NAMESPACE, any -> true))
        .anyMatch(one -> candidate.test(one.candidate.owner()));
  }

  /**
   * Returns the owner of an address that a server reports for another member of its cluster. That
   * is known to be on this site, so either name may lack its domain.
   */
  public Decision<T> ofPeer(String peer, Target from, Predicate<T> among) {
    Address address = new Address(peer);
    String own = from.address().fullName();
    String domain = own.substring(from.address().shortName().length());
    String host = address.isLoopback() ? own : address.fullName();
    String name = MachineNames.shortName(host);
    String whole = address.port().isEmpty() ? host : host + ":" + address.port();
    BiFunction<Basis, String, Stream<Entry<T>>> find =
        (basis, key) ->
            at(key, Set.of(basis), ANY_NAMESPACE, one -> among.test(one.candidate.owner()));
    return Stream.of(
            find.apply(Basis.ADDRESS, whole.toLowerCase(Locale.ROOT)),
            find.apply(Basis.HOST, host),
            find.apply(Basis.HOST, host + domain),
            Stream.concat(find.apply(Basis.HOST, name), find.apply(Basis.MACHINE, host)),
            find.apply(Basis.NAME, key(name)))
        .map(found -> decision(found.toList(), ""))
        .filter(one -> !one.found().isEmpty())
        .findFirst()
        .orElseGet(Decision::none);
  }

  private List<Entry<T>> hosts(
      Collection<String> aliases, String namespace, Predicate<Entry<T>> among) {
    List<Address> addresses = aliases.stream().map(Address::of).toList();
    List<Entry<T>> found = List.of();
    for (Rule<T> rule : rules) {
      Set<Integer> left = found.stream().map(Entry::position).collect(Collectors.toSet());
      if (left.size() == 1) {
        break;
      }
      Predicate<Entry<T>> open = left.isEmpty() ? among : one -> left.contains(one.position);
      List<Entry<T>> matching =
          addresses.stream().flatMap(one -> rule.find(one, namespace, open)).toList();
      found = matching.isEmpty() ? found : matching;
    }
    return found;
  }

  /**
   * Returns the owner of a backend. If its proxy names a Kubernetes Service, only that whole name
   * or the address of a server can match.
   *
   * @param namespace where the proxy finds a name that has none
   */
  public Decision<T> ofBackend(Backend backend, String namespace, Predicate<T> among) {
    if (backend.labels().values().stream().anyMatch(BackendScheme::isLaterRule)) {
      return Decision.none();
    }
    String own = backend.namespace();
    Predicate<Entry<T>> inside =
        one -> among.test(one.candidate.owner()) && (own.isEmpty() || one.candidate.mayBeIn(own));
    List<BackendScheme.Reading> readings = readings(backend);
    if (readings.isEmpty()) {
      return decision(hosts(backend.names(), namespace, inside), "");
    }
    List<String> servers = backend.names().stream().filter(name -> name.contains(":")).toList();
    Decision<T> addressed = decision(hosts(servers, namespace, inside), "");
    if (addressed.only().isPresent()) {
      return addressed;
    }
    for (UnaryOperator<String> spelling :
        List.<UnaryOperator<String>>of(name -> name, Linker::withoutEndings)) {
      for (BackendScheme.Reading one : readings) {
        List<Entry<T>> found = named(spelling.apply(one.service()), one.namespace(), inside);
        if (!found.isEmpty()) {
          return decision(found, " (read as " + one.form() + ")");
        }
      }
    }
    return Decision.none();
  }

  /** Returns the owner of a backend, if its proxy names a namespace. */
  public Decision<T> ofBackend(Backend backend) {
    return ofBackend(backend, NO_NAMESPACE, any -> true);
  }

  /** Does the same, but follows the Ingress if the Service of the backend has no workload. */
  public Decision<T> ofBackend(Backend backend, Map<Route, Instant> routes) {
    Decision<T> direct = ofBackend(backend);
    if (!direct.found().isEmpty()) {
      return direct;
    }
    List<WorkloadName> services =
        readings(backend).stream()
            .map(one -> new WorkloadName(one.namespace(), one.service()))
            .toList();
    List<Decision<T>> former =
        routes.keySet().stream()
            .filter(route -> services.contains(route.service()))
            .map(route -> ofRoute(route, routes))
            .distinct()
            .toList();
    return former.size() == 1 ? former.get(0) : direct;
  }

  /** Returns whether a backend is named after a Service or a route of Kubernetes. */
  public boolean namesService(Backend backend) {
    return !readings(backend).isEmpty();
  }

  private List<BackendScheme.Reading> readings(Backend backend) {
    if (!backend.namespace().isEmpty() && !backend.service().isEmpty()) {
      return List.of(
          new BackendScheme.Reading(
              backend.namespace(), backend.service(), "labels for the namespace and the Service"));
    }
    return backend.labels().values().stream()
        .flatMap(name ->
            BackendScheme.readings(name)
                .filter(one ->
                    BackendScheme.isOfKubernetes(name) || namespaces.contains(one.namespace())))
        .toList();
  }

  /**
   * Returns the candidates that have one of some addresses, or whose name is part of one. A machine
   * proves nothing here, because agents and monitoring run on every one.
   */
  public Decision<T> mentionedIn(Collection<String> aliases, Predicate<T> among) {
    Predicate<Entry<T>> open = one -> among.test(one.candidate.owner());
    List<Entry<T>> found = new ArrayList<>();
    for (String alias : aliases) {
      Address address = Address.of(alias);
      List<String> words = words(address.text().replaceFirst("[@.:].*", ""));
      Predicate<List<String>> isNamed = alias.contains(":") ? words::equals : words::containsAll;
      byAddress(address, ANY_NAMESPACE, open).forEach(found::add);
      (address.isDotted()
              ? byName(address, ANY_NAMESPACE, open)
              : loose.stream().filter(open).filter(one -> isNamed.test(one.words)))
          .forEach(found::add);
    }
    return decision(found, "");
  }

  private Stream<Entry<T>> byAddress(Address address, String namespace, Predicate<Entry<T>> among) {
    return at(address.text(), Set.of(Basis.ADDRESS), namespace, among);
  }

  private Stream<Entry<T>> byName(Address address, String namespace, Predicate<Entry<T>> among) {
    Optional<WorkloadName> service =
        address
            .service()
            .filter(one -> address.hasClusterDomain() || namespaces.contains(one.namespace()));
    List<String> names = service.map(one -> List.of(one.name())).orElseGet(address::spellings);
    String place = service.map(WorkloadName::namespace).orElse(namespace);
    return Stream.concat(names.stream(), names.stream().map(Linker::withoutEndings))
        .map(name -> named(name, place, among))
        .filter(found -> !found.isEmpty())
        .limit(1)
        .flatMap(List::stream);
  }

  private Stream<Entry<T>> byMachine(Address address, String namespace, Predicate<Entry<T>> among) {
    return Stream.concat(
        address.isDotted()
            ? at(address.fullName(), Set.of(Basis.HOST), namespace, among)
            : Stream.of(),
        address.machine().stream()
            .flatMap(name -> at(name, Set.of(Basis.MACHINE), namespace, among)));
  }

  private Stream<Entry<T>> byWords(Address address, String namespace, Predicate<Entry<T>> among) {
    List<String> words = words(address.name());
    return (address.isDotted() ? Stream.<Entry<T>>of() : loose.stream())
        .filter(one -> words.containsAll(one.words) || one.words.containsAll(words))
        .filter(one -> one.candidate.mayBeIn(namespace))
        .filter(among);
  }

  private static String withoutEndings(String service) {
    return Ending.VARIANT.strip(Ending.SERVICE.strip(key(service)));
  }

  /** Returns the best of those that a Service may lead to. */
  private List<Entry<T>> named(String service, String namespace, Predicate<Entry<T>> among) {
    List<Entry<T>> all = at(key(service), OF_SERVICE, namespace, among).toList();
    Comparator<Entry<T>> order =
        Comparator.comparingInt((Entry<T> one) -> one.candidate.rank()).thenComparing(Entry::basis);
    return all.stream()
        .min(order)
        .map(best -> all.stream().filter(one -> order.compare(one, best) == 0).toList())
        .orElse(all);
  }

  private Stream<Entry<T>> at(
      String key, Set<Basis> bases, String namespace, Predicate<Entry<T>> among) {
    return index.getOrDefault(key, List.of()).stream()
        .filter(one -> bases.contains(one.basis) && one.candidate.mayBeIn(namespace))
        .filter(among);
  }

  private Decision<T> decision(List<Entry<T>> found, String remark) {
    Map<Integer, T> owners = new TreeMap<>();
    found.forEach(one -> owners.put(one.position, one.candidate.owner()));
    return found.isEmpty()
        ? Decision.none()
        : new Decision<>(List.copyOf(owners.values()), found.get(0).basis.reason() + remark);
  }
}
