package dev.panopticon.samples.cli.graph;

import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.status.StatusOptions;
import dev.panopticon.samples.options.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon graph}: draws the dependencies between components. */
@Command(
    name = "graph",
    description = {
      "Draws the dependencies between components, and their impact.",
      "With a source of samples, components are coloured by their ratings."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon graph RULES... [--set NAME=VALUE]... [--root DIR]%n"
            + "       [--samples DIR|FILE | --prometheus URL | --client FILE]%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]...%n"
            + "       [--no-query-merging]%n"
            + "       [--format mermaid|dot]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the graph is drawn, whatever the ratings",
      "64:the command line or the samples are wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples, in the folder of 'panopticon init':%n",
    footer = {
      "  panopticon graph > cluster.mmd",
      "  panopticon graph --format dot | dot -Tsvg > cluster.svg"
    })
public final class GraphCommand implements Callable<Integer> {
  private final Shell shell;

  @Mixin private StatusOptions options = new StatusOptions();

  @Option(
      names = {"--format", "-o"},
      paramLabel = "mermaid|dot",
      converter = GraphFormat.Converter.class,
      description = "The output format: Mermaid (the default), or DOT for Graphviz.")
  private GraphFormat format = GraphFormat.MERMAID;

  public GraphCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    if (options.hasSource()) {
      StatusOptions.Evaluation now = options.evaluate(shell);
      shell.out().print(format.print(ClusterGraph.of(now.statuses())));
      now.printAdvice(shell, "graph");
    } else {
      shell.out().print(format.print(ClusterGraph.ofRules(options.load())));
    }
    return ExitCode.HEALTHY.number();
  }
}
