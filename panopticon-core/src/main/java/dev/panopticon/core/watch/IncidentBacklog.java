package dev.panopticon.core.watch;

import dev.panopticon.core.watch.IncidentEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The events that one listener has not taken yet. Each incident has its own queue and its own delay
 * between attempts. Not thread-safe.
 */
final class IncidentBacklog {
  static final int MAX_EVENTS = 1_000;

  private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofMinutes(2);

  /** An event with its position among all events of a watch. */
  record Entry(long number, IncidentEvent event) {}

  private static final class Queue {
    final Deque<Entry> entries = new ArrayDeque<>();
    Duration delay = Duration.ZERO;
    Instant failedAt = Instant.EPOCH;

    /** A clock that was set back must not prolong the delay. */
    boolean isDue(Instant now) {
      return Duration.between(failedAt, now).abs().compareTo(delay) >= 0;
    }
  }

  private final Map<String, Queue> byIncident = new LinkedHashMap<>();

  void add(Entry entry) {
    byIncident.computeIfAbsent(entry.event().incident().id(), id -> new Queue()).entries.add(entry);
  }

  Stream<Entry> entries() {
    return byIncident.values().stream().flatMap(queue -> queue.entries.stream());
  }

  boolean contains(Entry entry) {
    return queueOf(entry).isPresent();
  }

  /** Returns the event to offer now. New events come first, because failing calls can be slow. */
  Optional<Entry> next(Instant now) {
    return byIncident.values().stream()
        .filter(queue -> queue.isDue(now))
        .min(
            Comparator.comparing((Queue queue) -> queue.failedAt)
                .thenComparingLong(queue -> queue.entries.getFirst().number()))
        .map(queue -> queue.entries.getFirst());
  }

  void markDelivered(Entry entry) {
    queueOf(entry)
        .ifPresent(queue -> {
          queue.entries.remove(entry);
          queue.delay = Duration.ZERO;
          queue.failedAt = Instant.EPOCH;
          if (queue.entries.isEmpty()) {
            byIncident.remove(entry.event().incident().id());
          }
        });
  }

  void markFailed(Entry entry, Instant now) {
    queueOf(entry)
        .ifPresent(queue -> {
          Duration longer = queue.delay.isZero() ? FIRST_DELAY : queue.delay.multipliedBy(2);
          queue.delay = longer.compareTo(MAX_DELAY) < 0 ? longer : MAX_DELAY;
          queue.failedAt = now;
        });
  }

  private Optional<Queue> queueOf(Entry entry) {
    return Optional.ofNullable(byIncident.get(entry.event().incident().id()))
        .filter(queue -> queue.entries.contains(entry));
  }

  /**
   * Removes events if there are too many, and returns them. Outdated events go first, and then
   * incidents that are over. An open incident always stays.
   */
  List<Entry> trim() {
    long excess = entries().count() - MAX_EVENTS;
    if (excess <= 0) {
      return List.of();
    }
    List<Entry> dropped = new ArrayList<>();
    byIncident.values().forEach(queue -> dropped.addAll(removeOutdated(queue.entries)));
    List<Deque<Entry>> over =
        byIncident.values().stream()
            .map(queue -> queue.entries)
            .filter(entries -> entries.getLast().event().kind() == Kind.RESOLVED)
            // A listener that has taken the start of an incident is waiting for its end.
            .sorted(
                Comparator.comparing(entries -> entries.getFirst().event().kind() != Kind.OPENED))
            .toList();
    for (Deque<Entry> entries : over) {
      if (dropped.size() < excess) {
        dropped.addAll(entries);
        byIncident.remove(entries.getFirst().event().incident().id());
      }
    }
    return dropped;
  }

  /** Keeps the first event, and the newest of each kind for each component. */
  private static List<Entry> removeOutdated(Deque<Entry> entries) {
    List<Entry> outdated = new ArrayList<>();
    Set<List<?>> later = new HashSet<>();
    for (Iterator<Entry> each = entries.descendingIterator(); each.hasNext(); ) {
      Entry entry = each.next();
      Kind kind = entry.event().kind();
      boolean isNewest = later.add(List.of(kind));
      for (var alert : entry.event().alerts()) {
        isNewest |= later.add(List.of(kind, alert.component()));
      }
      if (!isNewest && each.hasNext()) {
        outdated.add(entry);
        each.remove();
      }
    }
    return outdated;
  }
}
