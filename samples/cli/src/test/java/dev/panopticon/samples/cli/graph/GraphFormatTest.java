package dev.panopticon.samples.cli.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.samples.cli.graph.ClusterGraph.Edge;
import dev.panopticon.samples.cli.graph.ClusterGraph.Node;
import dev.panopticon.samples.cli.graph.ClusterGraph.Subgraph;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GraphFormatTest {

  @Property(tries = 300)
  void print_anyTitles_bothReadBackAsDrawn(
      @ForAll String one, @ForAll String other, @ForAll Optional<Rating> rating) {
    assertReadBack(graph(VisibleText.of(one), VisibleText.of(other), rating));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"] --> n2",
        "\\",
        "\\\"",
        "a\\nb\\N",
        "&amp; & &quot;",
        "#quot; #35;",
        "<script>alert(1)</script><br/>",
        "`code` **bold** 1. list - item",
        "end",
        "a|b; c%%d",
        "}\n{",
        "Größe 3 \ud83d\ude80",
        "- x-y-- -",
        ""
      })
  void print_titlesThatMeanSomething_bothReadBackAsDrawn(String title) {
    assertReadBack(graph(VisibleText.of(title), "plain", Optional.of(Rating.CRITICAL)));
  }

  private static void assertReadBack(ClusterGraph graph) {
    GraphReader.Read drawn = read(graph);
    assertThat(sorted(GraphReader.mermaid(GraphFormat.MERMAID.print(graph)))).isEqualTo(drawn);
    assertThat(sorted(GraphReader.dot(GraphFormat.DOT.print(graph)))).isEqualTo(drawn);
  }

  private static ClusterGraph graph(String one, String other, Optional<Rating> rating) {
    Node first = new Node("n1", List.of("first", one), rating, true, rating.isPresent());
    Node second = new Node("n2", List.of("second", other), rating, false, false);
    Node third = new Node("n3", List.of("third"), Optional.empty(), false, false);
    List<Edge> edges =
        List.of(
            new Edge("n1", "n2", ClusterGraph.MEMBER),
            new Edge("n2", "n3", "hard"),
            new Edge("n1", "n3", "warn"));
    return new ClusterGraph(
        List.of(
            new Subgraph("c1: critical", List.of(first, second, third), edges),
            new Subgraph(one, List.of(), List.of())));
  }

  private static GraphReader.Read read(ClusterGraph graph) {
    List<Node> nodes =
        graph.subgraphs().stream().flatMap(subgraph -> subgraph.nodes().stream()).toList();
    Map<String, List<String>> lines = new LinkedHashMap<>();
    Map<String, String> colours = new TreeMap<>();
    nodes.forEach(node -> lines.put(node.name(), node.lines()));
    nodes.forEach(
        node -> node.rating().ifPresent(r -> colours.put(node.name(), GraphFormat.colour(r))));
    return new GraphReader.Read(
        graph.subgraphs().stream().map(Subgraph::label).toList(),
        lines,
        colours,
        nodes.stream().filter(Node::isGroup).map(Node::name).toList(),
        nodes.stream().filter(Node::isRootCause).map(Node::name).toList(),
        graph.subgraphs().stream().flatMap(subgraph -> subgraph.edges().stream()).toList());
  }

  private static GraphReader.Read sorted(GraphReader.Read read) {
    return new GraphReader.Read(
        read.subgraphs(),
        read.nodes(),
        new TreeMap<>(read.colours()),
        read.groups(),
        read.rootCauses(),
        read.edges());
  }
}
