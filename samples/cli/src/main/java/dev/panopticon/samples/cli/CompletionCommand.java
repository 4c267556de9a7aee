package dev.panopticon.samples.cli;

import dev.panopticon.samples.cli.input.EnumConverter;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.ExitCode;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code panopticon completion}: prints a completion script for shells. */
@Command(
    name = "completion",
    description = "Prints a shell completion script for commands, options and their values.",
    sortOptions = false,
    customSynopsis = "panopticon completion bash|zsh",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the text is printed",
      "64:the command line is wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  source <(panopticon completion bash)    # in ~/.bashrc",
      "  source <(panopticon completion zsh)     # in ~/.zshrc"
    })
final class CompletionCommand implements Callable<Integer> {
  private final Shell shell;
  private final Supplier<CommandLine> all;

  @Parameters(
      paramLabel = "bash|zsh",
      converter = ShellKind.Converter.class,
      description = "The shell.")
  private ShellKind unused = ShellKind.BASH;

  /**
   * Creates the command.
   *
   * @param all returns the command line with all commands
   */
  CompletionCommand(Shell shell, Supplier<CommandLine> all) {
    this.shell = shell;
    this.all = all;
  }

  @Override
  public Integer call() {
    shell.out().print(AutoComplete.bash("panopticon", all.get()));
    return ExitCode.HEALTHY.number();
  }

  /** A supported shell. The same script works in all of them. */
  enum ShellKind {
    BASH,
    ZSH;

    /** Returns the name that the command line uses. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Reads the parameter. */
    static final class Converter extends EnumConverter<ShellKind> {
      Converter() {
        super(List.of(values()));
      }
    }
  }
}
