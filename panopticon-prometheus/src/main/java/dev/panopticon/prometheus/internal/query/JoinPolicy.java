package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.merge.MergedQuery;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which queries to one server are sent in a {@link JoinedQuery}. A query stays apart while
 * its own answers are large, slow, or more than plain samples. Thread-safe.
 */
final class JoinPolicy {
  /** Fewer requests are not worth making the server's query log harder to read. */
  private static final int MIN_QUERIES = 10;

  /** With more samples, labelling them costs the server more than a request does. */
  private static final int MAX_SAMPLES = 100;

  private static final int MAX_REMEMBERED = 10_000;
  private static final Duration PAUSE = Duration.ofMinutes(5);

  /** Hash codes are enough, because a mistake only costs a request. */
  private final Set<Integer> apart = ConcurrentHashMap.newKeySet();

  private volatile OptionalLong pausedAtNanos = OptionalLong.empty();

  /** Returns the queries to join. */
  List<MergedQuery> choose(List<MergedQuery> queries, long nanos) {
    if (queries.size() < MIN_QUERIES
        || pausedAtNanos.stream().anyMatch(at -> nanos - at < PAUSE.toNanos())) {
      return List.of();
    }
    List<MergedQuery> chosen =
        queries.stream()
            .filter(one -> one.isJoinable() && !apart.contains(one.query().hashCode()))
            .toList();
    return chosen.size() < MIN_QUERIES ? List.of() : chosen;
  }

  /** Notes the answer to a query, whether it was sent by itself or as a part. */
  void record(Query query, Answer answer, boolean isSlow) {
    if (apart.size() >= MAX_REMEMBERED) {
      apart.clear();
    }
    if (!isSlow
        && answer instanceof Answer.Samples all
        && all.samples().size() <= MAX_SAMPLES
        && !all.isPartial()
        && all.warnings().isEmpty()
        && all.hints().isEmpty()) {
      apart.remove(query.hashCode());
    } else {
      apart.add(query.hashCode());
    }
  }

  /** Stops joining for some minutes, because a joined query has failed or was slow. */
  void pause(long nanos) {
    pausedAtNanos = OptionalLong.of(nanos);
  }
}
