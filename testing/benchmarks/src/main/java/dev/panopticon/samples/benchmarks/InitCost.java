package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;

/**
 * Prints the processor time of {@code panopticon init} with a heap of 256 MiB, against a
 * VictoriaMetrics with its default limits. Half of the targets are node exporters, and the others
 * belong to 200 services on those machines.
 */
public final class InitCost {
  private static final int SERVICES = 200;

  /** Samples reach this far into the past and the future, so that they stay current. */
  private static final int SPAN_SECONDS = 360;

  private static final int STEP_SECONDS = 30;
  private static final String MACHINE =
      """
      up{job="node",instance="m%1$d:9100"} 1
      node_boot_time_seconds{job="node",instance="m%1$d:9100"} 1
      node_memory_MemTotal_bytes{job="node",instance="m%1$d:9100"} 16e9
      node_memory_MemAvailable_bytes{job="node",instance="m%1$d:9100"} 8e9
      node_filesystem_size_bytes{job="node",instance="m%1$d:9100",mountpoint="/"} 100e9
      node_filesystem_avail_bytes{job="node",instance="m%1$d:9100",mountpoint="/"} 50e9
      up{job="service-%2$d",instance="m%1$d:80"} 1
      http_requests_total{job="service-%2$d",instance="m%1$d:80",status="200"} COUNT
      """;
  private static final String TIMED_INIT =
      """
      cd "$0" && TIMEFORMAT='%U | %S'
      { time java -Xmx256m -jar "$1" init --prometheus "$2" --cluster site --deadline 5m \
      >out 2>&1; } 2>time
      echo "$(cat time) | $(grep -m1 '^site: ' out || head -1 out)"
      """;

  private InitCost() {}

  /** Takes the path of {@code panopticon.jar}, and then the numbers of targets. */
  public static void main(String[] args) throws IOException, InterruptedException {
    run(List.of(args), System.out);
  }

  private static void run(List<String> args, PrintStream out)
      throws IOException, InterruptedException {
    Path jar = Path.of(args.get(0)).toAbsolutePath();
    out.println("| targets | user (s) | system (s) | result |");
    for (String targets : args.subList(1, args.size())) {
      try (TempFolder folder = TempFolder.create();
          ServerProcess server = start(folder.path())) {
        fill(server.uri(), Integer.parseInt(targets) / 2);
        String row = ExportCost.output("bash", "-c", TIMED_INIT, folder.path(), jar, server.uri());
        out.printf("| %s | %s |%n", targets, row);
      }
    }
  }

  static ServerProcess start(Path folder) throws IOException, InterruptedException {
    int port = ServerProcess.freePort();
    List<String> command =
        List.of(
            ExportCost.program("victoria-metrics").toString(),
            "-httpListenAddr=127.0.0.1:" + port,
            "-storageDataPath=" + folder.resolve("data"));
    return ServerProcess.start(command, port, "/health", folder.resolve("log"));
  }

  private static void fill(URI server, int machines) throws IOException, InterruptedException {
    StringBuilder scrape = new StringBuilder();
    for (int i = 0; i < machines; i++) {
      scrape.append(MACHINE.formatted(i, i % SERVICES));
    }
    long start = System.currentTimeMillis() - SPAN_SECONDS * 1_000L;
    for (int second = 0; second <= 2 * SPAN_SECONDS; second += STEP_SECONDS) {
      post(
          server.resolve("/api/v1/import/prometheus?timestamp=" + (start + second * 1_000L)),
          scrape.toString().replace("COUNT", Integer.toString(second)));
    }
    post(server.resolve("/internal/force_flush"), "");
  }

  static void post(URI uri, String body) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(body)).build();
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new IOException(uri + ": " + response.body());
    }
  }
}
