package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs {@code serve} on a {@link SiteHistory} for twenty minutes of real time in a small heap, with
 * its replay, an Alertmanager and an open page. Halfway, a quarter of the services fail.
 */
final class ServeLoad {
  private static final Duration LENGTH = Duration.ofMinutes(20);
  private static final Duration UNTIL_OUTAGE = Duration.ofMinutes(11);
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final int HEAP_MEGABYTES = 512;

  /** The status with its fault tolerance is read in every so many turns. */
  private static final int TURNS_BETWEEN_FULL = 12;

  private static final Pattern RATING = Pattern.compile("\"rating\":\"(\\w+)\"");
  private static final Pattern FULL_COLLECTION = Pattern.compile("Pause Full.*->(\\d+)M");

  private final HttpClient client = HttpClient.newHttpClient();
  private final List<Double> quickSeconds = new ArrayList<>();
  private final List<Double> fullSeconds = new ArrayList<>();
  private final Map<String, Integer> ratings = new LinkedHashMap<>();

  private ServeLoad() {}

  /** Adds a section. It uses the Prometheus and the Alertmanager on the path. */
  static void measure(Results results, int services) throws IOException, InterruptedException {
    results.section(
        "`serve` with %d Spring Boot services, a round every 30 s and a deadline of 50 s"
            .formatted(services));
    Instant outage = Instant.now().plus(UNTIL_OUTAGE);
    try (TempFolder folder = TempFolder.create();
        ServerProcess prometheus =
            new SiteHistory(Instrumentation.SPRING, services)
                .serve(folder.path(), outage.minus(SiteHistory.UNTIL_OUTAGE));
        ServerProcess alertmanager = startAlertmanager(folder.path());
        ServerProcess page = startPage(folder.path(), prometheus.uri(), alertmanager.uri())) {
      ServeLoad load = new ServeLoad();
      load.watch(page.uri(), outage);
      load.report(results, Files.readString(folder.path().resolve("page.log")));
      results.row(
          "processor time",
          "page %d s, Prometheus %d s"
              .formatted(page.processorTime().toSeconds(), prometheus.processorTime().toSeconds()));
    }
  }

  private static ServerProcess startAlertmanager(Path folder) throws IOException {
    int port = ServerProcess.freePort();
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            "{ route: { receiver: none }, receivers: [name: none] }");
    List<String> command =
        List.of(
            ExportCost.program("prometheus-alertmanager").toString(),
            "--config.file=" + config,
            "--storage.path=" + folder.resolve("alerts"),
            "--cluster.listen-address=",
            "--web.listen-address=127.0.0.1:" + port);
    return ServerProcess.start(command, port, "/-/ready", folder.resolve("alertmanager.log"));
  }

  private static ServerProcess startPage(Path folder, URI prometheus, URI alertmanager)
      throws IOException, InterruptedException {
    List<String> java =
        List.of(
            ColdStart.JAVA,
            "-Xmx" + HEAP_MEGABYTES + "m",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xlog:gc",
            "-jar",
            ColdStart.JAR.toAbsolutePath().toString());
    new ProcessBuilder(
            with(java, "init", "--cluster", "site", "--deadline", "5m", "--prometheus", prometheus))
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("init.log").toFile())
        .start()
        .waitFor();
    int port = ServerProcess.freePort();
    // Prometheus shares the machine, and needs seconds for each round of such a site.
    Path client =
        Files.writeString(
            folder.resolve("client.yaml"), "deadline: 50s\n", StandardOpenOption.APPEND);
    List<String> serve =
        with(
            java,
            "serve",
            folder.resolve("cluster.yaml"),
            "--client",
            client,
            "--interval",
            "30s",
            "--alertmanager",
            alertmanager,
            "--data",
            folder.resolve("page"),
            "--port",
            port);
    return ServerProcess.start(serve, port, "/", folder.resolve("page.log"));
  }

  private static List<String> with(List<String> command, Object... arguments) {
    return Stream.concat(command.stream(), Stream.of(arguments).map(String::valueOf)).toList();
  }

  /** Follows the events as a browser does, and reads the status. Fails if the page dies. */
  private void watch(URI page, Instant outage) throws IOException, InterruptedException {
    Future<?> events =
        client.sendAsync(
            HttpRequest.newBuilder(page.resolve("/api/v1/events?quick=true")).build(),
            HttpResponse.BodyHandlers.discarding());
    Instant end = Instant.now().plus(LENGTH);
    for (int turn = 1; Instant.now().isBefore(end); turn++) {
      Matcher rating =
          RATING.matcher(read(page.resolve("/api/v1/status?quick=true"), quickSeconds));
      String phase = Instant.now().isBefore(outage) ? " before the outage" : " in it";
      ratings.merge((rating.find() ? rating.group(1) : "unrated") + phase, 1, Integer::sum);
      if (turn % TURNS_BETWEEN_FULL == 0) {
        var _ = read(page.resolve("/api/v1/status"), fullSeconds);
      }
      Thread.sleep(PAUSE.toMillis());
    }
    if (events.isDone()) {
      throw new IllegalStateException("the page has ended its events");
    }
    events.cancel(true);
  }

  private String read(URI address, List<Double> seconds) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(address).timeout(ExportCost.PATIENCE).build(),
            HttpResponse.BodyHandlers.ofString());
    seconds.add((System.nanoTime() - beganNanos) / 1e9);
    if (response.statusCode() != 200) {
      throw new IllegalStateException(address + " answers " + response.body());
    }
    return response.body();
  }

  private void report(Results results, String log) {
    int heap =
        FULL_COLLECTION
            .matcher(log)
            .results()
            .mapToInt(one -> Integer.parseInt(one.group(1)))
            .max()
            .orElse(0);
    results.atMost("the largest heap after a full collection", heap, HEAP_MEGABYTES, " MB");
    boolean isReplayed = log.contains("replayed the");
    results.judge("the replay", isReplayed ? "complete" : "incomplete", "complete", isReplayed);
    results.row(
        "the ratings that were read",
        ratings.entrySet().stream()
            .map(one -> one.getValue() + " " + one.getKey())
            .collect(Collectors.joining(", ")));
    report(results, "the status as the page reads it", quickSeconds);
    report(results, "the status with its fault tolerance", fullSeconds);
  }

  private static void report(Results results, String what, List<Double> seconds) {
    results.row(
        what + ", median",
        Results.number(Results.median(seconds.stream().mapToDouble(one -> one).toArray())) + " s");
    results.atMost(
        "%s, slowest of %d".formatted(what, seconds.size()), Collections.max(seconds), 2, " s");
  }
}
