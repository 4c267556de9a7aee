package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Fits the shared rules of a fleet to a cluster that has fewer targets.
 *
 * @param targets the number of targets for each check of {@code up} that expects more, by its path
 */
public record SmallerCluster(Map<String, Integer> targets) {
  /** For a cluster that has the written sizes. */
  public static final SmallerCluster NONE = new SmallerCluster(Map.of());

  private static final String VOTERS = "voters";
  private static final String AT_LEAST = "at-least";
  private static final String WITH = "with";

  /** Returns the lines under {@code components} with which an entry says the same. */
  public List<String> entry(LoadedCluster rules) {
    Map<String, Mapping> changes = changes(rules);
    changes.keySet().retainAll(rules.root().section("components").keys());
    Set<String> removable = new HashSet<>(changes.keySet());
    rules.components().stream()
        .filter(one -> !isMissing(one))
        .forEach(one -> removable.remove(one.component().id()));
    for (boolean isChanged = true; isChanged; ) {
      isChanged =
          removable.removeAll(
              rules.sources().stream()
                  .filter(one -> !removable.contains(one.id()))
                  .flatMap(SmallerCluster::mentions)
                  .toList());
    }
    return changes.entrySet().stream()
        .map(one ->
            "  %s: %s"
                .formatted(
                    one.getKey(),
                    removable.contains(one.getKey())
                        ? "~"
                        : one.getValue().flow().replace("\"", "")))
        .toList();
  }

  private static Stream<String> mentions(ComponentSource component) {
    Mapping keys = component.map();
    return Stream.concat(
        Stream.of("depends-on", "behind").flatMap(key -> keys.section(key).keys().stream()),
        Stream.concat(
                keys.get("members").stream(),
                component.bind().values().stream().map(Node.Entry::value))
            .flatMap(Node::scalars)
            .map(Scalar::text));
  }

  private boolean isMissing(LoadedComponent component) {
    return !scrapes(component).isEmpty()
        && scrapes(component).stream().allMatch(one -> count(component, one) == 0);
  }

  private static List<LoadedCheck> scrapes(LoadedComponent component) {
    return component.checks().stream().filter(one -> one.check().isUp()).toList();
  }

  private Map<String, Mapping> changes(LoadedCluster rules) {
    Map<String, Mapping> changes = new LinkedHashMap<>();
    rules.components().forEach(one -> changes.put(one.component().id(), changes(one)));
    changes.values().removeIf(keys -> keys.keys().isEmpty());
    return changes;
  }

  /** A missing system stays as a component without checks, because others may depend on it. */
  private Mapping changes(LoadedComponent component) {
    Mapping keys = Mapping.empty(component.source().place());
    if (isMissing(component)) {
      for (LoadedCheck check : component.checks()) {
        keys = with(keys, List.of("checks", check.check().id(), "enabled"), "false");
      }
      return keys;
    }
    for (LoadedCheck check : scrapes(component)) {
      if (count(component, check) > 0) {
        keys = with(keys, sizeKey(component, check), String.valueOf(count(component, check)));
      }
    }
    return keys;
  }

  private int count(LoadedComponent component, LoadedCheck check) {
    return targets.getOrDefault(component.component().id() + "/" + check.check().id(), -1);
  }

  private static List<String> sizeKey(LoadedComponent component, LoadedCheck check) {
    Mapping minimum = check.map().section(VOTERS);
    String size = minimum.has(AT_LEAST) ? minimum.text(AT_LEAST) : check.map().text(VOTERS);
    if (component.source().keysAround(check.check().id()).section("parameters").has(size)) {
      return List.of(WITH, size);
    }
    return minimum.has(AT_LEAST) ? List.of(VOTERS, AT_LEAST) : List.of(VOTERS);
  }

  private static Mapping with(Mapping keys, List<String> path, String value) {
    Node inner =
        path.size() == 1
            ? Scalar.of(value, keys.place())
            : with(keys.section(path.get(0)), path.subList(1, path.size()), value);
    return keys.with(Scalar.of(path.get(0), keys.place()), inner);
  }

  ClusterSource applyTo(ClusterSource shared, LoadedCluster rules) {
    Map<String, ComponentSource> components = new LinkedHashMap<>(shared.components());
    changes(rules)
        .forEach((id, keys) ->
            components.computeIfPresent(
                id,
                (same, old) ->
                    old.withValues(keys.section(WITH).entries())
                        .withMap(old.map().overriddenBy(keys.without(WITH)))
                        .withBases(
                            old.bases().stream()
                                .map(base -> base.overriddenBy(keys.without(WITH)))
                                .toList())));
    return shared.withComponents(components);
  }
}
