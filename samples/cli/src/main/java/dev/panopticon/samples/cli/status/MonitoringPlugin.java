package dev.panopticon.samples.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.output.ResultStream;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs a command as a monitoring plugin. A monitoring system only reads standard output, and takes
 * exit codes other than 0 to 3 for a broken plugin.
 */
public final class MonitoringPlugin {
  private static final List<String> FORMAT = List.of("--format", "nagios");

  /** The lines of an error that fit into the output: the problem, and its place or advice. */
  private static final int LINES_OF_AN_ERROR = 2;

  private static final Pattern COMMAND = Pattern.compile("^panopticon( [a-z]+)?: ");

  private MonitoringPlugin() {}

  /**
   * Returns whether the arguments contain {@code --format nagios}, even if they are wrong
   * otherwise.
   */
  public static boolean isAsked(String... args) {
    List<String> words = Arrays.asList(args);
    for (int i = 0; i + 1 < words.size(); i++) {
      if (words.subList(i, i + 2).equals(FORMAT)) {
        return true;
      }
    }
    return words.contains(String.join("=", FORMAT));
  }

  /**
   * Returns the exit code of a command, from 0 to 3. Errors and the help text become 3, and an
   * error is printed in one line.
   */
  public static int run(Shell shell, ToIntFunction<Shell> command) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int code =
        command.applyAsInt(
            shell.withStreams(ResultStream.to(out), new PrintStream(err, true, UTF_8)));
    String result = out.toString(UTF_8);
    boolean isVerdict = code <= ExitCode.UNKNOWN.number() && result.startsWith("PANOPTICON ");
    shell.out().print(result.isEmpty() ? error(err.toString(UTF_8)) : result);
    return isVerdict ? code : ExitCode.UNKNOWN.number();
  }

  private static String error(String err) {
    String error =
        err.lines().limit(LINES_OF_AN_ERROR).map(String::strip).collect(Collectors.joining(": "));
    return PluginText.headline(Rating.UNKNOWN, COMMAND.matcher(error).replaceFirst("")) + "\n";
  }
}
