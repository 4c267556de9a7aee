package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.Incident;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Holds the latest result of a watch, and passes each round to its subscribers. Thread-safe. */
final class WatchResults {
  private final StatusTracker tracker;
  private final IncidentDelivery incidents;
  private final KnownIds ids;
  private final List<Incident> restored;
  private final List<Consumer<? super Round>> subscribers = new CopyOnWriteArrayList<>();
  private final CountDownLatch first = new CountDownLatch(1);
  private volatile ClusterStatus status;
  private volatile Optional<Round> lastRound = Optional.empty();

  WatchResults(
      StatusTracker tracker, ClusterStatus status, ProblemHandler problems, WatchClock clock) {
    this.tracker = tracker;
    this.incidents = new IncidentDelivery(tracker, problems, clock);
    this.ids = new KnownIds(tracker.state(), status);
    this.restored = tracker.state().incidents();
    this.status = status;
  }

  StatusTracker tracker() {
    return tracker;
  }

  IncidentDelivery incidents() {
    return incidents;
  }

  KnownIds ids() {
    return ids;
  }

  ClusterStatus status() {
    return status;
  }

  Optional<Round> lastRound() {
    return lastRound;
  }

  void awaitFirst(Duration timeout) throws InterruptedException {
    var _ = first.await(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
  }

  /** Wakes the threads that wait for the first round, because there will be none. */
  void end() {
    first.countDown();
  }

  synchronized void publish(Round tracked) {
    ids.update(tracked);
    Round round =
        incidents.enqueue(
            tracked,
            queued -> {
              lastRound = Optional.of(queued);
              status = queued.status();
            });
    incidents.offer(round.status().at());
    first.countDown();
    subscribers.forEach(subscriber -> subscriber.accept(round));
  }

  /** Sets a status that the tracker failed to process. Such a status has no round. */
  synchronized void replace(ClusterStatus untracked) {
    status = untracked;
    lastRound = Optional.empty();
    first.countDown();
  }

  /** Adds a subscriber, which first receives the current status and problems, if there are any. */
  synchronized void subscribe(Consumer<? super Round> subscriber) {
    subscribers.add(subscriber);
    lastRound.map(this::withOpenProblems).ifPresent(subscriber);
  }

  /** Returns a copy whose transitions are the last reported ones of all unhealthy subjects. */
  private Round withOpenProblems(Round round) {
    List<Transition> problems = new ArrayList<>();
    round
        .state()
        .subjects()
        .forEach((subject, tracked) -> {
          if (!tracked.told().isHealthy()) {
            problems.add(lastReported(subject, tracked, isFlapping(round.state(), subject)));
          }
        });
    return new Round(round.status(), round.state(), problems, List.of(), restored);
  }

  /** During maintenance, the current rating can be worse than the one that was reported. */
  private static Transition lastReported(
      Subject subject, TrackerState.Tracked tracked, boolean isFlapping) {
    if (tracked.standing().rating() == tracked.told()) {
      return new Transition(
          subject, tracked.before(), tracked.standing(), Optional.empty(), isFlapping);
    }
    Standing reported =
        tracked
            .before()
            .filter(before -> before.rating() == tracked.told())
            .orElseGet(() -> new Standing(tracked.told(), tracked.standing().since(), List.of()));
    return new Transition(subject, Optional.empty(), reported, Optional.empty(), isFlapping);
  }

  private static boolean isFlapping(TrackerState state, Subject subject) {
    return state.checks().entrySet().stream()
        .filter(check -> check.getValue().changes().flapping())
        .anyMatch(check ->
            subject.isCluster()
                || subject.equals(check.getKey())
                || subject.equals(Subject.component(check.getKey().component())));
  }
}
