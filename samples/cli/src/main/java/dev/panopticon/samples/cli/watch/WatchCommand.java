package dev.panopticon.samples.cli.watch;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.cli.input.ReloadedRules;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.status.MaintenanceOption;
import dev.panopticon.samples.cli.status.StatusOptions;
import dev.panopticon.samples.cli.status.VerdictSourceOptions;
import dev.panopticon.samples.cli.status.WatchedClusters;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.MaintenanceFile;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon watch}: watches clusters until it is stopped. */
@Command(
    name = "watch",
    description = {
      "Watches clusters and reports changes of root causes, after the hold times of the checks.",
      "A terminal shows the current statuses and the latest changes; a pipe gets a line for"
          + " each change. Recorded samples are read again in each round, and rule files and the"
          + " maintenance file when they change."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon watch RULES... [--set NAME=VALUE]... [--root DIR]%n"
            + "       (--samples DIR|FILE | --prometheus URL | --client FILE |%n"
            + "        --verdicts URL [--cluster NAME]...)%n"
            + "       [--deadline TIME] [--max-age TIME] [--replica-label NAME]...%n"
            + "       [--no-query-merging]%n"
            + "       [--maintenance FILE] [--interval TIME] [--count N] [-v]",
    exitCodeListHeading = "%nExit codes, for the worst cluster after the last of N rounds:%n",
    exitCodeList = {
      "0:healthy",
      "1:warning",
      "2:critical",
      "3:unknown",
      "64:the command line or the samples are wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written",
      "130:stopped with Ctrl-C"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  panopticon watch",
      "  panopticon watch cluster.yaml --prometheus http://mon:9090 \\",
      "      --interval 1m > transitions.log",
      "  panopticon watch cluster.yaml --verdicts http://mon:9090 --cluster eu-1,us-1"
    })
public final class WatchCommand implements Callable<Integer> {
  private final Shell shell;

  @Mixin private StatusOptions options = new StatusOptions();
  @Mixin private VerdictSourceOptions verdicts = new VerdictSourceOptions();

  @Mixin private MaintenanceOption maintenance = new MaintenanceOption();

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "The polling interval, from the start of one round to the start of the next, such as 5s"
              + " or 1m30s. Default: 15s.")
  private Duration interval = Duration.ofSeconds(15);

  @Option(
      names = "--count",
      paramLabel = "N",
      converter = CountConverter.class,
      description = "Stops after this number of rounds. Default: never.")
  private long count = Long.MAX_VALUE;

  @Option(
      names = {"--verbose", "-v"},
      description = "Reports each transition of a check or component, with all reasons.")
  private boolean isVerbose;

  public WatchCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() throws InterruptedException {
    Optional<MaintenanceFile> windows = maintenance.file(verdicts).map(MaintenanceFile::open);
    Function<ReloadedRules, WatchedClusters.Result> nextRound = open(windows);
    try (ReloadedRules rules = options.follow();
        WatchView view = WatchView.of(shell, isVerbose)) {
      for (long round = 1; ; round++) {
        long began = System.nanoTime();
        WatchedClusters.Result seen = nextRound.apply(rules);
        view.warn(rules.warnings());
        view.show(
            seen,
            rules
                .news()
                .or(() -> windows.flatMap(MaintenanceFile::problem))
                .or(() -> options.advice(seen.snapshot())));
        if (round >= count || shell.out().hasNoReader()) {
          return StatusOptions.exitCode(seen.statuses()).number();
        }
        long left = interval.toNanos() - (System.nanoTime() - began);
        // What --interval leaves: this thread has nothing else to do, and a signal ends the
        // process.
        Thread.sleep(Duration.ofNanos(Math.max(0, left)).toMillis());
      }
    }
  }

  private Function<ReloadedRules, WatchedClusters.Result> open(Optional<MaintenanceFile> windows) {
    WatchedClusters watched =
        windows
            .map(file -> new WatchedClusters(interval, file))
            .orElseGet(() -> new WatchedClusters(interval));
    if (verdicts.isGiven()) {
      return options.open(verdicts).andThen(watched::track).compose(ReloadedRules::clusters);
    }
    SampleSource source = options.openLive(shell.clock());
    return rules -> {
      WatchedClusters.Result seen = watched.fetch(rules.clusters(source), source);
      if (source instanceof PrometheusSource) {
        rules.compare(seen.statuses(), source);
      }
      return seen;
    };
  }
}
