package dev.panopticon.core.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Calls one listener in the background, so that it delays neither the rounds nor other listeners.
 *
 * @param <T> the type of the queued items
 */
abstract class ListenerQueue<T> implements Listeners.Background {
  /** The maximum number of transitions and remarks that are queued for a blocked listener. */
  static final int MAX_EVENTS = 10_000;

  private static final String CLOSED = "the watch is closed and a listener did not return";

  private final ProblemHandler problems;
  private final Worker worker;
  private final Deque<T> waiting = new ArrayDeque<>();
  private boolean isClosed;

  ListenerQueue(ProblemHandler problems, Worker worker) {
    this.problems = problems;
    this.worker = worker;
  }

  /**
   * Queues a round or its transitions. Returns the reason if the queue is full, or else an empty
   * string.
   */
  abstract String enqueue(Round round, Deque<T> queue);

  abstract void callListener(T next);

  /** Returns the events that are lost if a round is not delivered. */
  abstract List<?> events(Round round);

  /** Returns the events that are lost if a queued item is not delivered. */
  abstract List<?> eventsOf(T undelivered);

  @Override
  public Worker worker() {
    return worker;
  }

  ProblemHandler problems() {
    return problems;
  }

  /** Queues a round without blocking. If that is not possible, reports its events as lost. */
  void offer(Round round) {
    String refusal;
    synchronized (waiting) {
      int before = waiting.size();
      refusal = isClosed ? CLOSED : enqueue(round, waiting);
      for (int i = before; i < waiting.size(); i++) {
        worker.run(this::deliver);
      }
    }
    if (!refusal.isEmpty()) {
      problems.reportLost(refusal, events(round));
    }
  }

  private Optional<T> next() {
    synchronized (waiting) {
      return Optional.ofNullable(waiting.pollFirst());
    }
  }

  private void deliver() {
    next()
        .ifPresent(next -> {
          try {
            callListener(next);
          } catch (Throwable thrown) {
            problems.report(thrown);
          }
        });
  }

  /** Reports all queued events as lost, as well as any that arrive later. */
  @Override
  public void close() {
    List<T> rest;
    synchronized (waiting) {
      isClosed = true;
      rest = List.copyOf(waiting);
      waiting.clear();
    }
    rest.forEach(undelivered -> problems.reportLost(CLOSED, eventsOf(undelivered)));
  }

  /** Calls a listener for each round. If the listener is slow, rounds are merged. */
  static final class RoundQueue extends ListenerQueue<RoundQueue.Batch> {
    /** Kept small because a round holds all samples of its snapshot. */
    static final int MAX_ROUNDS = 10;

    private final Consumer<? super Round> listener;
    private boolean isBehind;

    /** The newest of several rounds, with the transitions and remarks of all. */
    record Batch(Round newest, int rounds) {
      Batch and(Round later) {
        return new Batch(
            new Round(
                later.status(),
                later.state(),
                joined(newest.transitions(), later.transitions()),
                joined(newest.remarks(), later.remarks()),
                newest.earlierIncidents()),
            rounds + 1);
      }

      private static <E> List<E> joined(List<E> first, List<E> second) {
        List<E> joined = new ArrayList<>(first);
        joined.addAll(second);
        return joined;
      }

      /** Returns this batch with the status and state of a later round, but without its events. */
      Batch at(Round later) {
        return new Batch(
            new Round(
                later.status(),
                later.state(),
                newest.transitions(),
                newest.remarks(),
                newest.earlierIncidents()),
            rounds + 1);
      }

      int events() {
        return newest.transitions().size()
            + newest.remarks().size()
            + IncidentEvent.between(newest.earlierIncidents(), newest.state().incidents()).size();
      }

      Round toRound() {
        return rounds == 1
            ? newest
            : newest.with("the listener was slow: %d rounds were combined".formatted(rounds));
      }
    }

    RoundQueue(Consumer<? super Round> listener, ProblemHandler problems, Worker worker) {
      super(problems, worker);
      this.listener = listener;
    }

    @Override
    String enqueue(Round round, Deque<Batch> queue) {
      isBehind &= !queue.isEmpty();
      if (!queue.isEmpty() && queue.getLast().events() == 0) {
        queue.removeLast();
        queue.addLast(new Batch(round, 1));
      } else if (queue.size() < MAX_ROUNDS) {
        queue.addLast(new Batch(round, 1));
      } else {
        return join(round, queue);
      }
      return "";
    }

    private String join(Round round, Deque<Batch> queue) {
      if (!isBehind) {
        isBehind = true;
        problems()
            .report(
                new IllegalStateException(
                    "a listener is %d rounds behind; the next ones are combined"
                        .formatted(MAX_ROUNDS)));
      }
      Batch last = queue.removeLast();
      boolean isFull = last.events() >= MAX_EVENTS;
      queue.addLast(isFull ? last.at(round) : last.and(round));
      return isFull ? "a listener is %d rounds behind".formatted(last.rounds()) : "";
    }

    @Override
    void callListener(Batch next) {
      listener.accept(next.toRound());
    }

    @Override
    List<?> events(Round round) {
      return Stream.concat(round.transitions().stream(), round.remarks().stream()).toList();
    }

    @Override
    List<?> eventsOf(Batch undelivered) {
      return events(undelivered.newest());
    }
  }

  /**
   * Calls a listener for each transition. The queue holds no status, so a listener that hangs costs
   * little memory.
   */
  static final class TransitionQueue extends ListenerQueue<Transition> {
    private final Consumer<? super Transition> listener;

    TransitionQueue(Consumer<? super Transition> listener, ProblemHandler problems, Worker worker) {
      super(problems, worker);
      this.listener = listener;
    }

    /** Queues all events of a round or none, so that one large round always fits. */
    @Override
    String enqueue(Round round, Deque<Transition> queue) {
      if (queue.size() >= MAX_EVENTS) {
        return "a listener is %d transitions behind".formatted(queue.size());
      }
      queue.addAll(events(round));
      return "";
    }

    @Override
    void callListener(Transition next) {
      listener.accept(next);
    }

    @Override
    List<Transition> events(Round round) {
      return round.transitions().stream().filter(Transition::isToBeTold).toList();
    }

    @Override
    List<Transition> eventsOf(Transition undelivered) {
      return List.of(undelivered);
    }
  }
}
