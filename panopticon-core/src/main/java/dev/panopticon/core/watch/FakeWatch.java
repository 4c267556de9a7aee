package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Change;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A fake {@link Watch} for testing an application. The test sets the ratings of the components
 * itself. It starts no thread and needs no server. Pass it wherever the application takes a {@link
 * Watch}. Thread-safe.
 *
 * <pre>{@code
 * FakeWatch watch = FakeWatch.of(cluster);
 * watch.onTransition(transitions::add);
 * watch.rate("database", Rating.CRITICAL);
 * }</pre>
 *
 * <p>Dependencies, groups, root causes and the maintenance windows of the {@linkplain #tracker
 * tracker} work as in a real watch. Checks are not evaluated, so the status of a component lists no
 * checks, and ratings change without delay.
 */
public final class FakeWatch extends Watch {
  private static final WatchClock CLOCK = WatchClock.OfTheMachine.INSTANCE;
  private static final ProblemHandler PROBLEMS = new ProblemHandler(Optional.empty());

  private final Cluster cluster;
  private final WatchResults results;
  private final Map<String, Rating> given = new LinkedHashMap<>();
  private final Deque<Round> unpublished = new ArrayDeque<>();
  private boolean isPublishing;
  private boolean isClosed;

  private FakeWatch(Cluster cluster, WatchResults results) {
    super(
        results,
        new Listeners(results, PROBLEMS, WorkerThread::new),
        () -> CompletableFuture.completedFuture(results),
        CLOCK);
    this.cluster = cluster;
    this.results = results;
  }

  /**
   * Returns a fake watch in which all components are healthy. It behaves as if its first poll had
   * already finished.
   */
  public static FakeWatch of(Cluster cluster) {
    ClusterStatus unknown = cluster.evaluate(new Snapshot(CLOCK.now(), Map.of()));
    FakeWatch watch =
        new FakeWatch(cluster, new WatchResults(StatusTracker.create(), unknown, PROBLEMS, CLOCK));
    watch.reset();
    return watch;
  }

  /**
   * Sets the rating of a component, as if a poll had found that result for its checks. The ratings
   * of the components that depend on it are updated too. A component can still be worse than the
   * given rating because of its own dependencies.
   *
   * <p>The listeners are called on this thread before the method returns. If one throws, so does
   * this method, and the event is not offered again.
   *
   * @throws IllegalArgumentException if the cluster has no such component
   * @throws IllegalStateException if the watch is closed
   */
  public synchronized void rate(String component, Rating rating) {
    Objects.requireNonNull(rating, "rating");
    if (cluster.component(component).isEmpty()) {
      List<String> ids = cluster.components().stream().map(Component::id).toList();
      throw new IllegalArgumentException(
          "%s has no component '%s'; it has %s".formatted(cluster, component, Text.list(ids, 20)));
    }
    given.put(component, rating);
    publish(track());
  }

  /**
   * Makes all components healthy again, and notifies the listeners as after a poll. Use it between
   * tests that share the watch. Open incidents are resolved. Earlier incidents, acknowledgements
   * and maintenance windows are forgotten.
   *
   * @throws IllegalStateException if the watch is closed
   */
  public synchronized void reset() {
    given.clear();
    cluster.components().stream()
        .filter(component -> component.group().isEmpty())
        .forEach(component -> given.put(component.id(), Rating.HEALTHY));
    publish(track().map(this::forgetThePast));
  }

  private Round forgetThePast(Round round) {
    TrackerState old = round.state();
    TrackerState fresh =
        new TrackerState(old.cluster(), old.at(), old.subjects(), Map.of(), List.of());
    tracker().change(any -> fresh);
    return new Round(
        round.status(), fresh, round.transitions(), round.remarks(), round.earlierIncidents());
  }

  private Optional<Round> track() {
    if (isClosed) {
      throw new IllegalStateException("the watch is closed");
    }
    Snapshot snapshot = new Snapshot(nextInstant(), Map.of());
    ClusterStatus status =
        cluster
            .evaluate(snapshot)
            .whatIf(before -> new Change.Scenario(cluster, snapshot, given, List.of()));
    return tracker().track(status);
  }

  private void publish(Optional<Round> round) {
    round.ifPresent(unpublished::add);
    // If a listener changes a rating, all listeners must still receive the rounds in order.
    if (!isPublishing) {
      isPublishing = true;
      try {
        while (!unpublished.isEmpty()) {
          results.publish(unpublished.remove());
        }
      } finally {
        isPublishing = false;
      }
    }
  }

  /** A tracker ignores a status that is not newer than the last one. */
  private Instant nextInstant() {
    Instant now = CLOCK.now().truncatedTo(ChronoUnit.MILLIS);
    return tracker().state().at().map(at -> at.plusMillis(1)).filter(now::isBefore).orElse(now);
  }

  @Override
  public void onTransition(Consumer<? super Transition> listener) {
    Objects.requireNonNull(listener, "listener");
    onRound(round -> round.transitions().stream().filter(Transition::isToBeTold).forEach(listener));
  }

  /** Adds a listener that is called on the thread that changes a rating. */
  @Override
  public void onCause(Consumer<? super CauseEvent> listener) {
    Objects.requireNonNull(listener, "listener");
    CauseTracker causes = CauseTracker.create();
    onRound(round -> causes.track(round).forEach(listener));
  }

  @Override
  public void onIncident(Consumer<? super IncidentEvent> listener) {
    Objects.requireNonNull(listener, "listener");
    onRound(round -> round.incidentEvents().forEach(listener));
  }

  @Override
  public synchronized void onRound(Consumer<? super Round> listener) {
    Objects.requireNonNull(listener, "listener");
    if (!isClosed) {
      results.subscribe(
          results
              .ids()
              .<Round>checking(
                  listener,
                  error -> {
                    throw error;
                  }));
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
  }
}
