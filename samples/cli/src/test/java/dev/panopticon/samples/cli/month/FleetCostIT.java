package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures {@code serve} for 3 and for 100 small Kubernetes clusters, with the file that {@code
 * init} writes for the 3. It needs Linux and the jar of the page.
 */
@EnabledIfSystemProperty(named = "fleet.cost", matches = ".*")
class FleetCostIT {

  private static final int ROUNDS = 4;

  private final HttpClient client = HttpClient.newHttpClient();

  @TempDir private Path folder;

  @Test
  void hundredClusters_costTwiceTheRequestsOfThree_andFitInto512MiB() throws Exception {
    Site site = new Site();
    site.deploy("shop", "cart", Program.HTTP);
    site.deploy("shop", "orders", Program.HTTP);
    site.run(40);
    Instant end = Instant.now().plusSeconds(590);
    try (ServerProcess server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "{}\n",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver",
            "--storage.tsdb.min-block-duration=200h")) {
      for (int i = 0; i < 3; i++) {
        site.scrapes.sendTo(server.uri(), end, Map.of("cluster", "site-" + i));
      }
      CommandRun init =
          CommandRun.inFolder(
              folder, Map.of(), "init", "--prometheus=" + server.uri(), "--deadline=2m");
      assertThat(init.exitCode()).as(init.err()).isZero();
      Files.writeString(folder.resolve("client.yaml"), "deadline: 1m\n", StandardOpenOption.APPEND);
      long few = serve(server.uri(), 3, "1d", 1).requests();
      serve(server.uri(), 3, "30s", ROUNDS);
      for (int i = 3; i < 100; i++) {
        site.scrapes.sendTo(server.uri(), end, Map.of("cluster", "site-" + i));
      }

      assertThat(serve(server.uri(), 100, "1d", 1).requests()).isLessThanOrEqualTo(2 * few);
      assertThat(serve(server.uri(), 100, "30s", ROUNDS).peakMebibytes()).isLessThanOrEqualTo(512);
    }
  }

  private record Cost(
      int clusters, int rounds, long requests, long peakMebibytes, long processorSeconds) {}

  private Cost serve(URI prometheus, int clusters, String interval, int rounds) throws Exception {
    long before = requests(prometheus);
    URI page = URI.create("http://127.0.0.1:" + ServerProcess.freePort());
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx340m",
                "-Xmn40m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-jar",
                Path.of("../status-page/target/status-page.jar").toAbsolutePath().toString(),
                "--port=" + page.getPort(),
                "--interval=" + interval,
                "--replay-days=0")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target/fleet-cost.log").toFile())
            .start();
    Set<String> seen = new HashSet<>();
    try {
      Polling.await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofSeconds(3))
          .ignoreExceptions()
          .until(() -> !process.isAlive() || countRounds(page, seen) >= rounds);
      Cost cost =
          new Cost(
              clusters,
              rounds,
              requests(prometheus) - before,
              sum(Files.readString(Path.of("/proc/" + process.pid() + "/status")), "VmHWM:") / 1024,
              process.info().totalCpuDuration().orElseThrow().toSeconds());
      Files.writeString(
          Path.of("target/fleet-cost.txt"),
          cost + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      assertThat(get(page.resolve("/api/v1/clusters")))
          .contains("All %d clusters work".formatted(clusters));
      return cost;
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /** Notes the time of the latest round, once all clusters have had their first. */
  private int countRounds(URI page, Set<String> seen) throws Exception {
    if (client
            .send(
                HttpRequest.newBuilder(page.resolve("/-/ready")).build(),
                HttpResponse.BodyHandlers.discarding())
            .statusCode()
        == 200) {
      Pattern.compile("\"at\":\"[^\"]+")
          .matcher(get(page.resolve("/api/v1/clusters")))
          .results()
          .findFirst()
          .ifPresent(at -> seen.add(at.group()));
    }
    return seen.size();
  }

  private long requests(URI prometheus) throws Exception {
    return sum(
        get(prometheus.resolve("/metrics")), "prometheus_http_requests_total\\S*/api/v1/query\\S*");
  }

  private static long sum(String text, String name) {
    return Pattern.compile("(?m)^" + name + "\\s+(\\d+)")
        .matcher(text)
        .results()
        .mapToLong(one -> Long.parseLong(one.group(1)))
        .sum();
  }

  private String get(URI address) throws Exception {
    return client
        .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
