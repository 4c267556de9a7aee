package dev.panopticon.rules.draft;

import static dev.panopticon.rules.draft.Counterparts.STACK;

import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Prints the components of a draft with the ids and stacks of an existing cluster file. */
record NewEntries(ClusterDraft draft, LoadedCluster file, Counterparts counterparts) {

  /** Returns the entries for the jobs that are new, each after an empty line. */
  List<String> added() {
    return counterparts.wanted().stream()
        .filter(
            one -> counterparts.ids().containsKey(one.id()) && counterparts.of(one.id()) == null)
        .flatMap(one -> Stream.concat(Stream.of(""), text(one).stream()))
        .toList();
  }

  List<String> text(DraftComponent component) {
    String id = counterparts.ids().getOrDefault(component.id(), component.id());
    Map<String, Line> shared = new HashMap<>(component.parameters());
    Mapping written = file.root().section("parameters");
    shared.entrySet().removeIf(one -> !written.text(one.getKey()).equals(one.getValue().yaml()));
    DraftComponent placed =
        stack(component).map(own -> component.withKey(STACK, own)).orElse(component);
    DraftComponent linked =
        behind(component)
            .map(own -> placed.withKey(Edges.BEHIND, own))
            .orElse(placed.withoutKey(Edges.BEHIND));
    return DraftText.print(linked.withId(id), edges(component), shared).lines().toList();
  }

  /** The user may have renamed or divided a stack, so a component joins those of its neighbours. */
  private Optional<Line> stack(DraftComponent component) {
    List<String> names =
        counterparts.wanted().stream()
            .filter(DraftComponent::isApplication)
            .filter(one -> Objects.equals(one.keys().get(STACK), component.keys().get(STACK)))
            .flatMap(
                one ->
                    Stream.ofNullable(counterparts.of(one.id()))
                        .filter(old -> !Counterparts.lacksLabel(old, one)))
            .flatMap(old -> old.source().map().get(STACK).stream())
            .flatMap(Node::scalars)
            .map(Node.Scalar::text)
            .distinct()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Line(
                YamlValues.names(names), names.size() > 1 ? "keep those that it belongs to" : ""));
  }

  /** Returns the proxies of a service with the ids of the file, if they have checks by backend. */
  Optional<Line> behind(DraftComponent component) {
    Map<String, String> proxies = new TreeMap<>();
    draft
        .edges()
        .behind(component)
        .forEach(
            (proxy, labels) -> {
              String id = counterparts.ids().get(proxy);
              LoadedComponent old = counterparts.of(proxy);
              if (id != null && (old == null || old.source().map().has("backends"))) {
                proxies.put(id, labels);
              }
            });
    return proxies.isEmpty() ? Optional.empty() : Optional.of(Line.of(YamlValues.map(proxies)));
  }

  /** Returns the dependencies of a component, with the ids of the file. */
  Map<String, Line> edges(DraftComponent component) {
    Map<String, Line> edges = new LinkedHashMap<>();
    draft
        .edges()
        .from(component.id())
        .forEach((to, impact) -> edges.put(counterparts.ids().getOrDefault(to, ""), impact));
    edges
        .keySet()
        .removeIf(id -> id.isEmpty() || id.equals(counterparts.ids().get(component.id())));
    // No guess follows for a store that has no stack.
    for (DraftComponent store : counterparts.wanted()) {
      LoadedComponent old = counterparts.of(store.id());
      if (component.isApplication()
          && store.isStore()
          && old != null
          && !old.source().map().has(STACK)
          && draft.edges().areInOneStack(component, store)) {
        edges.putIfAbsent(old.component().id(), Line.of("maybe"));
      }
    }
    return edges;
  }
}
