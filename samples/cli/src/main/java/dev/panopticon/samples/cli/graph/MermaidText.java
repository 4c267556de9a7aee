package dev.panopticon.samples.cli.graph;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.graph.ClusterGraph.Edge;
import dev.panopticon.samples.cli.graph.ClusterGraph.Node;
import dev.panopticon.samples.cli.graph.ClusterGraph.Subgraph;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints a graph as a Mermaid flowchart. */
final class MermaidText {
  /**
   * Matches all characters but letters, digits, spaces, commas, colons, and hyphens within words.
   */
  private static final Pattern ACTIVE =
      Pattern.compile("(?!(?<=[\\p{L}\\p{Nd}])-(?=[\\p{L}\\p{Nd}]))[^\\p{L}\\p{Nd} ,:]");

  private final List<String> lines = new ArrayList<>();

  private MermaidText() {}

  /** Returns the graph as a document that ends with a newline. */
  static String print(ClusterGraph graph) {
    MermaidText text = new MermaidText();
    text.lines.add("flowchart TD");
    for (int i = 0; i < graph.subgraphs().size(); i++) {
      text.subgraph("c" + (i + 1), graph.subgraphs().get(i));
    }
    graph.subgraphs().forEach(subgraph -> subgraph.edges().forEach(text::edge));
    text.classes(
        graph.subgraphs().stream().flatMap(subgraph -> subgraph.nodes().stream()).toList());
    return String.join("\n", text.lines) + "\n";
  }

  private void subgraph(String name, Subgraph subgraph) {
    lines.add("  subgraph %s[%s]".formatted(name, quoted(List.of(subgraph.label()))));
    for (Node node : subgraph.nodes()) {
      String shape = node.isGroup() ? "[[%s]]" : "[%s]";
      lines.add("    " + node.name() + shape.formatted(quoted(node.lines())));
    }
    lines.add("  end");
  }

  private void edge(Edge edge) {
    String arrow = edge.isHard() ? "-->" : "-.->";
    lines.add("  %s %s|%s| %s".formatted(edge.from(), arrow, edge.word(), edge.to()));
  }

  private void classes(List<Node> nodes) {
    for (Rating rating : Rating.values()) {
      String style = "fill:%s,color:#000000".formatted(GraphFormat.colour(rating));
      style(rating.word(), style, nodes, node -> node.rating().filter(rating::equals).isPresent());
    }
    style("rootCause", "stroke:#000000,stroke-width:4px", nodes, Node::isRootCause);
  }

  private void style(String name, String style, List<Node> nodes, Predicate<Node> isSelected) {
    String names =
        nodes.stream().filter(isSelected).map(Node::name).collect(Collectors.joining(","));
    if (!names.isEmpty()) {
      lines.add("  classDef %s %s".formatted(name, style));
      lines.add("  class %s %s".formatted(names, name));
    }
  }

  private static String quoted(List<String> label) {
    return label.stream()
        .map(MermaidText::escaped)
        .collect(Collectors.joining("<br/>", "\"", "\""));
  }

  /** Escapes all characters that Mermaid, Markdown or HTML may interpret. */
  private static String escaped(String text) {
    return ACTIVE.matcher(text).replaceAll(found -> "#" + found.group().codePointAt(0) + ";");
  }
}
