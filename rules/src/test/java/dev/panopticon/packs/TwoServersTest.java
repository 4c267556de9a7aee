package dev.panopticon.packs;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The tests of the shipped rules, with every sample stored by two equal servers. */
class TwoServersTest {
  private static final Path TESTS = Path.of("tests");
  private static final Pattern SAMPLE =
      Pattern.compile("(?m)^( *)([a-zA-Z_][\\w:]*)(?<!:)(?:\\{(.*)})?( [-+.\\w]+(?: \\d+)?)$");
  private static final Pattern ADDED =
      Pattern.compile("(?m)^( *add: (?:&\\w+ )?\\{ )('\\w+\\{)([^']*': [-+.\\w]+) }$");
  private static final Pattern RECORDING = Pattern.compile("(?m)^( *given: )(.*/(.*))$");

  @TempDir private static Path folder;

  @TestFactory
  Stream<DynamicTest> rules() throws IOException {
    Path packs = folder.toRealPath().relativize(Path.of("").toRealPath());
    try (Stream<Path> files = Files.list(TESTS)) {
      for (Path file : files.filter(TwoServersTest::isRun).toList()) {
        String tests = Files.readString(file).replace("rules: ../", "rules: " + packs + "/");
        copyRecordings(tests);
        Files.writeString(
            folder.resolve(file.getFileName()),
            twice(RECORDING.matcher(tests).replaceAll("$1recorded/$3.prom")));
      }
    }
    return RuleTests.load(folder).stream().map(test -> dynamicTest(test.name(), test::verify));
  }

  private static boolean isRun(Path file) {
    String name = file.getFileName().toString();
    return name.endsWith(".yaml") && TestSize.includes(name, 5);
  }

  private static void copyRecordings(String tests) throws IOException {
    Path recorded = Files.createDirectories(folder.resolve("recorded"));
    for (MatchResult given : RECORDING.matcher(tests).results().toList()) {
      Path original = TESTS.resolve(given.group(2));
      Files.writeString(
          recorded.resolve(given.group(3) + ".prom"),
          twice(SampleText.print(RecordedSamples.read(original, Instant.EPOCH).samples())));
    }
  }

  private static String twice(String samples) {
    return SAMPLE
        .matcher(ADDED.matcher(samples).replaceAll("$1$2replica=\"0\",$3, $2replica=\"1\",$3 }"))
        .replaceAll(
            sample -> Matcher.quoteReplacement(copy(sample, "0") + "\n" + copy(sample, "1")));
  }

  private static String copy(MatchResult sample, String replica) {
    String labels = sample.group(3) == null ? "" : sample.group(3);
    return "%s%s{replica=\"%s\",%s}%s"
        .formatted(sample.group(1), sample.group(2), replica, labels, sample.group(4));
  }
}
