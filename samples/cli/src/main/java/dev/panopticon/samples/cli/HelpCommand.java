package dev.panopticon.samples.cli;

import dev.panopticon.rules.problem.Suggestion;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Parameters;

/** {@code panopticon help}: shows the same help as {@code --help}. */
@Command(
    name = "help",
    description = "Lists the commands, or describes one of them.",
    sortOptions = false,
    customSynopsis = "panopticon help [COMMAND]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the text is printed",
      "64:the command line is wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples:%n",
    footer = {"  panopticon help", "  panopticon help status"})
final class HelpCommand implements Callable<Integer> {
  private final Shell shell;
  private final Supplier<CommandLine> all;

  @Parameters(paramLabel = "COMMAND", arity = "0..1", description = "The command to describe.")
  private @Nullable String verb;

  /**
   * Creates the command.
   *
   * @param all returns the command line with all commands
   */
  HelpCommand(Shell shell, Supplier<CommandLine> all) {
    this.shell = shell;
    this.all = all;
  }

  @Override
  public Integer call() {
    described().usage(shell.out(), shell.wantsColour() ? Ansi.ON : Ansi.OFF);
    return ExitCode.HEALTHY.number();
  }

  private CommandLine described() {
    CommandLine panopticon = all.get();
    if (verb == null) {
      return panopticon;
    }
    CommandLine described = panopticon.getSubcommands().get(verb);
    if (described == null) {
      throw CommandException.usage(
          "unknown command '%s'%s"
              .formatted(verb, Suggestion.of(verb, panopticon.getSubcommands().keySet())),
          "For example: panopticon help status");
    }
    return described;
  }
}
