package dev.panopticon.core.watch;

import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads some of the steps of a period, in ascending order. Requests have a high fixed cost, so it
 * reads ahead, and the longer its steps are wanted without a break, the further. Not thread-safe.
 */
final class StepCursor {
  private static final int FIRST_SIZE = 60;

  /** A source reads this many steps at a time, so skipping fewer would save nothing. */
  private static final int MAX_PASSED = 240;

  private final LookBack.Past past;
  private final Set<Query> queries;
  private final Instant first;
  private final Instant last;
  private final Duration step;

  private Iterator<Snapshot> open = Collections.emptyIterator();
  private @Nullable Snapshot head;

  /** The index of the first step that has not been asked for. */
  private long unasked;

  private long size;

  StepCursor(LookBack.Past past, Set<Query> queries, Instant first, Instant last, Duration step) {
    this.past = past;
    this.queries = queries;
    this.first = first;
    this.last = last;
    this.step = step;
  }

  /** Returns the steps after one instant and up to another that no earlier call has passed. */
  List<Snapshot> between(Instant after, Instant until) {
    List<Snapshot> steps = new ArrayList<>();
    for (Snapshot next = firstAfter(after);
        next != null && !next.at().isAfter(until);
        next = next.at().equals(until) ? null : firstAfter(next.at())) {
      steps.add(next);
    }
    return steps;
  }

  /** Returns the first step after an instant, or null if there is none. */
  @Nullable Snapshot firstAfter(Instant time) {
    long wanted = time.isBefore(first) ? 0 : index(time) + 1;
    if (head != null && (wanted > unasked || wanted - index(head.at()) > MAX_PASSED)) {
      open = Collections.emptyIterator();
      head = null;
      unasked = wanted;
      size = 0;
    }
    while (head == null || !head.at().isAfter(time)) {
      if (open.hasNext()) {
        head = open.next();
      } else if (!ask(Math.max(wanted, unasked))) {
        return null;
      }
    }
    return head;
  }

  private boolean ask(long from) {
    if (from > index(last)) {
      return false;
    }
    size = Math.max(FIRST_SIZE, 4 * size);
    unasked = Math.min(from + size, index(last) + 1);
    open = past.snapshots(queries, at(from), at(unasked - 1), step).iterator();
    return true;
  }

  private long index(Instant time) {
    return Duration.between(first, time).dividedBy(step);
  }

  private Instant at(long index) {
    return first.plus(step.multipliedBy(index));
  }
}
