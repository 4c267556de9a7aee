package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.promql.RangeDurations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Reads the past from one server in the background, so that a slow answer can serve a later fetch.
 * Thread-safe.
 *
 * <p>A query is not sent again while it runs, or while its answer cannot change. After a failure
 * there is a pause, which grows from 30 seconds to 5 minutes. The last answer stands in for up to
 * half an hour if it changes only in steps. Any other stands in for 2 minutes, unless the query
 * fails.
 *
 * <p>A count over half an hour is treated like the past until ten minutes after its last failure.
 */
final class PastAnswers {
  private static final Duration MIN_PAUSE = Duration.ofSeconds(30);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(5);
  private static final Duration MAX_AGE = Duration.ofMinutes(30);
  private static final Duration MAX_AGE_OF_CHANGING = Duration.ofMinutes(2);

  private static final Duration SLOW_FOR = Duration.ofMinutes(10);

  /** Each batch has its own deadline, so that a site of any size can be read. */
  private static final int BATCH_SIZE = 100;

  private final InstantSource clock;
  private final Map<Query, Kept> kept = new HashMap<>();
  private final Map<Query, CompletableFuture<Map<Query, Answer>>> running = new HashMap<>();

  /** The time at which each long count last failed. */
  private final Map<Query, Instant> slowCounts = new ConcurrentHashMap<>();

  /** An answer, its time, the time at which to ask again, and how long it may stand in. */
  private record Kept(Answer answer, Instant from, Instant due, Duration maxAge) {}

  /**
   * The connection of one fetch to the server.
   *
   * @param start sends queries in the background
   * @param await waits for them, and returns the answer for those that have not finished
   * @param isRound whether another fetch will follow soon, which can use the late answers
   */
  record Reader(
      Function<Set<Query>, CompletableFuture<Map<Query, Answer>>> start,
      Function<CompletableFuture<?>, Answer> await,
      boolean isRound) {}

  PastAnswers(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns a function that sends the queries about the present first, and then reads the past. */
  Function<Set<Query>, Map<Query, Answer>> around(
      Function<Set<Query>, Map<Query, Answer>> send, Reader reader) {
    Instant now = clock.instant();
    slowCounts.values().removeIf(at -> Duration.between(at, now).abs().compareTo(SLOW_FOR) > 0);
    return queries -> {
      Set<Query> present = new LinkedHashSet<>();
      Set<Query> past = new LinkedHashSet<>();
      queries.forEach(
          one ->
              (PastQueries.readsThePast(one) || slowCounts.containsKey(one) ? past : present)
                  .add(one));
      Map<Query, Answer> answers =
          new LinkedHashMap<>(present.isEmpty() ? Map.of() : send.apply(present));
      // A server that answers nothing must not seem to answer in part.
      answers.putAll(Replacements.failLike(answers, past).orElseGet(() -> ask(reader, past, now)));
      noteSlowCounts(answers, now);
      return answers;
    };
  }

  private void noteSlowCounts(Map<Query, Answer> answers, Instant now) {
    List<Query> failed =
        answers.keySet().stream()
            .filter(query -> answers.get(query) instanceof Answer.Failed)
            .toList();
    List<Query> counts =
        failed.stream().filter(query -> RangeDurations.hasLongCount(query.text())).toList();
    boolean isServerDown = failed.size() == answers.size() && counts.size() < failed.size();
    if (!isServerDown) {
      counts.forEach(query -> slowCounts.put(query, now));
    }
  }

  private Map<Query, Answer> ask(Reader reader, Set<Query> queries, Instant now) {
    AtomicBoolean isLate = new AtomicBoolean();
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Set<CompletableFuture<Map<Query, Answer>>> awaited = new HashSet<>();
    synchronized (this) {
      Instant time = clock.instant();
      kept.values()
          .removeIf(
              old -> time.isBefore(old.from()) || time.isAfter(old.from().plus(old.maxAge())));
      running.values().removeIf(CompletableFuture::isDone);
      List<Query> due = new ArrayList<>();
      for (Query query : queries) {
        Kept old = kept.get(query);
        if (old != null) {
          answers.put(query, old.answer());
        }
        CompletableFuture<Map<Query, Answer>> read = running.get(query);
        if (read == null && (old == null || !time.isBefore(old.due()))) {
          due.add(query);
        } else if (read != null && !reader.isRound()) {
          awaited.add(read);
        }
      }
      start(reader, due)
          .forEach(
              (batch, sent) -> {
                var read = sent.thenApply(all -> keepAll(all, now, isLate.get()));
                batch.forEach(query -> running.put(query, read));
                awaited.add(read);
              });
    }
    Answer unfinished =
        reader.await().apply(CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new)));
    isLate.set(true);
    awaited.forEach(read -> answers.putAll(read.getNow(Map.of())));
    queries.forEach(query -> answers.putIfAbsent(query, unfinished));
    answers.keySet().retainAll(queries);
    return answers;
  }

  /** Sends the queries on usual traffic in one batch after the other, and the rest beside them. */
  private static Map<Set<Query>, CompletableFuture<Map<Query, Answer>>> start(
      Reader reader, List<Query> queries) {
    Map<Set<Query>, CompletableFuture<Map<Query, Answer>>> batches = new LinkedHashMap<>();
    // Sorting keeps the queries together that can be merged.
    List<Query> ofTraffic =
        queries.stream()
            .filter(PastQueries::hasSteps)
            .sorted(Comparator.comparing(Query::text))
            .toList();
    CompletableFuture<Map<Query, Answer>> last = CompletableFuture.completedFuture(Map.of());
    for (int from = 0; from < ofTraffic.size(); from += BATCH_SIZE) {
      Set<Query> batch =
          new LinkedHashSet<>(
              ofTraffic.subList(from, Math.min(ofTraffic.size(), from + BATCH_SIZE)));
      last =
          last.thenCompose(
              before ->
                  Replacements.failLike(before, batch)
                      .map(CompletableFuture::completedFuture)
                      .orElseGet(() -> reader.start().apply(batch)));
      batches.put(batch, last);
    }
    Set<Query> others = new LinkedHashSet<>(queries);
    ofTraffic.forEach(others::remove);
    if (!others.isEmpty()) {
      batches.put(others, reader.start().apply(others));
    }
    return batches;
  }

  /** Notes new answers, and returns those to use. */
  private synchronized Map<Query, Answer> keepAll(
      Map<Query, Answer> answers, Instant asked, boolean isLate) {
    Map<Query, Answer> best = new HashMap<>();
    answers.forEach(
        (query, answer) -> {
          Kept next = next(query, answer, asked, isLate);
          kept.put(query, next);
          best.put(query, next.answer());
        });
    return best;
  }

  private Kept next(Query query, Answer answer, Instant asked, boolean isLate) {
    Instant now = clock.instant();
    boolean isConstant = PastQueries.isConstant(query);
    if (answer instanceof Answer.Samples && !isConstant) {
      return new Kept(answer, asked, isLate ? now.plus(MIN_PAUSE) : asked, MAX_AGE_OF_CHANGING);
    }
    if (answer instanceof Answer.Samples all && !all.isPartial()) {
      long seconds = asked.getEpochSecond();
      Instant step = Instant.ofEpochSecond(seconds - seconds % PastQueries.STEP.toSeconds());
      return new Kept(answer, step, step.plus(PastQueries.STEP), MAX_AGE);
    }
    Kept old = kept.get(query);
    if (old == null || (!isConstant && old.answer() instanceof Answer.Samples)) {
      return new Kept(answer, now, now.plus(MIN_PAUSE), MAX_AGE);
    }
    Duration age = Duration.between(old.from(), now);
    Duration pause = Collections.min(List.of(MIN_PAUSE.plus(age), MAX_PAUSE));
    Answer best = old.answer() instanceof Answer.Samples ? old.answer() : answer;
    return new Kept(best, old.from(), now.plus(pause), MAX_AGE);
  }
}
