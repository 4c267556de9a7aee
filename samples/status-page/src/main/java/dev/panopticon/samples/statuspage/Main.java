package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.rules.RuleWatch;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.ErrorReporter;
import dev.panopticon.samples.options.MaintenanceFile;
import dev.panopticon.samples.statuspage.archive.Archive;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command that serves the status page until it is stopped. */
@Command(
    name = "status-page",
    description = "Shows in a browser whether a cluster works, and if not, why.",
    mixinStandardHelpOptions = true,
    versionProvider = Main.Version.class,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes, if it cannot start:%n",
    exitCodeList = {
      "64:the command line or a file that it names is wrong",
      "65:the rule files are wrong",
      "70:an internal error"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  panopticon serve --alertmanager http://localhost:9093",
      "  java -jar status-page.jar rules/swarm-cluster.yaml --prometheus http://mon:9090"
    })
public final class Main implements Callable<Integer> {
  private final PrintStream out;
  private final CountDownLatch stopped = new CountDownLatch(1);

  @Mixin private RuleOptions rules = new RuleOptions();
  @Mixin private SourceOptions source = new SourceOptions();

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "The polling interval, from the start of one round to the start of the next, such as 5s"
              + " or 1m30s. Default: 15s.")
  private Duration interval = Duration.ofSeconds(15);

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "The folder for history, acknowledgements and maintenance. Default: ./panopticon-data.")
  private Path data = Path.of("panopticon-data");

  @Option(
      names = "--replay-days",
      paramLabel = "DAYS",
      description =
          "The number of days of history to load from Prometheus at the first start, 0 to 90."
              + " Default: 1.")
  private int replayDays = 1;

  @Option(
      names = "--maintenance",
      paramLabel = "FILE",
      description =
          "A file with the planned maintenance of nodes, as for 'panopticon status'. These nodes"
              + " are excused, and their alerts are muted. Changes take effect without a restart.")
  private @Nullable Path maintenance;

  @Option(
      names = "--compact-metrics",
      description =
          "Leaves the votes out of /metrics, and the series of panopticon_check_rating that are 0."
              + " For fleets whose metrics exceed the size limit of a scrape.")
  private boolean hasCompactMetrics;

  @Mixin private AlertOptions alerts = new AlertOptions();

  @Mixin private WebServerOptions door = new WebServerOptions();

  private Main(PrintStream out) {
    this.out = out;
  }

  /** Runs until the process ends, and exits at once if it cannot start. */
  public static void main(String... args) {
    System.exit(run(System.out, System.err, args));
  }

  /** Runs until the thread is interrupted, and returns the exit code. */
  static int run(PrintStream out, PrintStream err, String... args) {
    return run("status-page", out, err, List.of(args));
  }

  /**
   * Runs until the thread is interrupted, and returns the exit code. {@code panopticon serve} calls
   * this method by reflection.
   *
   * @param name the name of the command in messages
   */
  public static int run(String name, PrintStream out, PrintStream err, List<String> args) {
    keepAddressesWithoutDns();
    ErrorReporter errors = new ErrorReporter(err, System.getenv());
    CommandLine command =
        new CommandLine(new Main(out))
            .setCommandName(name)
            .setExpandAtFiles(false)
            .setOut(new PrintWriter(out, true, UTF_8))
            .setErr(new PrintWriter(err, true, UTF_8))
            .setParameterExceptionHandler(errors)
            .setExecutionExceptionHandler(errors);
    return errors.execute(command, args.toArray(String[]::new));
  }

  /**
   * An outage of DNS must not keep the page from reporting it. Java reads this property at the
   * first lookup, unless {@code networkaddress.cache.stale.ttl} is set. The time counts from the
   * last lookup, and a connection can stay open for months.
   */
  private static void keepAddressesWithoutDns() {
    System.getProperties()
        .putIfAbsent(
            "sun.net.inetaddr.stale.ttl", String.valueOf(Duration.ofDays(365).toSeconds()));
  }

  @Override
  public Integer call() {
    Clock clock = Clock.systemUTC();
    SourceOptions.Sources sources = source.open(rules.files(), clock);
    Map<Path, RuleWatch> watched = rules.start();
    try (StatusPage page =
        StatusPage.start(sources.plans(watched, interval, clock), settings(), door.door())) {
      Thread hook = new Thread(page::close, "status-page-end");
      Runtime.getRuntime().addShutdownHook(hook);

      out.println("%s shows %s".formatted(page.address(), String.join(", ", page.ids())));
      out.flush();
      stopped.await();
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    } finally {
      watched.values().forEach(RuleWatch::close);
    }
    return 0;
  }

  private StatusPage.Settings settings() {
    if (replayDays < 0 || replayDays > Archive.KEPT.toDays()) {
      throw CommandException.usage(
          "--replay-days must be from 0 to %d, was %d".formatted(Archive.KEPT.toDays(), replayDays),
          "For example: --replay-days 7");
    }
    return new StatusPage.Settings(
        data,
        Duration.ofDays(replayDays),
        alerts.open(door.externalUrl(), source.hasVerdicts()),
        Optional.ofNullable(maintenance).map(MaintenanceFile::open),
        hasCompactMetrics);
  }

  /** Reads the version from the manifest of the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {"status-page " + (version == null ? "(not packaged)" : version)};
    }
  }
}
