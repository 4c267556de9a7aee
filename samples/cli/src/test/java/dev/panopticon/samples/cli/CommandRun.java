package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.samples.cli.output.ResultStream;
import dev.panopticon.samples.cli.output.Shell;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;

/** The exit code and output of a command. */
public record CommandRun(int exitCode, String out, String err) {
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");

  /** Runs the command in a pipe, at 2026-01-02T03:04:05Z. */
  public static CommandRun panopticon(String... args) {
    return in(Map.of(), false, args);
  }

  /** Runs the command with these surroundings. */
  static CommandRun in(Map<String, String> env, boolean isTerminal, String... args) {
    return at(Clock.fixed(NOW, ZoneOffset.UTC), env, isTerminal, args);
  }

  /** Runs the command in a folder, whose files it uses if its arguments name none. */
  public static CommandRun inFolder(Path folder, Map<String, String> env, String... args) {
    return inFolder(folder, Clock.systemUTC(), env, args);
  }

  static CommandRun inFolder(Path folder, Clock clock, Map<String, String> env, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Shell shell =
        new Shell(
            ResultStream.to(out), new PrintStream(err, true, UTF_8), env, false, clock, folder);
    int exitCode = Main.run(shell, args);
    return new CommandRun(exitCode, lineFeeds(out.toString(UTF_8)), lineFeeds(err.toString(UTF_8)));
  }

  static CommandRun at(Clock clock, Map<String, String> env, boolean isTerminal, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CommandRun ran = to(out, clock, env, isTerminal, args);
    return new CommandRun(ran.exitCode(), lineFeeds(out.toString(UTF_8)), ran.err());
  }

  /** Runs the command with a standard output that is kept by nobody. */
  static CommandRun to(OutputStream out, String... args) {
    return to(out, Clock.fixed(NOW, ZoneOffset.UTC), Map.of(), false, args);
  }

  private static CommandRun to(
      OutputStream out, Clock clock, Map<String, String> env, boolean isTerminal, String... args) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    PrintStream told = new PrintStream(err, true, UTF_8);
    int exitCode =
        Main.run(new Shell(ResultStream.to(out), told, env, isTerminal, clock, Path.of("")), args);
    return new CommandRun(exitCode, "", lineFeeds(err.toString(UTF_8)));
  }

  static String lineFeeds(String text) {
    return text.replace(System.lineSeparator(), "\n");
  }
}
