package dev.panopticon.core.watch;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.SampleSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Builds and starts a {@link Watch}, which polls a source at a fixed interval, rates the cluster,
 * and notifies listeners of changes. Each poll and its evaluation is called a {@linkplain Round
 * round}. If the rules generate components from the labels in the data, each round {@linkplain
 * Cluster#discover(SampleSource) discovers} these components first.
 *
 * <pre>{@code
 * Panopticon panopticon =
 *     Panopticon.of(cluster, source).every(Duration.ofSeconds(15)).onIncident(this::alert);
 * try (Watch watch = panopticon.start()) {
 *   serve(watch::status);
 * }
 * }</pre>
 *
 * <p>This builder is not thread-safe. The watch is.
 */
public final class Panopticon {
  private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(15);
  private static final Duration MIN_INTERVAL = Duration.ofMillis(1);
  private static final Duration MAX_INTERVAL = Duration.ofDays(1);

  private final Supplier<? extends Cluster> rules;
  private final WatchSource source;
  private final List<Consumer<Watch>> listeners = new ArrayList<>();
  private Duration every = DEFAULT_INTERVAL;
  private Optional<Consumer<? super Throwable>> problemHandler = Optional.empty();
  private Supplier<? extends Collection<NodeMaintenance>> maintenance = List::of;
  private TrackerState state = TrackerState.empty();
  private WatchClock clock = WatchClock.OfTheMachine.INSTANCE;

  private Panopticon(Supplier<? extends Cluster> rules, WatchSource source) {
    this.rules = rules;
    this.source = source;
  }

  /**
   * Returns a builder for a {@link Watch} that polls the source and rates the cluster. The rules of
   * the cluster never change.
   */
  public static Panopticon of(Cluster cluster, SampleSource source) {
    Objects.requireNonNull(cluster, "cluster");
    return of(() -> cluster, source);
  }

  /**
   * Returns a builder for a {@link Watch} that polls the source and rates a cluster. The rules of
   * the cluster may change while the watch runs.
   *
   * @param rules returns the current rules of the cluster. It is called before each poll, always on
   *     the same thread (unless the watch runs in a pool), and must not block. If it throws or
   *     returns null, the previous rules stay in use
   */
  public static Panopticon of(Supplier<? extends Cluster> rules, SampleSource source) {
    Objects.requireNonNull(rules, "rules");
    Objects.requireNonNull(source, "source");
    return new Panopticon(rules, new WatchSource.Samples(source));
  }

  /**
   * Returns a builder for a {@link Watch} that polls a ready-made status instead of samples. Use it
   * if the ratings are computed elsewhere, for example by Prometheus recording rules. The ratings
   * take effect at once, without the {@code for} and {@code recover-for} delays of the checks.
   *
   * @param rules returns the current rules of the cluster. It is called before each poll, always on
   *     the same thread (unless the watch runs in a pool), and must not block. If it throws or
   *     returns null, the previous rules stay in use
   * @param source returns the current status of the given cluster. It is called once per poll. If
   *     it throws or times out, all queries of the cluster count as failed, which leads to the
   *     rating unknown. The timeout is one minute or 5 polling intervals, whichever is longer
   */
  public static Panopticon ofStatus(
      Supplier<? extends Cluster> rules, Function<Cluster, ClusterStatus> source) {
    Objects.requireNonNull(rules, "rules");
    Objects.requireNonNull(source, "source");
    return new Panopticon(rules, new WatchSource.Statuses(source));
  }

  /**
   * Sets the polling interval, measured from the start of one poll to the start of the next. The
   * default is 15 seconds. Polls never overlap: one that takes longer delays the next.
   *
   * @throws IllegalArgumentException if the interval is not between 1 millisecond and 1 day
   */
  public Panopticon every(Duration interval) {
    if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
      throw new IllegalArgumentException(
          "the interval must be between 1 ms and 1 day, was " + interval);
    }
    every = interval;
    return this;
  }

  /**
   * Sets the nodes that are in planned maintenance. A check {@linkplain
   * Cluster#evaluate(dev.panopticon.core.sample.Snapshot, Collection) tolerates the failure} of
   * these nodes if enough other instances are healthy. If a rating still changes only because of
   * these nodes, the change is marked as not to be reported, as during a {@link Maintenance}.
   *
   * <p>This setting has no effect on a watch from {@link #ofStatus}, whose ratings are computed
   * elsewhere.
   *
   * @param windows returns the current maintenance windows. It is called before each poll, always
   *     on the same thread (unless the watch runs in a pool), and must not block. If it throws or
   *     returns null, the previous windows stay in use
   */
  public Panopticon withMaintenance(Supplier<? extends Collection<NodeMaintenance>> windows) {
    maintenance = Objects.requireNonNull(windows, "windows");
    return this;
  }

  /**
   * Adds a listener that is told when a {@linkplain ClusterStatus#causes() cause} begins, changes
   * and ends. A cause does not end while its queries fail, and maintenance mutes it. The causes of
   * the first poll count as new, even if the watch resumes from a saved state.
   *
   * <p>The listener runs in the background like one of {@link #onRound}. If it is so slow that
   * rounds are merged, it misses the causes that both begin and end within those rounds.
   */
  public Panopticon onCause(Consumer<? super CauseEvent> listener) {
    Objects.requireNonNull(listener, "listener");
    listeners.add(watch -> watch.onCause(listener));
    return this;
  }

  /**
   * Adds a listener that is told when an incident opens, gets worse, changes or is resolved. Use it
   * to notify people without an Alertmanager. It runs on a thread of its own.
   *
   * <p>Each event is delivered at least once. It counts as delivered when the listener returns, so
   * let the listener throw if it could not pass the event on:
   *
   * <ul>
   *   <li>The exception goes to the {@linkplain #onProblem problem handler}. A later poll offers
   *       the event again, after a delay that doubles from 1 second to 2 minutes.
   *   <li>The events of one incident arrive in order. Other incidents and other listeners do not
   *       wait for an event that has failed.
   *   <li>A call that takes 5 minutes is interrupted.
   *   <li>If over 1,000 events wait, outdated ones and those of resolved incidents are dropped, and
   *       reported to the problem handler. An open incident is never dropped.
   * </ul>
   *
   * <p>A watch that resumes {@linkplain #from a saved state} first offers its {@linkplain
   * TrackerState#undelivered() undelivered events} to all listeners, so an event can arrive twice.
   * It does not repeat other open incidents, and reports those that have ended meanwhile.
   */
  public Panopticon onIncident(Consumer<? super IncidentEvent> listener) {
    Objects.requireNonNull(listener, "listener");
    listeners.add(watch -> watch.onIncident(listener));
    return this;
  }

  /**
   * Adds a listener that is called for each change of a rating. It is not called for {@linkplain
   * Transition transitions} that are muted because of planned maintenance.
   *
   * <p>Each listener runs in the background, independently of the others, and receives the
   * transitions one at a time, in order. Exceptions that it throws go to the {@linkplain #onProblem
   * problem handler}. If the listener is slow, transitions are queued. While 10,000 or more are
   * queued, new transitions are dropped, and each of them is reported to the problem handler.
   */
  public Panopticon onTransition(Consumer<? super Transition> listener) {
    Objects.requireNonNull(listener, "listener");
    listeners.add(watch -> watch.onTransition(listener));
    return this;
  }

  /**
   * Adds a listener that receives the result of each poll, called a {@link Round}. A round has the
   * cluster's status, the changes of rating (transitions) and notes for the user (remarks).
   * Transitions are included even if they are muted because of planned maintenance.
   *
   * <p>Each listener runs in the background, independently of the others, and receives the rounds
   * one at a time, in order. Exceptions that it throws go to the {@linkplain #onProblem problem
   * handler}.
   *
   * <p>If the listener is slow, up to 10 rounds are queued:
   *
   * <ul>
   *   <li>A queued round that has neither transitions nor remarks is replaced by the next round.
   *   <li>When the queue is full, new rounds are merged into the last queued round. The problem
   *       handler is notified once. The merged round has the newest status and all transitions. A
   *       remark says how many rounds were merged.
   *   <li>When the merged round holds a total of 10,000 transitions and remarks, further ones are
   *       dropped. Each dropped one is reported to the problem handler.
   * </ul>
   */
  public Panopticon onRound(Consumer<? super Round> listener) {
    Objects.requireNonNull(listener, "listener");
    listeners.add(watch -> watch.onRound(listener));
    return this;
  }

  /**
   * Sets the handler for problems of the watch itself. By default, they are logged with the {@link
   * System.Logger} that has the name of {@link Watch}, but a {@link VirtualMachineError}, such as
   * an {@link OutOfMemoryError}, or a {@link LinkageError} goes to the thread's uncaught exception
   * handler. The given handler is called when:
   *
   * <ul>
   *   <li>a listener, the source of the samples or the function that supplies the rules throws an
   *       exception
   *   <li>the source's clock is stuck, so that three polls in a row repeat the previous time
   *   <li>a listener is too slow, so that its queue is full
   *   <li>a change of rating is dropped because a listener did not take it in time (one call for
   *       each change)
   * </ul>
   *
   * @param handler is called from several threads, and must not block
   */
  public Panopticon onProblem(Consumer<? super Throwable> handler) {
    problemHandler = Optional.of(handler);
    return this;
  }

  /**
   * Sets the state to resume from, for example after a restart. Use a state that was saved from
   * {@link StatusTracker#state()} of an earlier watch.
   */
  public Panopticon from(TrackerState remembered) {
    state = Objects.requireNonNull(remembered, "remembered");
    return this;
  }

  Panopticon with(WatchClock time) {
    clock = time;
    return this;
  }

  /**
   * Starts the watch. Its first poll begins at once, in the background. The caller must close the
   * watch.
   *
   * @throws RuntimeException if this builder was given a {@code Supplier} for the rules, and the
   *     first call of that supplier throws
   */
  public Watch start() {
    WatchedCluster cluster = watched();
    String name = "panopticon-" + cluster.id();
    WatchLoop loop = new WatchLoop(cluster, name);
    Watch watch = watch(cluster, loop, suffix -> new WorkerThread(name + suffix));
    loop.start();
    return watch;
  }

  /**
   * Starts the watch on the threads of a pool, which it shares with other watches. Close the watch
   * to remove it from the pool, or close the pool to close all of its watches.
   *
   * <p>The watch behaves like one from {@link #start()}, except that it owns no thread. Calls to a
   * listener or supplier still never overlap, but they may come from different threads. {@link
   * WatchPool} describes when the polls begin.
   *
   * @throws IllegalArgumentException if the pool already watches a cluster with the same id. Give
   *     each cluster its own with {@link Cluster#withId}
   * @throws IllegalStateException if the pool is closed
   */
  public Watch start(WatchPool pool) {
    WatchedCluster cluster = watched();
    return pool.add(cluster, scheduler -> watch(cluster, scheduler, suffix -> pool.newWorker()));
  }

  private WatchedCluster watched() {
    Cluster first = Objects.requireNonNull(rules.get(), "the supplier of the rules returned null");
    ProblemHandler problems = new ProblemHandler(problemHandler);
    return new WatchedCluster(
        new WatchedCluster.Settings(rules, maintenance, source, every, problems, clock),
        StatusTracker.of(state),
        first);
  }

  private Watch watch(
      WatchedCluster cluster, RoundScheduler scheduler, Function<String, Worker> workers) {
    Listeners queues = new Listeners(cluster.results(), cluster.settings().problems(), workers);
    Watch watch = new Watch(cluster.results(), queues, scheduler, clock);
    listeners.forEach(listener -> listener.accept(watch));
    return watch;
  }
}
