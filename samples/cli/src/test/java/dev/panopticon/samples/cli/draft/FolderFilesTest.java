package dev.panopticon.samples.cli.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.RangeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that name no files use those of the folder they run in. */
class FolderFilesTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components: { web: { jobs: web, voters: 1, runbook: restart it } }
      """;

  @TempDir private Path folder;

  @BeforeEach
  void write() throws IOException {
    Files.writeString(folder.resolve("cluster.yaml"), RULES);
    Path scrapes = Files.createDirectories(folder.resolve("scrapes/web"));
    Files.writeString(scrapes.resolve("web1.prom"), "a 1\n");
  }

  private CommandRun run(String... args) {
    return CommandRun.inFolder(folder, Map.of(), args);
  }

  @Test
  void explain_memberWithoutASource_asksForOne() throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        "panopticon: 1\ncluster: shop\ninclude: classpath:spring-services.yaml\n");

    CommandRun ran = run("explain", "--only", "web");

    assertThat(ran.err())
        .contains("there is no component 'web'", "member of a family, add --client client.yaml");
    assertThat(ran.exitCode()).isEqualTo(64);
  }

  @Test
  void status_withSamplesOnly_ratesTheClusterOfTheFolder() {
    CommandRun ran = run("status", "--samples", folder.resolve("scrapes").toString());

    assertThat(ran.out()).startsWith("shop: HEALTHY at ");
    assertThat(ran.exitCode()).isZero();
  }

  @Test
  void explain_alone_showsTheClusterOfTheFolder() {
    assertThat(run("explain").out()).startsWith("cluster: shop ");
  }

  @Test
  void check_withTheClientFile_asksItsServer() throws IOException {
    try (RangeServer server = RangeServer.start()) {
      Files.writeString(folder.resolve("client.yaml"), "servers: [%s]\n".formatted(server.url()));

      assertThat(run("check").out()).isNotEmpty();
    }
  }

  @Test
  void status_withoutAnyServer_namesTheWaysToNameOne() {
    CommandRun ran = run();

    assertThat(ran.exitCode()).isEqualTo(64);
    assertThat(ran.err()).contains("--prometheus URL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "status", "watch"})
  void command_inAnEmptyFolder_namesTheCommandToType(String verb) throws IOException {
    Path empty = Files.createDirectory(folder.resolve("empty"));

    CommandRun ran =
        CommandRun.inFolder(empty, Map.of(), verb.isEmpty() ? new String[0] : new String[] {verb});

    assertThat(ran.exitCode()).isEqualTo(64);
    assertThat(ran.err()).contains("panopticon init --prometheus http://localhost:9090");
  }
}
