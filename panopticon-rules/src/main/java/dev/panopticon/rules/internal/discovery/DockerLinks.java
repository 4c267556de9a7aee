package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.rules.internal.loader.BackendChecks;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.Stacks;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ties between the written components and the projects of Docker.
 *
 * @param stacks those that a written component has in place of the default one
 * @param needs the services to which the unknown addresses of a probe may lead
 * @param owners the id of the component for each host or backend, by its name
 */
record DockerLinks(
    Map<String, Set<String>> stacks,
    Map<String, Set<String>> needs,
    List<UnknownHost> hosts,
    Map<String, String> owners) {

  /** Returns the id of the component that has the checks of a backend. */
  Optional<String> ownerOf(String backend) {
    return Optional.ofNullable(owners.get(DockerRoutes.name(backend)));
  }

  /** Changes and adds components, and returns the errors. */
  List<String> addTo(Map<String, LoadedComponent> components, FamilyRules rules) {
    stacks.forEach(
        (id, own) -> components.computeIfPresent(id, (same, one) -> withStacks(one, own)));
    needs.forEach((probe, ids) -> addGuesses(probe, ids, components));
    List<String> errors = new ArrayList<>();
    for (UnknownHost host : hosts) {
      List<LoadedComponent> entrances =
          host.entrances().keySet().stream()
              .flatMap(id -> Stream.ofNullable(components.get(id)))
              .sorted(Comparator.comparing(WorkloadRules::isProbe))
              .toList();
      if (entrances.isEmpty() || components.values().stream().anyMatch(one -> claims(one, host))) {
        continue;
      }
      LoadedComponent template = rules.workloads().orElseThrow().main().loaded();
      components.put(host.id(), host.component(template, entrances.get(0)));
      errors.addAll(
          new FoundEntrances(Map.of(host.id(), host.entrances())).addTo(components, rules));
      Component linked = Objects.requireNonNull(components.get(host.id())).component();
      if (linked.checks().isEmpty()) {
        components.remove(host.id());
      } else {
        addGuesses(host.id(), host.needs(), components);
        linked
            .position()
            .proxies()
            .forEach(one -> addGuesses(one.id(), Set.of(host.id()), components));
      }
    }
    return errors;
  }

  /** Returns whether the files say that a host leads to a component. */
  private static boolean claims(LoadedComponent service, UnknownHost host) {
    for (Node.Entry entrance : service.source().map().section(BackendChecks.BEHIND)) {
      if (entrance.value() instanceof Mapping labels
          && labels.stream()
              .flatMap(label -> label.value().scalars())
              .anyMatch(value -> host.has(value.text().strip()::equals, entrance.name()))) {
        return true;
      }
    }
    return false;
  }

  private static LoadedComponent withStacks(LoadedComponent written, Set<String> own) {
    Mapping keys = written.source().map();
    Mapping changed =
        keys.overriddenBy(WorkloadStandIns.keys(Map.of(Stacks.KEY, own), keys.place()));
    return new LoadedComponent(
        written.component(),
        written.source().withMap(changed),
        written.parameters(),
        written.checks());
  }

  private static void addGuesses(String user, Set<String> ids, Map<String, LoadedComponent> all) {
    all.computeIfPresent(
        user,
        (same, loaded) -> {
          Set<String> listed = Components.needs(loaded.component());
          Component.Builder builder = loaded.component().toBuilder();
          ids.stream()
              .filter(id -> all.containsKey(id) && !listed.contains(id))
              .forEach(id -> builder.dependsOn(id, Impact.maybe()));
          return loaded.with(builder.build());
        });
  }
}
