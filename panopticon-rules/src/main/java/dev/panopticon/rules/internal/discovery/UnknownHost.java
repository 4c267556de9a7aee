package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A host or backend of a proxy on Docker that leads to no known service. It becomes a component
 * that stands for whatever serves it, so that its failures are not blamed on the proxy.
 *
 * @param entrances the labels of its backends and addresses, by the id of the proxy or probe
 * @param needs the components that may serve it
 */
record UnknownHost(
    String id,
    String name,
    Optional<String> team,
    Map<String, Map<String, Set<String>>> entrances,
    Set<String> needs) {

  /** Returns its component without checks. It has no stack, because no service calls it. */
  LoadedComponent component(LoadedComponent template, LoadedComponent proxy) {
    Map<String, String> labels = new HashMap<>(proxy.component().labels());
    team.ifPresent(one -> labels.put("team", one));
    Component component =
        Component.builder(id)
            .about(
                new About(
                    "The service behind " + name,
                    "Whatever answers the requests for %s. To name it, write `behind` in its entry."
                        .formatted(name),
                    "First: `docker ps -a` shows what has stopped or is paused. Then look up %s in the configuration of %s."
                        .formatted(name, proxy.component().id()),
                    Map.of()))
            .labels(labels)
            .build();
    Mapping keys =
        WorkloadStandIns.keys(Map.of("init", Map.of("kind", "service")), template.source().place());
    return new LoadedComponent(
        component, template.source().withMap(keys), template.parameters(), List.of());
  }

  /** Returns whether a value is that of one of its backends or addresses. */
  boolean has(Predicate<String> value, String entrance) {
    return entrances.getOrDefault(entrance, Map.of()).values().stream()
        .flatMap(Set::stream)
        .anyMatch(value);
  }
}
