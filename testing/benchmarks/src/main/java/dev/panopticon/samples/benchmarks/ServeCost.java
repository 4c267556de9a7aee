package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs the status pages of two checkouts at the same time, with the rules from {@code init}, and
 * compares their processor time for a steady poll. A wrong verdict ends the run.
 */
final class ServeCost {
  private static final int FIRST_POLLS = 4;

  /** Five minutes, so that the longer windows and the details of workloads are read once. */
  private static final int STEADY_POLLS = 20;

  static final Pattern POLLS =
      Pattern.compile("(?m)^panopticon_round_duration_seconds_count\\S* (\\d+)");
  static final Pattern HEALTHY =
      Pattern.compile("(?m)^panopticon_cluster_rating\\S*\"healthy\"\\S* (\\d)");

  private ServeCost() {}

  /** Adds the rows for a site with so many clusters, and so many workloads in each. */
  static void compare(Results results, Path earlier, int clusters, int workloads, double target)
      throws IOException, InterruptedException {
    List<String> names =
        clusters == 1
            ? List.of()
            : IntStream.range(0, clusters).mapToObj(i -> "site-" + i).toList();
    try (TempFolder folder = TempFolder.create();
        ServerProcess server =
            SiteHistory.onKubernetes(Instrumentation.SPRING, workloads, names)
                .serve(folder.path(), Instant.now())) {
      Files.writeString(
          folder.path().resolve("client.yaml"),
          "servers: [%s]\ndeadline: 1m\n".formatted(server.uri()));
      init(folder.path());
      try (ServerProcess before = serve(earlier, folder.path(), "before");
          ServerProcess now = serve(Path.of(""), folder.path(), "now")) {
        List<Double> millis = millisPerPoll(List.of(before, now), clusters);
        String what = "a poll of `serve`, %d x %d workloads".formatted(clusters, workloads);
        results.row(
            what, "%s ms, earlier %s ms".formatted(number(millis.get(1)), number(millis.get(0))));
        results.atMost(what + ", compared", millis.get(1) / millis.get(0), target, " x");
      }
    }
  }

  static void init(Path folder) throws IOException, InterruptedException {
    Process init =
        new ProcessBuilder(
                ColdStart.JAVA,
                "-XX:TieredStopAtLevel=1",
                "-jar",
                ColdStart.JAR.toAbsolutePath().toString(),
                "init",
                "--cluster=site")
            .directory(folder.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (init.waitFor() != 0) {
      throw new IOException("init ended with " + init.exitValue());
    }
  }

  /** The optimizing compiler is off, because it would still be at work during the steady polls. */
  private static ServerProcess serve(Path checkout, Path folder, String name) throws IOException {
    int port = ServerProcess.freePort();
    return ServerProcess.start(
        List.of(
            ColdStart.JAVA,
            "-Xmx1g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-jar",
            checkout.resolve("samples/status-page/target/status-page.jar").toString(),
            folder.resolve("cluster.yaml").toString(),
            "--client=" + folder.resolve("client.yaml"),
            "--data=" + folder.resolve(name),
            "--port=" + port,
            "--replay-days=0"),
        port,
        "/-/ready",
        folder.resolve(name + ".log"));
  }

  private static List<Double> millisPerPoll(List<ServerProcess> pages, int clusters)
      throws IOException, InterruptedException {
    Thread.sleep(SimulatedWatch.INTERVAL.toMillis() * FIRST_POLLS);
    List<Long> firstPolls = new ArrayList<>();
    for (ServerProcess page : pages) {
      firstPolls.add(healthyPolls(page, clusters));
    }
    List<Duration> start = pages.stream().map(ServerProcess::processorTime).toList();
    Thread.sleep(SimulatedWatch.INTERVAL.toMillis() * STEADY_POLLS);
    List<Duration> end = pages.stream().map(ServerProcess::processorTime).toList();
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < pages.size(); i++) {
      long polls = healthyPolls(pages.get(i), clusters) - firstPolls.get(i);
      millis.add((double) end.get(i).minus(start.get(i)).toMillis() * clusters / (double) polls);
    }
    return millis;
  }

  /** Returns the polls of all clusters so far, and fails unless they are all healthy now. */
  private static long healthyPolls(ServerProcess page, int clusters) throws IOException {
    String metrics = PollCost.metrics(page);
    if (PollCost.sum(HEALTHY, metrics) != clusters) {
      throw new IllegalStateException("all clusters must be healthy, but:\n" + metrics);
    }
    return PollCost.sum(POLLS, metrics);
  }
}
