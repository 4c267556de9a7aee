package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.samples.cli.diff.DiffCommand;
import dev.panopticon.samples.cli.draft.FolderFiles;
import dev.panopticon.samples.cli.draft.ImportCommand;
import dev.panopticon.samples.cli.draft.InitCommand;
import dev.panopticon.samples.cli.export.ExportCommand;
import dev.panopticon.samples.cli.gate.GateCommand;
import dev.panopticon.samples.cli.gate.WaitCommand;
import dev.panopticon.samples.cli.graph.GraphCommand;
import dev.panopticon.samples.cli.inspect.CheckCommand;
import dev.panopticon.samples.cli.inspect.ExplainCommand;
import dev.panopticon.samples.cli.inspect.PacksCommand;
import dev.panopticon.samples.cli.inspect.SchemaCommand;
import dev.panopticon.samples.cli.inspect.TestCommand;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.replay.ReplayCommand;
import dev.panopticon.samples.cli.status.MonitoringPlugin;
import dev.panopticon.samples.cli.status.StatusCommand;
import dev.panopticon.samples.cli.watch.WatchCommand;
import dev.panopticon.samples.cli.whatif.WhatIfCommand;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ErrorReporter;
import dev.panopticon.samples.options.ExitCode;
import dev.panopticon.samples.options.RuleProblems;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ScopeType;

/** The {@code panopticon} command with its subcommands. */
@Command(
    name = "panopticon",
    description = "Does the cluster work, and if not, why?",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    versionProvider = Main.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  panopticon init --prometheus http://localhost:9090",
      "  panopticon",
      "",
      "Run 'panopticon COMMAND --help' for details."
    })
public final class Main {
  /**
   * The exit code of a warning for the launcher, as Java itself exits with 1 if it cannot start.
   */
  private static final String WARNING = "panopticon.warning";

  /** The commands, in the order of the help. */
  private static final List<String> VERBS =
      List.of(
          "init",
          "status",
          "check",
          "import",
          "export",
          "test",
          "explain",
          "serve",
          "watch",
          "replay",
          "whatif",
          "gate",
          "wait",
          "graph",
          "diff",
          "packs",
          "schema",
          "completion",
          "help");

  /** The options of {@code status} that need no command in front of them. */
  private static final List<String> OF_STATUS =
      List.of("-v", "--verbose", "-o", "--format", "--only");

  private static final String LOST =
      "panopticon: the results could not be written completely: %s; write them somewhere else";

  private Main() {}

  /** Runs one command and exits with its exit code. */
  public static void main(String... args) {
    WarmUp.start();
    int code = run(Shell.ofThisProcess(), args);
    System.exit(code == ExitCode.WARNING.number() ? Integer.getInteger(WARNING, code) : code);
  }

  /** Runs one command and returns its exit code. */
  static int run(Shell shell, String... args) {
    if (args.length == 0 || OF_STATUS.contains(args[0].split("=", 2)[0])) {
      return run(shell, Stream.concat(Stream.of("status"), Stream.of(args)).toArray(String[]::new));
    }
    if (List.of(args).equals(List.of("help", "serve"))) {
      return run(shell, "serve", "--help");
    }
    RuleProblems.redirectLog(line -> {}); // the commands show warnings next to their results
    boolean isPlugin = MonitoringPlugin.isAsked(args);
    int code =
        isPlugin
            ? MonitoringPlugin.run(shell, plugin -> execute(plugin, args))
            : execute(shell, args);
    Optional<String> lost = shell.out().writeError();
    lost.ifPresent(why -> shell.err().println(LOST.formatted(VisibleText.of(why))));
    shell.err().flush();
    return lost.isEmpty()
        ? code
        : isPlugin ? ExitCode.UNKNOWN.number() : ExitCode.LOST_RESULTS.number();
  }

  private static int execute(Shell shell, String... args) {
    ErrorReporter errors = new ErrorReporter(shell.err(), shell.env());
    String[] whole =
        args[0].equals("init")
            ? new FolderFiles(shell).withServer(List.of(args)).toArray(String[]::new)
            : args;
    try {
      if (args[0].equals("serve") && (ServeCommand.hasPage() || !asksForHelp(args))) {
        return errors.execute(commandLine(shell, errors, args), "serve"); // the page parses them
      }
      return errors.execute(commandLine(shell, errors, whole), whole);
    } catch (Error broken) { // Java would end with 1, and that is a warning
      return errors.reportInternal(broken);
    }
  }

  private static boolean asksForHelp(String... args) {
    return Stream.of(args).anyMatch(List.of("-h", "--help", "-V", "--version")::contains);
  }

  private static CommandLine commandLine(Shell shell, ErrorReporter errors, String... args) {
    boolean hasVerb = args.length > 0 && VERBS.contains(args[0]);
    return (hasVerb ? described(List.of(verb(shell, args))) : describedAll(shell))
        .setExpandAtFiles(false)
        .setOut(writer(shell.out()))
        .setErr(writer(shell.err()))
        .setColorScheme(
            CommandLine.Help.defaultColorScheme(shell.wantsColour() ? Ansi.ON : Ansi.OFF))
        .setParameterExceptionHandler((wrong, given) ->
            FolderFiles.lacksRules(wrong, List.of(given))
                ? inFolder(shell, errors, wrong.getCommandLine(), given)
                : errors.handleParseException(wrong, given))
        .setExecutionExceptionHandler(errors);
  }

  /** Runs a command that names no rule files with those of the folder. */
  private static int inFolder(
      Shell shell, ErrorReporter errors, CommandLine command, String... args) {
    try {
      return execute(shell, new FolderFiles(shell).completed(List.of(args)));
    } catch (CommandException missing) {
      return errors.report(missing, command);
    }
  }

  /** Creates all commands, which is slow, so only the help and unknown commands need it. */
  private static CommandLine describedAll(Shell shell) {
    return described(VERBS.stream().map(verb -> verb(shell, verb)).toList());
  }

  private static CommandLine described(List<Object> verbs) {
    CommandLine command = new CommandLine(new Main());
    verbs.forEach(command::addSubcommand);
    return command;
  }

  /** Returns the command with the name in the first argument. */
  private static Object verb(Shell shell, String... args) {
    return switch (args[0]) {
      case "init" -> new InitCommand(shell);
      case "status" -> new StatusCommand(shell);
      case "check" -> new CheckCommand(shell);
      case "import" -> new ImportCommand(shell);
      case "export" -> new ExportCommand(shell, args);
      case "test" -> new TestCommand(shell);
      case "explain" -> new ExplainCommand(shell);
      case "serve" -> new ServeCommand(shell, args);
      case "watch" -> new WatchCommand(shell);
      case "replay" -> new ReplayCommand(shell);
      case "whatif" -> new WhatIfCommand(shell);
      case "gate" -> new GateCommand(shell);
      case "wait" -> new WaitCommand(shell);
      case "graph" -> new GraphCommand(shell);
      case "diff" -> new DiffCommand(shell);
      case "packs" -> new PacksCommand(shell);
      case "schema" -> new SchemaCommand(shell);
      case "completion" -> new CompletionCommand(shell, () -> describedAll(shell));
      case "help" -> new HelpCommand(shell, () -> describedAll(shell));
      default -> throw new IllegalArgumentException("must be one of VERBS, was " + args[0]);
    };
  }

  private static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, UTF_8);
  }

  /** Reads the version from the manifest of the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {"panopticon " + (version == null ? "(not packaged)" : version)};
    }
  }
}
