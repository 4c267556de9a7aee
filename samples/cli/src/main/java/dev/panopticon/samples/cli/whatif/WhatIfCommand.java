package dev.panopticon.samples.cli.whatif;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.samples.cli.input.OutputFormat;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.status.StatusOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon whatif}: shows the effect of losing nodes or components. */
@Command(
    name = "whatif",
    description = {
      "Shows the effect of losing nodes or components, and which further losses the cluster could"
          + " survive.",
      "This is the best case: the extra load on the remaining nodes is not simulated."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon whatif RULES... [--set NAME=VALUE]...%n"
            + "       (--samples DIR|FILE | --prometheus URL | --client FILE)%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]...%n"
            + "       [--no-query-merging]%n"
            + "       [--without NODE]... [--rating COMPONENT=RATING]... [--format text|json]",
    exitCodeListHeading = "%nExit codes, for the worst cluster after the loss:%n",
    exitCodeList = {
      "0:healthy",
      "1:warning",
      "2:critical",
      "3:unknown",
      "64:the command line or the samples are wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples, in the folder of 'panopticon init':%n",
    footer = {
      "  panopticon whatif",
      "  panopticon whatif --rating linux-host=critical",
      "",
      "With neither --without nor --rating, it shows what can be lost now."
    })
public final class WhatIfCommand implements Callable<Integer> {
  private final Shell shell;

  @Mixin private StatusOptions options = new StatusOptions();

  @Option(
      names = "--without",
      paramLabel = "NODE",
      description =
          "Simulates the loss of this node, given by the host name in its samples; repeatable.")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--rating",
      paramLabel = "COMPONENT=RATING",
      description =
          "Assumes this rating for a component instead of the result of its checks; repeatable.")
  private List<String> ratings = new ArrayList<>();

  @Option(
      names = {"--format", "-o"},
      paramLabel = "text|json",
      converter = OutputFormat.Converter.class,
      description = "The output format: text (the default), or one JSON document for each cluster.")
  private OutputFormat format = OutputFormat.TEXT;

  public WhatIfCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    WhatIfScenario supposed = WhatIfScenario.of(nodes, ratings);
    StatusOptions.Evaluation now = options.evaluate(shell);
    supposed.requireKnown(now.statuses());
    List<WhatIfResult> outlooks =
        ProgressLine.during(
            shell, "rating losses", () -> now.statuses().stream().map(supposed::applyTo).toList());
    Colours colours = Colours.of(shell);
    shell
        .out()
        .print(format.print(outlooks, one -> WhatIfText.print(one, colours), WhatIfJson::print));
    now.printAdvice(shell, "whatif");
    List<ClusterStatus> then = outlooks.stream().map(WhatIfResult::then).toList();
    return StatusOptions.exitCode(then).number();
  }
}
