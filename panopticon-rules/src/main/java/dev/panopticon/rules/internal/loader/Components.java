package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Copies components with changes, and follows their dependencies. */
public final class Components {
  private Components() {}

  /** Returns a copy of a component with other checks. */
  public static Component withChecks(List<Check> checks, Component component) {
    return component.toBuilder().checks(checks).build();
  }

  /** Returns a component without its dependencies on some others. */
  static Component withoutEdgesTo(Set<String> ids, Component component) {
    List<Dependency> kept =
        component.dependencies().stream().filter(edge -> !ids.contains(edge.on())).toList();
    return kept.equals(component.dependencies())
        ? component
        : component.toBuilder().dependencies(kept).build();
  }

  /** Returns the ids of the dependencies and members of a component. */
  public static Set<String> needs(Component component) {
    Set<String> ids = new LinkedHashSet<>();
    component.dependencies().forEach(edge -> ids.add(edge.on()));
    component.group().ifPresent(group -> ids.addAll(group.members()));
    return ids;
  }

  /** Returns some ids and all that can be reached from them along the edges. */
  public static Set<String> closure(Collection<String> ids, Map<String, Set<String>> edges) {
    Set<String> reached = new LinkedHashSet<>(ids);
    Deque<String> open = new ArrayDeque<>(ids);
    while (!open.isEmpty()) {
      edges.getOrDefault(open.pop(), Set.of()).stream().filter(reached::add).forEach(open::push);
    }
    return reached;
  }
}
