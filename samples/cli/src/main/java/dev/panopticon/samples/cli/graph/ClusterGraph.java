package dev.panopticon.samples.cli.graph;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The dependency graph of clusters, independent of the output format; labels are plain text.
 *
 * @param subgraphs a subgraph for each cluster
 */
record ClusterGraph(List<Subgraph> subgraphs) {
  /** The label of an edge from a group to a member. */
  static final String MEMBER = "member";

  /** Copies the list. */
  ClusterGraph {
    subgraphs = List.copyOf(subgraphs);
  }

  /**
   * A cluster.
   *
   * @param label its id, and its rating if known
   * @param nodes its components, in file order
   * @param edges the dependencies between components
   */
  record Subgraph(String label, List<Node> nodes, List<Edge> edges) {
    /** Copies the lists. */
    Subgraph {
      nodes = List.copyOf(nodes);
      edges = List.copyOf(edges);
    }
  }

  /**
   * A component.
   *
   * @param name a word that is unique in the graph
   * @param lines the lines of the label
   * @param rating the rating, which decides the colour; empty if unknown
   * @param isGroup whether it is a group of other components
   * @param isRootCause whether it is a root cause
   */
  record Node(
      String name,
      List<String> lines,
      Optional<Rating> rating,
      boolean isGroup,
      boolean isRootCause) {
    /** Copies the lines. */
    Node {
      lines = List.copyOf(lines);
    }
  }

  /**
   * A dependency.
   *
   * @param from the name of the dependent component
   * @param to the name of the component that it depends on
   * @param word its impact, or {@link #MEMBER}
   */
  record Edge(String from, String to, String word) {
    /** Returns whether the impact is {@code hard}, which passes ratings on unchanged. */
    boolean isHard() {
      return word.equals("hard");
    }

    /** Returns whether the impact is {@code maybe}, which only explains symptoms. */
    boolean isGuess() {
      return word.equals("maybe");
    }
  }

  /** Returns the graph of clusters without ratings. */
  static ClusterGraph ofRules(List<Cluster> clusters) {
    Builder builder = new Builder();
    return new ClusterGraph(
        clusters.stream().map(cluster -> builder.subgraph(cluster, Optional.empty())).toList());
  }

  /** Returns the graph of clusters with their ratings. */
  static ClusterGraph of(List<ClusterStatus> statuses) {
    Builder builder = new Builder();
    return new ClusterGraph(
        statuses.stream()
            .map(status -> builder.subgraph(status.cluster(), Optional.of(status)))
            .toList());
  }

  /** Builds the subgraphs, and numbers the components across all of them. */
  private static final class Builder {
    private int count;

    Subgraph subgraph(Cluster cluster, Optional<ClusterStatus> status) {
      List<String> ids = cluster.components().stream().map(Component::id).toList();
      int first = count + 1;
      UnaryOperator<String> name = id -> "n" + (first + ids.indexOf(id));
      count += ids.size();
      List<Node> nodes =
          cluster.components().stream()
              .map(c -> node(name.apply(c.id()), c, status.flatMap(s -> s.component(c.id()))))
              .toList();
      List<Edge> edges =
          cluster.components().stream().flatMap(component -> edges(component, name)).toList();
      String rating = status.map(known -> ": " + known.rating().word()).orElse("");
      return new Subgraph(cluster.id() + rating, nodes, edges);
    }

    private static Stream<Edge> edges(Component component, UnaryOperator<String> name) {
      String from = name.apply(component.id());
      Stream<Edge> dependencies =
          component.dependencies().stream()
              .map(to -> new Edge(from, name.apply(to.on()), to.impact().word()));
      Stream<Edge> members =
          component.group().stream()
              .flatMap(group -> group.members().stream())
              .map(member -> new Edge(from, name.apply(member), MEMBER));
      return Stream.concat(dependencies, members);
    }

    private static Node node(String name, Component component, Optional<ComponentStatus> status) {
      List<String> lines = new ArrayList<>();
      lines.add(component.id());
      if (!component.about().title().isBlank()) {
        lines.add(VisibleText.of(component.about().title()));
      }
      boolean isRootCause = status.filter(s -> s.role() == Role.ROOT_CAUSE).isPresent();
      status.ifPresent(
          known -> lines.add(known.rating().word() + (isRootCause ? ", root cause" : "")));
      return new Node(
          name,
          lines,
          status.map(ComponentStatus::rating),
          component.group().isPresent(),
          isRootCause);
    }
  }
}
