package dev.panopticon.samples.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The jar as a process. */
@EnabledOnOs(OS.LINUX)
class ExporterIT {
  private static final String JAR = "target/gluster-exporter.jar";

  @TempDir Path folder;

  @Test
  @Timeout(180)
  void jar_withoutGluster_servesDownAndLogsWhy() throws Exception {
    Path log = folder.resolve("log");
    Process process =
        Jvm.process(
                "-jar",
                JAR,
                "--port=0",
                "--gluster=" + folder.resolve("none"),
                "--mount=data:" + folder)
            .redirectOutput(log.toFile())
            .start();
    try {
      Matcher port = Pattern.compile("port (\\d+)\n").matcher("");
      Polling.await().until(() -> port.reset(Files.readString(log)).find());
      assertThat(Scrapes.awaitText(Integer.parseInt(port.group(1)), "gluster_").lines())
          .contains(
              "gluster_up 0.0",
              "gluster_mount_successful{mountpoint=\"%s\",volume=\"data\"} 0.0".formatted(folder));
      Polling.await()
          .until(() ->
              Files.readString(log).contains("pool: gluster peer status: Cannot run program"));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  @EnabledIfSystemProperty(
      named = "gluster",
      matches = "real",
      disabledReason = "takes minutes, and needs root and glusterfs-server: -Dgluster=real")
  void verdicts_ofARealGluster_followItsFaults() throws Exception {
    Path log = Path.of("target/real-gluster.log");
    Process script =
        new ProcessBuilder("src/test/sh/record.sh", folder.toString(), JAR)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    assertThat(script.waitFor()).as("see " + log).isZero();

    Map<String, String> verdicts = new TreeMap<>();
    for (String state : folder.toFile().list()) {
      verdicts.put(state, Scrapes.verdict(folder.resolve(state)));
    }
    assertThat(verdicts)
        .isEqualTo(
            Map.of(
                "healthy",
                "healthy",
                "read-only-mount",
                "critical writable",
                "hanging-mount",
                "critical mounted writable",
                "dead-mount",
                "critical mounted writable",
                "hanging-glusterd",
                "warning reachable peers heal volume-status bricks",
                "lost-network",
                "warning up reachable peers mounted writable heal volume-status bricks",
                "disconnected-peer",
                "warning reachable peers heal volume-status bricks",
                "dead-brick",
                "warning heal bricks",
                "stopped-volume",
                "critical mounted writable volume-status bricks"));
  }
}
