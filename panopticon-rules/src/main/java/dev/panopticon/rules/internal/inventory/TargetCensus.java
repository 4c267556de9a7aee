package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The first fetch of a round of discovery, and the only one that lists targets. Families, workloads
 * and unrated jobs all read its {@link Inventory}. Not thread-safe.
 */
public final class TargetCensus {

  private final Snapshot snapshot;
  private final Replies replies;
  private final Map<Query, Inventory> inventories = new HashMap<>();

  /** Sends the queries with which a round begins. */
  public TargetCensus(Collection<Query> queries, SampleSource source) {
    this.snapshot = source.fetch(queries);
    this.replies = new Replies(source, snapshot);
  }

  /** Returns the query for the scraped targets, and then that for the pushing ones. */
  public static List<Query> queries(List<LabelMatcher> where) {
    return List.of(scraped(where), query(Job.TARGET_INFO, where));
  }

  /**
   * Returns the query for all scraped targets, except for the sidecars of the Prometheus operator.
   */
  public static Query scraped(List<LabelMatcher> where) {
    return query(Job.UP, where);
  }

  private static Query query(String metric, List<LabelMatcher> where) {
    return Query.of(
        ParsedQuery.addMatchers(where, "%s{%s,%s}".formatted(metric, Job.ANY, Job.NO_SIDECAR)));
  }

  /** Returns all answers, including those that are not about targets. */
  public Snapshot snapshot() {
    return snapshot;
  }

  /** Returns the targets that a query has listed. */
  public Inventory inventory(Query listing) {
    return inventories.computeIfAbsent(
        listing, query -> Inventory.of(replies.samples(query).stream().map(Target::of).toList()));
  }

  /** Returns why targets may be missing from an inventory, or an empty string. */
  public String failure(Query listing) {
    return replies.failureOf(listing);
  }

  /** Returns whether the source has data, and has listed all targets. */
  public boolean isComplete(Query listing) {
    return snapshot.answer(listing) instanceof Answer.Samples all && !all.isPartial();
  }
}
