package dev.panopticon.samples.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command of the Compose file, without a container. */
class FirstStartIT {
  private static final String ADDRESS = "http://\\S+(?= shows )";

  @TempDir private Path folder;

  @Test
  void firstStart_waitsForPrometheus_andLaterStartsKeepRulesAndPassword() throws Exception {
    int port = ServerProcess.freePort();
    try (Installation site = new Installation(folder)) {
      Path rules = site.data.resolve("cluster.yaml");
      site.environment.putAll(
          Map.of(
              "PROMETHEUS_URL",
              "http://127.0.0.1:" + port,
              "COMPOSE_PROJECT_NAME",
              "panopticon",
              "EXTERNAL_URL",
              "http://localhost",
              "ALERTMANAGER_URL",
              ""));
      site.start(command());
      site.await("waiting for .*refused");

      String password;
      try (ServerProcess server =
          ServerProcess.startPrometheus(
              Generation.CURRENT.prometheus(),
              "{}",
              folder,
              port,
              "--web.enable-remote-write-receiver")) {
        site.await("has not scraped for 5 minutes");
        assertThat(site.data).isEmptyDirectory();
        RemoteWrite samples = new RemoteWrite(Instant.now());
        samples.add("up", Map.of("job", "cart", "instance", "a:80"), 900, 0, age -> 1);
        samples.sendTo(server.uri());

        String page = site.await(ADDRESS);
        password = Files.readString(site.data.resolve("password")).strip();
        assertThat(get(page, "wrong").statusCode()).isEqualTo(401);
        Polling.await()
            .untilAsserted(() -> assertThat(get(page, password).body()).contains("\"cart\""));
        assertThat(site.log()).contains("version control").doesNotContain(password);
        assertThat(
                PosixFilePermissions.toString(
                    Files.getPosixFilePermissions(site.data.resolve("password"))))
            .isEqualTo("rw-------");
      }

      String edited = Files.readString(rules) + "# edited\n";
      Files.writeString(rules, edited);
      site.start(command());

      assertThat(get(site.await(ADDRESS), password).statusCode()).isEqualTo(200);
      assertThat(rules).hasContent(edited);
    }
  }

  private static String command() throws IOException {
    return YamlTree.read(Path.of("compose.yaml"))
        .at("services", "panopticon", "command", 0)
        .toString()
        .replace("$$", "$")
        .replace("--host=0.0.0.0", "--port=0 --replay-days=0 --deadline=1m");
  }

  private static HttpResponse<String> get(String page, String password)
      throws IOException, InterruptedException {
    String login = Base64.getEncoder().encodeToString(("admin:" + password).getBytes(UTF_8));
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(page).resolve("/metrics"))
                .header("Authorization", "Basic " + login)
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }
}
