package dev.panopticon.prometheus.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.prometheus.Silences.Silence;
import dev.panopticon.prometheus.WatchedPair;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerClient;
import dev.panopticon.prometheus.internal.exchange.Server;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Alertmanager that has a certificate from a private CA, and requires one from clients. */
class AlertmanagerTlsIT {
  @TempDir static Path folder;
  private static Process process;
  private static URI address;
  private static ClientFile client;

  @BeforeAll
  static void start() throws Exception {
    Path program = Generation.STABLE.alertmanager();
    TestAuthority authority = TestAuthority.named("Mine");
    authority.write(folder);
    authority.issue("server", "localhost").write(folder, "server");
    authority.issue("me").write(folder, "me");
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = URI.create("https://localhost:" + free.getLocalPort());
    }
    Files.writeString(folder.resolve("main.yml"), "{route: {receiver: a}, receivers: [name: a]}");
    Files.writeString(
        folder.resolve("web.yml"),
        """
        tls_server_config:
          cert_file: server.pem
          key_file: server-key.pem
          client_auth_type: RequireAndVerifyClientCert
          client_ca_file: Mine.pem
        """);
    String settings =
        """
        servers: [%s]
        tls_config: { ca_file: Mine.pem, cert_file: me.pem, key_file: me-key.pem }
        """;
    client =
        ClientFile.read(
            Files.writeString(folder.resolve("client.yaml"), settings.formatted(address)));
    process =
        new ProcessBuilder(
                program.toString(),
                "--config.file=" + folder.resolve("main.yml"),
                "--web.config.file=" + folder.resolve("web.yml"),
                "--storage.path=" + folder.resolve("data"),
                "--cluster.listen-address=",
                "--web.listen-address=127.0.0.1:" + address.getPort())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("alertmanager.log").toFile())
            .start();
    Polling.await().ignoreExceptions().until(() -> get("status").contains("uptime"));
  }

  @AfterAll
  static void stop() throws InterruptedException {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void clientFile_deliversAlertsWithLabels_whichAreSilencedAndTakenOver() throws Exception {
    Alertmanager alertmanager = Alertmanager.at(client.servers()).withAccess(client.access());
    try (AlertDelivery alerts = alertmanager.start()) {
      alerts.accept(round("one", "red", "critical"));
      alerts.accept(round("two", "blue", "critical"));
      Polling.await().untilAsserted(() -> assertThat(get("alerts")).contains("\"red\"", "blue\""));
    }

    Instant now = Instant.now();
    alertmanager
        .silences()
        .create(new Silence("two", List.of("consul"), now, now.plusSeconds(600), "Ann", "Seen"));
    Polling.await()
        .untilAsserted(() ->
            assertThat(get("alerts?silenced=false")).contains("\"red\"").doesNotContain("blue\""));

    try (AlertDelivery restarted = alertmanager.start()) {
      restarted.accept(round("one", "green", "healthy"));
      Polling.await()
          .untilAsserted(
              () -> assertThat(get("alerts")).contains("blue\"").doesNotContain("\"red\""));
    }
  }

  @Test
  void withoutTheCa_theProblemNamesTheCertificate() {
    try (AlertDelivery alerts = Alertmanager.at(address).onProblem(line -> {}).start()) {
      alerts.accept(round("three", "black", "critical"));
      Polling.await().until(alerts::isFailing);

      assertThat(alerts.problems()).singleElement().asString().contains("certificate", "ca_file");
    }
  }

  private static Round round(String cluster, String team, String rating) {
    return new WatchedPair(WatchedPair.CLUSTER.withId(cluster).withLabels(Map.of("team", team)))
        .round(rating, "healthy");
  }

  private static String get(String path) throws Exception {
    return new AlertmanagerClient(client.access(), Server.at(address), Duration.ofSeconds(30))
        .send("GET", path, new byte[0])
        .text();
  }
}
