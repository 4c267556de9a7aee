package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Measures {@code serve} for copies of the recorded campus in one VictoriaMetrics. Run it on Linux
 * from the root of the repository, with Prometheus 3 and {@code victoria-metrics} on the path.
 */
public final class FleetCost {
  private static final int SURVEYED = 2;
  private static final Duration STEADY = Duration.ofMinutes(1);
  private static final Duration MAX_START = Duration.ofMinutes(10);
  private static final double MEBIBYTE = 1 << 20;
  private static final Pattern UNKNOWN =
      Pattern.compile(
          "(?m)^panopticon_transitions_total\\S*component=\"cluster\",rating=\"unknown\"\\S* (\\d+)");

  private FleetCost() {}

  /**
   * Prints a table, and what the page has logged of one cluster. Takes the number of clusters, the
   * heap in MiB, and any further options of {@code serve}.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length < 2) {
      throw new IllegalArgumentException("give the number of clusters and the heap in MiB");
    }
    run(Integer.parseInt(args[0]), args[1], List.of(args).subList(2, args.length), System.out);
  }

  private static void run(int clusters, String heap, List<String> options, PrintStream out)
      throws IOException, InterruptedException {
    try (TempFolder temporary = TempFolder.create();
        ServerProcess store = InitCost.start(temporary.path())) {
      Path folder = temporary.path();
      CampusCopies copies = new CampusCopies(folder.resolve("campus"));
      copies.sendTo(store.uri(), 0, SURVEYED);
      Files.writeString(folder.resolve("client.yaml"), "servers: [%s]\n".formatted(store.uri()));
      ServeCost.init(folder);
      // These are the entries that init writes for equal clusters.
      for (int i = SURVEYED; i < clusters; i++) {
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "  site-%d: {}\n".formatted(i),
            StandardOpenOption.APPEND);
      }
      copies.sendTo(store.uri(), SURVEYED, clusters);

      Results results = new Results();
      results.section("`serve` for %d copies of the campus in %s MiB".formatted(clusters, heap));
      Instant began = Instant.now();
      try (ServerProcess page = serve(folder, heap, options)) {
        results.row(
            "until all are rated", Duration.between(began, Instant.now()).toSeconds() + " s");
        results.row("processor time until then", page.processorTime().toSeconds() + " s");
        Thread.sleep(STEADY.toMillis());
        report(results, page);
      }
      out.print(results.text());
      Files.readAllLines(folder.resolve("page.log")).stream()
          .filter(line -> line.contains(" - site-0: "))
          .forEach(out::println);
    }
  }

  private static ServerProcess serve(Path folder, String heap, List<String> options)
      throws IOException {
    int port = ServerProcess.freePort();
    List<String> command =
        new ArrayList<>(
            List.of(
                ColdStart.JAVA,
                "-Xmx" + heap + "m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-jar",
                "samples/status-page/target/status-page.jar",
                folder.resolve("cluster.yaml").toString(),
                "--client=" + folder.resolve("client.yaml"),
                "--data=" + folder.resolve("page"),
                "--port=" + port,
                "--replay-days=0"));
    command.addAll(options);
    return ServerProcess.start(command, port, "/-/ready", folder.resolve("page.log"), MAX_START);
  }

  private static void report(Results results, ServerProcess page)
      throws IOException, InterruptedException {
    String metrics = PollCost.metrics(page);
    results.row("healthy clusters at the end", "" + PollCost.sum(ServeCost.HEALTHY, metrics));
    results.row("changes of a cluster to unknown", "" + PollCost.sum(UNKNOWN, metrics));
    results.row("polls of all clusters", "" + PollCost.sum(ServeCost.POLLS, metrics));
    results.row("`/metrics`", mebibytes(metrics.length()));
    String total =
        ExportCost.output(
            Path.of(ColdStart.JAVA).resolveSibling("jmap"), "-histo:live", page.pid());
    results.row("live heap", mebibytes(Long.parseLong(total.replaceFirst(".* ", ""))));
    String status = Files.readString(Path.of("/proc/" + page.pid() + "/status"));
    results.row(
        "peak resident memory",
        mebibytes(1024 * PollCost.sum(Pattern.compile("VmHWM:\\s+(\\d+)"), status)));
  }

  private static String mebibytes(long bytes) {
    return Results.number((double) bytes / MEBIBYTE) + " MiB";
  }
}
