package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class MainTest {

  @Test
  void run_noCommandAndNoClusterFile_saysWhatToType() {
    assertThat(CommandRun.panopticon())
        .isEqualTo(
            new CommandRun(
                64,
                "",
                """
                panopticon status: there is no cluster.yaml here: name a rule file, or create one with 'init'
                  panopticon init --prometheus http://localhost:9090
                  See 'panopticon status --help'.
                """));
  }

  @ParameterizedTest
  @CsvSource({"lint, check", "describe, explain", "validate, check", "get, status"})
  void run_commandOfAnotherTool_isToldItsNameHere(String habit, String verb) {
    assertThat(CommandRun.panopticon(habit, "x").err())
        .startsWith("panopticon: unknown command '%s'; here it is '%s'\n".formatted(habit, verb));
  }

  @Test
  void run_unknownCommand_didYouMean() {
    assertThat(CommandRun.panopticon("statsu", "x.yaml"))
        .isEqualTo(
            new CommandRun(
                64,
                "",
                "panopticon: unknown command 'statsu'; did you mean 'status'?\n"
                    + "  See 'panopticon --help'.\n"));
  }

  @Test
  void run_version_onStandardOutput() {
    assertThat(CommandRun.panopticon("--version"))
        .isEqualTo(new CommandRun(0, "panopticon (not packaged)\n", ""));
  }

  @Test
  void run_help_namesTheCommands() {
    CommandRun ran = CommandRun.panopticon("--help");
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out()).startsWith("Usage: panopticon [-hV] COMMAND\n").contains("\n  status  ");
    assertThat(ran.err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"help, --help", "help status, status --help", "help help, help --help"})
  void run_verbHelp_isTheOptionHelp(String verb, String option) {
    assertThat(CommandRun.panopticon(verb.split(" ")))
        .isEqualTo(CommandRun.panopticon(option.split(" ")));
  }

  @Test
  void run_helpOfNoCommand_didYouMean() {
    assertThat(CommandRun.panopticon("help", "statsu"))
        .isEqualTo(
            new CommandRun(
                64,
                "",
                "panopticon help: unknown command 'statsu'; did you mean 'status'?\n"
                    + "  For example: panopticon help status\n"
                    + "  See 'panopticon help --help'.\n"));
  }

  @Test
  void run_helpOfStatus_hasExamplesAndFitsTheScreen() {
    CommandRun ran = CommandRun.panopticon("status", "--help");
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out())
        .startsWith("Usage: panopticon status RULES... [--set NAME=VALUE]... [--root DIR]\n")
        .contains("\nExamples, in the folder of 'panopticon init':\n  panopticon status -v\n");
    assertThat(ran.out().lines()).allMatch(line -> line.length() <= 80).hasSizeLessThan(50);
  }

  @ParameterizedTest
  @CsvSource({"false, ''", "true, 1"})
  void run_helpWithoutColour_plain(boolean isTerminal, String noColor) {
    assertThat(CommandRun.in(Map.of("NO_COLOR", noColor), isTerminal, "status", "--help").out())
        .doesNotContain("\u001b");
  }

  @Test
  void run_unexpectedException_toldInOneLine() {
    assertThat(broken(Map.of()))
        .isEqualTo(
            new CommandRun(
                70,
                "",
                "internal error: java.lang.IllegalStateException: boom\\u001b[2J; please report"
                    + " it\n"));
  }

  @Test
  void run_unexpectedExceptionWhileDebugging_stackTraceToo() {
    CommandRun ran = broken(Map.of("PANOPTICON_DEBUG", "1"));
    assertThat(ran.exitCode()).isEqualTo(70);
    assertThat(ran.err())
        .startsWith("internal error: java.lang.IllegalStateException: boom\\u001b[2J;")
        .contains("\n    at dev.panopticon.samples.cli.");
  }

  /** Java would end with 1, a warning. */
  @Test
  void run_unexpectedError_isNoVerdict() {
    assertThat(broken(new LinkageError("torn"), Map.of()))
        .isEqualTo(
            new CommandRun(
                70, "", "internal error: java.lang.LinkageError: torn; please report it\n"));
  }

  public static CommandRun broken(Map<String, String> env, String... more) {
    return broken(new IllegalStateException("boom\u001b[2J"), env, more);
  }

  /** A clock that fails stands for any mistake of this program. */
  private static CommandRun broken(Throwable cause, Map<String, String> env, String... more) {
    Clock clock =
        new Clock() {
          @Override
          public ZoneId getZone() {
            return ZoneOffset.UTC;
          }

          @Override
          public Clock withZone(ZoneId zone) {
            return this;
          }

          @Override
          public Instant instant() {
            if (cause instanceof Error error) {
              throw error;
            }
            throw (RuntimeException) cause;
          }
        };
    Stream<String> command =
        Stream.of(
            "status", "src/test/resources/pair.yaml", "--samples", "src/test/resources/pair.prom");
    return CommandRun.at(
        clock, env, false, Stream.concat(command, Arrays.stream(more)).toArray(String[]::new));
  }
}
