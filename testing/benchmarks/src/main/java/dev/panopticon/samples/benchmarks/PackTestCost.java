package dev.panopticon.samples.benchmarks;

import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Compares the time of the packs' tests with series to that of promtool on the same series and
 * queries. Both are whole processes. Ours also loads the rules and rates the results.
 *
 * <p>Run it in the root of the checkout, with promtool 3 on the path.
 */
public final class PackTestCost {
  private static final Path TESTS = Path.of("rules/tests/series");
  private static final int ROUNDS = 3;

  private PackTestCost() {}

  private record Cost(Duration elapsed, Duration processor) {
    @Override
    public String toString() {
      return "%.1f s elapsed, %.1f s of processor time"
          .formatted(elapsed.toMillis() / 1000.0, processor.toMillis() / 1000.0);
    }
  }

  /** Runs the comparison. With the argument {@code tests}, it only runs the rule tests. */
  public static void main(String[] args) throws IOException, InterruptedException {
    List<RuleTest> tests = RuleTests.load(TESTS).tests();
    if (List.of(args).contains("tests")) {
      tests.forEach(RuleTest::verifyStrictly);
      return;
    }
    compare(tests, System.out);
  }

  private static void compare(List<RuleTest> tests, PrintStream out)
      throws IOException, InterruptedException {
    Path file = Files.createTempFile("promtool", ".yml");
    try {
      int queries = PromtoolTests.write(tests, file);
      out.printf("%d tests with %d queries%n", tests.size(), queries);
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      String classes = System.getProperty("java.class.path");
      for (int round = 0; round < ROUNDS; round++) {
        // The options are those of the launcher of the command.
        Cost ours =
            run(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:CompileThresholdScaling=5",
                "-XX:+UseSerialGC",
                "-cp",
                classes,
                PackTestCost.class.getName(),
                "tests");
        Cost theirs = run("promtool", "test", "rules", file.toString());
        out.printf(
            "Panopticon: %s; promtool: %s; %.1f and %.1f times as fast%n",
            ours,
            theirs,
            (double) theirs.elapsed().toMillis() / ours.elapsed().toMillis(),
            (double) theirs.processor().toMillis() / ours.processor().toMillis());
      }
    } finally {
      Files.delete(file);
    }
  }

  private static Cost run(String... command) throws IOException, InterruptedException {
    long start = System.nanoTime();
    Process process = new ProcessBuilder(command).inheritIO().start();
    Duration processor = Duration.ZERO;
    // The processor time can only be read while the process exists.
    while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
      processor = process.info().totalCpuDuration().orElse(processor);
    }
    if (process.exitValue() != 0) {
      throw new IllegalStateException(command[0] + " ended with " + process.exitValue());
    }
    return new Cost(Duration.ofNanos(System.nanoTime() - start), processor);
  }
}
