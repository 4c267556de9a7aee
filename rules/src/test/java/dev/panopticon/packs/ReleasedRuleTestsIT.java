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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the rule tests of all releases against the packs of today. */
class ReleasedRuleTestsIT {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Pattern REFERENCE = Pattern.compile("(?m)^( *(?:rules|given): )\\.\\./");

  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> releasedTests_passOrAreOutdated() throws IOException {
    return files().entrySet().stream()
        .filter(file -> TestSize.includes(file.getKey(), 4))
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

    List<TestResult> failing =
        RuleTests.load(file).run().stream().filter(result -> !result.isPassed()).toList();

    assertThat(failing.stream().map(result -> name + ": " + result.test().name()))
        .as(() -> String.join("\n", failing.stream().map(TestResult::details).toList()))
        .containsExactlyInAnyOrderElementsOf(
            corrected().stream().filter(line -> line.startsWith(name + ": ")).toList());
    assertThat(failing).noneMatch(TestResult.Broken.class::isInstance);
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
