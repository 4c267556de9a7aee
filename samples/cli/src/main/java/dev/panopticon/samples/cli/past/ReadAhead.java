package dev.panopticon.samples.cli.past;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Answers the lookups of a replay about its current step, such as the reasons of a cause. While a
 * cause lasts, each step asks the same, so one range query reads the following steps too. Not
 * thread-safe.
 */
final class ReadAhead {
  private static final int STEPS = 60;

  private final SampleSource ranges;
  private final SampleSource plain;
  private final Instant last;
  private final Duration step;

  /** The steps that have been read for each query, which may also have answers to others. */
  private final Map<Query, Part> parts = new HashMap<>();

  private record Part(Instant end, Map<Instant, Snapshot> byTime) {}

  /**
   * Prepares the lookups of a replay.
   *
   * @param ranges reads ahead; its failures do not count
   * @param plain gets all other lookups, and those that a range has not answered completely
   */
  ReadAhead(SampleSource ranges, SampleSource plain, Instant last, Duration step) {
    this.ranges = ranges;
    this.plain = plain;
    this.last = last;
    this.step = step;
  }

  /** Moves on to a step, and returns the source for its lookups. */
  SampleSource advanceTo(Instant now) {
    parts.values().removeIf(part -> part.end().isBefore(now));
    return new SampleSource() {
      @Override
      public Snapshot fetch(Collection<Query> queries) {
        return plain.fetch(queries);
      }

      @Override
      public Stream<Snapshot> history(
          Set<Query> queries, Instant from, Instant to, Duration between) {
        return from.equals(now) && to.equals(now)
            ? read(queries, now, between)
            : plain.history(queries, from, to, between);
      }
    };
  }

  private Stream<Snapshot> read(Set<Query> queries, Instant now, Duration between) {
    Set<Query> unread = new LinkedHashSet<>(queries);
    unread.removeAll(parts.keySet());
    Instant end = Collections.min(List.of(now.plus(step.multipliedBy(STEPS - 1)), last));
    if (!unread.isEmpty() && !end.isBefore(now)) {
      Part part = new Part(end, new HashMap<>());
      ranges.history(unread, now, end, step).forEach(one -> part.byTime().put(one.at(), one));
      unread.forEach(query -> parts.put(query, part));
    }
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      Part part = parts.get(query);
      Snapshot read = part == null ? null : part.byTime().get(now);
      if (read == null || !(read.answer(query) instanceof Answer.Samples all) || all.isPartial()) {
        return plain.history(queries, now, now, between);
      }
      answers.put(query, all);
    }
    return Stream.of(new Snapshot(now, answers));
  }
}
