package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.cli.ManagedService.Vendor;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Generation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code panopticon init} with the client files of the docs, through mocks of the vendors. */
class ManagedServicesIT {
  private static final Path DOCS = Path.of("../../docs/operate/prometheus.md");
  private static ServerProcess prometheus;

  @TempDir Path folder;

  /** One of three cache servers is down. The samples reach into the future, so none gets old. */
  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    Path program = Generation.CURRENT.prometheus();
    long now = Instant.now().getEpochSecond();
    List<String> samples = new ArrayList<>();
    for (String metric : List.of("up", "redis_up")) {
      for (int node = 1; node <= 3; node++) {
        int value = metric.equals("redis_up") && node == 3 ? 0 : 1;
        for (long time = now - 1_800; time < now + 1_800; time += 30) {
          samples.add(
              "%s{job=\"cache\",instance=\"n%d:9121\"} %d %d".formatted(metric, node, value, time));
        }
      }
    }
    Backfill.write(samples, data);
    prometheus = ServerProcess.startPrometheus(program, "{}\n", data);
  }

  @AfterAll
  static void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  @ParameterizedTest
  @EnumSource(Vendor.class)
  void init_throughAVendor_findsTheDeadServer(Vendor vendor) throws IOException {
    try (ManagedService service = new ManagedService(vendor, prometheus.uri())) {
      CommandRun run = init(vendor, service, ManagedService.SECRET);

      assertThat(run.out())
          .as(run.err())
          .contains(": WARNING at ", "cache does not answer its exporter on n3")
          .doesNotContain("remark");
      assertThat(run.out() + run.err() + Files.readString(folder.resolve("cluster.yaml")))
          .contains("redis_up")
          .doesNotContain(ManagedService.SECRET, "token-");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"AMAZON", "AZURE", "OPENSHIFT"})
  void init_wrongSecret_failsWithoutShowingIt(Vendor vendor) throws IOException {
    try (ManagedService service = new ManagedService(vendor, prometheus.uri())) {
      CommandRun run = init(vendor, service, "hunter2");

      assertThat(run.exitCode()).isNotZero();
      assertThat(run.out() + run.err()).containsPattern("HTTP 40[13]").doesNotContain("hunter2");
      assertThat(folder.resolve("cluster.yaml")).doesNotExist();
    }
  }

  private CommandRun init(Vendor vendor, ManagedService service, String secret) throws IOException {
    Files.writeString(folder.resolve("client-secret"), secret);
    Files.writeString(folder.resolve("token"), secret);
    Path client =
        Files.writeString(folder.resolve("client.yml"), clientFile(vendor, service, secret));
    return CommandRun.inFolder(
        folder, Map.of(), "init", "--client", client.toString(), "--deadline=1m");
  }

  /** Returns the example of the docs, with the mock in place of every host. */
  private static String clientFile(Vendor vendor, ManagedService service, String secret)
      throws IOException {
    return Pattern.compile("(?msi)^## " + vendor + ".*?^```yaml\\n(.*?)^```$")
        .matcher(Files.readString(DOCS))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1)
        .replaceAll("(- |token_url: )https?://[^/\\s]+", "$1" + service.address())
        .replaceAll("(?m)^tls_config:\\n.*\\n", "")
        .replace("sigv4:\n", "sigv4:\n  access_key: AKIDEXAMPLE\n  secret_key: " + secret + "\n");
  }
}
