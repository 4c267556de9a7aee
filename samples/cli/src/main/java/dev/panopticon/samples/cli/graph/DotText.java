package dev.panopticon.samples.cli.graph;

import dev.panopticon.samples.cli.graph.ClusterGraph.Edge;
import dev.panopticon.samples.cli.graph.ClusterGraph.Node;
import dev.panopticon.samples.cli.graph.ClusterGraph.Subgraph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Prints a graph in DOT, the language of Graphviz. */
final class DotText {
  private final List<String> lines = new ArrayList<>();

  private DotText() {}

  /** Returns the graph as a document that ends with a newline. */
  static String print(ClusterGraph graph) {
    DotText text = new DotText();
    text.lines.add("digraph panopticon {");
    text.lines.add("  node [shape=box, style=\"filled\", fillcolor=\"#ffffff\"];");
    for (int i = 0; i < graph.subgraphs().size(); i++) {
      text.subgraph("cluster_" + (i + 1), graph.subgraphs().get(i));
    }
    graph.subgraphs().forEach(subgraph -> subgraph.edges().forEach(text::edge));
    text.lines.add("}");
    return String.join("\n", text.lines) + "\n";
  }

  private void subgraph(String name, Subgraph subgraph) {
    lines.add("  subgraph %s {".formatted(name));
    lines.add("    label=%s;".formatted(quoted(List.of(subgraph.label()))));
    subgraph.nodes().forEach(this::node);
    lines.add("  }");
  }

  private void node(Node node) {
    List<String> attributes = new ArrayList<>();
    attributes.add("label=" + quoted(node.lines()));
    node.rating()
        .map(GraphFormat::colour)
        .ifPresent(colour -> attributes.add("fillcolor=" + quoted(List.of(colour))));
    if (node.isGroup()) {
      attributes.add("peripheries=2");
    }
    if (node.isRootCause()) {
      attributes.add("penwidth=3");
    }
    lines.add("    %s [%s];".formatted(node.name(), String.join(", ", attributes)));
  }

  private void edge(Edge edge) {
    String style = edge.isHard() ? "solid" : edge.isGuess() ? "dotted" : "dashed";
    lines.add(
        "  %s -> %s [label=%s, style=%s];"
            .formatted(edge.from(), edge.to(), quoted(List.of(edge.word())), style));
  }

  /** Escapes backslashes, which begin escape sequences, and ampersands, which begin entities. */
  private static String quoted(List<String> label) {
    return label.stream()
        .map(line -> line.replace("&", "&amp;").replace("\\", "\\\\").replace("\"", "\\\""))
        .collect(Collectors.joining("\\n", "\"", "\""));
  }
}
