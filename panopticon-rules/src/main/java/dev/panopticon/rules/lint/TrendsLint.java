package dev.panopticon.rules.lint;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.LintedCluster;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds {@code -trends} files that are components of their own, although other components depend
 * only on the component of the base file.
 */
final class TrendsLint {
  private static final String SUFFIX = "-trends";

  private final LintedCluster cluster;

  /** For each component, those that depend on it or have it as a member. */
  private final Map<String, Set<String>> dependents = new HashMap<>();

  private final Map<String, LoadedComponent> trends = new HashMap<>();

  /** The other components, by the id of each file that they are made of. */
  private final Map<String, List<LoadedComponent>> byFile = new HashMap<>();

  TrendsLint(LintedCluster cluster) {
    this.cluster = cluster;
    for (LoadedComponent loaded : cluster.components()) {
      Component component = loaded.component();
      Stream.concat(
              component.dependencies().stream()
                  .filter(edge -> !edge.impact().equals(Impact.none()))
                  .map(Dependency::on),
              component.group().stream().flatMap(group -> group.members().stream()))
          .forEach(on ->
              dependents.computeIfAbsent(on, id -> new LinkedHashSet<>()).add(component.id()));
      List<String> files = fileIds(loaded);
      if (!files.isEmpty() && files.stream().allMatch(id -> id.endsWith(SUFFIX))) {
        trends.put(component.id(), loaded);
      } else {
        files.forEach(file -> byFile.computeIfAbsent(file, id -> new ArrayList<>()).add(loaded));
      }
    }
  }

  void inspect() {
    cluster.components().stream()
        .filter(component -> trends.containsKey(component.component().id()))
        .forEach(component -> base(component).ifPresent(base -> inspect(component, base)));
  }

  private void inspect(LoadedComponent separate, LoadedComponent base) {
    String baseId = base.component().id();
    Set<String> reached = Components.closure(Set.of(separate.component().id()), dependents);
    List<String> users =
        dependents.getOrDefault(baseId, Set.of()).stream()
            .filter(id -> !trends.containsKey(id))
            .toList();
    if (!users.isEmpty() && users.stream().noneMatch(reached::contains)) {
      cluster.report(
          separate,
          Code.SEPARATE_TRENDS,
          separate.source().place(),
          "the faults of '%1$s' do not reach '%2$s', which depends on '%3$s'; replace both with one entry under 'components', which takes their 'with' and 'bind': `%3$s: { extends: [%4$s] }`"
              .formatted(
                  separate.component().id(),
                  users.get(0),
                  baseId,
                  Stream.of(base, separate)
                      .flatMap(this::fileNames)
                      .collect(Collectors.joining(", "))));
    }
  }

  /**
   * Returns the component that rates the same system. The id of its file is the longest prefix of
   * the id of the trends file, and their text parameters, such as the job, agree.
   */
  private Optional<LoadedComponent> base(LoadedComponent separate) {
    String id = fileIds(separate).get(0);
    for (int end = id.lastIndexOf('-'); end > 0; end = id.lastIndexOf('-', end - 1)) {
      List<LoadedComponent> candidates =
          byFile.getOrDefault(id.substring(0, end), List.of()).stream()
              .filter(other -> haveSameTexts(other, separate))
              .toList();
      if (!candidates.isEmpty()) {
        return candidates.size() == 1
            ? Optional.of(candidates.get(0))
            : named(separate, candidates);
      }
    }
    return Optional.empty();
  }

  /** Among several copies of the base file, only a dependency shows which one is meant. */
  private static Optional<LoadedComponent> named(
      LoadedComponent separate, List<LoadedComponent> candidates) {
    List<String> needed = separate.component().dependencies().stream().map(Dependency::on).toList();
    return candidates.stream().filter(other -> needed.contains(other.component().id())).findFirst();
  }

  private static boolean haveSameTexts(LoadedComponent one, LoadedComponent other) {
    Map<String, Object> values = other.parameters().declared();
    return one.parameters().declared().entrySet().stream()
        .filter(entry -> entry.getValue() instanceof String && values.containsKey(entry.getKey()))
        .allMatch(entry -> entry.getValue().equals(values.get(entry.getKey())));
  }

  /**
   * Returns the {@code component} key of each file that a component is made of, except for those
   * that a trends file extends.
   */
  private static List<String> fileIds(LoadedComponent component) {
    List<Mapping> files =
        Stream.concat(
                Stream.of(component.written()),
                component.source().bases().stream().map(ExtendedFile::keys))
            .toList();
    List<String> inner =
        files.stream()
            .filter(keys -> keys.text("component").endsWith(SUFFIX))
            .flatMap(keys -> keys.get("extends").stream().flatMap(Node::scalars))
            .map(name -> name.text().strip().replaceAll(".*[:/]|[.]ya?ml$", ""))
            .toList();
    return files.stream()
        .map(keys -> keys.text("component"))
        .filter(id -> !id.isEmpty() && !inner.contains(id))
        .toList();
  }

  /** Returns the files of a component, as the cluster file names them. */
  private Stream<String> fileNames(LoadedComponent component) {
    Mapping root = cluster.loaded().root();
    Stream<Scalar> names =
        component.written().place().source().equals(root.place().source())
            ? component.written().get("extends").stream().flatMap(Node::scalars)
            : root.get("include").stream()
                .flatMap(Node::scalars)
                .filter(name -> name.place().equals(component.source().place()));
    return names.map(name -> name.text().strip());
  }
}
