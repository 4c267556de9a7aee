package dev.panopticon.samples.drills;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the same mistaken rules to plain Java, the starter and the commands. */
class SameWarningsIT {
  private static final Path SAMPLES = Path.of("../../samples").toAbsolutePath().normalize();
  private static final String COMMAND = SAMPLES + "/cli/target/panopticon.jar";
  private static final String SERVICE = SAMPLES + "/spring-boot/target/panopticon-spring-boot.jar";

  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        web:
          jobs: shop-web
          voters: 1
          checks:
            disk: { query: disk_ratio, healthy: value < 90 }
            hidden: { query: mail_backlgo, voters: 0, healthy: value < 9 }
            failing: { query: mail_baklog, healthy: value < 9 }
        other: { jobs: shopapi, voters: 1 }
      """;

  private static final String HOST =
      """
      class Host {
        public static void main(String[] args) throws Exception {
          dev.panopticon.core.watch.Panopticon.of(
              dev.panopticon.rules.RuleFiles.load("shop.yaml"),
              dev.panopticon.prometheus.PrometheusSource.at(args[0])).start();
          System.in.read();
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void everyEntry_givesTheSameWarningsOnce() throws Exception {
    Files.writeString(folder.resolve("shop.yaml"), RULES);
    Files.writeString(folder.resolve("Host.java"), HOST);
    try (ServerProcess server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "{}\n",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver")) {
      RemoteWrite samples = new RemoteWrite(Instant.now().plusSeconds(300));
      for (String metric : List.of("up", "disk_ratio", "mail_backlog")) {
        samples.add(metric, Map.of("job", "shop-web", "instance", "a"), 900, 0, age -> 1);
      }
      samples.add("up", Map.of("job", "shop-api", "instance", "b"), 900, 0, age -> 1);
      samples.sendTo(server.uri());
      String url = server.uri().toString();

      List<String> ofStatus =
          warnings("-jar", COMMAND, "status", "shop.yaml", "--prometheus", url, "--deadline=1m");

      assertThat(ofStatus)
          .satisfiesExactly(
              line -> assertThat(line).contains("so write 0.9"),
              line -> assertThat(line).contains("mail_backlgo", "did you mean 'mail_backlog'"),
              line -> assertThat(line).contains("mail_baklog", "did you mean 'mail_backlog'"),
              line -> assertThat(line).contains("shopapi", "shop-api"));
      Map<String, String> options =
          Map.of("gate", "--without=a", "wait", "--timeout=1m", "replay", "--from=2m");
      for (Map.Entry<String, String> one : options.entrySet()) {
        assertThat(
                warnings(
                    "-jar",
                    COMMAND,
                    one.getKey(),
                    "shop.yaml",
                    one.getValue(),
                    "--prometheus",
                    url,
                    "--deadline=1m"))
            .as(one.getKey())
            .isEqualTo(ofStatus);
      }
      assertThat(warnings("-cp", COMMAND, "Host.java", url)).isEqualTo(ofStatus);
      assertThat(
              warnings(
                  "-jar",
                  COMMAND,
                  "serve",
                  "shop.yaml",
                  "--prometheus",
                  url,
                  "--port=0",
                  "--replay-days=0"))
          .isEqualTo(ofStatus);
      assertThat(
              warnings(
                  "-jar",
                  SERVICE,
                  "--panopticon.rules=shop.yaml",
                  "--panopticon.prometheus=" + url,
                  "--server.address=127.0.0.1",
                  "--server.port=0"))
          .isEqualTo(ofStatus);
    }
  }

  /** Runs a JVM until it has reported the last mistake of the file. */
  private List<String> warnings(String... arguments) throws Exception {
    Path log = folder.resolve("output.txt");
    Process process =
        Jvm.process(arguments).directory(folder.toFile()).redirectOutput(log.toFile()).start();
    try {
      Polling.await()
          .atMost(Duration.ofMinutes(4)) // the other drills share the processors
          .untilAsserted(() -> assertThat(log).content().containsPattern("shop.yaml:11:.*]"));
      return warningsIn(log);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static List<String> warningsIn(Path log) throws IOException {
    return Files.readAllLines(log).stream()
        .filter(line -> line.contains("[PAN-"))
        .map(line -> line.substring(line.indexOf("shop.yaml:")))
        .toList();
  }
}
