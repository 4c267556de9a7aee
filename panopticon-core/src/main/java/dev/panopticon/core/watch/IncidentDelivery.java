package dev.panopticon.core.watch;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.watch.IncidentBacklog.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Offers each incident event to each listener until that listener returns. The events that any
 * listener has yet to take are kept in the tracker's state. Thread-safe.
 */
final class IncidentDelivery {
  /** A call that hangs would hold up all other incidents, so it is interrupted after this time. */
  static final Duration MAX_CALL = Duration.ofMinutes(5);

  private final StatusTracker tracker;
  private final ProblemHandler problems;
  private final WatchClock clock;
  private final List<Incident> restoredIncidents;
  private final List<Entry> restoredEvents;
  private final List<Recipient> recipients = new ArrayList<>();
  private @Nullable Round last;
  private Instant now = Instant.EPOCH;
  private long nextNumber;

  IncidentDelivery(StatusTracker tracker, ProblemHandler problems, WatchClock clock) {
    this.tracker = tracker;
    this.problems = problems;
    this.clock = clock;
    this.restoredIncidents = tracker.state().incidents();
    this.restoredEvents = numbered(tracker.state().undelivered());
  }

  /** Adds a listener, which first catches up on what has happened since the watch started. */
  synchronized Listeners.Background add(Consumer<? super IncidentEvent> listener, Worker worker) {
    Recipient recipient = new Recipient(listener, worker);
    recipients.stream()
        .filter(other -> !other.hasTakenAny)
        .findFirst()
        .map(other -> other.backlog.entries().toList())
        .orElseGet(this::changesSinceStart)
        .forEach(recipient.backlog::add);
    List<IncidentEvent> known = recipients.isEmpty() ? events(restoredEvents) : undelivered();
    recipients.add(recipient);
    tracker.keepEvents();
    tracker.change(state -> {
      List<IncidentEvent> events = new ArrayList<>(state.undelivered());
      known.forEach(events::remove); // what remains is of a round that is not published yet
      events.addAll(0, undelivered());
      return state.withUndelivered(events);
    });
    if (last != null) {
      recipient.wake();
    }
    return recipient;
  }

  private List<Entry> changesSinceStart() {
    List<Entry> entries = new ArrayList<>(restoredEvents);
    if (last != null) {
      entries.addAll(numbered(IncidentEvent.between(restoredIncidents, last)));
    }
    return entries;
  }

  /**
   * Queues the events of a round, and returns a copy whose state has all undelivered events.
   *
   * @param show gets that copy before any listener gets an event, because listeners may read it
   */
  Round enqueue(Round round, Consumer<Round> show) {
    List<Entry> dropped = new ArrayList<>();
    Round queued;
    synchronized (this) {
      if (recipients.isEmpty()) {
        last = round;
        show.accept(round);
        return round;
      }
      // A round can fail after the tracker has seen it, so compare with the last one that arrived.
      List<Incident> earlier = last == null ? restoredIncidents : last.state().incidents();
      List<Entry> entries = numbered(IncidentEvent.between(earlier, round));
      last = round;
      for (Recipient recipient : recipients) {
        if (!entries.isEmpty()) {
          dropped.addAll(recipient.backlog.trim());
          entries.forEach(recipient.backlog::add);
        }
      }
      List<IncidentEvent> undelivered = undelivered();
      tracker.change(state -> state.withUndelivered(undelivered));
      queued = round.withUndelivered(undelivered);
      show.accept(queued);
    }
    problems.reportLost(
        "a listener is over %d events behind".formatted(IncidentBacklog.MAX_EVENTS),
        events(dropped));
    return queued;
  }

  /** Offers the events that are due at the given time on the source's clock. Does not block. */
  void offer(Instant at) {
    boolean hasInterrupted = false;
    synchronized (this) {
      now = at;
      for (Recipient recipient : recipients) {
        hasInterrupted |= recipient.interruptIfHanging();
        recipient.wake();
      }
    }
    if (hasInterrupted) {
      String message =
          "a listener of incidents has not returned for %d minutes, and was interrupted";
      problems.report(new IllegalStateException(message.formatted(MAX_CALL.toMinutes())));
    }
  }

  private List<Entry> numbered(List<IncidentEvent> events) {
    List<Entry> entries = new ArrayList<>();
    events.forEach(event -> entries.add(new Entry(nextNumber++, event)));
    return entries;
  }

  private static List<IncidentEvent> events(List<Entry> entries) {
    return entries.stream().map(Entry::event).toList();
  }

  private List<IncidentEvent> undelivered() {
    Map<Long, IncidentEvent> events = new TreeMap<>();
    recipients.stream()
        .flatMap(one -> one.backlog.entries())
        .forEach(entry -> events.put(entry.number(), entry.event()));
    return List.copyOf(events.values());
  }

  /** One listener. Its fields are guarded by the delivery, whose lock is free during a call. */
  private final class Recipient implements Listeners.Background {
    private final Consumer<? super IncidentEvent> listener;
    private final Worker worker;
    private final IncidentBacklog backlog = new IncidentBacklog();
    private OptionalLong callBeganNanos = OptionalLong.empty();
    private boolean hasTakenAny;
    private boolean isRunning;
    private boolean isClosed;

    Recipient(Consumer<? super IncidentEvent> listener, Worker worker) {
      this.listener = listener;
      this.worker = worker;
    }

    void wake() {
      if (!isRunning && backlog.next(now).isPresent()) {
        isRunning = true;
        worker.run(this::deliver);
      }
    }

    boolean interruptIfHanging() {
      if (callBeganNanos.isEmpty()
          || clock.nanos() - callBeganNanos.getAsLong() < MAX_CALL.toNanos()) {
        return false;
      }
      callBeganNanos = OptionalLong.of(clock.nanos());
      worker.interrupt();
      return true;
    }

    private void deliver() {
      for (Optional<Entry> next = beginCall(); next.isPresent(); next = beginCall()) {
        try {
          listener.accept(next.get().event());
          markDelivered(next.get());
        } catch (Throwable thrown) {
          synchronized (IncidentDelivery.this) {
            backlog.markFailed(next.get(), now);
          }
          problems.report(thrown);
        }
      }
    }

    private Optional<Entry> beginCall() {
      synchronized (IncidentDelivery.this) {
        Thread
            .interrupted(); // an interrupt that was meant for the last call must not fail the next
        Optional<Entry> next = isClosed ? Optional.empty() : backlog.next(now);
        isRunning = next.isPresent();
        callBeganNanos = isRunning ? OptionalLong.of(clock.nanos()) : OptionalLong.empty();
        return next;
      }
    }

    private void markDelivered(Entry entry) {
      synchronized (IncidentDelivery.this) {
        if (isClosed) {
          return; // the listener may have returned only because it was interrupted
        }
        hasTakenAny = true;
        backlog.markDelivered(entry);
        if (recipients.stream().noneMatch(one -> one.backlog.contains(entry))) {
          tracker.change(state -> {
            List<IncidentEvent> rest = new ArrayList<>(state.undelivered());
            rest.remove(entry.event());
            return state.withUndelivered(rest);
          });
        }
      }
    }

    @Override
    public Worker worker() {
      return worker;
    }

    @Override
    public void close() {
      List<Entry> rest;
      synchronized (IncidentDelivery.this) {
        isClosed = true;
        rest = backlog.entries().toList();
      }
      problems.reportLost("the watch is closed, and only its state has this event", events(rest));
    }
  }
}
