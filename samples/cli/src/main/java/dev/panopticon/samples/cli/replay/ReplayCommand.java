package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.samples.cli.input.OutputFormat;
import dev.panopticon.samples.cli.input.QueryOptions;
import dev.panopticon.samples.cli.input.ReloadedRules;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.output.ProgressBar;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.status.StatusOptions;
import dev.panopticon.samples.cli.watch.TransitionText;
import dev.panopticon.samples.options.CheckSetting;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code panopticon replay}: rates clusters in the past. */
@Command(
    name = "replay",
    description = {
      "Rates clusters over a past period: pages, incidents and the time in each rating.",
      "Compares the incidents with your own alerts, from ALERTS and GRAFANA_ALERTS.",
      "Use it to try out new rules and thresholds on historical data."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon replay RULES... [--set NAME=VALUE]... [--root DIR]%n"
            + "       (--prometheus URL | --client FILE) [--deadline TIME]%n"
            + "       [--replica-label NAME]... [--no-query-merging]%n"
            + "       --from MOMENT [--to MOMENT] [--step TIME] [--transitions]%n"
            + "       [--format text|json]",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the period was replayed, whatever the ratings",
      "3:no query was answered",
      "64:the command line is wrong",
      "65:the rule files are wrong",
      "70:an internal error",
      "74:the results could not be written",
      "130:stopped with Ctrl-C"
    },
    footerHeading = "%nExamples, in the folder of 'panopticon init':%n",
    footer = {"  panopticon replay --from 7d --step 15s", "  panopticon replay --from 3h --to 1h"})
public final class ReplayCommand implements Callable<Integer> {
  private final Shell shell;

  @Mixin private RuleOptions rules = new RuleOptions();
  @Mixin private QueryOptions server = new QueryOptions();

  @Option(
      names = "--from",
      paramLabel = "MOMENT",
      required = true,
      converter = RelativeInstant.Converter.class,
      description =
          "The start: 2026-11-24T07:00:00Z, 2026-11-24 (UTC), an age such as 30m, 2h or 7d, or"
              + " now.")
  private RelativeInstant from = now -> now;

  @Option(
      names = "--to",
      paramLabel = "MOMENT",
      converter = RelativeInstant.Converter.class,
      description = "The end, in the same notation. Default: now.")
  private RelativeInstant to = now -> now;

  @Option(
      names = "--step",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "The time between two snapshots, such as 15s or 5m. Default: 1m.")
  private Duration step = Duration.ofMinutes(1);

  @Option(
      names = "--transitions",
      description = "Also lists each change of a rating. The JSON always has them.")
  private boolean listsTransitions;

  @Option(
      names = {"--format", "-o"},
      paramLabel = "text|json",
      converter = OutputFormat.Converter.class,
      description = "The output format: text (the default), or one JSON document for each cluster.")
  private OutputFormat format = OutputFormat.TEXT;

  private static final long MAX_STEPS = 1_000_000;

  private final AtomicBoolean isAnswered = new AtomicBoolean();

  /** The error of the first query that failed. */
  private String cause = "";

  public ReplayCommand(Shell shell) {
    this.shell = shell;
  }

  /** The timeline of a cluster. */
  private record ClusterTimeline(
      Cluster cluster,
      Timeline timeline,
      List<NotificationCount.Row> pager,
      Comparison comparison) {}

  @Override
  public Integer call() {
    requireServer();
    Instant now = shell.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    Instant first = from.resolve(now);
    Instant last = to.resolve(now);
    if (first.isAfter(last)) {
      throw CommandException.usage(
          "--from must not be after --to, was %s and %s".formatted(first, last),
          "For example: --from 2h --to 1h");
    }
    requireFewSteps(Duration.between(first, last));
    PrometheusSource prometheus = server.openPrometheus();
    PatientHistory past = new PatientHistory(prometheus);
    List<ClusterTimeline> timelines = new ArrayList<>();
    ReloadedRules files = rules.loadWithWarnings();
    Map<String, ClusterStatus> latest = new HashMap<>();
    TeamAlerts alerts = readAlerts(prometheus, first, last);
    for (Cluster cluster : files.clusters(prometheus)) {
      NotificationCount pager = new NotificationCount();
      List<ReplayedIncident> incidents = new ArrayList<>();
      Map<String, Component> components = new LinkedHashMap<>();
      Consumer<Round> listener =
          pager
              .andThen(ReplayedIncident.collectInto(incidents))
              .andThen(
                  round ->
                      round
                          .status()
                          .cluster()
                          .components()
                          .forEach(one -> components.put(one.id(), one)))
              .andThen(round -> latest.put(cluster.id(), round.status()));
      Timeline timeline = replay(cluster, prometheus, past, first, last, listener);
      Comparison comparison =
          Comparison.of(
              incidents,
              alerts.within(cluster),
              components.values(),
              timeline.from(),
              timeline.to());
      timelines.add(new ClusterTimeline(cluster, timeline, pager.rows(), comparison));
    }
    // Reading the rules again is only needed to name the parameters.

    shell
        .out()
        .print(
            format.print(
                timelines,
                one ->
                    text(
                        one,
                        one.pager().isEmpty()
                            ? Map.of()
                            : CheckSetting.of(files.explain(timelines.indexOf(one), prometheus))),
                one ->
                    TimelineJson.print(
                        one.cluster(), one.timeline(), one.pager(), one.comparison())));
    if (isAnswered.get()) {
      past.warning().ifPresent(shell.err()::println);
    }
    // The server may have other series today than at the end of the period.
    files.compare(
        latest.values(),
        queries ->
            past.history(Set.copyOf(queries), last, last, step)
                .findFirst()
                .orElseGet(() -> new Snapshot(last, Map.of())));
    files.warnings().forEach(shell.err()::println);
    if (isAnswered.get()) {
      return ExitCode.HEALTHY.number();
    }
    shell.err().println("panopticon replay: " + server.adviceWithoutAnswers(cause));
    return ExitCode.UNKNOWN.number();
  }

  private void requireServer() {
    if (server.count() != 1) {
      throw server.count() == 0
          ? CommandException.usage("no server is given", "Add --prometheus URL or --client FILE.")
          : CommandException.usage(
              "--prometheus and --client cannot be combined", "Use only one of them.");
    }
  }

  /** Rejects long replays as typing errors: a year in steps of 30 seconds is about the limit. */
  private void requireFewSteps(Duration past) {
    if (past.dividedBy(step) > MAX_STEPS) {
      throw CommandException.usage(
          "%,d steps are too many, at most %,d are possible"
              .formatted(past.dividedBy(step), MAX_STEPS),
          "Use a shorter period, or a longer --step.");
    }
  }

  private TeamAlerts readAlerts(PrometheusSource prometheus, Instant first, Instant last) {
    try (ProgressBar progress = ProgressBar.of(shell, "Reading your alerts", first, last)) {
      return TeamAlerts.read(new PatientHistory(prometheus), first, last, step, progress::reach);
    }
  }

  private Timeline replay(
      Cluster cluster,
      PrometheusSource prometheus,
      SampleSource past,
      Instant first,
      Instant last,
      Consumer<Round> listener) {
    Replay period = prometheus.range(first, last, step);
    ReadAhead lookups = new ReadAhead(new PatientHistory(prometheus), past, last, step);
    try (ReplayProgress progress = new ReplayProgress(shell, cluster, first, last, this::note)) {
      StatusTracker changes = StatusTracker.create();
      return Timeline.revising(
          cluster,
          progress.following(period::snapshots),
          period::snapshot,
          step,
          tracked -> {
            SampleSource source = lookups.advanceTo(tracked.status().at());
            Round round = changes.lookUpChanges(tracked, source, () -> false);
            listener.accept(round);
            return round;
          });
    }
  }

  private void note(Snapshot snapshot) {
    StatusOptions.unanswered(snapshot)
        .ifPresentOrElse(why -> cause = cause.isEmpty() ? why : cause, () -> isAnswered.set(true));
  }

  private String text(ClusterTimeline past, Map<String, List<CheckSetting>> settings) {
    Timeline timeline = past.timeline();
    String transitions =
        timeline.transitions().stream()
            .map(
                entry ->
                    TransitionText.line(past.cluster().id(), entry.at(), entry.transition()) + "\n")
            .collect(Collectors.joining());
    // The first line names the cluster and the period.
    String[] shares = timeline.explain().split("\n", 2);
    return String.join(
            "\n\n",
            shares[0],
            ComparisonText.print(past.comparison()).strip(),
            ReplayedPager.text(past.pager(), settings, step).strip(),
            "Time in each rating:\n" + shares[1])
        + (listsTransitions && !transitions.isEmpty() ? "\n" + transitions : "");
  }
}
