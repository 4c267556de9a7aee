package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the queries whose last answer was too small to be worth compressing. Prometheus spends
 * more time on setting up gzip than on most queries. Thread-safe.
 */
public final class SmallAnswers {
  /** About 50 kB. */
  private static final int MAX_SAMPLES = 500;

  private static final int MAX_QUERIES = 10_000;

  /** Hash codes are enough, because a mistake only costs time. */
  private final Set<Integer> queries = ConcurrentHashMap.newKeySet();

  private volatile boolean hasOthers;

  /** The answer to a new query is expected to be small if all answers so far were. */
  boolean isExpected(Query query) {
    return queries.contains(query.text().hashCode()) || (!queries.isEmpty() && !hasOthers);
  }

  void record(Query query, Answer answer) {
    if (queries.size() >= MAX_QUERIES) {
      queries.clear();
    }
    if (answer instanceof Answer.Samples all && all.samples().size() <= MAX_SAMPLES) {
      queries.add(query.text().hashCode());
    } else {
      hasOthers = true;
      queries.remove(query.text().hashCode());
    }
  }
}
