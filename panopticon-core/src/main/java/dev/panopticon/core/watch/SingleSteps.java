package dev.panopticon.core.watch;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Answers queries for single steps, in ascending order, with a function that can only replay the
 * whole period. Queries that are asked again continue their replay. Not thread-safe.
 */
final class SingleSteps {
  private static final int MAX_REPLAYS = 16;

  private final Function<Collection<Query>, Stream<Snapshot>> past;

  /** The one that was used last comes last. */
  private final Map<Set<Query>, Cursor> replays = new LinkedHashMap<>();

  private record Cursor(Snapshot current, Iterator<Snapshot> rest) {}

  SingleSteps(Function<Collection<Query>, Stream<Snapshot>> past) {
    this.past = past;
  }

  Snapshot snapshot(Collection<Query> queries, Instant at) {
    Set<Query> key = Set.copyOf(queries);
    Cursor cursor = replays.remove(key);
    if (cursor == null) {
      cursor = new Cursor(new Snapshot(Instant.MIN, Map.of()), past.apply(queries).iterator());
    }
    while (cursor.current().at().isBefore(at) && cursor.rest().hasNext()) {
      cursor = new Cursor(cursor.rest().next(), cursor.rest());
    }
    replays.put(key, cursor);
    if (replays.size() > MAX_REPLAYS) {
      replays.remove(replays.keySet().iterator().next());
    }
    Map<Query, Answer> answers =
        new LinkedHashMap<>(
            cursor.current().at().equals(at) ? cursor.current().answers() : Map.of());
    // A search often finds nothing, which a replay takes for a source without data.
    answers.replaceAll((query, answer) ->
        answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_DATA
            ? Answer.of()
            : answer);
    return new Snapshot(at, answers);
  }
}
