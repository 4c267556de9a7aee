package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of a cluster that a mutation changes.
 *
 * @param checks the changed checks
 * @param components the components with other dependencies, members or limits, by id; their checks
 *     are the original ones
 */
record ChangedParts(List<ChangedCheck> checks, Map<String, Component> components) {
  ChangedParts {
    checks = List.copyOf(checks);
    components = Map.copyOf(components);
  }

  /** A check before and after a mutation. */
  record ChangedCheck(String component, Check before, Check after) {
    String path() {
      return path(component, before);
    }

    static String path(String component, Check check) {
      return component + "/" + check.id();
    }

    boolean asksOtherQueries() {
      return !before.queries().equals(after.queries());
    }
  }

  static ChangedParts none() {
    return new ChangedParts(List.of(), Map.of());
  }

  /** Returns the components in which something changes. */
  Set<String> ids() {
    Set<String> ids = new LinkedHashSet<>(components.keySet());
    checks.forEach(check -> ids.add(check.component()));
    return ids;
  }

  /** Returns the mutated version of a check. */
  Check after(Check original) {
    return checks.stream()
        .filter(changed -> changed.before() == original)
        .findFirst()
        .map(ChangedCheck::after)
        .orElse(original);
  }

  /** Returns the component with its dependencies, members and limit after the mutation. */
  Component after(Component original) {
    return Optional.ofNullable(components.get(original.id())).orElse(original);
  }
}
