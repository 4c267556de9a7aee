package dev.panopticon.rules;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.FleetFile;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Problem;
import java.lang.System.Logger.Level;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Finds and logs the mistakes that can hide a fault, in one version of some rule files. */
final class RuleWarnings {
  private static final System.Logger LOG = System.getLogger(RuleFiles.class.getName());
  private static final Query PING = Query.of("vector(1)");
  private static final String THREAD_NAME = "panopticon-rules-warnings";

  /** The lint of more checks takes seconds, for which a host need not wait. */
  private static final int MAX_AWAITED_CHECKS = 2_000;

  private final Cluster cluster;
  private final Supplier<List<Problem>> ofFiles = new Memoized<>(this::lint);
  private final Optional<FleetFile> fleet;
  private final List<LabelMatcher> site;
  private final AtomicBoolean hasAsked = new AtomicBoolean();

  /** The parsed files are large and rarely needed, so they are read again if memory was short. */
  private final SoftReference<LoadedCluster> parsed;

  private final Supplier<Optional<LoadedCluster>> reader;

  RuleWarnings(LoadedCluster loaded, Supplier<Optional<LoadedCluster>> reader) {
    this.parsed = new SoftReference<>(loaded);
    this.reader = reader;
    this.fleet = loaded.fleet();
    this.site = loaded.root().has(JobScope.IGNORED) && fleet.isEmpty() ? loaded.where() : List.of();
    this.cluster =
        fleet.isEmpty()
            ? loaded.cluster().withReviewer(this::askOnce)
            : Fleet.unknown(
                loaded.cluster(),
                "this file has many clusters; select one with the parameter 'cluster' (--set cluster=NAME), or rate all with the class Fleet");
  }

  Optional<FleetFile> fleet() {
    return fleet;
  }

  /**
   * Returns the {@code where} of a single cluster whose file asks for a list of its unrated jobs.
   */
  List<LabelMatcher> site() {
    return site;
  }

  /** Returns the cluster. The first watch that rates it logs the warnings that need a server. */
  Cluster cluster() {
    return cluster;
  }

  List<Problem> ofFiles() {
    return ofFiles.get();
  }

  Optional<LoadedCluster> loaded() {
    return Optional.ofNullable(parsed.get()).or(reader);
  }

  private List<Problem> lint() {
    return loaded()
        .map(rules -> Lint.hidingFaults(rules, LocalDate.now(ZoneId.systemDefault())))
        .orElse(List.of());
  }

  List<Problem> ofSource(ClusterStatus status, SampleSource source) {
    return loaded()
        .filter(rules -> rules.fleet().isEmpty())
        .map(rules ->
            LiveCheck.hidingFaults(rules, LocalDate.now(ZoneId.systemDefault()), status, source))
        .orElse(List.of());
  }

  /** The lint takes about as long as the loading, so it runs only if its warnings are shown. */
  RuleWarnings logged() {
    if (!LOG.isLoggable(Level.WARNING)) {
      return this;
    }
    Runnable lint = () -> log("", ofFiles());
    if (cluster.components().stream().mapToInt(one -> one.checks().size()).sum()
        <= MAX_AWAITED_CHECKS) {
      lint.run();
    } else {
      Thread thread = new Thread(lint, THREAD_NAME);
      thread.setDaemon(false); // a short program must not end before its warnings are logged
      thread.start();
    }
    return this;
  }

  static void log(String prefix, List<Problem> problems) {
    List<String> lines =
        problems.stream().flatMap(one -> one.toString().lines().limit(1)).distinct().toList();
    for (String line : lines) {
      LOG.log(Level.WARNING, prefix + Text.visible(line));
    }
  }

  private void askOnce(ClusterStatus status, SampleSource source) {
    if (!hasAsked.get()
        && LOG.isLoggable(Level.WARNING)
        && status.scenario().snapshot().answers().values().stream()
            .anyMatch(Answer.Samples.class::isInstance)
        && !hasAsked.getAndSet(true)) {
      Thread thread = new Thread(() -> ask(status, source), THREAD_NAME);
      thread.setDaemon(true);
      thread.start();
    }
  }

  /** Queries the history, which only a server has, and whose failures do not affect the rounds. */
  private void ask(ClusterStatus status, SampleSource source) {
    Instant at = status.at();
    SampleSource past =
        queries ->
            source
                .history(Set.copyOf(queries), at, at, Duration.ofSeconds(1))
                .findFirst()
                .orElseGet(() -> new Snapshot(at, Map.of()));
    try {
      if (past.fetch(List.of(PING)).answer(PING) instanceof Answer.Samples) {
        log("", ofSource(status, past));
      }
    } catch (RuntimeException failed) {
      LOG.log(Level.WARNING, "the rules could not be compared with the source", failed);
    }
    parsed.clear();
  }
}
