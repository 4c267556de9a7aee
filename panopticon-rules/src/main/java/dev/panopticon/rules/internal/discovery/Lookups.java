package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.Lookup;
import dev.panopticon.rules.internal.loader.Targets;
import dev.panopticon.rules.internal.promql.Answers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the queries of discovery on a source. Thread-safe.
 *
 * <p>A query that looks back for a day reads thousands of times as many samples as one for the
 * present. Its result is therefore kept for a while, and the current rows are added to it in each
 * round. The only effect is that a row is forgotten slightly later. If reading the past again
 * fails, the known rows stay.
 */
final class Lookups {
  private static final Duration MAX_REUSE = Duration.ofMinutes(10);

  private static final Duration RETRY = Duration.ofMinutes(1);

  /** Prometheus returns a series for this long after its last sample. */
  private static final Duration MAX_GAP = Duration.ofMinutes(5);

  /** Every source that can compute answers this query. */
  private static final Query COMPUTED = Query.of("vector(1)");

  private final Map<Lookup, Remembered> remembered = new ConcurrentHashMap<>();

  /** The names that need no search of the distant past, by the id of the family. */
  private final Map<String, Set<String>> settled = new ConcurrentHashMap<>();

  /** When each row was last seen, for sources that have no past. */
  private final Map<Lookup, Map<List<String>, Instant>> lastSeen = new ConcurrentHashMap<>();

  /**
   * The result of a lookup.
   *
   * @param rows the current rows, followed by the remembered ones
   * @param failure why rows may be missing, or an empty string
   * @param isAsWritten whether the source has no past, as with saved samples
   */
  record Result(Instant at, Set<List<String>> rows, String failure, boolean isAsWritten) {}

  /** The rows of the period before an instant, and those that were seen since. */
  private record Remembered(Instant at, Duration reuse, Instant updated, Set<List<String>> rows) {
    boolean isUsable(Lookup lookup, Instant now) {
      Duration age = Duration.between(at, now);
      return !age.isNegative()
          && age.compareTo(reuse) < 0
          && age.compareTo(lookup.remember().dividedBy(10)) < 0;
    }
  }

  /**
   * Returns the results of the lookups, and reads their past if that is due.
   *
   * @param ofCalls those that can do without their past, because no rating depends on it
   */
  Map<Lookup, Result> run(
      Collection<Lookup> lookups, Set<Lookup> ofCalls, Snapshot now, SampleSource source) {
    Map<Lookup, Query> further = new HashMap<>();
    QueryAges ages = new QueryAges();
    for (Lookup lookup : lookups) {
      Answer answer = now.answer(lookup.current());
      Remembered known = remembered.get(lookup);
      if (is(answer, Answer.Trouble.REJECTED) || Answers.lacksPast(answer)) {
        further.put(lookup, lookup.saved().selector());
      } else if (!is(answer, Answer.Trouble.NO_ANSWER)
          && (known == null || !known.isUsable(lookup, now.at()))) {
        lookup
            .past()
            .map(whole -> pastQuery(lookup, whole, now))
            .ifPresent(query -> {
              further.put(lookup, query);
              ages.accept(query, isFollowed(lookup, now.at()) ? Age.LATEST_IF_QUICK : Age.LATEST);
            });
      }
    }
    Set<Query> queries = new LinkedHashSet<>(further.values());
    if (now.answers().values().stream().anyMatch(answer -> is(answer, Answer.Trouble.REJECTED))) {
      queries.add(COMPUTED);
    }

    Snapshot more = queries.isEmpty() ? now : source.fetch(PlannedQueries.of(queries, ages::of));
    boolean isSaved = is(more.answer(COMPUTED), Answer.Trouble.REJECTED);
    Map<Lookup, Result> results = new HashMap<>();
    for (Lookup lookup : lookups) {
      Optional<Answer> second = Optional.ofNullable(further.get(lookup)).map(more::answer);
      Answer current = now.answer(lookup.current());
      if (Answers.lacksPast(current) || (isSaved && is(current, Answer.Trouble.REJECTED))) {
        results.put(lookup, seen(lookup, now.at(), lookup.saved().filter(second.orElse(current))));
      } else if (second.filter(Answers::lacksPast).isPresent()) {
        results.put(lookup, seen(lookup, now.at(), current));
      } else {
        results.put(lookup, result(lookup, now.at(), current, second, ofCalls.contains(lookup)));
      }
    }
    return results;
  }

  /**
   * Returns the rows that some names had in the distant past. A name is not searched if it had none
   * before, or if its targets have been seen up: the rounds since then would have found it.
   *
   * @param names those whose targets are down, and which are not members
   * @param up those whose targets are all up
   */
  Result search(
      Family family, Set<String> names, Set<String> up, Instant now, SampleSource source) {
    Set<String> known = settled.getOrDefault(family.id(), Set.of());
    List<String> due = names.stream().filter(name -> !known.contains(name)).toList();
    List<Query> queries = Targets.distantPast(family.each(), due);
    Snapshot past =
        queries.isEmpty()
            ? new Snapshot(now, Map.of())
            : source.fetch(PlannedQueries.of(queries, query -> Age.LATEST));
    Set<List<String>> rows = new LinkedHashSet<>();
    String failure = "";
    for (Query query : queries) {
      // A replay answers only the queries that it knew in advance.
      Answer answer = past.answers().getOrDefault(query, Answer.of());
      rows.addAll(rows(family.each(), answer));
      failure = failure.isEmpty() ? Answers.failure(answer) : failure;
    }
    Set<String> next = new HashSet<>(up);
    next.addAll(names);
    rows.forEach(row -> next.remove(row.get(0)));
    if (!failure.isEmpty()) {
      due.forEach(next::remove);
    }
    settled.put(family.id(), next);
    return new Result(now, rows, failure, false);
  }

  /** Searches only for vanished names, unless a replay has read the whole past in advance. */
  private static Query pastQuery(Lookup lookup, Query whole, Snapshot now) {
    if (now.answers().containsKey(whole)) {
      return whole;
    }
    return lookup.pastWithout(List.copyOf(rows(lookup, now.answer(lookup.current()))));
  }

  /** Returns whether the last round was so recent that the past can hardly have an unknown row. */
  private boolean isFollowed(Lookup lookup, Instant now) {
    Remembered known = remembered.get(lookup);
    return known != null && Duration.between(known.updated(), now).abs().compareTo(MAX_GAP) <= 0;
  }

  /** Adds the rows of earlier rounds to the current ones, for a source that has no past. */
  private Result seen(Lookup lookup, Instant at, Answer answer) {
    Set<List<String>> rows = rows(lookup, answer);
    Map<List<String>, Instant> seen = new LinkedHashMap<>(lastSeen.getOrDefault(lookup, Map.of()));
    seen.values()
        .removeIf(last -> Duration.between(last, at).abs().compareTo(lookup.remember()) >= 0);
    rows.forEach(row -> seen.put(row, at));
    lastSeen.put(lookup, seen);
    rows.addAll(seen.keySet());
    return new Result(at, rows, Answers.failure(answer), answer instanceof Answer.Samples);
  }

  private Result result(
      Lookup lookup, Instant at, Answer current, Optional<Answer> second, boolean isOfCalls) {
    if (is(current, Answer.Trouble.REJECTED)) {
      return new Result(at, Set.of(), Answers.failure(current), false);
    }
    Set<List<String>> rows = rows(lookup, current);
    String failure = Answers.failure(current);
    Remembered known = remembered.get(lookup);
    boolean isUnread =
        second.orElse(null) instanceof Answer.Failed failed
            && !failed.isWrongQuery()
            && !Answers.failure(failed).isEmpty();
    if (isUnread && (isOfCalls || isFollowed(lookup, at))) {
      known = new Remembered(at, RETRY, at, known == null ? Set.of() : known.rows());
    } else if (second.isPresent()) {
      rows.addAll(rows(lookup, second.get()));
      failure = failure.isEmpty() ? Answers.failure(second.get()) : failure;
      known = new Remembered(at, MAX_REUSE, at, Set.of());
    }
    if (known != null && failure.isEmpty()) {
      rows.addAll(known.rows());
      remembered.put(lookup, new Remembered(known.at(), known.reuse(), at, rows));
    }
    return new Result(at, rows, failure, false);
  }

  private static Set<List<String>> rows(Lookup lookup, Answer answer) {
    return new LinkedHashSet<>(
        answer instanceof Answer.Samples samples ? lookup.rows(samples) : List.of());
  }

  private static boolean is(Answer answer, Answer.Trouble trouble) {
    return answer instanceof Answer.Failed failed && failed.trouble() == trouble;
  }
}
