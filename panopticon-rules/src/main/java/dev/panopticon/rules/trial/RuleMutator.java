package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.PartReader;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterScopes;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.trial.ChangedParts.ChangedCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies mutations to loaded rules, and reads nothing anew but what each of them changes. */
final class RuleMutator {
  /** The keys of a cluster file whose content is part of its components. */
  private static final Set<String> ELSEWHERE_IN_CLUSTER = Set.of("components", "override");

  /** The keys of a component that are among those of its checks. */
  private static final Set<String> INHERITED_BY_CHECKS =
      Set.of("checks", "voters", "by", "silent", "for", "recover-for", "unknown-grace", "flapping");

  private final RulesUnderTest rules;
  private final Map<String, Entry> parameters;
  private final LoadedCluster original;
  private final Map<String, LoadedComponent> components = new HashMap<>();
  private final Map<Check, Set<String>> words = new HashMap<>();

  /** The words outside of checks, some of which name parameters; filled on first use. */
  private final Set<String> named = new HashSet<>();

  private final PartReader reader = new PartReader();

  /** Prepares mutations of the rules that these parameters give. */
  RuleMutator(RulesUnderTest rules, Map<String, Entry> parameters, LoadedCluster original) {
    this.rules = rules;
    this.parameters = parameters;
    this.original = original;
    original.components().forEach(one -> components.put(one.component().id(), one));
  }

  LoadedCluster original() {
    return original;
  }

  /** Returns the parts that a mutation changes, or nothing if the rules are wrong with it. */
  Optional<ChangedParts> apply(Mutation mutation) {
    if (mutation.isOfParameter()) {
      String name = mutation.keys().get(1);
      if (parameters.containsKey(name)) {
        return Optional.of(ChangedParts.none()); // the tests give it another value
      }
      return isOfChecksAlone(name)
          ? checksNaming(name, Scalar.of(mutation.text(), mutation.place()))
          : rules
              .withParameter(name, mutation.text())
              .loaded(parameters, new Problems())
              .map(this::difference);
    }
    if (mutation.isOfCheck() || mutation.isInherited()) {
      return changedChecks(mutation);
    }
    LoadedComponent component = components.get(mutation.keys().get(0));
    if (component == null) {
      return Optional.of(ChangedParts.none());
    }
    return reader
        .component(component, mutation.change(component.source().map()))
        .filter(changed -> !closesCycle(component.component(), changed))
        .map(changed -> new ChangedParts(List.of(), Map.of(changed.id(), changed)));
  }

  /** An edge of kind {@code none} may be part of a cycle that is forbidden with another kind. */
  private boolean closesCycle(Component before, Component after) {
    if (before.dependencies().stream().noneMatch(edge -> edge.impact().equals(Impact.none()))) {
      return false;
    }
    Cluster cluster = original.cluster();
    try {
      var _ =
          Cluster.of(
              cluster.id(),
              cluster.components().stream()
                  .map(one -> one.id().equals(after.id()) ? after : one)
                  .toList());
      return false;
    } catch (IllegalArgumentException cycle) {
      return true;
    }
  }

  private Optional<ChangedParts> changedChecks(Mutation mutation) {
    String id = mutation.keys().get(0);
    List<LoadedComponent> within =
        id.equals(Mutation.CLUSTER)
            ? original.components()
            : Optional.ofNullable(components.get(id)).stream().toList();
    List<ChangedCheck> changed = new ArrayList<>();
    for (LoadedComponent component : within) {
      for (LoadedCheck check : component.checks()) {
        if (mutation.concerns(check.id().text(), check.map())) {
          Optional<Check> after = reader.check(component, check, mutation.change(check.map()));
          if (after.isEmpty()) {
            return Optional.empty();
          }
          changed.add(new ChangedCheck(component.component().id(), check.check(), after.get()));
        }
      }
    }
    return Optional.of(new ChangedParts(changed, Map.of()));
  }

  /** Returns whether nothing but checks names a parameter: no other is computed from it. */
  private boolean isOfChecksAlone(String name) {
    if (named.isEmpty()) {
      named.add(Mutation.PARAMETERS);
      ParameterValues.addWords(without(original.root(), ELSEWHERE_IN_CLUSTER), named);
      components
          .values()
          .forEach(component ->
              ParameterValues.addWords(
                  without(component.source().map(), INHERITED_BY_CHECKS), named));
    }
    return !named.contains(name);
  }

  private static Mapping without(Mapping map, Set<String> keys) {
    Map<String, Entry> others = new LinkedHashMap<>(map.entries());
    others.keySet().removeAll(keys);
    return new Mapping(others, map.place());
  }

  /** Reads the checks that name a parameter with another value of it. */
  private Optional<ChangedParts> checksNaming(String name, Scalar value) {
    List<ChangedCheck> changed = new ArrayList<>();
    for (LoadedComponent component : original.components()) {
      List<LoadedCheck> naming =
          component.parameters().values().containsKey(name)
                  && !component.source().with().containsKey(name)
              ? component.checks().stream().filter(check -> words(check).contains(name)).toList()
              : List.of();
      if (!naming.isEmpty()) {
        Optional<ParameterScope> scope =
            ParameterScopes.with(name, value, component.source(), component.parameters());
        if (scope.isEmpty()) {
          return Optional.empty();
        }
        LoadedComponent other = component.with(scope.get());
        for (LoadedCheck check : naming) {
          Optional<Check> after = reader.check(other, check, check.map());
          if (after.isEmpty()) {
            return Optional.empty();
          }
          changed.add(new ChangedCheck(component.component().id(), check.check(), after.get()));
        }
      }
    }
    return Optional.of(new ChangedParts(changed, Map.of()));
  }

  /** Compares the original rules with the same ones that have another parameter. */
  private ChangedParts difference(LoadedCluster others) {
    List<ChangedCheck> checks = new ArrayList<>();
    Map<String, Component> changed = new LinkedHashMap<>();
    for (LoadedComponent other : others.components()) {
      Component after = other.component();
      LoadedComponent before = components.get(after.id());
      if (before != null) {
        Set<String> names = changedNames(before, other);
        for (int i = 0; i < before.checks().size(); i++) {
          LoadedCheck check = before.checks().get(i);
          Check changedCheck = other.checks().get(i).check();
          if (!check.check().voters().equals(changedCheck.voters())
              || !Collections.disjoint(words(check), names)) {
            checks.add(new ChangedCheck(after.id(), check.check(), changedCheck));
          }
        }
        if (!after.dependencies().equals(before.component().dependencies())
            || !after.group().equals(before.component().group())) {
          changed.put(after.id(), Components.withChecks(before.component().checks(), after));
        }
      }
    }
    return new ChangedParts(checks, changed);
  }

  private static Set<String> changedNames(LoadedComponent before, LoadedComponent after) {
    Map<String, Object> values = after.parameters().values();
    Set<String> names = new HashSet<>();
    before
        .parameters()
        .values()
        .forEach((name, value) -> {
          if (!value.equals(values.get(name))) {
            names.add(name);
          }
        });
    return names;
  }

  /** Returns the words in the keys of a check, some of which may name parameters. */
  private Set<String> words(LoadedCheck check) {
    return words.computeIfAbsent(
        check.check(),
        first -> {
          Set<String> found = new HashSet<>();
          ParameterValues.addWords(check.map(), found);
          return found;
        });
  }
}
