package dev.panopticon.samples.cli.status;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.rules.problem.Suggestion;
import dev.panopticon.samples.options.CommandException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The components that {@code --only} names, with all that they depend on.
 *
 * @param ids none selects all
 */
public record ComponentSelection(List<String> ids) {
  /**
   * Returns the clusters that have a selected component, without their other components.
   *
   * @throws CommandException if no cluster has one of the components
   */
  public List<Cluster> of(List<Cluster> clusters) {
    if (ids.isEmpty()) {
      return clusters;
    }
    requireKnown(clusters);
    return clusters.stream().map(this::of).filter(c -> !c.components().isEmpty()).toList();
  }

  private void requireKnown(List<Cluster> clusters) {
    List<String> known =
        clusters.stream().flatMap(c -> c.components().stream()).map(Component::id).toList();
    for (String id : ids) {
      if (!known.contains(id)) {
        throw CommandException.usage(
            "--only: there is no component '%s'%s".formatted(id, Suggestion.of(id, known)),
            "For example: --only " + known.get(0));
      }
    }
  }

  private Cluster of(Cluster cluster) {
    Set<String> needed = new HashSet<>(ids);
    Deque<String> open = new ArrayDeque<>(ids);
    while (!open.isEmpty()) {
      cluster.component(open.remove()).stream()
          .flatMap(ComponentSelection::needs)
          .filter(needed::add)
          .forEach(open::add);
    }
    return cluster.limitedTo(needed);
  }

  private static Stream<String> needs(Component component) {
    return Stream.concat(
        component.dependencies().stream().map(Dependency::on),
        component.group().stream().flatMap(group -> group.members().stream()));
  }

  /**
   * Returns a cluster with this id and these components, and all other settings of the original.
   */
  static Cluster copy(Cluster original, String id, List<Component> components) {
    return original.withComponents(components).withId(id);
  }

  /** Returns recorded or replayed statuses with the selected components alone, combined anew. */
  List<ClusterStatus> ofRecorded(List<ClusterStatus> statuses) {
    if (ids.isEmpty()) {
      return statuses;
    }
    requireKnown(statuses.stream().map(ClusterStatus::cluster).toList());
    return statuses.stream().map(this::narrowed).filter(s -> !s.components().isEmpty()).toList();
  }

  private ClusterStatus narrowed(ClusterStatus whole) {
    return of(whole.cluster())
        .evaluate(
            whole.scenario().snapshot(),
            (component, unasked) -> {
              int place = component.checks().indexOf(unasked.check());
              return whole.component(component.id()).orElseThrow().checks().get(place);
            })
        .withFaults(whole.faults());
  }
}
