package dev.panopticon.packs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the rule tests of all releases against the packs of today. A quick run takes the newest
 * released text of each file, and a sample of the older ones.
 */
class ReleasedRuleTestsIT {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Pattern REFERENCE = Pattern.compile("(?m)^( *(?:rules|given): )\\.\\./");

  /** For each file, the numbers of its outdated or incomplete tests and of skipped expectations. */
  private static final Path PINNED = RELEASED.resolve("outdated-tests.txt");

  private static final boolean IS_RECORDING = Boolean.getBoolean("outdated.record");
  private static final Set<String> RECORDED = new ConcurrentSkipListSet<>();

  @TempDir Path folder;

  @AfterAll
  static void record() throws IOException {
    if (IS_RECORDING) {
      Files.write(PINNED, RECORDED);
    }
  }

  @TestFactory
  Stream<DynamicTest> releasedTests_passOrAreOutdated() throws IOException {
    Map<String, String> files = files();
    Map<String, String> newest = new HashMap<>();
    files.keySet().forEach(name -> newest.put(name.split("/", 2)[1], name));
    return files.entrySet().stream()
        .filter(file ->
            IS_RECORDING
                || newest.containsValue(file.getKey())
                || TestSize.includes(file.getKey(), 8))
        .map(file -> dynamicTest(file.getKey(), () -> run(file.getKey(), file.getValue())));
  }

  @Test
  void correctedTests_areOfReleasedFiles() throws IOException {
    assertThat(corrected().stream().map(line -> line.split(": ", 2)[0]))
        .isSubsetOf(files().keySet());
  }

  private void run(String name, String text) throws IOException {
    Path file = folder.resolve(name.replace('/', '-'));
    String packs = folder.relativize(Path.of("").toAbsolutePath()).toString().replace('\\', '/');
    Files.writeString(file, REFERENCE.matcher(text).replaceAll("$1" + packs + "/"));

    List<TestResult> results = RuleTests.load(file).run();
    requirePinned(name, results);
    List<TestResult> failing = results.stream().filter(result -> !result.isPassed()).toList();

    assertThat(failing.stream().map(result -> name + ": " + result.test().name()))
        .as(() ->
            "list each corrected verdict in released/corrected-tests.txt, with the reason:\n"
                + String.join("\n", failing.stream().map(TestResult::details).toList()))
        .containsExactlyInAnyOrderElementsOf(
            corrected().stream().filter(line -> line.startsWith(name + ": ")).toList());
    assertThat(failing).noneMatch(TestResult.Broken.class::isInstance);
  }

  private static void requirePinned(String name, List<TestResult> results) throws IOException {
    long tests = results.stream().filter(one -> one.isPassed() && !one.details().isEmpty()).count();
    int skipped = results.stream().mapToInt(TestResult::skipped).sum();
    List<String> lines =
        tests == 0
            ? List.of()
            : List.of("%s: %d tests, %d expectations".formatted(name, tests, skipped));
    RECORDED.addAll(lines);
    if (!IS_RECORDING) {
      assertThat(lines)
          .as(
              "if the change is intended, run this test with -Doutdated.record; but add a query whose results mean the same to ReleasedCheck.rewritten")
          .isEqualTo(
              Files.readAllLines(PINNED).stream()
                  .filter(line -> line.startsWith(name + ": "))
                  .toList());
    }
  }

  private static List<String> corrected() throws IOException {
    return Files.readAllLines(RELEASED.resolve("corrected-tests.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  /** Returns the text of each file, by the first release that has this text and by its name. */
  private static Map<String, String> files() throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    try (InputStream bytes =
        new GZIPInputStream(Files.newInputStream(RELEASED.resolve("tests.txt.gz")))) {
      Pattern.compile("(?m)^=== ")
          .splitAsStream(new String(bytes.readAllBytes(), UTF_8))
          .skip(1)
          .map(part -> part.split("\n", 2))
          .forEach(parts -> files.put(parts[0], parts[1]));
    }
    return files;
  }
}
