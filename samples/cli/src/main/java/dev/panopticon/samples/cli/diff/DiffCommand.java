package dev.panopticon.samples.cli.diff;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.Difference;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.samples.cli.input.OutputFormat;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.SampleFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon diff}: compares the meaning of two rule sets. */
@Command(
    name = "diff",
    description = {
      "Compares the meaning of two rule sets, and the ratings that they give to samples.",
      "Changes to titles, comments, order and the way a value is computed are ignored. A changed"
          + " parameter is reported in the rules that use it."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon diff RULES-BEFORE RULES-AFTER [--set NAME=VALUE]...%n"
            + "       [--samples DIR|FILE...] [--format text|json]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no difference in meaning or ratings",
      "1:there are differences",
      "64:the command line or the samples are wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples, in the folder of 'panopticon init':%n",
    footer = {
      "  git show HEAD:./cluster.yaml > before.yaml",
      "  panopticon diff before.yaml cluster.yaml"
    })
public final class DiffCommand implements Callable<Integer> {
  private static final int SAME = 0;
  private static final int DIFFERENT = 1;

  private final Shell shell;

  @Mixin private RuleOptions rules = new RuleOptions();

  @Option(
      names = "--samples",
      arity = "1..*",
      paramLabel = "DIR|FILE",
      description = "Recorded samples to rate with both rule sets, as for 'panopticon status'.")
  private List<Path> samples = new ArrayList<>();

  @Option(
      names = {"--format", "-o"},
      paramLabel = "text|json",
      converter = OutputFormat.Converter.class,
      description = "The output format: text (the default), or one JSON document.")
  private OutputFormat format = OutputFormat.TEXT;

  public DiffCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    List<EffectiveRules> both = ProgressLine.during(shell, "reading rules", rules::explain);
    if (both.size() != 2) {
      throw CommandException.usage(
          "expected 2 cluster files, was %d".formatted(both.size()),
          "Name the old cluster file, then the new one, and --samples after them.");
    }
    RuleDiff diff =
        new RuleDiff(RuleChange.between(both.get(0), both.get(1)), verdicts(rules.load()));
    shell.out().print(format == OutputFormat.JSON ? diff.json() : diff.text(Colours.of(shell)));
    return diff.isEmpty() ? SAME : DIFFERENT;
  }

  private List<RuleDiff.Verdict> verdicts(List<Cluster> clusters) {
    return ProgressLine.during(
        shell,
        "rating samples",
        () ->
            samples.stream().map(path -> verdict(path, clusters.get(0), clusters.get(1))).toList());
  }

  private RuleDiff.Verdict verdict(Path path, Cluster before, Cluster after) {
    SampleSource recorded = SampleFiles.once("--samples", path, shell.clock(), List.of());
    ClusterStatus was = before.evaluate(recorded);
    ClusterStatus is = after.evaluate(recorded);
    return new RuleDiff.Verdict(path.toString(), Difference.between(was, is).changes());
  }
}
