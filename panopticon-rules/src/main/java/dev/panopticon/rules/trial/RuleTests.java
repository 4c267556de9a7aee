package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.internal.loader.source.ClientFiles;
import dev.panopticon.rules.internal.loader.source.RuleFileKind;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads and runs the tests of rule files. Immutable and thread-safe.
 *
 * <p>A check can delay a change of its rating: {@code for} delays a worse rating, and {@code
 * recover-for} a better one. These delays apply only in a test with {@code steps}, which gives
 * samples for several points in time. The steps are evaluated in order on a simulated clock. A test
 * without steps is evaluated once, without delays.
 */
public final class RuleTests {
  private static final Pattern RULES = Pattern.compile("(?m)^[\"']?panopticon[\"']?\\s*:");

  private static final int MAX_NAMED = 10;

  private final List<RuleTest> tests;

  private RuleTests(List<RuleTest> tests) {
    this.tests = List.copyOf(tests);
  }

  /**
   * Loads tests of rule files. The path can be:
   *
   * <ul>
   *   <li>A test file.
   *   <li>A folder. The test files in it and in its subfolders are loaded.
   *   <li>A cluster file. Its tests are looked up in the folder {@code tests} next to the cluster
   *       file. A test is loaded only if its {@code rules} key names this cluster file.
   * </ul>
   *
   * <p>An error within a single test does not prevent loading. Running that test returns {@link
   * TestResult.Broken}.
   *
   * @throws RuleFilesException if the files or the rules they test cannot be read, or no test is
   *     found; the exception lists all problems
   */
  public static RuleTests load(Path path) {
    return load(List.of(path));
  }

  /** Loads the tests of several files or folders, treating each path like {@link #load(Path)}. */
  public static RuleTests load(List<Path> paths) {
    Problems problems = new Problems();
    Map<Path, RulesUnderTest> rules = new LinkedHashMap<>();
    Map<Path, TestSamples> recordings = new HashMap<>();
    Map<Path, List<RuleTest>> byFile = new LinkedHashMap<>();
    for (Path path : paths) {
      List<Path> files = files(path, problems);
      for (Path file : files) {
        Function<Path, RulesUnderTest> shared = of -> rules.computeIfAbsent(of, RulesUnderTest::of);
        List<RuleTest> read = read(new TestFileReader(file, problems, shared, recordings));
        List<RuleTest> asked =
            isRuleFile(path)
                ? read.stream().filter(test -> isSame(test.rules(), path)).toList()
                : read;
        byFile.put(file.toAbsolutePath().normalize(), asked);
      }
      if (!problems.hasErrors() && byFile.values().stream().allMatch(List::isEmpty)) {
        problems.add(
            Code.FILE,
            Place.whole(Source.of(path.toString(), "")),
            "no tests found: a test file begins with 'panopticon-tests: 1'; those of a cluster file are in the folder 'tests' next to it");
      }
    }
    if (problems.hasErrors()) {
      throw new RuleFilesException(problems.sorted());
    }
    return new RuleTests(byFile.values().stream().flatMap(List::stream).toList());
  }

  /**
   * Checks test files for errors, and returns the errors found. The rule files under test are
   * checked too. A test whose expectations are not met does not count as an error.
   *
   * @param path a test file, or a folder that is searched with its subfolders. Files that are not
   *     test files are skipped; use {@code RuleFiles.check} for those.
   */
  public static List<Problem> check(Path path) {
    Problems problems = new Problems();
    Map<Path, RulesUnderTest> rules = new LinkedHashMap<>();
    Map<Path, TestSamples> recordings = new HashMap<>();
    Function<Path, RulesUnderTest> shared = of -> rules.computeIfAbsent(of, RulesUnderTest::of);
    List<Path> files =
        Files.isDirectory(path) ? SourceFiles.filesBelow(path, new Problems()) : List.of(path);
    try {
      files.stream()
          .filter(file -> RuleFileKind.of(file) == RuleFileKind.TESTS)
          .map(file -> new TestFileReader(file, problems, shared, recordings))
          .flatMap(file -> read(file).stream())
          .forEach(test -> test.check().forEach(problems::add));
    } catch (Problems.Ended limitPassed) {
      return problems.sorted(); // includes the problem about the limit
    }
    return problems.sorted();
  }

  /**
   * Checks the rule files in these folders for errors and warnings, and runs their tests. Call it
   * from a unit test to do the work of the commands {@code panopticon check} and {@code panopticon
   * test}:
   *
   * <pre>{@code
   * RuleTests.verify(Path.of("src/main/resources/rules"), Path.of("src/test/rules"));
   * }</pre>
   *
   * <p>Subfolders are included. The folders need not contain tests. A {@code suppress} entry in the
   * files no longer hides its warning once its expiry date has passed. {@linkplain
   * TestResult#isOutdated() Outdated} tests are only logged, unlike with {@link #verifyStrictly}.
   *
   * @throws AssertionError if there is an error or a warning, or a test fails; the message lists
   *     all of them
   */
  public static void verify(Path folder, Path... more) {
    verifyEach(RuleTest::verify, folder, more);
  }

  /**
   * Checks and tests rule files like {@link #verify}, but also fails if a test is outdated or
   * {@linkplain TestResult#skipped() skips expectations}, as {@code panopticon test --strict} does.
   *
   * @throws AssertionError if there is an error or a warning, or a test does not pass as it is
   *     written
   */
  public static void verifyStrictly(Path folder, Path... more) {
    verifyEach(RuleTest::verifyStrictly, folder, more);
  }

  private static void verifyEach(Consumer<RuleTest> verify, Path folder, Path... more) {
    List<Path> paths = Stream.concat(Stream.of(folder), Stream.of(more)).toList();
    LocalDate today = LocalDate.now(ZoneId.systemDefault());
    Problems found = new Problems();
    try {
      for (Path path : paths) {
        RuleFiles.lint(path, Map.of(), today).forEach(found::add);
        check(path).forEach(found::add);
      }
    } catch (Problems.Ended limitPassed) {
      throw new AssertionError(ProblemText.print(found.sorted()), limitPassed);
    }
    List<String> failures = new ArrayList<>();
    if (!found.sorted().isEmpty()) {
      failures.add(ProblemText.print(found.sorted()));
    }
    List<Path> testFiles =
        paths.stream()
            .flatMap(path -> files(path, new Problems()).stream())
            .filter(file -> RuleFileKind.of(file) == RuleFileKind.TESTS)
            .toList();
    if (!found.hasErrors()) {
      for (RuleTest test : load(testFiles).tests()) {
        try {
          verify.accept(test);
        } catch (AssertionError failure) {
          failures.add(failure.getMessage());
        }
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError(String.join("\n", failures));
    }
  }

  private static List<RuleTest> read(TestFileReader file) {
    try {
      return file.read();
    } catch (Problems.Ended limitPassed) {
      return List.of();
    }
  }

  private static List<Path> files(Path path, Problems problems) {
    Path folder = isRuleFile(path) ? path.resolveSibling("tests") : path;
    if (!Files.isDirectory(folder)) {
      return isRuleFile(path) ? List.of() : List.of(path);
    }
    return SourceFiles.filesBelow(folder, problems).stream()
        .filter(file -> !isRuleFile(file) && !ClientFiles.isOfFolder(file))
        .toList();
  }

  /** Any other file is read as a test file, so that a mistyped version key is reported. */
  private static boolean isRuleFile(Path file) {
    return Files.isRegularFile(file) && RULES.matcher(RuleFileKind.begin(file)).find();
  }

  private static boolean isSame(Path one, Path other) {
    return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
  }

  /** Returns the tests, grouped by file and in the order in which they are written. */
  public List<RuleTest> tests() {
    return tests;
  }

  /** Returns the tests as a stream, for example to turn each into a dynamic test of JUnit. */
  public Stream<RuleTest> stream() {
    return tests.stream();
  }

  /** Runs all tests and returns their results in the same order. */
  public List<TestResult> run() {
    return tests.stream().map(RuleTest::run).toList();
  }

  /**
   * Runs the tests and reports which parts of the rules they exercise. Tests that {@linkplain
   * TestResult.Broken cannot run because of an error} are ignored.
   */
  public Coverage coverage() {
    return Coverage.of(tests);
  }

  /**
   * Runs mutation tests: makes small changes to the rules in memory, one at a time, and checks
   * whether a test fails. Only tests that pass with the original rules are used. This can be slow,
   * because each change may require running all tests.
   *
   * @return the changes, whether noticed or not, in the order of the rules; changes that cannot
   *     affect the meaning of the rules are left out
   */
  public List<Mutant> mutants() {
    return mutants(mutant -> {});
  }

  /**
   * Runs mutation tests like {@link #mutants()}, and also passes each result to {@code onTried} as
   * soon as it is known, for example to show progress.
   */
  public List<Mutant> mutants(Consumer<Mutant> onTried) {
    return MutationRunner.of(tests, onTried);
  }

  /**
   * Runs further mutation tests, which change the functions, aggregations and ranges of queries,
   * such as {@code delta} for {@code increase}. They are no part of {@link #mutants()}. Rules whose
   * tests have no series have none.
   *
   * @param onTried gets each result as soon as it is known
   */
  public List<Mutant> functionMutants(Consumer<Mutant> onTried) {
    return MutationRunner.runnersOf(tests).stream()
        .flatMap(runner -> runner.functionMutants(onTried).stream())
        .toList();
  }

  /**
   * Returns only the tests with this name. Several files can each have one.
   *
   * @throws IllegalArgumentException if no test has the name
   */
  public RuleTests named(String name) {
    List<RuleTest> named = tests.stream().filter(test -> test.name().equals(name)).toList();
    if (named.isEmpty()) {
      List<String> names = tests.stream().map(test -> "'" + test.name() + "'").distinct().toList();
      throw new IllegalArgumentException(
          "no test is named '%s'; the tests are %s".formatted(name, Text.list(names, MAX_NAMED)));
    }
    return new RuleTests(named);
  }
}
