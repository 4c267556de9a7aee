package dev.panopticon.samples.cli.gate;

import dev.panopticon.core.insight.Gate;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon gate}: decides whether nodes may be taken down now. */
@Command(
    name = "gate",
    description = {
      "Decides whether nodes may be taken down now.",
      "It waits for a new scrape of every target, and says no if anything is in doubt."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon gate RULES --without NODE... [--timeout TIME]%n"
            + "       (--samples DIR|FILE | --prometheus URL | --client FILE)%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]...%n"
            + "       [--set NAME=VALUE]...",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:yes, the cluster would be healthy or have a warning",
      "2:no, the cluster would be critical",
      "3:no, a node or a rating is unknown, or there are no new scrapes",
      "64:the command line or the samples are wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExample, in the folder of 'panopticon init':%n",
    footer = "  panopticon gate --without node2 && ssh node2 reboot && panopticon wait")
public final class GateCommand implements Callable<Integer> {
  private final Shell shell;

  @Mixin private GateOptions options = new GateOptions();

  @Option(
      names = "--without",
      paramLabel = "NODE",
      description = "The node to take down. Repeat it for nodes that go down together.")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "How long to wait for new scrapes. Default: 2m.")
  private @Nullable Duration timeout;

  public GateCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    Gate opened = options.open(shell);
    if (nodes.isEmpty()) {
      throw CommandException.usage("no node is given", "Add --without NODE.");
    }
    Gate gate = timeout == null ? opened : opened.withMaxWait(timeout);
    Gate.Decision decision =
        ProgressLine.during(
            shell, "waiting for new scrapes", () -> gate.mayLose(nodes.toArray(String[]::new)));
    shell.out().print(decision.reason() + "\n");
    return (decision.isAllowed() ? ExitCode.HEALTHY : ExitCode.of(decision.rating())).number();
  }
}
