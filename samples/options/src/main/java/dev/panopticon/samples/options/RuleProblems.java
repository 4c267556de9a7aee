package dev.panopticon.samples.options;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.ProblemText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Logger;

/** Turns problems of rule files, and of parameters given with {@code --set}, into one error. */
public final class RuleProblems {
  private static final int MAX_WARNINGS = 10;

  /** A logger keeps its settings only while something refers to it. */
  private static final Logger OF_LIBRARY = Logger.getLogger(RuleFiles.class.getName());

  private RuleProblems() {}

  /** Passes the lines that the library logs about rule files to a consumer instead. */
  public static void redirectLog(Consumer<String> lines) {
    OF_LIBRARY.setFilter(entry -> {
      lines.accept(entry.getMessage());
      return false;
    });
  }

  /** Returns the error to throw: a usage error if only {@code --set} is wrong. */
  public static CommandException toException(List<Problem> problems) {
    List<String> lines = new ArrayList<>(ProblemText.print(problems).lines().toList());
    if (problems.stream().allMatch(RuleProblems::isAboutParameter)) {
      return new CommandException(ExitCode.USAGE, count(problems) + " with --set", lines);
    }
    if (problems.stream().anyMatch(RuleProblems::isAboutWholeFile)) {
      lines.add("RULES must be cluster files, for example rules/swarm-cluster.yaml");
    }
    return new CommandException(ExitCode.BAD_RULES, count(problems) + " in the rule files", lines);
  }

  /** Returns a line for each of the first warnings about rules that are in effect. */
  public static List<String> warnings(List<Problem> warnings) {
    return Text.limit(
        warnings.stream().flatMap(one -> one.toString().lines().limit(1)).distinct().toList(),
        MAX_WARNINGS);
  }

  /** Returns the number of problems in words, such as {@code 2 problems}. */
  public static String count(List<Problem> problems) {
    return Text.count(problems.size(), "problem");
  }

  /** Returns whether a problem is about a value given with {@code --set}, not about a file. */
  public static boolean isAboutParameter(Problem problem) {
    return !problem.place().source().isFile();
  }

  private static boolean isAboutWholeFile(Problem problem) {
    return problem.code() == Code.FILE && problem.place().line() == 0;
  }
}
