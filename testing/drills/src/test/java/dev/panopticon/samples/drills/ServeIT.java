package dev.panopticon.samples.drills;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first steps of the setup guide, with the built jars and real servers. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServeIT {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Path JAR = ROOT.resolve("samples/cli/target/panopticon.jar");
  private static final Path LAUNCHER = ROOT.resolve("samples/cli/src/main/launcher/panopticon");

  private final List<Process> processes = new ArrayList<>();
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> notifications = new CopyOnWriteArrayList<>();

  @TempDir Path temp;
  private Path folder;

  @BeforeEach
  void createEmptyFolder() throws IOException {
    folder = Files.createDirectory(temp.resolve("shop"));
  }

  @AfterEach
  void end() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void initAndServe_inAnEmptyFolder_notifyUntilTheCheckIsDisabled() throws Exception {
    HttpServer exporter = listen(new CopyOnWriteArrayList<>());
    try (ServerProcess prometheus = prometheus(exporter);
        ServerProcess alertmanager = alertmanager(listen(notifications))) {
      String init =
          command("panopticon init").replace("http://localhost:9090", prometheus.uri().toString());
      String serve =
          command("panopticon serve")
              .replace("http://localhost:9093", alertmanager.uri().toString());
      Polling.await().until(() -> isUp(prometheus, 1));
      assertThat(start(JAR, init).waitFor()).as(output()).isZero();
      exporter.stop(0); // before the first poll, which waits for no hold time
      Polling.await().until(() -> isUp(prometheus, 0));
      Process page =
          start(
              JAR,
              serve
                  + " --port 0 --interval 1s --proxy 127.0.0.1"
                  + " --external-url https://example.org/status");
      Polling.await().until(() -> !page.isAlive() || output().contains(" shows "));
      assertThat(output()).containsPattern("http://localhost:\\d+/ shows shop");
      awaitNotification("firing", "ClusterHeartbeat");
      awaitNotification("firing", "ClusterTrouble");
      assertThat(notifications).anyMatch(text -> text.contains("https://example.org/status/"));

      Path file = folder.resolve("cluster.yaml");
      String override =
          documented("rules/init.md", "override:", "\n```").replace("web/latency", "web/up");
      Files.writeString(file, Files.readString(file) + "\n" + override + "\n");
      awaitNotification("resolved", "ClusterTrouble");
      assertThat(page.descendants()).as("what a killed command would leave behind").isEmpty();
    }
  }

  @Test
  void launcher_withThePagesJarBesideIt_printsThePagesHelpAndErrors() throws Exception {
    Path installed = Files.createDirectories(temp.resolve("opt/panopticon"));
    Path jar = Files.copy(JAR, installed.resolve("panopticon.jar"));
    Files.copy(LAUNCHER, installed.resolve("panopticon"));
    List<String> launcher = List.of("/bin/sh", installed.resolve("panopticon").toString(), "serve");

    assertThat(start(launcher).waitFor()).isEqualTo(64);
    assertThat(output()).startsWith("panopticon serve: status-page.jar is missing\n");

    Path page = Files.writeString(installed.resolve("status-page.jar"), "cut off");
    assertThat(start(launcher).waitFor()).isEqualTo(64);
    assertThat(output()).contains("status-page.jar is damaged");

    Files.delete(page);
    Files.createSymbolicLink(page, ROOT.resolve("samples/status-page/target/status-page.jar"));
    assertThat(start(launcher).waitFor()).isEqualTo(64);
    assertThat(output()).startsWith("panopticon serve: there is no cluster.yaml here");
    assertThat(start(jar, "panopticon help serve").waitFor()).isZero();
    assertThat(output()).startsWith("Usage: panopticon serve").contains("--user-header");
  }

  @Test
  void ownPack_fromTheManual_isFoundByInitAndServed() throws Exception {
    String manual = Files.readString(ROOT.resolve("docs/rules/own-packs.md"));
    Path packs = Files.createDirectories(temp.resolve("packs/META-INF/panopticon"));
    Files.writeString(packs.resolve("mailq.yaml"), manual.split("```(yaml)?", 3)[1]);
    Files.writeString(packs.resolve("packs.txt"), "mailq.yaml\n");
    HttpServer exporter = listen(new CopyOnWriteArrayList<>());
    exporter.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("mailq_waiting 4711\n".getBytes(UTF_8));
          }
        });
    try (ServerProcess prometheus = prometheus(exporter);
        ServerProcess alertmanager = alertmanager(listen(notifications))) {
      Polling.await().until(() -> isUp(prometheus, 1));

      assertThat(startWithPacks("init --prometheus " + prometheus.uri()).waitFor())
          .as(output())
          .isZero();
      assertThat(folder.resolve("cluster.yaml")).content().contains("classpath:mailq.yaml");

      startWithPacks("serve --port 0 --interval 1s --alertmanager " + alertmanager.uri());
      awaitNotification("firing", "ClusterTrouble");
      assertThat(notifications).anyMatch(text -> text.contains("does not deliver its mails"));
    }
  }

  private Process startWithPacks(String arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "PANOPTICON_CLASSPATH=" + temp.resolve("packs"),
                JAR.resolveSibling("panopticon").toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    return start(command);
  }

  private static String command(String start) throws IOException {
    return documented("guide/machines.md", start, "\n");
  }

  private static String documented(String page, String start, String end) throws IOException {
    String docs = Files.readString(ROOT.resolve("docs/" + page)).replace("\n$ ", "\n");
    int from = docs.indexOf("\n" + start) + 1;
    return docs.substring(from, docs.indexOf(end, from));
  }

  private Process start(Path jar, String line) throws IOException {
    List<String> command = Jvm.command("-jar", jar.toString());
    Stream.of(line.split(" ", -1)).skip(1).forEach(command::add);
    return start(command);
  }

  private Process start(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    Process process =
        builder.redirectErrorStream(true).redirectOutput(temp.resolve("output").toFile()).start();
    processes.add(process);
    return process;
  }

  private String output() throws IOException {
    return Files.readString(temp.resolve("output"));
  }

  private void awaitNotification(String status, String alert) {
    Polling.await()
        .untilAsserted(() ->
            assertThat(notifications)
                .as(output())
                .anyMatch(text ->
                    text.contains("\"status\":\"" + status + "\",\"alerts\"")
                        && text.contains(alert)));
  }

  /** Starts a server that records what it gets, and answers like an exporter. */
  private HttpServer listen(List<String> received) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("orders_waiting 0\n".getBytes(UTF_8));
          }
        });
    server.start();
    servers.add(server);
    return server;
  }

  private static boolean isUp(ServerProcess prometheus, int value) throws IOException {
    try (var answer = prometheus.uri().resolve("/api/v1/query?query=up").toURL().openStream()) {
      return new String(answer.readAllBytes(), UTF_8).contains(",\"" + value + "\"]");
    }
  }

  private ServerProcess prometheus(HttpServer exporter) throws IOException {
    return ServerProcess.startPrometheus(
        Generation.STABLE.prometheus(),
        """
        global: { scrape_interval: 1s }
        scrape_configs:
          - { job_name: web-exporter, static_configs: [targets: ['127.0.0.1:%s']] }
        """
            .formatted(exporter.getAddress().getPort()),
        Files.createDirectory(temp.resolve("prometheus")));
  }

  private ServerProcess alertmanager(HttpServer pager) throws IOException {
    Path config =
        Files.writeString(
            temp.resolve("alertmanager.yml"),
            """
            route: { receiver: pager, group_by: [service], group_wait: 0s, group_interval: 1s }
            receivers:
              - { name: pager, webhook_configs: [url: 'http://127.0.0.1:%s/'] }
            """
                .formatted(pager.getAddress().getPort()));
    int port = ServerProcess.freePort();
    return ServerProcess.start(
        List.of(
            Generation.STABLE.alertmanager().toString(),
            "--config.file=" + config,
            "--storage.path=" + temp.resolve("alertmanager"),
            "--cluster.listen-address=",
            "--web.listen-address=127.0.0.1:" + port),
        port,
        "/-/ready",
        temp.resolve("alertmanager.log"));
  }
}
