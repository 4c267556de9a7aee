package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Polls a source and rates a cluster in the background until it is closed. Start one with {@link
 * Panopticon}. Thread-safe.
 *
 * <p>It uses one daemon thread for the polling loop, one for the source and one for each listener,
 * unless it runs in a {@link WatchPool}. In tests, use a {@link FakeWatch} instead.
 *
 * <p>If the source throws an exception or times out, all queries of that poll count as failed,
 * which leads to the rating unknown. The timeout is one minute or 5 polling intervals, whichever is
 * longer.
 *
 * <p>Each poll returns a snapshot: the query results, with a time from the source's clock. A
 * snapshot is ignored unless it is newer than the last accepted one. The watch detects two clock
 * problems:
 *
 * <ul>
 *   <li>If three snapshots in a row are older than the last accepted one, the clock was probably
 *       set back. The watch accepts the third snapshot and continues from its time.
 *   <li>If three snapshots in a row have the same time as the last accepted one, the clock is
 *       stuck. This happens with recorded samples. The status stays unchanged. The {@linkplain
 *       Panopticon#onProblem problem handler} is notified once each time that the clock gets stuck.
 * </ul>
 */
public sealed class Watch implements AutoCloseable permits FakeWatch {
  static final Duration CLOSING = Duration.ofSeconds(2);

  private final WatchResults results;
  private final Listeners listeners;
  private final RoundScheduler scheduler;
  private final WatchClock clock;
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private @Nullable CompletableFuture<?> stopped;
  private OptionalLong retiredNanos = OptionalLong.empty();

  Watch(WatchResults results, Listeners listeners, RoundScheduler scheduler, WatchClock clock) {
    this.results = results;
    this.listeners = listeners;
    this.scheduler = scheduler;
    this.clock = clock;
  }

  /**
   * Returns the latest status without blocking. The status is unknown until the first poll has
   * finished.
   */
  public ClusterStatus status() {
    return results.status();
  }

  /**
   * Waits until the first poll has finished, and returns the latest status. Later calls return at
   * once. Listeners run in the background, and may not have received the first round yet.
   *
   * <p>If the time runs out or the watch is closed first, the status is unknown and {@link
   * #lastRound} is empty.
   *
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  public ClusterStatus awaitFirstRound(Duration timeout) throws InterruptedException {
    results.awaitFirst(timeout);
    return status();
  }

  /**
   * Returns the result of the latest poll: the status, the ratings that changed, and the start time
   * of each rating. The result is empty until the first poll has finished.
   */
  public Optional<Round> lastRound() {
    return results.lastRound();
  }

  /**
   * Returns the tracker of this watch. Use it to save the state, add a maintenance window or
   * acknowledge a problem.
   */
  public StatusTracker tracker() {
    return results.tracker();
  }

  /**
   * Adds a listener to the running watch, like {@link Panopticon#onTransition}. The listener first
   * catches up on existing problems: it receives one transition for each check, component or
   * cluster that is currently reported as not healthy. A closed watch ignores the listener.
   */
  public void onTransition(Consumer<? super Transition> listener) {
    listeners.onTransition(Objects.requireNonNull(listener, "listener"));
  }

  /**
   * Adds a listener to the running watch, like {@link Panopticon#onRound}. If a poll has already
   * finished, the listener first catches up: it receives the latest status, with one transition for
   * each check, component or cluster that is currently reported as not healthy. A closed watch
   * ignores the listener.
   */
  public void onRound(Consumer<? super Round> listener) {
    listeners.onRound(Objects.requireNonNull(listener, "listener"));
  }

  /**
   * Adds a listener to the running watch, like {@link Panopticon#onCause}. The listener is first
   * told that each current cause has begun. A closed watch ignores the listener.
   */
  public void onCause(Consumer<? super CauseEvent> listener) {
    listeners.onCause(Objects.requireNonNull(listener, "listener"));
  }

  /**
   * Adds a listener to the running watch, like {@link Panopticon#onIncident}. The listener is first
   * given the undelivered events of the state that the watch started with, and told how the
   * incidents have changed since. A closed watch ignores it.
   */
  public void onIncident(Consumer<? super IncidentEvent> listener) {
    listeners.onIncident(Objects.requireNonNull(listener, "listener"));
  }

  /**
   * Stops the watch. A poll in progress is interrupted and discarded. Events (poll results and
   * changes of rating) that are already queued are still delivered to the listeners.
   *
   * <p>The listeners have 2 seconds to handle their queued events. A listener that takes longer is
   * interrupted. The changes that it did not receive are reported to the {@linkplain
   * Panopticon#onProblem problem handler}.
   *
   * <p>When this method returns, the threads of the watch have normally ended. If a source or
   * listener ignores the interrupt, its thread runs until that code returns.
   *
   * <p>A listener may call this method. A second call has no effect.
   */
  @Override
  public void close() {
    closeAll(List.of(this), clock);
  }

  /**
   * Stops polling, and gives the listeners a round that ends all incidents. The caller closes the
   * watch, and may call this again before that, to offer the events that a listener has refused.
   *
   * <p><b>Internal:</b> public only for fleets.
   *
   * @hidden
   */
  public void retire(Cluster retired) {
    if (!awaitEach(List.of(this), Watch::stopRounds, clock)) {
      Thread.currentThread().interrupt();
    }
    tracker().track(retired, new Snapshot(afterLastRound(), Map.of())).ifPresent(results::publish);
  }

  private synchronized Instant afterLastRound() {
    long now = clock.nanos();
    long passed = now - retiredNanos.orElse(now);
    retiredNanos = OptionalLong.of(now);
    return tracker().state().at().orElseGet(clock::now).plusNanos(passed).plusMillis(1);
  }

  /** A pool must be notified only once, because another watch may have taken the id since. */
  private synchronized CompletableFuture<?> stopRounds() {
    if (stopped == null) {
      stopped = scheduler.stop();
    }
    return stopped;
  }

  /** Closes watches together, so that their time limits do not add up. */
  static void closeAll(Collection<Watch> watches, WatchClock clock) {
    List<Watch> open = watches.stream().filter(watch -> !watch.isClosed.getAndSet(true)).toList();
    if (open.isEmpty()) {
      return;
    }
    boolean isInterrupted = !awaitEach(open, Watch::stopRounds, clock);
    open.forEach(watch -> watch.results.end());
    isInterrupted |= !awaitEach(open, watch -> watch.listeners.end(), clock);
    isInterrupted |= !awaitEach(open, watch -> watch.listeners.endNow(), clock);
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Starts a step of closing for each watch, and waits a limited time for all to finish. Returns
   * false if the wait was interrupted.
   */
  private static boolean awaitEach(
      List<Watch> watches, Function<Watch, CompletableFuture<?>> step, WatchClock clock) {
    CompletableFuture<?>[] steps = watches.stream().map(step).toArray(CompletableFuture[]::new);
    try {
      clock.await(CompletableFuture.allOf(steps), CLOSING);
      return true;
    } catch (InterruptedException interrupted) {
      return false;
    }
  }
}
