package dev.panopticon.samples.cli.gate;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.Gate;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.ExitCode;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon wait}: waits until new scrapes show that the cluster is healthy. */
@Command(
    name = "wait",
    description = {
      "Waits until the cluster is healthy and has stayed so for a while.",
      "Only scrapes after the start of the command count."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon wait RULES [--stable-for TIME] [--timeout TIME]%n"
            + "       (--samples DIR|FILE | --prometheus URL | --client FILE)%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]...%n"
            + "       [--set NAME=VALUE]...",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:healthy",
      "1:the time is up, and the cluster has a warning",
      "2:the time is up, and the cluster is critical",
      "3:the time is up, and the cluster is unknown or not yet stable",
      "64:the command line or the samples are wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExample, in the folder of 'panopticon init':%n",
    footer = "  panopticon wait --stable-for 30s --timeout 10m")
public final class WaitCommand implements Callable<Integer> {
  private final Shell shell;

  @Mixin private GateOptions options = new GateOptions();

  @Option(
      names = "--stable-for",
      paramLabel = "TIME",
      converter = DurationOrZero.class,
      description = "How long the cluster must stay healthy. Default: 30s.")
  private Duration stableFor = Duration.ofSeconds(30);

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "The maximum time to wait. Default: 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  public WaitCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    if (timeout.compareTo(stableFor) <= 0) {
      throw CommandException.usage(
          "--timeout %s must be longer than --stable-for %s"
              .formatted(Durations.printSetting(timeout), Durations.printSetting(stableFor)),
          "Allow for the restart, the stable time and two scrape intervals.");
    }
    Gate gate = options.open(shell).withStableFor(stableFor);
    try {
      ClusterStatus status =
          ProgressLine.during(shell, "waiting until healthy", () -> gate.awaitHealthy(timeout));
      shell.out().print(status + "\n");
      return ExitCode.HEALTHY.number();
    } catch (Gate.ClosedException closed) {
      shell.out().print(closed.getMessage() + "\n");
      return ExitCode.of(closed.rating()).number();
    }
  }

  /** Reads a duration that may be zero. */
  static final class DurationOrZero implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return Durations.parse(text)
          .filter(Duration::isZero)
          .orElseGet(() -> new DurationConverter().convert(text));
    }
  }
}
