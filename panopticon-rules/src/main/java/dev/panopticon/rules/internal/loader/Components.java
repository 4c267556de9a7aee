package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import java.util.Collection;
import java.util.List;

/** Copies components with changes. */
final class Components {
  private Components() {}

  /** Returns a builder with the settings of a component, but other checks and dependencies. */
  static Component.Builder copy(
      Component component, List<Check> checks, Collection<Dependency> dependencies) {
    Component.Builder copy =
        Component.builder(component.id())
            .about(component.about())
            .displayGroup(component.displayGroup())
            .labels(component.labels())
            .changes(component.changes());
    checks.forEach(copy::check);
    dependencies.forEach(edge -> copy.dependsOn(edge.on(), edge.impact()));
    component.group().ifPresent(copy::group);
    component.atMost().ifPresent(copy::atMost);
    if (component.representsMachines()) {
      copy.machines();
    }
    return copy;
  }
}
