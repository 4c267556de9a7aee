package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.internal.machine.MachineNames;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Job;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.site.Target;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Basis;
import dev.panopticon.rules.internal.inventory.Candidate;
import dev.panopticon.rules.internal.inventory.Linker;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the {@link Linker} which parts the names and addresses in metrics stand for. */
public final class Resolver {
  private final Site site;
  private final Linker<Part> linker;

  /** Takes all parts that may be asked about. */
  public Resolver(Site site, List<Part> parts) {
    this.site = site;
    this.linker = new Linker<>(parts.stream().map(part -> candidate(part, site)).toList());
  }

  private static Candidate<Part> candidate(Part part, Site site) {
    List<Target> targets = site.targets(part.jobs());
    List<String> names =
        Stream.concat(Stream.of(part.id()), part.jobs().stream().map(Job::name)).toList();
    return new Candidate<>(
        part,
        0,
        Set.copyOf(Target.values(targets, Target::namespace)),
        Map.of(
            Basis.ADDRESS, Target.values(targets, Target::instance),
            Basis.NAME,
                Stream.concat(names.stream(), Target.values(targets, Target::workloadName).stream())
                    .toList(),
            Basis.SCRAPED_SERVICE, Target.values(targets, one -> one.labels().value("service")),
            Basis.HOST, Target.values(targets, one -> MachineNames.host(one.name())),
            Basis.MACHINE, Target.values(targets, Target::machine),
            Basis.WORDS, names));
  }

  private static Predicate<Part> among(Collection<Part> candidates) {
    Set<String> ids = candidates.stream().map(Part::id).collect(Collectors.toSet());
    return part -> ids.contains(part.id());
  }

  /** Returns the candidates that a name or address may stand for. */
  public List<Part> resolve(String name, Collection<Part> candidates) {
    return linker.ofHosts(List.of(name), Linker.ANY_NAMESPACE, among(candidates)).found();
  }

  /** Returns the candidates that a backend may stand for. */
  public List<Part> resolve(Backend backend, List<Part> candidates) {
    return linker.ofBackend(backend, Linker.ANY_NAMESPACE, among(candidates)).found();
  }

  /** Returns the candidates that have one of the addresses, or whose name is part of one. */
  public List<Part> named(Collection<String> aliases, List<Part> candidates) {
    return linker.mentionedIn(aliases, among(candidates)).found();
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
