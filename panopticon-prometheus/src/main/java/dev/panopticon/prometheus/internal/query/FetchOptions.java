package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.prometheus.access.Access;
import java.time.Clock;
import java.time.Duration;

/**
 * The options of a source: how its servers are reached, and how much time a fetch may take.
 *
 * @param deadline for a whole snapshot
 * @param requestDeadline for one request and its answer
 * @param clock this machine's clock
 * @param replicaLabels the labels that may tell equal servers apart
 * @param mergesQueries whether queries that differ only in label values are sent as one
 * @param historyDeadline for one call that reads the history
 */
public record FetchOptions(
    Tenant tenant,
    Duration deadline,
    Duration requestDeadline,
    Clock clock,
    RetryPolicy retries,
    ReplicaLabels replicaLabels,
    boolean mergesQueries,
    Duration historyDeadline) {

  /** Short, because looking up what changed before a fault delays its alert. */
  private static final Duration DEFAULT_HISTORY_DEADLINE = Duration.ofSeconds(3);

  private static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);
  private static final Duration MIN_DEADLINE = Duration.ofMillis(1);
  private static final Duration MAX_DEADLINE = Duration.ofDays(1);

  /** Checks the limits. */
  public FetchOptions {
    requireInRange("the deadline", deadline);
    requireInRange("the request deadline", requestDeadline);
    requireInRange("the history deadline", historyDeadline);
  }

  /** Rejects a duration that is not between 1 millisecond and 1 day. */
  public static void requireInRange(String name, Duration duration) {
    if (duration.compareTo(MIN_DEADLINE) < 0 || duration.compareTo(MAX_DEADLINE) > 0) {
      throw new IllegalArgumentException(name + " must be between 1 ms and 1 day, was " + duration);
    }
  }

  /** Returns the defaults. The request deadline is longer than any other, so as good as none. */
  public static FetchOptions defaults() {
    return new FetchOptions(
        Tenant.first(),
        DEFAULT_DEADLINE,
        MAX_DEADLINE,
        Clock.systemUTC(),
        RetryPolicy.atRandom(),
        ReplicaLabels.known(),
        true,
        DEFAULT_HISTORY_DEADLINE);
  }

  /** Returns how requests are authorized. */
  public Access access() {
    return tenant.access();
  }

  /** Returns these options for another tenant. */
  public FetchOptions withTenant(Tenant changed) {
    return new FetchOptions(
        changed,
        deadline,
        requestDeadline,
        clock,
        retries,
        replicaLabels,
        mergesQueries,
        historyDeadline);
  }

  /** Returns these options with another deadline for a whole snapshot. */
  public FetchOptions withDeadline(Duration changed) {
    return new FetchOptions(
        tenant,
        changed,
        requestDeadline,
        clock,
        retries,
        replicaLabels,
        mergesQueries,
        historyDeadline);
  }

  /** Returns these options with another deadline for each request. */
  public FetchOptions withRequestDeadline(Duration changed) {
    return new FetchOptions(
        tenant, deadline, changed, clock, retries, replicaLabels, mergesQueries, historyDeadline);
  }

  /** Returns these options with another clock. */
  public FetchOptions withClock(Clock changed) {
    return new FetchOptions(
        tenant,
        deadline,
        requestDeadline,
        changed,
        retries,
        replicaLabels,
        mergesQueries,
        historyDeadline);
  }

  /** Returns these options with another retry policy. */
  public FetchOptions withRetries(RetryPolicy changed) {
    return new FetchOptions(
        tenant,
        deadline,
        requestDeadline,
        clock,
        changed,
        replicaLabels,
        mergesQueries,
        historyDeadline);
  }

  /** Returns these options with other labels that may tell equal servers apart. */
  public FetchOptions withReplicaLabels(ReplicaLabels changed) {
    return new FetchOptions(
        tenant, deadline, requestDeadline, clock, retries, changed, mergesQueries, historyDeadline);
  }

  /** Returns these options with the merging of queries turned on or off. */
  public FetchOptions withQueryMerging(boolean changed) {
    return new FetchOptions(
        tenant, deadline, requestDeadline, clock, retries, replicaLabels, changed, historyDeadline);
  }

  /** Returns a copy with another time limit for reading the history. */
  public FetchOptions withHistoryDeadline(Duration changed) {
    return new FetchOptions(
        tenant, deadline, requestDeadline, clock, retries, replicaLabels, mergesQueries, changed);
  }
}
