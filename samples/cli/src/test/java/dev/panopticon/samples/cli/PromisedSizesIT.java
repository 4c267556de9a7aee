package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives the command each size that {@code docs/reference/limits.md} promises, with the heap that is
 * stated there. {@link LargeInputsIT} has input that is too large.
 */
class PromisedSizesIT {
  private static final int CRITICAL = 2;
  private static final int ONE_IN = 12;
  private static final String STATUS = "status cluster.yaml --samples site.prom";
  private static final String SCRAPE = "status cluster.yaml --client client.yaml";
  private static final String TEST = "test tests.yaml --strict";
  private static final String IMPORT = "import alerts.yaml --out imported";
  private static final String ROOT_CAUSE = "app7 critical root cause";
  private static final String WATCHED_CAUSE = "Root cause app7 is critical";
  private static final String HOST_7 = "fails on host7 (0 instead of 1)";

  @TempDir private Path folder;

  /** A command, its heap and input, and what it must print and exit with. */
  record Size(
      String name,
      int mebibytes,
      ThrowingConsumer<LargeFiles> input,
      String command,
      int exitCode,
      List<String> output) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Size> sizes() {
    int rounds = TestSize.isQuick() ? 2 : 4;
    return Stream.of(
        rated(
            "2,000 workloads",
            LargeFiles::workloads,
            "its pod app7-7d9f8b6c54-x2x4b is in CrashLoopBackOff",
            "app0, app1, app2 and 1997 more"),
        new Size(
            "2,000 workloads in a watch",
            384,
            LargeFiles::workloads,
            "watch cluster.yaml --samples site.prom --interval 1s --count " + rounds,
            CRITICAL,
            List.of(WATCHED_CAUSE)),
        rated(
            "2,000 members, 20,000 checks, 50,000 calls",
            LargeFiles::family,
            "services: 1 critical, 2000 healthy"),
        rated(
            "10,000 includes, 20,000 checks, 16,777,216 characters",
            LargeFiles::includes,
            "9999 other components are healthy"),
        rated("260,000 values in 1 MiB", LargeFiles::values, "and 255 more"),
        rated("240,000 saved samples", LargeFiles::savedSamples, HOST_7),
        new Size(
            "64 MiB from a pipe, in lines of 4,194,304 characters",
            256,
            LargeFiles::longLines,
            "status cluster.yaml --samples /dev/stdin",
            CRITICAL,
            List.of(ROOT_CAUSE, HOST_7)),
        passed("5,000,000 values of series", LargeFiles::testsWithSeries, "3 passed"),
        passed("2,000,000 results of a subquery", LargeFiles::testWithSubquery, "1 passed"),
        passed("5,000 evaluations of 80 series", LargeFiles::testWithSteps, "1 passed"),
        passed("200,000 samples of a test in 64 MiB", LargeFiles::testWithSampleFile, "1 passed"),
        imported("15,000 alerts in 8 MiB", 256, files -> files.alerts(15), "15000 taken"),
        imported("20,000 alerts in 8 MiB", 384, files -> files.alerts(20), "20000 taken"),
        imported("5,000,000 values behind aliases", 256, LargeFiles::alertsWithAliases, "1 taken"));
  }

  private static Size rated(String name, ThrowingConsumer<LargeFiles> input, String... output) {
    List<String> all = Stream.concat(Stream.of(ROOT_CAUSE), Stream.of(output)).toList();
    return new Size(name, 256, input, STATUS, CRITICAL, all);
  }

  private static Size passed(String name, ThrowingConsumer<LargeFiles> input, String count) {
    return new Size(name, 256, input, TEST, 0, List.of(": " + count + ", 0 failed, 0 wrong"));
  }

  private static Size imported(
      String name, int mebibytes, ThrowingConsumer<LargeFiles> input, String count) {
    return new Size(name, mebibytes, input, IMPORT, 0, List.of(": " + count + ", 0 left out"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("sizes")
  void files_justWithinALimit_giveTheRightResult(Size size) throws Throwable {
    if (!size.name().equals("2,000 workloads")) {
      TestSize.skipUnlessIncluded(size.name(), ONE_IN);
    }
    size.input().accept(new LargeFiles(folder));

    assertThat(run(size.mebibytes(), size.command(), size.exitCode())).contains(size.output());
  }

  @Test
  void targetFile_with200000Entries_isScraped() throws Exception {
    TestSize.skipUnlessFull();
    try (Exporter exporter = new Exporter(scrape -> "m " + (scrape == 40_000 ? 0 : 1) + "\n")) {
      new LargeFiles(folder).targetFile(exporter.address());

      assertThat(run(256, SCRAPE, CRITICAL)).contains(ROOT_CAUSE, "(0 instead of 1)");
      assertThat(exporter.scrapes).hasValue(40_000);
    }
  }

  @Test
  void scrape_withAMillionSamples_isRead() throws Exception {
    TestSize.skipUnlessIncluded("a million samples", ONE_IN);
    String others = LargeFiles.lines(999_999, i -> "other{path=\"/items/" + i + "\"} 1");
    try (Exporter exporter = new Exporter(scrape -> others + "m 0\n")) {
      new LargeFiles(folder).scrape("m", exporter.address());

      assertThat(run(256, SCRAPE, CRITICAL)).contains(ROOT_CAUSE, "(0 instead of 1)");
    }
  }

  /** The counter of one series rises in the last scrape. */
  @Test
  void watch_remembering50000SeriesFor24Scrapes_seesOneChange() throws Exception {
    TestSize.skipUnlessFull();
    String others = LargeFiles.lines(49_900, i -> "m{path=\"/items/" + i + "\"} 1");
    try (Exporter exporter = new Exporter(scrape -> others + "m " + scrape / 24 + "\n")) {
      new LargeFiles(folder).scrape("sum by (instance) (changes(m[1h])) + 1", exporter.address());

      assertThat(
              run(
                  256,
                  "watch cluster.yaml --client client.yaml --interval 1s --count 24",
                  CRITICAL))
          .contains(WATCHED_CAUSE, "(2 instead of 1)");
    }
  }

  @Test
  void replay_ofAMillionSteps_findsTheOutage() throws Exception {
    TestSize.skipUnlessFull();
    new LargeFiles(folder).oneCheck("web_up", "2");
    try (RangeServer server = RangeServer.start()) {
      String period = " --from 2025-12-21T00:00:00Z --to 2026-01-01T13:46:00Z --step 1s";

      assertThat(
              run(
                  256,
                  "replay cluster.yaml --deadline 5m --prometheus " + server.url() + period,
                  0))
          .contains("app7: healthy 99.9", "1 incident of 10m");
    }
  }

  @ParameterizedTest(name = "{0} workloads with {1} pod(s) and {2} route(s)")
  @CsvSource({"1000, 3, 20, 256, 256", "2000, 1, 1, 512, 384"})
  void site_inPrometheus_isRatedWithTheFileFromInit(
      int workloads, int pods, int routes, int initMebibytes, int watchMebibytes) throws Exception {
    TestSize.skipUnlessFull();
    try (ServerProcess server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "{}\n",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver",
            "--storage.tsdb.min-block-duration=200h")) {
      new LargeSite(workloads, pods, routes).sendTo(server.uri());
      String source = " --prometheus " + server.uri() + " --deadline 5m";
      // Two components are not workloads.
      String others = (workloads + 1) + " other components are healthy";

      assertThat(run(initMebibytes, "init --cluster site" + source, 0))
          .contains(ROOT_CAUSE, others);
      assertThat(run(256, "status cluster.yaml" + source, CRITICAL)).contains(ROOT_CAUSE, others);
      assertThat(
              run(watchMebibytes, "watch cluster.yaml --interval 1s --count 3" + source, CRITICAL))
          .contains(WATCHED_CAUSE)
          .doesNotContain("unknown");
    }
  }

  /**
   * Runs the command, and returns what it printed, with single spaces. It can read {@code
   * site.prom} from standard input.
   */
  private String run(int mebibytes, String arguments, int exitCode) throws Exception {
    List<String> command =
        Jvm.command(
            "-Xmx" + mebibytes + "m",
            "-XX:+ExitOnOutOfMemoryError",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    command.addAll(List.of(arguments.split(" ")));
    Path output = folder.resolve("output.txt");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      try (OutputStream input = process.getOutputStream()) {
        if (arguments.endsWith("/dev/stdin")) {
          Files.copy(folder.resolve("site.prom"), input);
        }
      }
      assertThat(process.waitFor(20, TimeUnit.MINUTES)).as("has ended").isTrue();
    } finally {
      process.destroyForcibly().waitFor();
    }
    String printed = Files.readString(output);
    assertThat(process.exitValue()).as(printed).isEqualTo(exitCode);
    return printed.replaceAll(" +", " ");
  }

  /** Answers each scrape with the text for its number, which starts at 1. */
  private static final class Exporter implements AutoCloseable {
    private final AtomicInteger scrapes = new AtomicInteger();
    private final HttpServer server;

    Exporter(IntFunction<String> text) throws IOException {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
      server.createContext(
          "/metrics",
          exchange -> {
            try (exchange) {
              byte[] body = text.apply(scrapes.incrementAndGet()).getBytes(UTF_8);
              exchange.getResponseHeaders().set("Content-Type", "text/plain");
              exchange.sendResponseHeaders(200, body.length);
              exchange.getResponseBody().write(body);
            }
          });
      server.start();
    }

    String address() {
      return "127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
      server.stop(0);
    }
  }
}
