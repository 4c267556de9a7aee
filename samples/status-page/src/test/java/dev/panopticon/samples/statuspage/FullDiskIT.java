package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A limit on the size of files makes writes fail as a full disk does. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FullDiskIT {
  @TempDir Path data;

  @Test
  void page_startsOnAFullDisk_withItsAcknowledgements() throws Exception {
    String shell = Programs.requireFile(Path.of("/bin/sh"), "dash").toString();
    try (RunningPage page = RunningPage.start(data, "leader-lost")) {
      page.awaitJson("incidents", "/incidents/0/worst", "critical");
      page.post("/api/v1/acknowledgements", "{\"cause\":\"consul\",\"by\":\"ann\"}");
    }
    List<String> command = new ArrayList<>(List.of(shell, "-c", "ulimit -f 0; exec \"$@\"", "sh"));
    command.addAll(Jvm.command("-XX:-UsePerfData", "-jar", "target/status-page.jar"));
    command.addAll(List.of(RunningPage.RULES.toString(), "--samples", "../lab/leader-lost"));
    command.addAll(List.of("--port", "0", "--interval", "500ms", "--data", data.toString()));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try {
      String line = process.inputReader().readLine();
      assertThat(line).endsWith(" shows docker-swarm");
      URI page = URI.create(line.split(" ", 2)[0]);
      Polling.await().until(() -> RunningPage.get(page.resolve("/health")).code() == 503);

      JsonNode status = RunningPage.get(page.resolve("/api/v1/status")).json();
      assertThat(status.path("rating").asString()).isEqualTo("critical");
      assertThat(status.at("/causes/0/acknowledgement/by").asString()).isEqualTo("ann");
      assertThat(status.path("notices")).hasSize(1);
      assertThat(status.at("/notices/0").asString()).startsWith("the history is not saved: ");
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
