package dev.panopticon.samples.cli.status;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.JointDiscovery;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.samples.cli.input.ReloadedRules;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.cli.input.SourceOptions;
import dev.panopticon.samples.cli.output.ProgressLine;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.past.PastWatch;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import dev.panopticon.samples.options.SampleFeed;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The options that select clusters and the samples to rate them by. */
public final class StatusOptions {
  @Mixin private RuleOptions rules = new RuleOptions();
  @Mixin private SourceOptions source = new SourceOptions();
  private List<String> warnings = List.of();
  private @Nullable List<EffectiveRules> explained;

  /**
   * The statuses of all clusters from one fetch.
   *
   * @param statuses the status of each cluster
   * @param took the duration of the fetch
   * @param age the age of the samples
   * @param advice what to do where nothing was answered at all, or nothing but that there are no
   *     samples
   */
  public record Evaluation(
      List<ClusterStatus> statuses, Duration took, Duration age, Optional<String> advice) {
    /** Copies the list. */
    public Evaluation {
      statuses = List.copyOf(statuses);
    }

    /** Returns the exit code of the worst cluster. */
    ExitCode exitCode() {
      return StatusOptions.exitCode(statuses);
    }

    /** Prints the advice, if any, to standard error. */
    public void printAdvice(Shell shell, String verb) {
      advice.ifPresent(text -> shell.err().println("panopticon %s: %s".formatted(verb, text)));
    }
  }

  /** Returns the exit code of the worst status. */
  public static ExitCode exitCode(Collection<ClusterStatus> statuses) {
    return ExitCode.of(
        statuses.stream().map(ClusterStatus::rating).reduce(Rating.HEALTHY, Rating::worst));
  }

  /** Returns a line for each mistake that can hide a fault, in the rules that were evaluated. */
  List<String> warnings() {
    return warnings;
  }

  /** Returns whether a source of samples is given. */
  public boolean hasSource() {
    return source.isGiven();
  }

  /** Loads all clusters. */
  public List<Cluster> load() {
    return rules.load();
  }

  /** Returns the effective rules of a cluster; empty if its files have become unreadable. */
  Optional<EffectiveRules> explain(String cluster) {
    if (explained == null) {
      try {
        explained = rules.explain();
      } catch (CommandException unreadable) {
        explained = List.of();
      }
    }
    return explained.stream().filter(one -> one.cluster().equals(cluster)).findFirst();
  }

  /** Loads all clusters, and reloads them when their files change. */
  public ReloadedRules follow() {
    return rules.follow();
  }

  /** Opens the source for repeated fetches. */
  public SampleSource openLive(Clock clock) {
    return source.openLive(clock);
  }

  /** Opens a store of verdicts, and returns the function that reads the statuses of clusters. */
  public Function<List<Cluster>, List<ClusterStatus>> open(VerdictSourceOptions verdicts) {
    return verdicts.open(source);
  }

  /** Returns advice if a snapshot has no answers, or no samples. */
  public Optional<String> advice(Snapshot snapshot) {
    if (isEmpty(snapshot)) {
      return Optional.of(source.adviceWithoutSamples());
    }
    // If the server rejects the queries, its address is right, and the status has the advice.
    return snapshot.answers().values().stream().allMatch(StatusOptions::isRejected)
        ? Optional.empty()
        : unanswered(snapshot)
            .filter(cause -> !cause.startsWith("samples are late"))
            .flatMap(source::adviceWithoutAnswers);
  }

  private static boolean isRejected(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.REJECTED;
  }

  /** Ignores partial answers, which say themselves why samples are missing. */
  private static boolean isEmpty(Snapshot snapshot) {
    return snapshot.isEmpty()
        || snapshot.answers().values().stream()
            .anyMatch(answer ->
                answer instanceof Answer.Failed failed
                    && failed.trouble() == Answer.Trouble.NO_DATA);
  }

  /** Returns the first cause if all queries of a snapshot failed. */
  public static Optional<String> unanswered(Snapshot snapshot) {
    Collection<Answer> answers = snapshot.answers().values();
    return answers.stream().anyMatch(Answer.Samples.class::isInstance)
        ? Optional.empty()
        : answers.stream().map(answer -> ((Answer.Failed) answer).cause()).findFirst();
  }

  /**
   * Evaluates all clusters with a single fetch, so that they share one instant and one deadline.
   */
  public Evaluation evaluate(Shell shell) {
    return evaluate(shell, List.of(), new ComponentSelection(List.of()), FaultStarts.IGNORED);
  }

  /** Evaluates some components with a single fetch, while nodes are in maintenance. */
  public Evaluation evaluate(
      Shell shell, List<NodeMaintenance> maintenance, ComponentSelection only, FaultStarts starts) {
    return ProgressLine.during(
        shell, "fetching samples", () -> fetch(shell, maintenance, only, starts));
  }

  private Evaluation fetch(
      Shell shell, List<NodeMaintenance> maintenance, ComponentSelection only, FaultStarts starts) {
    SampleFeed feed = source.openFeed(shell.clock());
    ReloadedRules files = loadOnce();
    List<Cluster> loaded = files.clusters(feed.source());
    starts.requireHistory(feed.source());
    long beganNanos = System.nanoTime();
    Instant began = shell.clock().instant();
    List<Cluster> clusters = only.of(JointDiscovery.of(loaded, loaded, feed.source()));
    Snapshot snapshot = WatchedClusters.snapshot(feed.source(), clusters);
    Instant now = shell.clock().instant();
    List<ClusterStatus> statuses =
        clusters.stream()
            .map(cluster -> cluster.evaluate(snapshot, maintenance))
            .map(status ->
                starts.add(status, feed, Duration.ofNanos(System.nanoTime() - beganNanos)))
            .toList();
    Duration left = feed.deadline().minusNanos(System.nanoTime() - beganNanos);
    if (starts != FaultStarts.IGNORED
        && left.toMillis() > 0
        && feed.source() instanceof PrometheusSource prometheus) {
      files.compare(statuses, prometheus.withDeadline(left));
      // The clusters of others may be slow, and must not hold up this status for long.
      Optional<String> others =
          files.unselected(prometheus.withDeadline(left.dividedBy(10).plusMillis(1)));
      warnings = Stream.concat(files.warnings().stream(), others.stream()).toList();
    }
    return new Evaluation(
        statuses,
        Duration.between(began, now),
        Duration.between(snapshot.at(), now),
        advice(snapshot));
  }

  /** Rates all clusters as a watch would have at a past moment. */
  Evaluation replay(Shell shell, Instant moment, ComponentSelection only) {
    if (!(source.open(shell.clock()) instanceof PrometheusSource prometheus)) {
      throw CommandException.usage(
          "--at needs Prometheus, as recorded samples and exporters have no history",
          "Use --prometheus URL, or a client file that names servers.");
    }
    Instant began = shell.clock().instant();
    PastWatch watch = new PastWatch(shell, prometheus, snapshot -> {});
    List<ClusterStatus> statuses =
        loadOnce().clusters(prometheus).stream().map(one -> watch.statusAt(one, moment)).toList();
    Optional<String> advice = advice(statuses.get(0).scenario().snapshot()).or(watch::warning);
    Instant now = shell.clock().instant();
    return new Evaluation(
        only.ofRecorded(statuses),
        Duration.between(began, now),
        Duration.between(moment, now),
        advice);
  }

  private ReloadedRules loadOnce() {
    ReloadedRules files = rules.loadWithWarnings();
    warnings = files.warnings();
    return files;
  }

  /** Reads the recorded verdicts of all clusters with a single fetch. */
  Evaluation read(Shell shell, VerdictSourceOptions verdicts, ComponentSelection only) {
    Function<List<Cluster>, List<ClusterStatus>> store = open(verdicts);
    List<Cluster> clusters = loadOnce().clusters();
    Instant began = shell.clock().instant();
    List<ClusterStatus> statuses =
        only.ofRecorded(
            ProgressLine.during(shell, "reading verdicts", () -> store.apply(clusters)));
    Instant now = shell.clock().instant();
    return new Evaluation(
        statuses,
        Duration.between(began, now),
        Duration.between(statuses.get(0).at(), now),
        Optional.empty());
  }
}
