package dev.panopticon.samples.cli.output;

import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/**
 * The environment of a command: its streams, environment variables and clock.
 *
 * @param out standard output, for results only
 * @param err standard error, for everything else
 * @param env the environment variables
 * @param isTerminal whether {@code out} is a terminal, not a pipe or a file
 * @param clock gives the time of samples without timestamps
 * @param folder holds the files that are used when none is named
 */
public record Shell(
    ResultStream out,
    PrintStream err,
    Map<String, String> env,
    boolean isTerminal,
    Clock clock,
    Path folder) {

  /** Copies the map. */
  public Shell {
    env = Map.copyOf(env);
  }

  /** Returns the environment of this process. */
  public static Shell ofThisProcess() {
    boolean isTerminal = hasTerminal();
    return new Shell(
        ResultStream.ofThisProcess(isTerminal),
        System.err,
        System.getenv(),
        isTerminal,
        Clock.systemUTC(),
        Path.of(""));
  }

  /** Returns this environment with other streams, which are not terminals. */
  public Shell withStreams(ResultStream results, PrintStream everythingElse) {
    return new Shell(results, everythingElse, env, false, clock, folder);
  }

  /** Returns whether {@code out} is a terminal that understands escape sequences. */
  public boolean hasScreen() {
    return isTerminal && !isDumb();
  }

  private boolean isDumb() {
    return env.getOrDefault("TERM", "").equals("dumb");
  }

  /** Returns whether results are coloured; see https://no-color.org. */
  public boolean wantsColour() {
    return hasScreen() && env.getOrDefault("NO_COLOR", "").isEmpty();
  }

  /** Returns whether {@code err} is a terminal that can show a progress bar. */
  @SuppressWarnings("ReferenceEquality") // only the stream of this process can be a terminal
  boolean showsProgress() {
    return err == System.err && !isDumb() && isTerminal("2");
  }

  /**
   * Runs {@code test -t}, because Java only reports whether both input and output are terminals.
   */
  private static boolean isTerminal(String descriptor) {
    try {
      return new ProcessBuilder("test", "-t", descriptor).inheritIO().start().waitFor() == 0;
    } catch (IOException noSuchProgram) {
      return false;
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** With {@code -Djdk.console}, there can be a console without a terminal. */
  @SuppressWarnings("SystemConsoleNull") // Java 25 returns null again, unlike Java 22 to 24
  private static boolean hasTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }
}
