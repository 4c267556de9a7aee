package dev.panopticon.rules.trial;

import dev.panopticon.rules.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of running a {@link RuleTest}: it has passed, has failed, or is broken (it cannot run
 * because the test itself has an error).
 */
public sealed interface TestResult {
  /** Returns the test that was run. */
  RuleTest test();

  /**
   * Returns the mismatches or problems as text. If the test passed, this is empty, or says what to
   * write instead if the test is outdated or skips expectations.
   */
  String details();

  /** Returns whether the test passed. */
  default boolean isPassed() {
    return this instanceof Passed;
  }

  /**
   * Returns whether the test passed, but was written for an earlier version of a shipped pack: it
   * answers a query that the pack no longer sends. Expectations that depend on the changed checks
   * were skipped.
   */
  default boolean isOutdated() {
    return isPassed() && !details().isEmpty() && test().isOld();
  }

  /**
   * Returns the number of expectations that are not met, but do not fail the test. They depend on a
   * check of a shipped pack for which the test is {@linkplain #isOutdated() outdated}, or lacks
   * data that an earlier release did not need.
   */
  default int skipped() {
    return test().skipped();
  }

  /**
   * The result of a test whose expectations were all met, or {@linkplain #skipped() skipped}.
   *
   * @param test the test
   */
  record Passed(RuleTest test) implements TestResult {
    @Override
    public String details() {
      return test.advice();
    }
  }

  /**
   * The result of a test with at least one expectation that was not met.
   *
   * @param test the test
   * @param mismatches the differences between the expected and the actual status; at least one
   */
  record Failed(RuleTest test, List<Mismatch> mismatches) implements TestResult {
    /**
     * Creates the result of a failed test, with an immutable copy of the expectations that were not
     * met.
     */
    public Failed {
      mismatches = List.copyOf(mismatches);
    }

    @Override
    public String details() {
      List<String> lines = new ArrayList<>();
      String before = "";
      for (Mismatch mismatch : mismatches) {
        lines.add(mismatch.why().equals(before) ? mismatch.summary() : mismatch.toString());
        before = mismatch.why();
      }
      return String.join("\n", lines);
    }
  }

  /**
   * The result of a test that cannot run because the test itself has an error, such as a reference
   * to a check that does not exist.
   *
   * @param test the test
   * @param problems the errors in the test; at least one
   */
  record Broken(RuleTest test, List<Problem> problems) implements TestResult {
    /**
     * Creates the result of a test that cannot run, with an immutable copy of the errors in the
     * test.
     */
    public Broken {
      problems = List.copyOf(problems);
    }

    @Override
    public String details() {
      return problems.stream().map(Problem::toString).collect(Collectors.joining("\n"));
    }
  }
}
