package dev.panopticon.samples.cli.status;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.past.RelativeInstant;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.MaintenanceFile;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon status}: evaluates clusters once. */
@Command(
    name = "status",
    description = "Shows whether clusters work, and if not, why.",
    sortOptions = false,
    customSynopsis =
        "panopticon status RULES... [--set NAME=VALUE]... [--root DIR]%n"
            + "       (--samples DIR|FILE | --prometheus URL | --client FILE |%n"
            + "        --verdicts URL [--cluster NAME]...) [--no-query-merging] [--at MOMENT]%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]... [--hold]%n"
            + "       [--maintenance FILE] [--only ID]... [--format text|json|nagios] [-v]",
    exitCodeListHeading = "%nExit codes, for the worst cluster:%n",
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
      "  panopticon status -v",
      "  panopticon status cluster.yaml --client client.yaml --format nagios",
      "With --format nagios, every error prints one line and exits with 3."
    })
public final class StatusCommand implements Callable<Integer> {
  private final Shell shell;

  @Mixin private StatusOptions options = new StatusOptions();
  @Mixin private VerdictSourceOptions verdicts = new VerdictSourceOptions();

  @Option(
      names = {"--format", "-o"},
      paramLabel = "text|json|nagios",
      converter = StatusFormat.Converter.class,
      description = "The output format. Default: text.")
  private StatusFormat format = StatusFormat.TEXT;

  @Mixin private MaintenanceOption maintenance = new MaintenanceOption();

  @Option(
      names = "--only",
      paramLabel = "ID",
      description = "Rates only this component and what it depends on.")
  private List<String> only = new ArrayList<>();

  @Option(names = "--hold", description = "Ignores faults younger than their hold time.")
  private boolean isHeld;

  @Option(
      names = {"--verbose", "-v"},
      description = "Shows all components and all reasons.")
  private boolean isVerbose;

  @Option(
      names = "--at",
      paramLabel = "MOMENT",
      converter = RelativeInstant.Converter.class,
      description = "Rates the past: 2026-11-24T03:12:45Z, or 30m.")
  private @Nullable RelativeInstant at;

  public StatusCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    StatusOptions.Evaluation now = at == null ? present() : past(at);
    shell.out().print(format.print(now, this::text));
    options.warnings().forEach(shell.err()::println);
    now.printAdvice(shell, "status");
    return now.exitCode().number();
  }

  private StatusOptions.Evaluation present() {
    List<NodeMaintenance> windows =
        maintenance.file(verdicts).map(MaintenanceFile::read).orElse(List.of());
    return verdicts.isGiven()
        ? options.read(shell, verdicts, new ComponentSelection(only))
        : options.evaluate(
            shell,
            windows,
            new ComponentSelection(only),
            isHeld ? FaultStarts.HELD : FaultStarts.SHOWN);
  }

  private StatusOptions.Evaluation past(RelativeInstant wanted) {
    if (verdicts.isGiven() || maintenance.file(verdicts).isPresent()) {
      throw CommandException.usage(
          "--at cannot be combined with --verdicts or --maintenance", "Use only one of them.");
    }
    Instant now = shell.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    Instant moment = wanted.resolve(now);
    if (moment.isAfter(now)) {
      throw CommandException.usage(
          "--at must not be in the future, was " + moment, "For example: --at 30m");
    }
    return options.replay(shell, moment, new ComponentSelection(only));
  }

  private String text(List<ClusterStatus> statuses) {
    Colours colours = Colours.of(shell);
    String text =
        statuses.stream()
            .map(one ->
                isVerbose
                    ? StatusText.whole(one, colours)
                    : StatusText.brief(one, colours, cause -> hint(one, cause)))
            .collect(Collectors.joining("\n"));
    return StatusText.endingWithVerdict(text, statuses, shell);
  }

  private Optional<String> hint(ClusterStatus status, RootCause cause) {
    return status
        .component(cause.id())
        .flatMap(component ->
            SizeHint.of(
                component,
                status.scenario().snapshot(),
                () -> options.explain(status.cluster().id())));
  }
}
