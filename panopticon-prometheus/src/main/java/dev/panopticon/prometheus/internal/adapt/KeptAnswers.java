package dev.panopticon.prometheus.internal.adapt;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cache of a source. It holds the answers to queries whose {@link Age} allows that, and reads
 * them in the background, so that a slow answer can serve a later fetch. Thread-safe.
 *
 * <p>A query is not sent again while it runs. A fetch waits for it until the deadline if nothing is
 * kept, and otherwise only briefly. After a failure there is a pause, which grows to 5 minutes.
 */
public final class KeptAnswers {
  private static final Duration MIN_PAUSE = Duration.ofSeconds(30);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

  /** Each batch has its own deadline, so that a site of any size can be read. */
  private static final int BATCH_SIZE = 100;

  private final InstantSource clock;
  private final Map<Key, Entry> entries = new HashMap<>();

  /** A query that fails on one server may still succeed on another. */
  private record Key(Object server, String query) {}

  /**
   * The connection of one fetch to a server.
   *
   * @param send sends queries and waits for them
   * @param start sends queries in the background
   * @param await waits for those, briefly if true, and returns the answer for unfinished ones
   */
  public record Connection(
      Object server,
      QueryAges ages,
      Function<Set<Query>, Map<Query, Answer>> send,
      Function<Set<Query>, CompletableFuture<Map<Query, Answer>>> start,
      BiFunction<CompletableFuture<?>, Boolean, Answer> await) {}

  /** Creates an empty cache. */
  public KeptAnswers(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns a function for one fetch, which first sends the queries that must be read now. */
  public Function<Set<Query>, Map<Query, Answer>> before(Connection server) {
    Map<Query, Answer> fresh = new ConcurrentHashMap<>();
    Instant now = clock.instant();
    synchronized (this) {
      entries
          .values()
          .removeIf(old -> old.running.isDone() && !old.isWithin(Age.STEP.limit(), now));
    }
    return queries -> {
      Map<Query, Answer> answers = new LinkedHashMap<>();
      Set<Query> present = new LinkedHashSet<>();
      Set<Query> lenient = new LinkedHashSet<>();
      for (Query query : queries) {
        boolean isNow = server.ages().of(query) == Age.NOW;
        if (isNow) {
          forget(new Key(server.server(), query.text()));
        }
        Answer known = fresh.get(query);
        if (known != null) {
          answers.put(query, known);
        } else {
          (isNow ? present : lenient).add(query);
        }
      }
      answers.putAll(present.isEmpty() ? Map.of() : server.send().apply(present));
      if (!lenient.isEmpty()) {
        // A server that answers nothing must not seem to answer in part.
        answers.putAll(
            AnswerMaps.failLike(answers, lenient)
                .orElseGet(() -> read(server, lenient, now, fresh)));
      }
      return answers;
    };
  }

  /** Counts from the time of a fault would later look like requests that succeeded. */
  private synchronized void forget(Key key) {
    entries.remove(key);
  }

  private Map<Query, Answer> read(
      Connection server, Set<Query> queries, Instant asked, Map<Query, Answer> fresh) {
    Map<Query, Entry> own = new LinkedHashMap<>();
    List<CompletableFuture<?>> awaited = new ArrayList<>();
    boolean isBrief = true;
    synchronized (this) {
      Instant now = clock.instant();
      Set<Query> due = new LinkedHashSet<>();
      for (Query query : queries) {
        Entry entry =
            entries.computeIfAbsent(new Key(server.server(), query.text()), key -> new Entry(now));
        Age age = server.ages().of(query);
        entry.expire(age, now);
        own.put(query, entry);
        isBrief &= entry.answer != null || age == Age.LATEST_IF_QUICK;
        if (entry.isDue(age, now)) {
          due.add(query);
        } else if (entry.answer == null) {
          awaited.add(entry.running);
        }
      }
      start(server, due)
          .forEach((batch, sent) -> {
            CompletableFuture<?> kept =
                sent.thenAccept(answers -> {
                  keep(batch, server.ages(), own, answers, asked);
                  fresh.putAll(answers);
                });
            batch.forEach(query -> Objects.requireNonNull(own.get(query)).running = kept);
            awaited.add(kept);
          });
    }
    Answer unfinished =
        server
            .await()
            .apply(CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new)), isBrief);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    synchronized (this) {
      own.forEach((query, entry) -> answers.put(query, entry.answerOr(unfinished, asked)));
    }
    return answers;
  }

  private synchronized void keep(
      Set<Query> batch,
      QueryAges ages,
      Map<Query, Entry> own,
      Map<Query, Answer> answers,
      Instant asked) {
    for (Query query : batch) {
      Answer answer = answers.getOrDefault(query, Answer.failed("not asked"));
      Objects.requireNonNull(own.get(query)).keep(answer, ages.of(query), asked, clock.instant());
    }
  }

  /** Sends the queries on usual traffic in one batch after the other, and the rest beside them. */
  private static Map<Set<Query>, CompletableFuture<Map<Query, Answer>>> start(
      Connection server, Set<Query> queries) {
    Map<Set<Query>, CompletableFuture<Map<Query, Answer>>> batches = new LinkedHashMap<>();
    // Sorting keeps the queries together that can be merged.
    List<Query> ofTraffic =
        queries.stream()
            .filter(query -> server.ages().of(query) == Age.STEP)
            .sorted(Comparator.comparing(Query::text))
            .toList();
    CompletableFuture<Map<Query, Answer>> last = CompletableFuture.completedFuture(Map.of());
    for (int from = 0; from < ofTraffic.size(); from += BATCH_SIZE) {
      Set<Query> batch =
          new LinkedHashSet<>(
              ofTraffic.subList(from, Math.min(ofTraffic.size(), from + BATCH_SIZE)));
      last =
          last.thenCompose(before ->
              AnswerMaps.failLike(before, batch)
                  .map(CompletableFuture::completedFuture)
                  .orElseGet(() -> server.start().apply(batch)));
      batches.put(batch, last);
    }
    Set<Query> others = new LinkedHashSet<>(queries);
    ofTraffic.forEach(others::remove);
    if (!others.isEmpty()) {
      batches.put(others, server.start().apply(others));
    }
    return batches;
  }

  /** The state of one query, guarded by the lock of the cache. */
  private static final class Entry {
    private @Nullable Answer answer;

    /** When the answer was asked for, or when a series of failures began. */
    private Instant since;

    private Instant pausedUntil = Instant.MIN;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);

    /** Whether a fetch has gone on without the answer that is being read. */
    private boolean isSlow;

    Entry(Instant now) {
      since = now;
    }

    boolean isWithin(Duration limit, Instant now) {
      return Duration.between(since, now).abs().compareTo(limit) <= 0;
    }

    void expire(Age age, Instant now) {
      if (now.isBefore(since)
          || (answer instanceof Answer.Samples && !isWithin(age.limit(), now))) {
        answer = null;
      }
    }

    boolean isDue(Age age, Instant now) {
      boolean isUpToDate = isWhole(answer) && now.isBefore(age.due(since));
      return running.isDone() && (answer == null || (!isUpToDate && !now.isBefore(pausedUntil)));
    }

    /** Keeps the failure of an unfinished query, so that only one fetch waits long for it. */
    Answer answerOr(Answer unfinished, Instant asked) {
      isSlow = !running.isDone();
      if (answer == null) {
        answer = unfinished;
        since = asked;
      }
      return answer;
    }

    void keep(Answer next, Age age, Instant asked, Instant now) {
      if (isWhole(next) || (next instanceof Answer.Samples && !age.survivesFailure())) {
        answer = next;
        since = asked;
        pausedUntil = isSlow ? now.plus(MIN_PAUSE) : Instant.MIN;
        return;
      }
      if (!isWhole(answer) || !age.survivesFailure()) {
        since = answer == null || isWhole(answer) ? now : since;
        answer = next;
      }
      // Failures cannot be rated without the longer windows, so their first retry comes at once.
      Duration pause =
          Duration.between(since, now).plus(age == Age.MINUTES ? Duration.ZERO : MIN_PAUSE);
      pausedUntil = now.plus(Collections.min(List.of(pause, MAX_PAUSE)));
    }

    private static boolean isWhole(@Nullable Answer answer) {
      return answer instanceof Answer.Samples all && !all.isPartial();
    }
  }
}
