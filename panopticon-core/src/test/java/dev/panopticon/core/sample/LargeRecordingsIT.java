package dev.panopticon.core.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.testing.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recordings that are larger than the memory, or than a line may be. */
class LargeRecordingsIT {
  @TempDir static Path folder;

  /** The process with little memory. */
  static final class Reading {
    private Reading() {}

    /** Reads a file for one query, and prints the number of samples. */
    public static void main(String... args) {
      try {
        List<Query> queries = List.of(Query.of(args[1]));
        System.out.println(
            RecordedSamples.read(Path.of(args[0]), queries, Instant.EPOCH).samples().size());
      } catch (IOException refused) {
        System.out.println(refused.getMessage());
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "few, 10",
    "many, 'FILE: the rules ask for more than \\d+ samples, too many for 3\\d MiB of memory: raise"
        + " -Xmx'"
  })
  void read_largerThanTheMemory_keepsWhatIsAskedForOrRefuses(String query, String expected)
      throws Exception {
    Path file = folder.resolve("large.prom");
    if (Files.notExists(file)) {
      try (PrintWriter text = new PrintWriter(file.toFile(), StandardCharsets.UTF_8)) {
        for (int i = 0; i < 400_000; i++) {
          text.printf("%s{instance=\"%090d\"} 1%n", i % 40_000 == 0 ? "few" : "many", i);
        }
      }
    }

    Process process =
        Jvm.process(
                "-Xmx32m",
                "-cp",
                String.join(
                    File.pathSeparator,
                    "target/test-classes",
                    "target/classes",
                    System.getProperty("java.class.path")),
                Reading.class.getName(),
                file.toString(),
                query)
            .start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(printed.strip()).matches(expected.replace("FILE", file.toString()));
  }

  /** The rest of a line that was cut off would be read as a sample of its own. */
  @ParameterizedTest
  @ValueSource(strings = {"# ", "up{job=\""})
  void read_lineAboveTheLimit_isRefused(String start) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("line.prom"), "a 1\n" + start + "b".repeat(5 << 20) + " 1\n");

    assertThatThrownBy(() -> RecordedSamples.read(file, Instant.EPOCH))
        .isInstanceOf(SampleTextException.class)
        .hasMessage(
            file
                + ":2: the line has more than 4194304 characters: is a line feed or a '\"' missing?");
  }
}
