package dev.panopticon.rules.draft.part;

import dev.panopticon.core.machine.Addresses;
import dev.panopticon.core.machine.MachineNames;
import dev.panopticon.rules.draft.pack.Ids;
import dev.panopticon.rules.draft.pack.Pack;
import dev.panopticon.rules.draft.site.Backend;
import dev.panopticon.rules.draft.site.Site;
import dev.panopticon.rules.draft.site.Target;
import dev.panopticon.rules.internal.words.Words;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;

/** Finds the parts that a name or an address in a metric stands for. */
public record Resolver(Site site) {
  private static final int KINDS_OF_MATCH = 4;

  /**
   * Returns the components that a name or address may stand for. The best kind of match decides:
   * the address of a target, the name of a job, the machine of a target, or a part of a name.
   */
  public List<Part> resolve(String name, Collection<Part> candidates) {
    return resolve(List.of(name), candidates);
  }

  /** Returns the components with the best kind of match for any of several names. */
  public List<Part> resolve(Collection<String> aliases, Collection<Part> candidates) {
    List<List<Predicate<Part>>> tests = aliases.stream().map(this::matches).toList();
    List<Part> found = List.of();
    for (int kind = 0; kind < KINDS_OF_MATCH && found.size() != 1; kind++) {
      int index = kind;
      // A weaker kind of match decides among those that are left.
      List<Part> matching =
          (found.isEmpty() ? candidates : found)
              .stream()
                  .filter(
                      one ->
                          tests.stream()
                              .anyMatch(all -> index < all.size() && all.get(index).test(one)))
                  .toList();
      found = matching.isEmpty() ? found : matching;
    }
    return found;
  }

  /**
   * Returns the parts that a backend may stand for. If its proxy names a Kubernetes Service, only
   * that whole name or the address of a server can match.
   */
  public List<Part> resolve(Backend backend, List<Part> candidates) {
    Map<String, String> labels = backend.labels();
    String namespace =
        labels.getOrDefault("exported_namespace", labels.getOrDefault("namespace", ""));
    String service = labels.getOrDefault("exported_service", labels.getOrDefault("service", ""));
    List<Part> inside =
        candidates.stream().filter(one -> namespace.isEmpty() || mayBeIn(one, namespace)).toList();
    Optional<String> path =
        namespace.isEmpty() || service.isEmpty()
            ? labels.values().stream().flatMap(name -> servicePath(name).stream()).findFirst()
            : Optional.of(namespace + "-" + service);
    if (path.isEmpty()) {
      return resolve(backend.names(), inside);
    }
    List<Part> addressed =
        resolve(backend.names().stream().filter(name -> name.contains(":")).toList(), inside);
    return addressed.size() == 1 ? addressed : atPath(path.get(), inside);
  }

  /** Returns NAMESPACE-SERVICE, if the name of a backend has them and a port. */
  private Optional<String> servicePath(String backend) {
    Matcher name = Words.BACKEND_OF_SERVICE.matcher(backend);
    if (!name.matches()) {
      return Optional.empty();
    }
    String path = name.group("path").replaceAll("_svc_|[_/]", "-");
    boolean isOfKubernetes =
        name.group("provider") != null
            || site.inventory().present().values().stream()
                .flatMap(List::stream)
                .anyMatch(one -> path.startsWith(one.namespace() + "-"));
    return Optional.of(path).filter(any -> isOfKubernetes);
  }

  /** The namespace may have hyphens too. If the targets do not name it, the longest name wins. */
  private List<Part> atPath(String path, List<Part> candidates) {
    for (int at = path.indexOf('-'); at > 0; at = path.indexOf('-', at + 1)) {
      String namespace = path.substring(0, at);
      String name = path.substring(at + 1);
      List<Part> found =
          candidates.stream().filter(one -> isService(one, namespace, name)).toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  private boolean mayBeIn(Part part, String namespace) {
    return hasTarget(part, one -> one.namespace().isEmpty() || one.namespace().equals(namespace));
  }

  private boolean isService(Part part, String namespace, String name) {
    return mayBeIn(part, namespace)
        && (isCalled(part, name)
            || isCalled(part, name.replaceFirst(Words.SERVICE_ENDING, ""))
            || hasTarget(
                part,
                one -> one.labels().value("service").replaceFirst("-metrics$", "").equals(name)));
  }

  /** Returns whether a part, its job or its workload has exactly this name. */
  private boolean isCalled(Part part, String name) {
    return hasName(part, Ids.words(name)::equals)
        || hasTarget(
            part,
            one -> one.isPod() && one.pod().startsWith(name) && one.workloadName().equals(name));
  }

  /**
   * Returns the components that have one of the addresses, or whose name is part of one of the
   * names. A machine proves nothing here, because agents and monitoring run on every one.
   */
  public List<Part> named(Collection<String> aliases, List<Part> candidates) {
    return candidates.stream()
        .filter(one -> aliases.stream().anyMatch(name -> isNamed(one, name)))
        .toList();
  }

  private boolean isNamed(Part part, String name) {
    String address = Target.addressOf(name);
    List<String> words = Ids.words(address.replaceFirst("[@.:].*", ""));
    return hasTarget(part, target -> target.instance().equals(address))
        || (isDottedHost(address)
            ? hasHostName(part, Addresses.withoutPort(address))
            : hasName(part, name.contains(":") ? words::equals : words::containsAll));
  }

  private List<Predicate<Part>> matches(String name) {
    String address = Target.addressOf(name.replaceFirst(Words.ISTIO_PREFIX, ""));
    Predicate<Part> hasAddress = one -> hasTarget(one, target -> target.instance().equals(address));
    if (isDottedHost(address)) {
      return List.of(
          hasAddress,
          one -> hasHostName(one, Addresses.withoutPort(address)),
          one ->
              hasTarget(
                  one,
                  target ->
                      target.isOn(address)
                          || privateName(address).filter(target.machine()::equals).isPresent()));
    }
    String machine = MachineNames.shortName(address);
    String plain = machine.replaceFirst("@.*", "");
    List<String> words = Ids.words(plain);
    return List.of(
        hasAddress,
        one -> isCalled(one, plain),
        one -> hasTarget(one, target -> target.machine().equals(machine)),
        one -> hasName(one, own -> words.containsAll(own) || own.containsAll(words)));
  }

  private static boolean isDottedHost(String address) {
    return Words.DOTTED_HOST.matcher(Addresses.withoutPort(address)).matches();
  }

  private static Optional<String> privateName(String address) {
    Matcher host = Words.PRIVATE_HOST.matcher(Addresses.withoutPort(address));
    return host.matches() ? Optional.of(host.group("name")) : Optional.empty();
  }

  /**
   * A word of a host with dots says little: {@code api.payments.example} need not be the job {@code
   * api}. Its first label counts only if the rest is known to be this site.
   */
  private boolean hasHostName(Part part, String host) {
    Matcher service = Words.SERVICE_HOST.matcher(host);
    boolean isInCluster =
        service.matches()
            && (service.group("domain") != null
                || hasTarget(part, one -> one.namespace().equals(service.group("namespace"))));
    return isInCluster
        ? isService(part, service.group("namespace"), service.group("name"))
        : isCalled(part, privateName(host).orElse(host));
  }

  /** Returns whether a target of a part passes a test. */
  public boolean hasTarget(Part part, Predicate<Target> test) {
    return site.targets(part.jobs()).stream().anyMatch(test);
  }

  private static boolean hasName(Part part, Predicate<List<String>> test) {
    return test.test(Ids.words(part.id()))
        || part.jobs().stream().map(job -> Ids.words(job.name())).anyMatch(test);
  }

  /** Returns the backends of a proxy. */
  public List<Backend> backends(Part proxy) {
    Optional<Pack> pack =
        proxy.packs().stream().filter(one -> !one.backends().isEmpty()).findFirst();
    return proxy.jobs().stream()
        .flatMap(
            job ->
                pack.isPresent()
                    ? site.facts(job).backends().getOrDefault(pack.get().name(), List.of()).stream()
                    : site.applications().backendNames(job).stream()
                        .map(name -> new Backend(Map.of(), Set.of(name))))
        .toList();
  }

  /** Returns the names and addresses that a part calls; empty if its metrics have none. */
  public Set<String> calls(Part caller) {
    Set<String> all = new TreeSet<>();
    caller.jobs().forEach(job -> all.addAll(site.facts(job).calls()));
    return all;
  }
}
