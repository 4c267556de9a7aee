package dev.panopticon.samples.cli.inspect;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Severity;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.input.SourceOptions;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import dev.panopticon.samples.options.ParameterOptions;
import dev.panopticon.samples.options.RootOption;
import dev.panopticon.samples.options.RuleProblems;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code panopticon check}: finds problems in rule files. */
@Command(
    name = "check",
    description = {
      "Finds errors and likely mistakes in rule files. Prints nothing if there are none.",
      "With a source of samples, it also runs every query and reports results that do not match the"
          + " rules. It names the jobs that nothing rates on standard error."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon check RULES... [--set NAME=VALUE]... [--root DIR]%n"
            + "       [--samples DIR|FILE | --prometheus URL | --client FILE]%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]...%n"
            + "       [--no-query-merging] [--format text|json|sarif]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no problems",
      "1:warnings, but no errors",
      "64:the command line is wrong",
      "65:the rule files have errors, or cannot be used with that source",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples, in the folder of 'panopticon init':%n",
    footer = {
      "  panopticon check",
      "  panopticon check . --format sarif > rules.sarif",
      "",
      "rules/PROBLEMS.md explains each code, such as PAN-012."
    })
public final class CheckCommand implements Callable<Integer> {
  private static final int MAX_JOBS = 100;

  private final Shell shell;

  @Parameters(
      paramLabel = "RULES",
      arity = "1..*",
      description =
          "Folders with rule files and tests, or single files: clusters, components or tests. A"
              + " component is checked as part of the cluster in its folder that includes it."
              + " If there is no such cluster, its dependencies are not checked.")
  private List<Path> paths = List.of();

  @Mixin private ParameterOptions settings = new ParameterOptions();
  @Mixin private RootOption root = new RootOption();
  @Mixin private SourceOptions source = new SourceOptions();

  @Option(
      names = {"--format", "-o"},
      paramLabel = "text|json|sarif",
      converter = ProblemFormat.Converter.class,
      description = "The output format: text (the default), or one JSON or SARIF document.")
  private ProblemFormat format = ProblemFormat.TEXT;

  public CheckCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    RuleOptions.requireNames(paths);
    Optional<SampleSource> samples =
        source.isGiven() ? Optional.of(source.open(shell.clock())) : Optional.empty();
    Map<String, String> parameters = settings.values();
    List<Problem> problems =
        ProgressLine.during(
            shell,
            "checking rule files",
            () -> distinct(root.apply(paths).stream().flatMap(path -> check(path, parameters))));
    if (!problems.isEmpty() && problems.stream().allMatch(CheckCommand::isWrongSetting)) {
      throw RuleProblems.toException(problems);
    }
    if (problems.stream().noneMatch(one -> one.severity() == Severity.ERROR)) {
      printUpgradeSteps(parameters);
    }
    if (samples.isPresent()) {
      problems = withLive(problems, samples.get(), parameters);
    }
    shell.out().print(format.print(problems));
    // Rules that cannot be exported work in the library, so they must not fail a team's build.
    Stream<Problem> counted = problems.stream().filter(one -> one.code() != Code.NOT_JOINABLE);
    return ExitCode.ofSeverities(counted.map(Problem::severity).toList()).number();
  }

  /** A file of an earlier release keeps its exit code and its results. */
  private void printUpgradeSteps(Map<String, String> parameters) {
    Stream<Problem> steps =
        clusterFiles().stream()
            .flatMap(file -> Lint.upgradeSteps(file, known(file, parameters), today()).stream());
    shell.err().print(ProblemFormat.TEXT.print(distinct(steps)));
  }

  private List<Path> clusterFiles() {
    return root.apply(paths).stream()
        .flatMap(path -> RuleFiles.clusterFiles(path).stream())
        .distinct()
        .toList();
  }

  private static boolean isWrongSetting(Problem problem) {
    return RuleProblems.isAboutParameter(problem) && problem.severity() == Severity.ERROR;
  }

  /** Runs no queries if the rules have errors. */
  private List<Problem> withLive(
      List<Problem> problems, SampleSource samples, Map<String, String> parameters) {
    if (problems.stream().anyMatch(problem -> problem.severity() == Severity.ERROR)) {
      shell.err().println("panopticon check: no query was run, because there are errors");
      return problems;
    }
    List<Path> clusters = clusterFiles();
    if (clusters.isEmpty()) {
      throw CommandException.usage(
          "queries are only run for clusters, and no cluster file is given", "Add a cluster file.");
    }
    Map<Path, Map<String, String>> settings = new LinkedHashMap<>();
    clusters.forEach(file -> settings.put(file, known(file, parameters)));
    Stream<Problem> live =
        settings.entrySet().stream()
            .flatMap(
                file -> LiveCheck.of(file.getKey(), file.getValue(), today(), samples).stream());
    List<Problem> all =
        ProgressLine.during(
            shell, "running queries", () -> distinct(Stream.concat(problems.stream(), live)));
    if (all.stream().noneMatch(problem -> problem.code() == Code.UNANSWERED)) {
      nameUnrated(LiveCheck.unratedJobs(settings, samples));
    } else {
      shell
          .err()
          .println(
              "panopticon check: to check only the files, as in CI without a server, name them and no source: panopticon check cluster.yaml");
    }
    return all;
  }

  /** A server is often shared with others, so their jobs are no problem of these rules. */
  private void nameUnrated(List<String> jobs) {
    if (!jobs.isEmpty()) {
      shell
          .err()
          .println(
              "panopticon check: no component rates the %s %s"
                  .formatted(
                      Text.plural(jobs.size(), "job", "jobs"),
                      Text.visible(Text.list(jobs, MAX_JOBS))));
    }
  }

  /**
   * Returns the parameters that a cluster declares; an earlier check has found those that none
   * declares.
   */
  private static Map<String, String> known(Path clusterFile, Map<String, String> parameters) {
    Map<String, String> known = new LinkedHashMap<>(parameters);
    parameters.forEach((name, value) -> {
      List<Problem> problems = RuleFiles.check(clusterFile, Map.of(name, value));
      if (problems.stream().anyMatch(one -> one.code() == Code.UNKNOWN_PARAMETER)) {
        known.remove(name);
      }
    });
    return known;
  }

  /** Checks the rules and their tests in parallel. */
  private Stream<Problem> check(Path path, Map<String, String> parameters) {
    CompletableFuture<List<Problem>> ofTests =
        CompletableFuture.supplyAsync(() -> RuleTests.check(path));
    List<Problem> ofRules = RuleFiles.lint(path, parameters, today());
    return Stream.concat(ofRules.stream(), ofTests.join().stream());
  }

  private LocalDate today() {
    return LocalDate.now(shell.clock());
  }

  /** Removes the duplicates of files that are included more than once. */
  private static List<Problem> distinct(Stream<Problem> problems) {
    Map<String, Problem> distinct = new LinkedHashMap<>();
    problems.forEach(problem -> distinct.putIfAbsent(problem.place() + problem.message(), problem));
    return List.copyOf(distinct.values());
  }
}
