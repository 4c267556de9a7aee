package dev.panopticon.samples.lab;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A server process on loopback, which runs until it is closed. */
public final class ServerProcess implements AutoCloseable {
  static final String PROMETHEUS_LOG = "prometheus.log";

  private static final Duration START = Duration.ofMinutes(2);

  /** Below the ports that the system hands out: those may be taken before a server has started. */
  private static final int FIRST_PORT = 12_000;

  private static final int PORTS = 20_000;
  private static final AtomicInteger NEXT_PORT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS));

  private final Process process;
  private final URI uri;
  private volatile boolean isClosed;

  private ServerProcess(Process process, URI uri) {
    this.process = process;
    this.uri = uri;
  }

  /** Finds an installed program. */
  public static Optional<Path> find(String name) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns a port that is free now, and another one each time. */
  public static int freePort() throws IOException {
    for (int tried = 0; tried < PORTS; tried++) {
      int port = FIRST_PORT + NEXT_PORT.getAndIncrement() % PORTS;
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      } catch (BindException taken) {
        // The next one may be free.
      }
    }
    throw new BindException(
        "no port is free from %d to %d".formatted(FIRST_PORT, FIRST_PORT + PORTS - 1));
  }

  /**
   * Starts a program and waits until a path answers.
   *
   * @throws IOException if it ends, or does not answer within two minutes; the message contains its
   *     log
   */
  public static ServerProcess start(List<String> command, int port, String readyPath, Path log)
      throws IOException {
    return start(command, port, readyPath, log, START);
  }

  /** Starts a program that may take this long until a path answers. */
  public static ServerProcess start(
      List<String> command, int port, String readyPath, Path log, Duration patience)
      throws IOException {
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    ServerProcess server = new ServerProcess(process, URI.create("http://127.0.0.1:" + port));
    HttpRequest ready = HttpRequest.newBuilder(server.uri.resolve(readyPath)).build();
    HttpClient client = HttpClient.newHttpClient();
    boolean isOver =
        Await.until(
            patience,
            () -> {
              try {
                return client.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode()
                    == 200;
              } catch (IOException notYet) {
                return !process.isAlive();
              }
            });
    if (!isOver || !process.isAlive()) {
      server.close();
      throw new IOException(command.get(0) + " did not start, its log:\n" + Files.readString(log));
    }
    return server;
  }

  /** Starts a Prometheus that keeps its data in a folder. */
  public static ServerProcess startPrometheus(Path program, String config, Path folder)
      throws IOException {
    return startPrometheus(program, config, folder, freePort());
  }

  /** Starts a Prometheus that keeps its data in a folder, at a port, with more flags. */
  public static ServerProcess startPrometheus(
      Path program, String config, Path folder, int port, String... flags) throws IOException {
    Path file = folder.resolve("prometheus.yml");
    Files.writeString(file, config);
    List<String> command =
        new ArrayList<>(
            List.of(
                program.toString(),
                "--config.file=" + file,
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=127.0.0.1:" + port));
    command.addAll(List.of(flags));
    return start(command, port, "/-/ready", folder.resolve(PROMETHEUS_LOG));
  }

  /** Returns its address. */
  public URI uri() {
    return uri;
  }

  /** Returns the id of its process. */
  public long pid() {
    return process.pid();
  }

  /** Returns the processor time that it has taken since it started. */
  public Duration processorTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  /** Runs an action if the process ends before it is closed. */
  void onUnexpectedEnd(Runnable told) {
    var _ =
        process
            .onExit()
            .thenRun(() -> {
              if (!isClosed) {
                told.run();
              }
            });
  }

  /** Kills the process without a chance to save anything. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  @Override
  public void close() {
    isClosed = true;
    process.destroy();
    try {
      if (!process.waitFor(5, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor(5, TimeUnit.SECONDS);
      }
    } catch (InterruptedException stop) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
