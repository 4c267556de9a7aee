package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.samples.cli.input.OutputFormat;
import dev.panopticon.samples.cli.input.QueryOptions;
import dev.panopticon.samples.cli.input.ReloadedRules;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.output.ProgressBar;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.past.PastWatch;
import dev.panopticon.samples.cli.past.RelativeInstant;
import dev.panopticon.samples.cli.status.StatusOptions;
import dev.panopticon.samples.cli.watch.TransitionText;
import dev.panopticon.samples.options.CheckSetting;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.DurationConverter;
import dev.panopticon.samples.options.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code panopticon replay}: rates clusters in the past. */
@Command(
    name = "replay",
    description = {
      "Rates clusters over a past period: pages, incidents and the time in each rating.",
      "Compares the incidents with your own alerts, from ALERTS and GRAFANA_ALERTS.",
      "Use it to try out new rules on historical data, and to save an incident as a test."
    },
    sortOptions = false,
    customSynopsis =
        "panopticon replay RULES... [--set NAME=VALUE]... [--root DIR]%n"
            + "       (--prometheus URL | --client FILE) [--deadline TIME]%n"
            + "       [--replica-label NAME]... [--no-query-merging]%n"
            + "       --from MOMENT [--to MOMENT] [--step TIME] [--transitions]%n"
            + "       [--every-step] [--save-test MOMENT|ID,...] [--format text|json]",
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
    footer = {
      "  panopticon replay --from 7d --step 15s",
      "  panopticon replay --save-test 2026-11-24T03:12:45Z",
      "  panopticon replay --from 3h --to 2h --save-test web,redis"
    })
public final class ReplayCommand implements Callable<Integer> {
  private final Shell shell;

  @Spec private @Nullable CommandSpec spec;
  @Mixin private RuleOptions rules = new RuleOptions();
  @Mixin private QueryOptions server = new QueryOptions();

  @Option(
      names = "--from",
      paramLabel = "MOMENT",
      converter = RelativeInstant.Converter.class,
      description =
          "The start: 2026-11-24T07:00:00Z, 2026-11-24 (UTC), an age such as 30m, 2h or 7d, or"
              + " now.")
  private @Nullable RelativeInstant from;

  @Option(
      names = "--to",
      paramLabel = "MOMENT",
      converter = RelativeInstant.Converter.class,
      description = "The end, in the same notation. Default: now.")
  private @Nullable RelativeInstant to;

  @Option(
      names = "--step",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "The time between two snapshots, such as 15s or 5m. Default: 1m, or 15s for a test.")
  private @Nullable Duration step;

  @Option(
      names = "--transitions",
      description =
          "Also lists each change of a rating. That is the default in a pipe or a file, unless you"
              + " add --transitions=false.")
  private @Nullable Boolean listsTransitions;

  @Option(
      names = "--every-step",
      description =
          "Rates every check at every step. Without it, a period of over 3h is rated once a minute"
              + " while nothing changes.")
  private boolean ratesEveryStep;

  @Option(
      names = "--save-test",
      paramLabel = "MOMENT|ID,...",
      description =
          "Only writes a rule test with the real series, into the folder 'tests': for the incident"
              + " at a moment, which needs no --from, or for some components over the period.")
  private @Nullable String savedTest;

  @Option(
      names = {"--format", "-o"},
      paramLabel = "text|json",
      converter = OutputFormat.Converter.class,
      description = "The output format: text (the default), or one JSON document for each cluster.")
  private OutputFormat format = OutputFormat.TEXT;

  private static final long MAX_STEPS = 1_000_000;
  private static final Duration DEFAULT_STEP = Duration.ofMinutes(1);

  /** Up to this length, rating every step takes little time. */
  private static final Duration MAX_SHORT_PERIOD = Duration.ofHours(3);

  private static final String QUICK =
      """
      This replay rated most checks once a minute while nothing changed. It finds each fault that outlasts its hold time.
      It can miss requests that fail or are slow for seconds, again and again. To see those, add --every-step.
      """;

  private final AtomicBoolean isAnswered = new AtomicBoolean();

  /** The error of the first query that failed. */
  private String cause = "";

  public ReplayCommand(Shell shell) {
    this.shell = shell;
  }

  @Override
  public Integer call() {
    Instant now = shell.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    Optional<SavedTest> test = Optional.ofNullable(savedTest).map(one -> new SavedTest(one, now));
    PastWatch.Period period = period(test, now);
    PastWatch watch = new PastWatch(shell, server.openPrometheus(), this::note);
    ReloadedRules files = rules.loadWithWarnings();
    List<Cluster> clusters = files.clusters(watch.source());
    if (test.isPresent()) {
      save(test.get(), clusters, watch, period);
    } else {
      report(files, clusters, watch, period);
    }
    files.warnings().forEach(shell.err()::println);
    if (isAnswered.get()) {
      return ExitCode.HEALTHY.number();
    }
    shell.err().println("panopticon replay: " + server.adviceWithoutAnswers(cause));
    return ExitCode.UNKNOWN.number();
  }

  private PastWatch.Period period(Optional<SavedTest> test, Instant now) {
    Instant first =
        Optional.ofNullable(from)
            .map(given -> given.resolve(now))
            .or(() -> test.flatMap(SavedTest::first))
            .orElseThrow(() ->
                new ParameterException(
                    command().commandLine(), "Missing required option: '--from=MOMENT'"));
    requireServer();
    Instant last =
        to == null
            ? test.flatMap(SavedTest::last).filter(now::isAfter).orElse(now)
            : to.resolve(now);
    if (first.isAfter(last)) {
      throw CommandException.usage(
          to == null
              ? "--from must not be %s, was %s"
                  .formatted(first.isAfter(now) ? "in the future" : "after --save-test", first)
              : "--from must not be after --to, was %s and %s".formatted(first, last),
          "For example: --from 2h --to 1h");
    }
    Duration length = Duration.between(first, last);
    Duration each =
        Objects.requireNonNullElse(step, test.isPresent() ? PastWatch.INTERVAL : DEFAULT_STEP);
    requireFewSteps(length.dividedBy(each));
    return new PastWatch.Period(
        first, last, each, !ratesEveryStep && length.compareTo(MAX_SHORT_PERIOD) > 0);
  }

  private CommandSpec command() {
    return Objects.requireNonNull(spec);
  }

  private void save(
      SavedTest test, List<Cluster> clusters, PastWatch watch, PastWatch.Period period) {
    test.requireShort(period);
    if (format != OutputFormat.TEXT) {
      throw CommandException.usage("--save-test always writes YAML", "Leave out --format.");
    }
    if (clusters.size() != 1) {
      throw CommandException.usage(
          "--save-test needs one cluster",
          "Name one rule file, and select a cluster of a fleet with --set cluster=NAME.");
    }
    ReplayedCluster past = ReplayedCluster.of(clusters.get(0), watch, period);
    if (isAnswered.get()) {
      test.write(shell, rules.files().get(0), rules.parameters(), past, watch);
    }
  }

  private void report(
      ReloadedRules files, List<Cluster> clusters, PastWatch watch, PastWatch.Period period) {
    TeamAlerts alerts = readAlerts(watch, period);
    List<ReplayedCluster> all =
        clusters.stream().map(cluster -> ReplayedCluster.of(cluster, watch, period)).toList();
    SampleSource atTheEnd = watch.sourceAt(period.last(), period.step());
    shell
        .out()
        .print(
            format.print(
                all,
                one ->
                    text(
                        one,
                        one.comparedWith(alerts),
                        one.pager().isEmpty()
                            ? Map.of()
                            : CheckSetting.of(files.explain(all.indexOf(one), atTheEnd)),
                        period),
                one -> TimelineJson.print(one, one.comparedWith(alerts), period.isQuick())));
    if (isAnswered.get()) {
      watch.warning().ifPresent(text -> shell.err().println("panopticon replay: " + text));
    }
    files.compare(all.stream().map(ReplayedCluster::latest).toList(), atTheEnd);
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
  private void requireFewSteps(long steps) {
    if (steps > MAX_STEPS) {
      throw CommandException.usage(
          "%,d steps are too many, at most %,d are possible".formatted(steps, MAX_STEPS),
          "Use a shorter period, or a longer --step.");
    }
  }

  private TeamAlerts readAlerts(PastWatch watch, PastWatch.Period period) {
    try (ProgressBar progress =
        ProgressBar.of(shell, "Reading your alerts", period.first(), period.last())) {
      return TeamAlerts.read(
          watch.source(), period.first(), period.last(), period.step(), progress::reach);
    }
  }

  private void note(Snapshot snapshot) {
    StatusOptions.unanswered(snapshot)
        .ifPresentOrElse(why -> cause = cause.isEmpty() ? why : cause, () -> isAnswered.set(true));
  }

  private String text(
      ReplayedCluster past,
      Comparison comparison,
      Map<String, List<CheckSetting>> settings,
      PastWatch.Period period) {
    RatingStrips ratings =
        new RatingStrips(past.timeline(), past.components().keySet(), period.step());
    String arguments = SharedArguments.of(command().commandLine().getParseResult(), shell.folder());
    boolean skipsSteps = period.isQuick() && DEFAULT_STEP.dividedBy(period.step()) > 1;
    // Scripts look for outages and components in these lists, so only a terminal gets less.
    boolean isComplete = Objects.requireNonNullElse(listsTransitions, !shell.isTerminal());
    return Stream.of(
            past.timeline().explain().lines().findFirst().orElseThrow() + "\n",
            ComparisonText.print(comparison),
            IncidentList.text(past.incidents(), arguments),
            ReplayedPager.text(past.pager(), settings, period.step()) + (skipsSteps ? QUICK : ""),
            ratings.strips(),
            ratings.shares(isComplete),
            isComplete ? transitions(past) : "")
        .filter(section -> !section.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  private static String transitions(ReplayedCluster past) {
    return past.timeline().transitions().stream()
        .map(entry -> TransitionText.line(past.rules().id(), entry.at(), entry.transition()) + "\n")
        .collect(Collectors.joining());
  }
}
