package dev.panopticon.samples.cli.inspect;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.rules.trial.Coverage;
import dev.panopticon.rules.trial.JUnitXml;
import dev.panopticon.rules.trial.Mutant;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import dev.panopticon.samples.options.RootOption;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code panopticon test}: runs the tests of rule files. */
@Command(
    name = "test",
    description = "Runs the tests of rule files.",
    sortOptions = false,
    customSynopsis =
        "panopticon test RULES-OR-TESTS... [--coverage] [--mutate] [--root DIR]%n"
            + "       [--run NAME] [--strict] [--min-killed SHARE] [--count-functions]%n"
            + "       [--junit-xml FILE]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no test failed",
      "1:a test failed, or --strict or --min-killed is not met",
      "64:the command line is wrong",
      "65:rule files or tests are wrong",
      "70:an internal error",
      "74:the results could not be written"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  panopticon test rules/tests --strict",
      "  panopticon test rules/swarm-cluster.yaml --coverage --mutate",
      "  panopticon test rules/tests --mutate --min-killed 90%%"
    })
public final class TestCommand implements Callable<Integer> {
  private static final int PASSED = 0;
  private static final int FAILED = 1;
  private static final BigDecimal ALL = BigDecimal.valueOf(100);
  private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3}(?:\\.[0-9]{1,9})?)\\s*%");

  private final Shell shell;

  @Parameters(
      arity = "1..*",
      paramLabel = "RULES-OR-TESTS",
      description =
          "Test files, folders with test files, or cluster files with a 'tests' folder next to"
              + " them.")
  private List<Path> paths = List.of();

  @Mixin private RootOption root = new RootOption();

  @Option(names = "--run", paramLabel = "NAME", description = "Runs only the test with this name.")
  private @Nullable String name;

  @Option(
      names = "--strict",
      description = "Exits with 1 if a test is outdated or skips expectations.")
  private boolean isStrict;

  @Option(
      names = "--coverage",
      description =
          "Lists the checks, thresholds, combinations and dependencies that no test reaches.")
  private boolean wantsCoverage;

  @Option(
      names = "--mutate",
      description =
          "Runs mutation tests: introduces small mistakes into the rules, and lists those that no"
              + " test notices.")
  private boolean wantsMutants;

  @Option(
      names = "--min-killed",
      paramLabel = "SHARE",
      description =
          "With --mutate: exits with 1 if the tests notice less than this share of the mistakes,"
              + " such as 90%%.")
  private @Nullable String minKilled;

  @Option(
      names = "--count-functions",
      description =
          "With --mutate: also counts the mistakes in functions, aggregations and ranges towards"
              + " --min-killed. They are listed in any case.")
  private boolean countsFunctions;

  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "Writes the results to this file as JUnit XML, for build servers.")
  private @Nullable Path xml;

  public TestCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    BigDecimal minPercent = minPercent();
    if (countsFunctions && !wantsMutants) {
      throw CommandException.usage("--count-functions needs --mutate");
    }
    RuleTests tests = chosen(ProgressLine.during(shell, "reading tests", this::load));
    List<TestResult> results = ProgressLine.during(shell, "running tests", tests::run);
    write(JUnitXml.print(results));
    List<TestResult> excused =
        results.stream().filter(one -> one.isPassed() && !one.details().isEmpty()).toList();
    Set<String> advised = new HashSet<>(); // the tests of a file often share their answers
    excused.forEach(
        result -> print(result.isOutdated() ? "outdated" : "incomplete", result, advised::add));
    for (TestResult result : results) {
      if (!result.isPassed()) {
        print(result instanceof TestResult.Broken ? "wrong" : "failed", result, line -> true);
      }
    }
    long failed = results.stream().filter(TestResult.Failed.class::isInstance).count();
    long broken = results.stream().filter(TestResult.Broken.class::isInstance).count();
    say(
        "%s: %d passed, %d failed, %d wrong%s"
            .formatted(
                Text.count(results.size(), "test"),
                results.size() - failed - broken - excused.size(),
                failed,
                broken,
                summary(excused)));
    if (wantsCoverage) {
      Coverage coverage = ProgressLine.during(shell, "measuring coverage", tests::coverage);
      coverage.text().lines().forEach(this::say);
    }
    boolean isEnoughNoticed = !wantsMutants || mutate(tests, minPercent);
    if (broken > 0) {
      return ExitCode.BAD_RULES.number();
    }
    return failed > 0 || !isEnoughNoticed || (isStrict && !excused.isEmpty()) ? FAILED : PASSED;
  }

  private String summary(List<TestResult> excused) {
    if (excused.isEmpty()) {
      return "";
    }
    long outdated = excused.stream().filter(TestResult::isOutdated).count();
    long incomplete = excused.size() - outdated;
    return "%s%s; %s skipped%s"
        .formatted(
            outdated == 0 ? "" : ", %d outdated".formatted(outdated),
            incomplete == 0 ? "" : ", %d incomplete".formatted(incomplete),
            Text.count(excused.stream().mapToInt(TestResult::skipped).sum(), "expectation"),
            isStrict ? "" : " (--strict fails on these tests)");
  }

  private RuleTests chosen(RuleTests all) {
    try {
      return name == null ? all : all.named(name);
    } catch (IllegalArgumentException unknown) {
      throw CommandException.usage("--run: " + unknown.getMessage());
    }
  }

  /** Returns whether the tests noticed enough. */
  private boolean mutate(RuleTests tests, BigDecimal minPercent) {
    List<Mutant> counted = new ArrayList<>(mutants(tests::mutants));
    List<Mutant> ofFunctions = mutants(tests::functionMutants);
    if (countsFunctions) {
      counted.addAll(ofFunctions);
    }
    boolean isEnough = print(counted, minPercent);
    if (!countsFunctions && !ofFunctions.isEmpty()) {
      List<Mutant> survivors = ofFunctions.stream().filter(Mutant::isSurvivor).toList();
      say(
          "%d more in functions, aggregations and ranges, %d noticed (--count-functions counts them)"
              .formatted(ofFunctions.size(), ofFunctions.size() - survivors.size()));
      survivors.forEach(mutant -> say("  not noticed: " + mutant));
    }
    return isEnough;
  }

  private List<Mutant> mutants(Function<Consumer<Mutant>, List<Mutant>> run) {
    AtomicInteger tried = new AtomicInteger();
    return ProgressLine.during(
        shell,
        () -> "trying mistakes, %d so far".formatted(tried.get()),
        () -> run.apply(mutant -> tried.incrementAndGet()));
  }

  /**
   * Returns the least percentage of mistakes that tests have to notice: 0 if any number will do.
   */
  private BigDecimal minPercent() {
    if (minKilled == null) {
      return BigDecimal.ZERO;
    }
    if (!wantsMutants) {
      throw CommandException.usage("--min-killed needs --mutate");
    }
    Matcher share = PERCENT.matcher(minKilled.strip());
    if (!share.matches() || new BigDecimal(share.group(1)).compareTo(ALL) > 0) {
      throw CommandException.usage(
          "--min-killed must be a percentage from 0%% to 100%%, like 90%%; was '%s'"
              .formatted(minKilled));
    }
    return new BigDecimal(share.group(1));
  }

  private RuleTests load() {
    if (paths.contains(Path.of(""))) {
      throw CommandException.usage("a file name is empty", "Is a shell variable unset?");
    }
    try {
      return RuleTests.load(root.apply(paths));
    } catch (RuleFilesException bad) {
      String details = ProblemText.print(bad.problems());
      String names = paths.stream().map(Path::toString).collect(Collectors.joining(" "));
      write(JUnitXml.printRefusal(names, details));
      List<String> lines = details.lines().toList();
      throw new CommandException(ExitCode.BAD_RULES, "the tests cannot be run", lines);
    }
  }

  private void write(String document) {
    if (xml == null) {
      return;
    }
    try {
      Files.writeString(xml, document);
    } catch (IOException bad) {
      throw CommandException.usage("'%s' cannot be written".formatted(xml), cause(bad));
    }
  }

  private static String cause(IOException bad) {
    if (bad instanceof NoSuchFileException) {
      return "Its folder does not exist.";
    }
    return bad instanceof FileSystemException other && other.getReason() != null
        ? other.getReason()
        : bad.getClass().getSimpleName();
  }

  private void print(String outcome, TestResult result, Predicate<String> isShown) {
    say("%s: %s (%s)".formatted(outcome, result.test().name(), result.test().place()));
    result.details().lines().filter(isShown).forEach(line -> say("  " + line));
  }

  /** Returns whether the tests noticed enough. */
  private boolean print(List<Mutant> mutants, BigDecimal minPercent) {
    List<Mutant> survivors = mutants.stream().filter(Mutant::isSurvivor).toList();
    int noticed = mutants.size() - survivors.size();
    say(
        mutants.isEmpty()
            ? "no mistake was tried: the tests that pass reach no rule"
            : "%s, %d noticed".formatted(Text.count(mutants.size(), "mistake"), noticed));
    survivors.forEach(mutant -> say("  not noticed: " + mutant));
    BigDecimal needed = minPercent.multiply(BigDecimal.valueOf(mutants.size())).movePointLeft(2);
    boolean isEnough = BigDecimal.valueOf(noticed).compareTo(needed) >= 0;
    if (!isEnough) {
      say(
          "too few noticed: --min-killed %s%% needs %s"
              .formatted(minPercent.toPlainString(), needed.setScale(0, RoundingMode.CEILING)));
    }
    return isEnough;
  }

  private void say(String line) {
    shell.out().println(VisibleText.of(line));
  }
}
