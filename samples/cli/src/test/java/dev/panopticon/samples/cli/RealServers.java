package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Real servers with their exporters, a Prometheus, and the unedited rules from {@code init}. */
final class RealServers implements AutoCloseable {
  private final Path folder;
  private final Deque<Runnable> stops = new ArrayDeque<>();
  private final StringBuilder jobs = new StringBuilder();
  private @Nullable PrometheusSource source;
  private @Nullable Cluster rules;

  RealServers(Path folder) throws IOException {
    // Some servers switch to a user of their own.
    this.folder =
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Returns a program of Debian, which keeps those of servers outside a user's path. */
  static String program(String path, String debianPackage) {
    return Programs.requireFile(Path.of(path), debianPackage).toString();
  }

  /** Writes a file, in which {@code @/} stands for the folder. */
  String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), inFolder(text)).toString();
  }

  private String inFolder(String text) {
    return text.replace("@/", folder + "/");
  }

  /** Starts a server, which runs until the test ends. */
  Process start(String command, Object... values) throws IOException {
    Process process = builder(command, values).redirectOutput(log().toFile()).start();
    stops.push(() -> stop(process));
    return process;
  }

  static void stop(Process process) {
    process.destroy();
    process.onExit().join();
  }

  /** Runs a command, and returns whether it has succeeded. */
  boolean run(String command, Object... values) throws IOException, InterruptedException {
    return builder(command, values).redirectOutput(log().toFile()).start().waitFor() == 0;
  }

  /** Returns what a command prints. */
  List<String> output(String command, Object... values) throws IOException {
    try (var lines = builder(command, values).start().inputReader()) {
      return lines.lines().toList();
    }
  }

  private ProcessBuilder builder(String command, Object... values) {
    return new ProcessBuilder(inFolder(command.formatted(values)).split(" +", -1))
        .directory(folder.toFile())
        .redirectErrorStream(true);
  }

  private Path log() throws IOException {
    return Files.createTempFile(folder, "output", ".log");
  }

  /** Starts an exporter, and returns its port. */
  int exporter(String command, Object... values) throws IOException {
    int port = ServerProcess.freePort();
    start(command + " --web.listen-address=127.0.0.1:" + port, values);
    return port;
  }

  /** Adds a job, with a machine for each port. */
  void scrape(String job, int... ports) {
    List<String> targets = new ArrayList<>();
    for (int port : ports) {
      targets.add(
          "{ targets: ['127.0.0.1:%d'], labels: { instance: 'host%d:9000' } }"
              .formatted(port, targets.size() + 1));
    }
    addJob("job_name: %s, static_configs: %s".formatted(job, targets));
  }

  void addJob(String keys) {
    jobs.append("  - { ").append(keys).append(" }\n");
  }

  /** Starts Prometheus, waits until a query has samples, and returns the file from init. */
  String init(String ready) throws IOException, DraftException {
    ServerProcess prometheus =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "global: { scrape_interval: 1s }\nscrape_configs:\n" + jobs,
            Files.createDirectory(folder.resolve("prometheus")),
            ServerProcess.freePort(),
            "--scrape.discovery-reload-interval=100ms");
    stops.push(prometheus::close);
    PrometheusSource server = PrometheusSource.at(prometheus.uri()).withDeadline(Polling.PATIENCE);
    stops.push(server::close);
    source = server;
    awaitSamples(ready);
    ClusterDraft draft = ClusterDraft.of("site", server, Map.of());
    rules = RuleFiles.load(Path.of(write("cluster.yaml", draft.text())));
    return draft.text();
  }

  void awaitSamples(String text) {
    Query query = Query.of(text);
    Polling.await()
        .alias(text)
        .pollInterval(Duration.ofMillis(250))
        .until(() ->
            Objects.requireNonNull(source).fetch(Set.of(query)).answer(query)
                    instanceof Answer.Samples found
                && !found.samples().isEmpty());
  }

  ClusterStatus status() {
    return Objects.requireNonNull(rules).evaluate(Objects.requireNonNull(source));
  }

  /** Waits until a check has a rating, without its hold time. */
  void await(String component, String check, Rating rating) {
    Polling.await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          ClusterStatus status = status();
          assertThat(
                  status.component(component).orElseThrow().checks().stream()
                      .filter(one -> one.check().id().equals(check))
                      .map(CheckStatus::rating))
              .as(status::explain)
              .containsExactly(rating);
        });
  }

  @Override
  public void close() {
    stops.forEach(Runnable::run);
  }
}
