package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.panopticon.prometheus.access.TestAuthority;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The files of the setup guide, with paths and ports of this test in place of theirs. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Sampled
class DeploymentIT {
  private static final String JAVA = Jvm.command().get(0);

  @TempDir Path folder;
  private Process process;

  @AfterEach
  void end() throws InterruptedException {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  private String read(String file) throws IOException {
    return Files.readString(Path.of(file))
        .replace("/opt/panopticon", Path.of("target").toAbsolutePath().toString())
        .replace("/etc/panopticon/cluster.yaml", RunningPage.RULES.toString())
        .replace("/etc/panopticon", folder.toString())
        .replace("/var/lib/panopticon", folder.toString());
  }

  private static String find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  /** Starts Java, and returns the address of the page. */
  private URI start(String arguments) throws IOException {
    return start(Path.of("."), arguments);
  }

  private URI start(Path workingFolder, String arguments) throws IOException {
    List<String> command =
        Stream.concat(Stream.of(JAVA), Stream.of(arguments.split(" +"))).toList();
    process =
        new ProcessBuilder(command)
            .directory(workingFolder.toFile())
            .redirectError(folder.resolve("log").toFile())
            .start();
    String line = process.inputReader().readLine();
    assertThat(line).as(Files.readString(folder.resolve("log"))).endsWith(" shows docker-swarm");
    return URI.create(line.split(" ", 2)[0]);
  }

  private ServerProcess proxy(Path nginx, int port, URI page) throws IOException {
    int ready = ServerProcess.freePort();
    String site =
        read("deploy/nginx.conf")
            .replace(":8080", ":" + page.getPort())
            .replace("listen 443", "listen 127.0.0.1:" + port);
    String config =
        """
        daemon off; master_process off; pid nginx.pid; events {}
        http {
          access_log off; client_body_temp_path t; proxy_temp_path t;
          fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
          server { listen 127.0.0.1:%s; return 200; }
          %s
        }
        """
            .formatted(ready, site);
    Files.writeString(folder.resolve("nginx.conf"), config);
    return ServerProcess.start(
        List.of(nginx.toString(), "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf"),
        ready,
        "/",
        folder.resolve("nginx.log"));
  }

  private HttpClient issueCertificate() throws Exception {
    TestAuthority authority = TestAuthority.named("Mine");
    Files.move(
        authority.issue("status", "localhost", "127.0.0.1").write(folder, "server"),
        folder.resolve("status.pem"));
    Files.move(TestAuthority.Issued.key(folder, "server"), folder.resolve("status-key.pem"));
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("ca", authority.certificate());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    return HttpClient.newBuilder().sslContext(tls).build();
  }

  private static HttpRequest.Builder signedIn(String address) {
    return HttpRequest.newBuilder(URI.create(address))
        .header(
            "Authorization",
            "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(UTF_8)));
  }

  @Test
  @SuppressWarnings("try") // the proxy is only reached by its port
  void commandOfTheUnit_behindNginx_streamsAndAcknowledgesAsTheUser() throws Exception {
    Path nginx = Programs.requireFile(Path.of("/usr/sbin/nginx"), "nginx");
    Files.writeString(
        folder.resolve("users"),
        "ann:" + BCrypt.withDefaults().hashToString(4, "secret".toCharArray()));
    HttpClient client = issueCertificate();
    String unit = read("deploy/panopticon-status-page.service").replace("\\\n", "");
    URI page =
        start(
            find("ExecStart=/usr/bin/java (.*)", unit)
                .replaceFirst("--prometheus \\S+", "--samples ../lab/leader-lost")
                .replaceFirst("--alertmanager \\S+ +--heartbeat", "")
                .replaceFirst("--port \\d+", "--port 0"));
    int port = ServerProcess.freePort();
    String origin = "https://127.0.0.1:" + port;

    try (ServerProcess proxy = proxy(nginx, port, page)) {
      HttpResponse.BodyHandler<String> text = HttpResponse.BodyHandlers.ofString();
      assertThat(client.send(HttpRequest.newBuilder(URI.create(origin)).build(), text).statusCode())
          .isEqualTo(401);
      Stream<String> events =
          client
              .send(
                  signedIn(origin + "/api/v1/events").build(), HttpResponse.BodyHandlers.ofLines())
              .body();
      assertThat(events.anyMatch(line -> line.contains("\"state\":\"rated\""))).isTrue();
      String token =
          find(
              "\"token\":\"(.*?)\"",
              client.send(signedIn(origin + "/api/v1/session").build(), text).body());
      HttpRequest tap =
          signedIn(origin + "/api/v1/acknowledgements")
              .headers(
                  "Origin", origin, "X-Panopticon-Token", token, "Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString("{\"cause\":\"consul\"}"))
              .build();
      assertThat(client.send(tap, text).body()).contains("\"by\":\"ann\"");
    }
    process.toHandle().destroy();
    assertThat(process.waitFor()).hasToString(find("SuccessExitStatus=(\\d+)", unit));
  }

  @Test
  void entryPointOfTheDockerfile_keepsItsDataInTheVolume() throws Exception {
    String dockerfile = read("Dockerfile");
    String arguments = find("ENTRYPOINT \\[\"java\", (.*)]", dockerfile).replaceAll("[\",]", "");

    URI page = start(arguments + " " + RunningPage.RULES + " --samples ../lab/healthy --port 0");

    assertThat(RunningPage.get(page.resolve("/health")).code()).isEqualTo(200);
    assertThat(Path.of(find("VOLUME (.*)", dockerfile), "docker-swarm.mv.db")).exists();
  }

  /** Replaces the files of a mounted ConfigMap as the kubelet does: by switching one link. */
  private static void mount(Path mount, String version, String cluster) throws IOException {
    Path files = Files.createDirectories(mount.resolve(".." + version));
    Files.writeString(files.resolve("cluster.yaml"), cluster);
    Files.writeString(files.resolve("db.yaml"), "panopticon: 1\ncomponent: db\njobs: db\n");
    Files.writeString(
        files.resolve("client.yaml"),
        "servers: [http://127.0.0.1:" + ServerProcess.freePort() + "]\n");
    Path link = Files.createSymbolicLink(mount.resolve("..data_tmp"), files.getFileName());
    Files.move(link, mount.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    for (String name : List.of("cluster.yaml", "db.yaml", "client.yaml")) {
      if (!Files.exists(mount.resolve(name))) {
        Files.createSymbolicLink(mount.resolve(name), Path.of("..data", name));
      }
    }
  }

  @Test
  void containerOfTheManifest_withoutPrometheus_passesItsProbesAndFollowsItsConfigMap()
      throws Exception {
    String manifest = read("deploy/kubernetes.yaml");
    Path rules = folder.resolve("rules");
    String cluster = "panopticon: 1\ncluster: docker-swarm\nvoters: 1\ninclude: [db.yaml]\n";
    mount(rules, "first", cluster);
    String entryPoint = find("ENTRYPOINT \\[\"java\", (.*)]", read("Dockerfile"));
    String arguments =
        find("(?s)args:(.*?)env:", manifest)
            .replaceAll("(#.*)?\\n *(- )?", " ")
            .replace("0.0.0.0", "127.0.0.1")
            .replace("--metrics-from=192.0.2.0/24", "--metrics-from=127.0.0.1")
            .replaceAll(
                "alertmanager-main-(\\d)\\S+", "127.0.0.1:" + ServerProcess.freePort() + "/$1");

    URI page =
        start(rules, entryPoint.replaceAll("[\",]", "") + arguments + "--port=0 --interval=1s");

    for (String probe : List.of("startup", "liveness", "readiness")) {
      URI address = page.resolve(find(probe + "Probe:\\s+httpGet: \\{ path: (.*?),", manifest));
      Polling.await().until(() -> RunningPage.get(address).code() == 200);
    }
    assertThat(RunningPage.get(page.resolve("/status/")).code()).isEqualTo(403);
    mount(rules, "second", cluster + "components: { added: { jobs: added } }\n");
    Polling.await()
        .untilAsserted(() ->
            assertThat(RunningPage.get(page.resolve("/metrics")).text()).contains("\"added\""));
  }

  @Test
  void manifest_hasTheTestedRules() throws IOException {
    assertThat(read("deploy/kubernetes.yaml").replaceAll("`.*`", ""))
        .contains(read("deploy/status-page.rules.yml").replaceAll("`.*`", "").indent(2));
  }

  @Test
  void rule_firesOnlyIfThePageHasStopped() throws Exception {
    process =
        new ProcessBuilder(
                Programs.require("promtool", "prometheus").toString(),
                "test",
                "rules",
                "src/test/resources/stopped-page.test.yml")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
  }
}
