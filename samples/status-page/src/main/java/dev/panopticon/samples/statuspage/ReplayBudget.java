package dev.panopticon.samples.statuspage;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.samples.statuspage.archive.ReplayedPast;
import java.time.Duration;

/**
 * Bounds the memory of a replay, and the work that it gives Prometheus.
 *
 * <p>Range queries return an hour at once, and skip no query. For 400 services that is 600 MB. So a
 * cluster whose hour does not fit into an eighth of the heap is read one instant at a time. That is
 * much slower, so its period shrinks as the cluster grows.
 *
 * @param size the estimated number of samples of one instant
 */
record ReplayBudget(long size, long heapBytes) {
  /** The time that one range query covers. */
  static final Duration PART = Duration.ofHours(1);

  /** Beyond this, Prometheus needs minutes for the queries that read a day, whatever the heap. */
  private static final long MAX_PART_BYTES = 256L << 20;

  private static final int BYTES_PER_SAMPLE = 110;

  /** A round skips most queries, so it does not show how many samples they have. */
  private static final int SAMPLES_PER_QUERY = 4;

  /** The size at which a replay of single instants would cover its whole period. */
  private static final int FULL_SIZE = 4_000;

  static ReplayBudget of(Snapshot round, long heapBytes) {
    long samples =
        round.answers().values().stream()
            .mapToLong(answer -> answer instanceof Answer.Samples all ? all.samples().size() : 0)
            .sum();
    return new ReplayBudget(
        Math.max(samples, (long) SAMPLES_PER_QUERY * round.answers().size()), heapBytes);
  }

  boolean allowsRanges() {
    return size * BYTES_PER_SAMPLE * PART.dividedBy(ReplayedPast.STEP)
        <= Math.min(heapBytes / 8, MAX_PART_BYTES);
  }

  /** Returns how much of a period is replayed, in whole hours. */
  Duration length(Duration wanted) {
    return allowsRanges() || size <= FULL_SIZE
        ? wanted
        : Duration.ofHours(Math.max(1, wanted.toHours() * FULL_SIZE / size));
  }
}
