package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Jvm;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files below their limit of bytes that a process with 64 MiB cannot hold. */
class LargeInputsIT {
  @TempDir static Path folder;

  @BeforeAll
  static void writeFiles() throws IOException {
    String values = "[\n" + (" " + "[],".repeat(1_000) + "\n").repeat(330) + " []]";
    write(
        "rules.yaml",
        "panopticon: 1\ncluster: shop\ncomponents: { web: { jobs: web, voters: any } }");
    write("dense.yaml", "panopticon: 1\ncluster: shop\ngroups: " + values);
    write("targets.json", values);
    write(
        "client.yaml",
        "scrape_configs: [{ job_name: web, file_sd_configs: [{ files: [targets.json] }] }]");
    try (Writer text = Files.newBufferedWriter(folder.resolve("long.prom"))) {
      for (int i = 0; i < 800; i++) {
        text.write("up{instance=\"€%d%s\"} 1\n".formatted(i, "a".repeat(50_000)));
      }
    }
  }

  private static void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "status dense.yaml --samples long.prom, 65, 'values, too many for'",
    "import dense.yaml, 65, 'values, too many for'",
    "status rules.yaml --client client.yaml, 3, 'entries, too many for'",
    "status rules.yaml --samples long.prom, 64, 'samples, too many for'"
  })
  void command_inputLargerThanTheMemory_isRefused(String arguments, int exitCode, String cause)
      throws Exception {
    List<String> command =
        Jvm.command("-Xmx64m", "-cp", System.getProperty("java.class.path"), Main.class.getName());

    command.addAll(List.of(arguments.split(" ")));

    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .contains(cause, "raise -Xmx");
    assertThat(process.waitFor()).isEqualTo(exitCode);
  }
}
