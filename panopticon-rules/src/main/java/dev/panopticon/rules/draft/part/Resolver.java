package dev.panopticon.rules.draft.part;

import dev.panopticon.core.machine.MachineNames;
import dev.panopticon.rules.draft.pack.Ids;
import dev.panopticon.rules.draft.pack.Pack;
import dev.panopticon.rules.draft.site.Backend;
import dev.panopticon.rules.draft.site.Site;
import dev.panopticon.rules.draft.site.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the parts that a name or an address in a metric stands for. */
public record Resolver(Site site) {
  private static final int KINDS_OF_MATCH = 4;

  /** The address of a Kubernetes Service, with a group for its namespace. */
  private static final Pattern IN_NAMESPACE =
      Pattern.compile("[^.]+\\.([^.:]+)(\\.svc\\b[^:]*)?(:[0-9]+)?");

  /**
   * Returns the components that a name or address may stand for. The best kind of match decides:
   * the address of a target, the name of a job, the machine of a target, or a part of a name.
   */
  public List<Part> resolve(String name, Collection<Part> candidates) {
    Matcher host = IN_NAMESPACE.matcher(Target.addressOf(name));
    String namespace = host.matches() ? host.group(1) : null;
    List<Part> there =
        candidates.stream()
            .filter(one -> hasTarget(one, target -> target.namespace().equals(namespace)))
            .toList();
    return resolve(List.of(name), there.isEmpty() ? candidates : there);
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
   * Returns the components that a backend may stand for. Its name or labels may include a
   * namespace.
   */
  public List<Part> resolve(Backend backend, List<Part> candidates) {
    Map<String, String> labels = backend.labels();
    Set<String> names = backend.names();
    String namespace =
        labels.getOrDefault("exported_namespace", labels.getOrDefault("namespace", ""));
    Predicate<Target> isInside =
        target -> namespace.isEmpty() || List.of("", namespace).contains(target.namespace());
    Predicate<Target> isPrefix =
        target -> names.stream().anyMatch(name -> name.startsWith(target.namespace() + "-"));
    List<Part> found =
        resolve(names, candidates.stream().filter(one -> hasTarget(one, isInside)).toList());
    List<Part> prefixed = found.stream().filter(one -> hasTarget(one, isPrefix)).toList();
    return prefixed.isEmpty() ? found : prefixed;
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
        || hasName(part, name.contains(":") ? words::equals : words::containsAll);
  }

  private List<Predicate<Part>> matches(String name) {
    String address = Target.addressOf(name);
    String machine = MachineNames.shortName(address);
    List<String> words = Ids.words(machine.replaceFirst("@.*", ""));
    List<Predicate<Part>> matches = new ArrayList<>();
    matches.add(one -> hasTarget(one, target -> target.instance().equals(address)));
    matches.add(
        one ->
            hasName(one, words::equals)
                || hasTarget(
                    one,
                    target ->
                        target.isPod()
                            && target.pod().startsWith(machine)
                            && target.workloadName().equals(machine)));
    matches.add(one -> hasTarget(one, target -> target.machine().equals(machine)));
    matches.add(one -> hasName(one, own -> words.containsAll(own) || own.containsAll(words)));
    if (Target.isExternal(name)) {
      matches = List.of(matches.get(0), one -> hasTarget(one, target -> target.isOn(address)));
    }
    return matches;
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
