package dev.panopticon.samples.statuspage.browser;

import dev.panopticon.samples.lab.LabFolder;
import dev.panopticon.samples.lab.PrometheusConfig;
import dev.panopticon.samples.lab.RunningLab;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.RunningPage;
import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The status page as people start it, on the lab behind a real Prometheus. */
final class LabPage implements AutoCloseable {
  static final Path RULES = Path.of("../../rules/swarm-cluster.yaml");
  private static final Path LAB = Path.of("../lab");
  private static final Path JAR = Path.of("target/status-page.jar");

  private final Path temp;
  private final RunningLab lab;
  private final ServerProcess prometheus;
  private final int port;
  private ServerProcess page;

  private LabPage(Path temp, RunningLab lab, ServerProcess prometheus) throws IOException {
    this.temp = temp;
    this.lab = lab;
    this.prometheus = prometheus;
    port = ServerProcess.freePort();
    page = start();
  }

  /** Starts everything, with the lab healthy. */
  static LabPage start(Path temp) throws IOException {
    Path program = Programs.require("prometheus");
    RunningLab lab = RunningLab.of(LabFolder.at(LAB), temp);
    ServerProcess prometheus =
        ServerProcess.startPrometheus(program, PrometheusConfig.of(lab.exporters()), temp);
    return new LabPage(temp, lab, prometheus);
  }

  private ServerProcess start() throws IOException {
    List<String> command =
        command(port, temp, RULES, "--prometheus", prometheus.uri(), "--interval", "1s");
    return ServerProcess.start(command, port, "/health", temp.resolve("status-page.log"));
  }

  /** Returns the recorded samples of a state of the lab. */
  static Path samples(String state) {
    return LAB.resolve(state);
  }

  /** Starts only the page, in this JVM, with its database below a folder. */
  static RunningPage serve(Path temp, Object... arguments) {
    return RunningPage.exactCommand(temp.resolve("data-of-the-page"), arguments);
  }

  /** Returns the command that starts the jar. */
  static List<String> command(int port, Path temp, Object... arguments) {
    List<Object> command = new ArrayList<>(Jvm.command("-jar"));
    command.add(JAR);
    command.addAll(List.of(arguments));
    command.addAll(List.of("--port", port, "--data", temp.resolve("data-of-the-page")));
    return command.stream().map(String::valueOf).toList();
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + port);
  }

  /** Switches these faults on and all others off. */
  void show(String... faults) throws IOException {
    lab.show(List.of(faults));
  }

  void stopPage() {
    page.close();
  }

  void startPage() throws IOException {
    page = start();
  }

  void stopPrometheus() {
    prometheus.close();
  }

  @Override
  public void close() {
    page.close();
    prometheus.close();
    lab.close();
  }
}
