package dev.panopticon.core.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The listeners of a watch, each with a queue and a worker. Thread-safe. */
final class Listeners {
  private final WatchResults results;
  private final ProblemHandler problems;
  private final Function<String, Worker> workers;
  private final List<Background> queues = new ArrayList<>();
  private final Set<String> reportedErrors = ConcurrentHashMap.newKeySet();
  private boolean isEnded;

  /** A listener that is called in the background. */
  interface Background {
    Worker worker();

    /** Stops calling the listener, and reports the events that it did not get. */
    void close();
  }

  /**
   * Creates an empty set of listeners.
   *
   * @param workers returns a new worker, given a suffix for the name of its thread
   */
  Listeners(WatchResults results, ProblemHandler problems, Function<String, Worker> workers) {
    this.results = results;
    this.problems = problems;
    this.workers = workers;
  }

  void onTransition(Consumer<? super Transition> listener) {
    subscribe(worker -> new ListenerQueue.TransitionQueue(checked(listener), problems, worker));
  }

  void onIncident(Consumer<? super IncidentEvent> listener) {
    add(worker -> results.incidents().add(checked(listener), worker));
  }

  void onCause(Consumer<? super CauseEvent> listener) {
    CauseTracker causes = CauseTracker.create();
    onRound(round -> {
      for (CauseEvent event : causes.track(round)) {
        try {
          listener.accept(event);
        } catch (RuntimeException thrown) {
          problems.report(thrown); // the other events of the round are still delivered
        }
      }
    });
  }

  void onRound(Consumer<? super Round> listener) {
    subscribe(worker -> new ListenerQueue.RoundQueue(checked(listener), problems, worker));
  }

  /**
   * Reports each unknown id once. Throwing would skip the rest of the listener, which may handle
   * other components correctly.
   */
  private <T> Consumer<T> checked(Consumer<? super T> listener) {
    return results
        .ids()
        .checking(
            listener,
            error -> {
              if (reportedErrors.add(error.toString())) {
                problems.report(error);
              }
            });
  }

  private void subscribe(Function<Worker, ListenerQueue<?>> factory) {
    add(factory).ifPresent(queue -> results.subscribe(queue::offer));
  }

  /** Gives a listener a worker, unless the watch is closed. */
  private synchronized <T extends Background> Optional<T> add(Function<Worker, T> factory) {
    if (isEnded) {
      return Optional.empty();
    }
    T queue = factory.apply(workers.apply("-listener-" + (queues.size() + 1)));
    queues.add(queue);
    return Optional.of(queue);
  }

  /** Ends the workers after the queued events. The future completes when they have ended. */
  CompletableFuture<?> end() {
    List<Background> all = finalQueues();
    all.forEach(queue -> queue.worker().end());
    return ended(all);
  }

  /**
   * Interrupts the listeners, and reports their queued events as lost. A listener that is closing
   * the watch still receives its events.
   */
  CompletableFuture<?> endNow() {
    List<Background> all = finalQueues();
    for (Background queue : all) {
      if (!queue.worker().isThisThread()) {
        queue.close();
        queue.worker().endNow();
      }
    }
    return ended(all);
  }

  private synchronized List<Background> finalQueues() {
    isEnded = true;
    return List.copyOf(queues);
  }

  private static CompletableFuture<?> ended(List<Background> all) {
    return CompletableFuture.allOf(
        all.stream()
            .map(queue -> queue.worker().endedUnlessThisThread())
            .toArray(CompletableFuture[]::new));
  }
}
