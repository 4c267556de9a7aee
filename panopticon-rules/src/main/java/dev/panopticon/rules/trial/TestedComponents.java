package dev.panopticon.rules.trial;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import java.util.List;

/**
 * The components that a test rates. All others have no checks, so that the test needs no samples
 * for them.
 *
 * @param ids none selects all
 */
record TestedComponents(List<String> ids) {
  static final String KEY = "only";
  static final TestedComponents ALL = new TestedComponents(List.of());

  boolean contains(String id) {
    return ids.isEmpty() || ids.contains(id);
  }

  /** Returns a cluster in which only these have checks. */
  Cluster in(Cluster whole) {
    if (ids.isEmpty()) {
      return whole;
    }
    return whole
        .withComponents(
            whole.components().stream()
                .map(one -> contains(one.id()) ? one : withoutChecks(one))
                .toList())
        .withCoverage(whole.coverage().withoutTargets());
  }

  /** Keeps the dependencies, because a fault may pass through it. */
  private static Component withoutChecks(Component component) {
    Component.Builder builder =
        Component.builder(component.id()).dependencies(component.dependencies());
    component.group().ifPresent(builder::group);
    component.atMost().ifPresent(builder::atMost);
    return builder.build();
  }
}
