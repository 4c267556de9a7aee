package dev.panopticon.samples.cli.graph;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.input.EnumConverter;
import java.util.List;
import java.util.Locale;

/** The output format of a graph. */
enum GraphFormat {
  /** For Markdown and web pages: https://mermaid.js.org. */
  MERMAID {
    @Override
    String print(ClusterGraph graph) {
      return MermaidText.print(graph);
    }
  },
  /** For Graphviz: https://graphviz.org/doc/info/lang.html. */
  DOT {
    @Override
    String print(ClusterGraph graph) {
      return DotText.print(graph);
    }
  };

  /** Returns a graph as a document that ends with a newline. */
  abstract String print(ClusterGraph graph);

  /** Returns the background colour of a rating, light enough for black text. */
  static String colour(Rating rating) {
    return switch (rating) {
      case HEALTHY -> "#b7e4c7";
      case WARNING -> "#ffe08a";
      case UNKNOWN -> "#d8c4f0";
      case CRITICAL -> "#f5a3a3";
    };
  }

  /** Returns the name that the command line uses. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses the value of {@code --format}. */
  static final class Converter extends EnumConverter<GraphFormat> {
    Converter() {
      super(List.of(values()));
    }
  }
}
