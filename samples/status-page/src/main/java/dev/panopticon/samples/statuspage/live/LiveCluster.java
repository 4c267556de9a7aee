package dev.panopticon.samples.statuspage.live;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.samples.options.SampleFeed;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A watched cluster, with statistics about its rounds. Thread-safe; closing it stops the rounds.
 */
public final class LiveCluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveCluster.class);
  private static final int INTERVALS_UNTIL_STALE = 3;

  /** The time after which a watch gives up a round. */
  private static final Duration MAX_ROUND_TIME = Duration.ofMinutes(1);

  private final Plan plan;
  private final PolledSource source;
  private final RoundTimer timer;
  private final RoundLog log = new RoundLog();
  private final Watch watch;
  private final Supplier<MaintenancePlan> planned;
  private final UnaryOperator<TrackerState> acknowledge;
  private volatile MaintenancePlan maintenance;
  private volatile boolean isStarted;
  private final LongAdder tookInAll = new LongAdder();
  private final AtomicLong rounds = new AtomicLong();
  private final AtomicLong problems = new AtomicLong();
  private volatile String problem = "";
  private final AtomicReference<RuleState> rules;
  private volatile @Nullable Summary summary;
  private @Nullable Detailed detailed;

  /** A summary of verdicts, and the same with the samples of the cluster. */
  private record Detailed(Summary recorded, Summary summary) {}

  /**
   * The settings of a watched cluster.
   *
   * @param file the cluster file
   * @param rules the rules, which are reloaded; the caller closes them
   * @param feed the source of samples
   * @param interval the time from the start of a round to that of the next
   * @param clock the clock of this machine
   * @param verdicts the recorded ratings; with them, the feed is only asked for details
   */
  public record Plan(
      Path file,
      RuleWatch rules,
      SampleFeed feed,
      Duration interval,
      Clock clock,
      Optional<SharedVerdicts> verdicts) {
    /** Creates the plan of a cluster that is rated here. */
    public Plan(Path file, RuleWatch rules, SampleFeed feed, Duration interval, Clock clock) {
      this(file, rules, feed, interval, clock, Optional.empty());
    }

    /** Returns this plan for one cluster of its file. */
    public Plan with(RuleWatch own) {
      return new Plan(file, own, feed, interval, clock, verdicts);
    }

    /** Returns the source that is polled in each round. */
    public SampleFeed polled() {
      return verdicts.map(SharedVerdicts::store).orElse(feed);
    }

    /** Returns the name of that source, for use in a sentence. */
    public String sourceName() {
      return polled().server().isPresent() ? "Prometheus" : "the source";
    }

    /**
     * Returns how long the status of a round is valid: until samples are stale, or until the next
     * round must be over, if that is later.
     */
    public Duration validity() {
      Duration stale = staleAfter(interval);
      Duration slowest = polled().deadline().plus(interval);
      return stale.compareTo(slowest) < 0 ? slowest : stale;
    }
  }

  private LiveCluster(
      Plan plan,
      LiveClusters all,
      TrackerState remembered,
      Supplier<MaintenancePlan> planned,
      UnaryOperator<TrackerState> acknowledge,
      List<Consumer<Round>> listeners) {
    this.plan = plan;
    this.planned = planned;
    this.acknowledge = acknowledge;
    maintenance = planned.get();
    source = all.sourceOf(plan);
    timer = plan.verdicts().isPresent() ? new RoundTimer(plan.clock()) : source.timer();
    rules = new AtomicReference<>(new RuleState(plan.rules().cluster(), now(), List.of(), now()));
    Panopticon panopticon =
        builder()
            .every(plan.interval())
            .from(acknowledge.apply(maintenance.applyTo(remembered)))
            .withMaintenance(() -> maintenance.nodes())
            .onRound(this::over)
            .onProblem(this::report);
    listeners.forEach(panopticon::onRound);
    watch = panopticon.start(all.pool());
    isStarted = true;
  }

  /**
   * Starts to watch.
   *
   * @param all the threads and sources that the clusters of the page share
   * @param remembered the state of the last process
   * @param planned is asked for the maintenance before each round
   * @param acknowledge adds the acknowledgements to the state before each round
   * @param listeners are called after each round, independently of each other
   */
  public static LiveCluster start(
      Plan plan,
      LiveClusters all,
      TrackerState remembered,
      Supplier<MaintenancePlan> planned,
      UnaryOperator<TrackerState> acknowledge,
      List<Consumer<Round>> listeners) {
    return new LiveCluster(plan, all, remembered, planned, acknowledge, listeners);
  }

  private Panopticon builder() {
    Supplier<Cluster> current = this::beforeRound;
    return plan.verdicts()
        .map(verdicts ->
            Panopticon.ofStatus(
                current, cluster -> timer.time(() -> verdicts.read(cluster), ClusterStatus::at)))
        .orElseGet(() -> Panopticon.of(current, source));
  }

  /** Applies the current maintenance and acknowledgements, and returns the current rules. */
  private Cluster beforeRound() {
    if (isStarted) {
      maintenance = planned.get();
      watch.tracker().change(state -> acknowledge.apply(maintenance.applyTo(state)));
    }
    return rules().cluster();
  }

  private void over(Round round) {
    tookInAll.add(timer.over(round.status().at()).toNanos());
    rounds.incrementAndGet();
    problem = "";
    for (RoundLog.Line line : log.lines(round)) {
      LOG.atLevel(line.isWarning() ? Level.WARN : Level.INFO)
          .log("{}: {}", round.state().cluster(), VisibleText.of(line.text()));
    }
  }

  private void report(Throwable thrown) {
    String text = VisibleText.of(String.valueOf(thrown.getMessage()));
    problem = text;
    problems.incrementAndGet();
    LOG.warn("{}: {}", thrown.getClass().getSimpleName(), text);
  }

  /** Returns the last status without waiting. */
  public ClusterStatus status() {
    return watch.lastRound().map(Round::status).orElseGet(watch::status);
  }

  /** Returns the summary of the last round without waiting. */
  public Summary summary() {
    ClusterStatus unasked = watch.status();
    return summary(
        watch
            .lastRound()
            .orElseGet(() -> new Round(unasked, TrackerState.empty(), List.of(), List.of())));
  }

  /** Returns the summary of a round. */
  public Summary summary(Round round) {
    Summary known = summary;
    if (known == null || known.status() != round.status()) { // two threads may both look
      known = new Summary(round, plan.sourceName());
      summary = known;
    }
    return known;
  }

  /**
   * Returns the summary of the last round with the names and numbers of voters. With verdicts, that
   * asks the original queries, at most once a round.
   */
  public Summary detailed() {
    Summary last = summary();
    return plan.verdicts().isEmpty() || last.state() != Summary.State.RATED ? last : withSamples();
  }

  private synchronized Summary withSamples() {
    Summary recorded = summary();
    if (detailed == null || detailed.recorded().status() != recorded.status()) {
      Round round = recorded.round();
      Snapshot samples = plan.feed().source().fetch(round.status().cluster().plan());
      ClusterStatus status = SharedVerdicts.withSamples(round.status(), samples);
      detailed =
          new Detailed(
              recorded,
              new Summary(
                  new Round(status, round.state(), round.transitions(), round.remarks()),
                  plan.sourceName()));
    }
    return detailed.summary();
  }

  /** Returns the settings. */
  public Plan plan() {
    return plan;
  }

  /** Returns the rules in force, and the problems of newer ones. */
  public RuleState rules() {
    return rules.updateAndGet(before -> before.next(plan.rules(), now()));
  }

  /** Returns the series {@code up} of a source that has no data of this cluster; else none. */
  public List<Sample> targets() {
    return plan.verdicts().isEmpty()
        ? source.targetsFor(status().scenario().snapshot())
        : List.of();
  }

  /** Returns the tracker of the cluster. */
  public StatusTracker tracker() {
    return watch.tracker();
  }

  /** Returns the Prometheus server whose pages show the results of queries. */
  public Optional<URI> graphs() {
    return plan.feed().server();
  }

  /** Returns the time from the start of a round to that of the next. */
  public Duration interval() {
    return plan.interval();
  }

  /** Returns the age at which samples are stale. */
  public Duration staleAfter() {
    return staleAfter(plan.interval());
  }

  private static Duration staleAfter(Duration interval) {
    return interval.multipliedBy(INTERVALS_UNTIL_STALE);
  }

  /** Returns the current time. */
  public Instant now() {
    return plan.clock().instant().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the duration of the last round. */
  public Duration took() {
    return timer.took();
  }

  /** Returns the total duration of all rounds. */
  public Duration tookInAll() {
    return Duration.ofNanos(tookInAll.sum());
  }

  /** Returns the number of completed rounds. */
  public long rounds() {
    return rounds.get();
  }

  /** Returns the number of problems of the watch. */
  public long problems() {
    return problems.get();
  }

  /** Returns the last problem since the last round; empty if there is none. */
  public String problem() {
    return problem;
  }

  /** Returns the time of the last fetch. */
  public Instant lastAsked() {
    return timer.lastAsked();
  }

  /** Returns whether rounds still start. */
  public boolean isAlive() {
    Duration patience = staleAfter().plus(MAX_ROUND_TIME).plus(plan.interval().multipliedBy(5));
    return Duration.between(lastAsked(), now()).compareTo(patience) <= 0;
  }

  /** Returns the remarks of the status, and problems of changed rule files. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>(status().remarks());
    for (Problem refused : plan.rules().problems()) {
      String line = refused.toString().lines().findFirst().orElse("");
      remarks.add("the changed rule files are not in effect: " + line);
    }
    return List.copyOf(remarks);
  }

  /** Closes the watch after a last round with rules that end its incidents. */
  public void retire(Cluster retired) {
    watch.retire(retired);
    watch.close();
  }

  @Override
  public void close() {
    watch.close();
  }
}
