package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.rules.internal.loader.BackendChecks;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.Dependencies;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.MemberReader;
import dev.panopticon.rules.internal.loader.Stacks;
import dev.panopticon.rules.internal.loader.TestNamespaces;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The probed addresses of all workloads, and the backends of those that are written in the files.
 *
 * @param behind what the key {@code behind} would say, by the id of the workload's component
 */
record FoundEntrances(Map<String, Map<String, Map<String, Set<String>>>> behind) {

  /** Gives the components the checks of their probes and proxies, and returns the errors. */
  List<String> addTo(Map<String, LoadedComponent> components, FamilyRules rules) {
    List<String> errors = new ArrayList<>();
    behind.forEach((id, entrances) ->
        entrances.forEach((entrance, labels) -> {
          LoadedComponent service = components.get(id);
          LoadedComponent proxy = components.get(entrance);
          if (service != null && proxy != null && isOpen(service, proxy)) {
            Member linked = link(service, proxy, labels, rules);
            linked
                .loaded()
                .ifPresentOrElse(
                    one -> components.put(id, one),
                    () ->
                        errors.add(
                            "the checks of '%s' cannot be applied to '%s': %s"
                                .formatted(entrance, id, linked.problem())));
          }
        }));
    return errors;
  }

  /** Returns false if the files say what the proxy or probe leads to, or how little it matters. */
  private static boolean isOpen(LoadedComponent service, LoadedComponent proxy) {
    Component own = service.component();
    Component entrance = proxy.component();
    Set<String> copied =
        Set.copyOf(proxy.source().map().section(BackendChecks.BACKENDS).section("checks").keys());
    return !copied.isEmpty()
        && own.group().isEmpty()
        && !own.position().isBehind(entrance.id())
        && entrance.atMost().isEmpty()
        && entrance.checks().stream()
            .filter(one -> copied.contains(one.id()) && Signs.isBlackboxProbe(one))
            .allMatch(one -> one.combination().equals(Combination.worst()))
        && entrance.dependencies().stream()
            .noneMatch(edge ->
                edge.impact().equals(Impact.hard())
                    || (edge.on().equals(own.id()) && edge.impact().equals(Impact.none())));
  }

  private static Member link(
      LoadedComponent service,
      LoadedComponent proxy,
      Map<String, Set<String>> labels,
      FamilyRules rules) {
    Node.Entry entry =
        WorkloadStandIns.keys(Map.of(proxy.component().id(), labels), service.source().place())
            .iterator()
            .next();
    List<String> stacks = Stacks.read(new MappingReader(service.source().map(), new Problems()));
    boolean isInTest =
        !stacks.isEmpty()
            && stacks.stream().allMatch(rules.workloads().orElseThrow().tests()::contain);
    MemberReader reader = rules.reader();
    return Member.attempt((written, problems) -> {
      Component linked =
          new BackendChecks(
                  Map.of(),
                  reader.defaults(),
                  new Dependencies(problems),
                  reader.context(service.parameters(), written, problems))
              .withChecks(service, proxy, entry);
      return service.with(
          isInTest
              ? Components.withChecks(
                  linked.checks().stream().map(TestNamespaces::limited).toList(), linked)
              : linked);
    });
  }
}
