package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The largest fleet that {@code docs/reference/limits.md} allows, in the heap that it states. */
class LargeFleetIT {
  private static final int CLUSTERS = 200;
  private static final int JOBS = 5;
  private static final int INSTANCES = 3;

  @Test
  void twoHundredSmallClusters_areRatedIn256MiB(@TempDir Path folder) throws IOException {
    TestSize.skipUnlessFull();
    StringBuilder rules =
        new StringBuilder("panopticon: 1\ncluster: all\nfleet: cluster\ncomponents:\n");
    StringBuilder samples = new StringBuilder();
    for (int job = 0; job < JOBS; job++) {
      rules.append("  app%d: { jobs: app%1$d, voters: %d, for: 0 }\n".formatted(job, INSTANCES));
      for (int i = 0; i < CLUSTERS * INSTANCES; i++) {
        int cluster = i / INSTANCES;
        samples.append(
            "up{cluster=\"site-%d\",job=\"app%d\",instance=\"node%d\"} %d\n"
                .formatted(cluster, job, i % INSTANCES, cluster == CLUSTERS - 1 ? 0 : 1));
      }
    }
    rules.append("clusters:\n");
    for (int cluster = 0; cluster < CLUSTERS; cluster++) {
      rules.append("  site-%d: {}\n".formatted(cluster));
    }
    int port = ServerProcess.freePort();
    List<String> command =
        Jvm.command(
            "-Xmx256m",
            "-XX:+ExitOnOutOfMemoryError",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            Files.writeString(folder.resolve("cluster.yaml"), rules).toString(),
            "--samples=" + Files.writeString(folder.resolve("samples.prom"), samples),
            "--data=" + folder.resolve("data"),
            "--port=" + port);

    try (ServerProcess page =
        ServerProcess.start(
            command, port, "/-/ready", folder.resolve("log"), Duration.ofMinutes(5))) {
      Polling.await()
          .untilAsserted(() -> {
            List<String> ratings = clusterRatings(page);
            assertThat(ratings).filteredOn(one -> one.contains("healthy")).hasSize(CLUSTERS - 1);
            assertThat(ratings).filteredOn(one -> one.contains("critical")).hasSize(1);
          });
    }
  }

  private static List<String> clusterRatings(ServerProcess page) throws IOException {
    try (InputStream metrics = page.uri().resolve("/metrics").toURL().openStream()) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("panopticon_cluster_rating") && line.endsWith(" 1.0"))
          .toList();
    }
  }
}
