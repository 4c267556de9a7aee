package dev.panopticon.rules;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.fatal.FatalErrors;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.ClusterLoader;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.source.SeenFiles;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reloads rule files when they change. This class is thread-safe. Call {@link #close()} to stop
 * watching.
 *
 * <p>A dedicated daemon thread polls the cluster file and the files it includes, once a second by
 * default. It also polls included files that are missing, and files that are included only by an
 * invalid version of the rules, and it notices new files that match a pattern. Includes from the
 * class path ({@code classpath:}) are not polled. Changes are detected by content, not by
 * modification time, so files can be edited in place, renamed, deleted and recreated, or swapped by
 * changing a symbolic link.
 *
 * <p>A change takes effect once the files have stayed the same for a whole polling interval, which
 * is one to two intervals after the last write. This avoids loading a half-written file, which
 * might be valid but lack some checks, and so hide the faults that those checks would find.
 *
 * <p>If the changed files contain an error, the last valid rules stay in effect. The errors are
 * logged like the warnings of {@link RuleFiles}.
 */
public final class RuleWatch implements AutoCloseable {
  private static final Duration DEFAULT_PERIOD = Duration.ofSeconds(1);

  private final Path clusterFile;
  private final Map<String, ?> parameters;
  private final Optional<WorkloadName> ownWorkload;
  private final Duration period;
  private final Consumer<Reload> listener;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** A changed set that takes effect if it is still the same one period later. */
  private @Nullable Loaded pending;

  private final AtomicReference<State> state;

  /** Chooses the cluster, of which the file of a fleet has many. */
  private final Function<RuleWarnings, Cluster> choice;

  /** The result of reloading the rule files after a change. */
  public sealed interface Reload {
    /**
     * The changed files are valid and are now in effect.
     *
     * @param cluster the cluster that was loaded from the changed files
     */
    record Taken(Cluster cluster) implements Reload {}

    /**
     * The changed files contain errors, so the last valid rules stay in effect.
     *
     * @param problems all problems in the files, grouped by file and sorted by position
     */
    record Refused(List<Problem> problems) implements Reload {
      /**
       * Creates the result of a reload that failed, with an immutable copy of the problems found in
       * the files.
       */
      public Refused {
        problems = List.copyOf(problems);
      }
    }
  }

  /** The result of loading files with this content. */
  private record Loaded(SeenFiles seen, Optional<RuleWarnings> rules, List<Problem> problems) {
    boolean isCurrent(Path clusterFile) {
      return seen.isCurrent(clusterFile);
    }
  }

  /** The set of files that was loaded last, and the cluster of the last valid set. */
  private record State(Loaded last, RuleWarnings good) {}

  private RuleWatch(Builder builder) {
    clusterFile = builder.clusterFile;
    parameters = builder.parameters;
    ownWorkload = builder.ownWorkload;
    period = builder.period;
    listener = builder.listener;
    Loaded first = load();
    state =
        new AtomicReference<>(
            new State(
                first,
                first
                    .rules()
                    .orElseThrow(() -> new RuleFilesException(first.problems()))
                    .logged()));
    choice = RuleWarnings::cluster;
  }

  /**
   * Creates a view of one cluster of a fleet. It follows the reloads of the file, and has no
   * thread.
   */
  RuleWatch(RuleWatch file, Map<String, String> selection, Function<RuleWarnings, Cluster> choice) {
    Map<String, Object> values = new HashMap<>(file.parameters);
    values.putAll(selection);
    this.clusterFile = file.clusterFile;
    this.parameters = values;
    this.ownWorkload = file.ownWorkload;
    this.period = file.period;
    this.listener = file.listener;
    this.state = file.state;
    this.choice = choice;
  }

  private State state() {
    return Objects.requireNonNull(state.get());
  }

  RuleWarnings rules() {
    return state().good();
  }

  /**
   * Returns whether the file has the key {@code fleet}. Its {@link #cluster()} is then always
   * unknown, and a {@link Fleet} finds the clusters to rate.
   */
  public boolean isFleet() {
    return rules().fleet().isPresent();
  }

  /** Returns a builder for watching the given cluster file and the files it includes. */
  public static Builder builder(Path clusterFile) {
    return new Builder(clusterFile);
  }

  /** Returns the cluster from the most recent valid version of the files. Never blocks. */
  public Cluster cluster() {
    return choice.apply(rules());
  }

  /**
   * Returns the problems found by the most recent reload, or an empty list if the files were valid.
   * Never blocks.
   */
  public List<Problem> problems() {
    return state().last().problems();
  }

  /**
   * Returns the likely mistakes with which the rules in effect can be healthy during a fault, such
   * as a limit in the wrong unit. If loading has not logged them, the first call looks for them.
   */
  public List<Problem> warnings() {
    return rules().ofFiles();
  }

  /**
   * Returns the likely mistakes that only the source can reveal, such as a misspelt job or metric,
   * and failing requests that no check counts. This sends a few queries for the selectors that are
   * not from a pack, so call it once after loading, and not in each round.
   *
   * @param status a status of {@link #cluster()}
   * @param source the Prometheus server that the status is from
   */
  public List<Problem> warnings(ClusterStatus status, SampleSource source) {
    return rules().ofSource(status, source);
  }

  /**
   * Reads the files again, and returns their rules with the origin of each value.
   *
   * <p><b>Internal:</b> public for the status page. Use {@code RuleFiles.explain}.
   *
   * @param source is only queried if the rules have families
   * @throws RuleFilesException if the files contain an error
   * @hidden
   */
  public EffectiveRules explain(SampleSource source) {
    return RuleFiles.explain(clusterFile, parameters, source);
  }

  /**
   * Returns the same as {@link #explain}, from the files as they were loaded if possible.
   *
   * <p><b>Internal:</b> public for the command line.
   *
   * @hidden
   */
  public EffectiveRules explainLoaded(SampleSource source) {
    return rules()
        .loaded()
        .filter(rules -> rules.fleet().isEmpty())
        .map(rules -> EffectiveRules.of(rules, source))
        .orElseGet(() -> explain(source));
  }

  /**
   * Stops watching the files. {@link #cluster()} continues to return the last valid cluster. Does
   * not wait for a running listener to finish.
   */
  @Override
  public void close() {
    closed.countDown();
  }

  /** Reads the files once. */
  void poll() {
    Loaded waiting = pending;
    if (waiting == null) {
      pending = state().last().isCurrent(clusterFile) ? null : load();
    } else if (!waiting.isCurrent(clusterFile)) {
      pending = load();
    } else {
      pending = null;
      apply(waiting);
    }
  }

  private void apply(Loaded loaded) {
    boolean isAsBefore = loaded.seen().equals(state().last().seen());
    if (isAsBefore || closed.getCount() == 0) {
      return;
    }
    state.set(new State(loaded, loaded.rules().map(RuleWarnings::logged).orElse(rules())));
    RuleWarnings.log("the changed rule files are not in effect: ", loaded.problems());
    listener.accept(
        loaded
            .rules()
            .map(RuleWarnings::cluster)
            .<Reload>map(Reload.Taken::new)
            .orElseGet(() -> new Reload.Refused(loaded.problems())));
  }

  private Loaded load() {
    Problems problems = new Problems();
    ClusterLoader loader = Discoveries.loader(problems, ownWorkload);
    Optional<RuleWarnings> rules =
        read(loader)
            .map(one ->
                new RuleWarnings(one, () -> read(Discoveries.loader(new Problems(), ownWorkload))));
    return new Loaded(loader.seen(), rules, rules.isPresent() ? List.of() : problems.sorted());
  }

  private Optional<LoadedCluster> read(ClusterLoader loader) {
    return isOnClassPath()
        ? loader.load(clusterFile.toString(), parameters)
        : loader.load(clusterFile, parameters);
  }

  private boolean isOnClassPath() {
    return SourceFiles.isOnClassPath(clusterFile.toString());
  }

  private RuleWatch start() {
    if (isOnClassPath()) {
      return this; // such a file cannot change
    }
    Thread thread = new Thread(this::pollUntilClosed, "panopticon-rules " + clusterFile);
    thread.setDaemon(true);
    thread.start();
    return this;
  }

  /** Polls until the watch is closed, even if a listener throws or interrupts the thread. */
  private void pollUntilClosed() {
    long nanos = TimeUnit.NANOSECONDS.convert(period);
    while (true) {
      try {
        if (closed.await(nanos, TimeUnit.NANOSECONDS)) {
          return;
        }
        poll();
      } catch (InterruptedException ignored) {
        // The flag is cleared, and the next period begins.
      } catch (RuntimeException | Error thrown) {
        report(thrown);
      }
    }
  }

  private static void report(Throwable thrown) {
    if (FatalErrors.escalate(thrown)) {
      return;
    }
    try {
      System.getLogger(RuleFiles.class.getName())
          .log(Level.WARNING, "The rules are still watched after a problem: " + thrown, thrown);
    } catch (RuntimeException | Error ignored) {
      // While the memory is full, logging fails too. The watch has to outlive that.
    }
  }

  /** A builder for a {@link RuleWatch}. Not thread-safe. */
  public static final class Builder {
    private final Path clusterFile;
    private Map<String, ?> parameters = Map.of();
    private Optional<WorkloadName> ownWorkload = Optional.empty();
    private Duration period = DEFAULT_PERIOD;
    private Consumer<Reload> listener = reload -> {};

    private Builder(Path clusterFile) {
      this.clusterFile = Objects.requireNonNull(clusterFile, "clusterFile");
    }

    /**
     * Sets values for the parameters of the rule files, as described at {@link RuleFiles#load(Path,
     * Map)}.
     */
    public Builder parameters(Map<String, ?> values) {
      parameters = Map.copyOf(values);
      return this;
    }

    /**
     * Names the workload in which the status page runs, which is then at most a warning.
     *
     * @hidden
     */
    public Builder ownWorkload(String namespace, String name) {
      ownWorkload = Optional.of(new WorkloadName(namespace, name));
      return this;
    }

    /**
     * Sets the interval at which the files are polled. The default is one second.
     *
     * @throws IllegalArgumentException if the interval is zero or negative
     */
    public Builder every(Duration time) {
      if (time.isZero() || time.isNegative()) {
        throw new IllegalArgumentException("the period must be above zero, was " + time);
      }
      period = time;
      return this;
    }

    /**
     * Adds a listener that is called after each reload, whether or not the changed files are valid.
     * The listener runs on the polling thread, so polling pauses until it returns. If it throws,
     * the exception is logged with the {@link System.Logger} of {@link RuleFiles}, and polling
     * continues. A {@link VirtualMachineError} or a {@link LinkageError} goes to the thread's
     * uncaught exception handler instead.
     */
    public Builder onReload(Consumer<Reload> listener) {
      this.listener = this.listener.andThen(listener);
      return this;
    }

    /**
     * Loads the files and starts watching them.
     *
     * @throws RuleFilesException if the files contain an error; the exception lists all problems
     */
    public RuleWatch start() {
      return load().start();
    }

    /** Loads the files, and leaves it to the caller to poll. */
    RuleWatch load() {
      return new RuleWatch(this);
    }
  }
}
