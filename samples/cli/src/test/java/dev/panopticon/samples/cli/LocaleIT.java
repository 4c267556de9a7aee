package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The locale of cron jobs and many containers, in which Java cannot decode umlauts. */
@EnabledOnOs(OS.LINUX)
class LocaleIT {
  private static final String COMPONENT =
      "{ voters: [Zürich], checks: { answers: { query: web_up, healthy: value == 1 } } }";

  @TempDir private Path folder;

  @BeforeEach
  void writeFiles() throws IOException {
    assumeThat(System.getProperty("sun.jnu.encoding")).as("of this JVM").isEqualTo("UTF-8");
    Files.createDirectories(folder.resolve("samples/web"));
    Files.writeString(folder.resolve("samples/web/Zürich.prom"), "web_up 1\n");
    Files.writeString(
        folder.resolve("rules.yaml"),
        "panopticon: 1\ncluster: c\ncomponents: { web: %s }\n".formatted(COMPONENT));
    Files.writeString(
        folder.resolve("including.yaml"), "panopticon: 1\ncluster: c\ninclude: Bäder.yaml\n");
  }

  @ParameterizedTest
  @CsvSource({
    "status rules.yaml --samples samples, 0, c: HEALTHY at ",
    "status rules.yaml --samples samples --set site=Zürich, 64, LC_ALL=C.UTF-8",
    "whatif rules.yaml --samples samples --without Zürich, 64, LC_ALL=C.UTF-8",
    "check Bäder.yaml, 64, LC_ALL=C.UTF-8",
    "check including.yaml, 65, LC_ALL=C.UTF-8",
    "status rules.yaml --samples samples --set site=Zürich --format nagios, 3, LC_ALL=C.UTF-8",
  })
  void command_inTheLocaleC_seesNoOtherNames(String command, int exitCode, String told)
      throws Exception {
    List<String> java = RunnableJarIT.java();
    ProcessBuilder process =
        new ProcessBuilder(Stream.concat(java.stream(), Stream.of(command.split(" "))).toList())
            .directory(folder.toFile())
            .redirectErrorStream(true);
    process.environment().put("LC_ALL", "C");
    Process run = process.start();

    assertThat(new String(run.getInputStream().readAllBytes(), UTF_8)).contains(told);
    assertThat(run.waitFor()).isEqualTo(exitCode);
  }
}
