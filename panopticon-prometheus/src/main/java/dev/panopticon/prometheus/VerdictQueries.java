package dev.panopticon.prometheus;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.sample.Query;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The three queries for recorded verdicts. A series stays visible for five minutes after its rule
 * fails or its ruler dies, so they select by the times of samples.
 *
 * @param ratings the current rating of each check, and the fingerprint of each component
 * @param votes the votes that belong to these ratings
 * @param times the time of the last verdict of each cluster, in seconds
 */
record VerdictQueries(Query ratings, Query votes, Query times) {
  static final String FINGERPRINT = "panopticon:component_fingerprint";

  /**
   * With more clusters than this, the queries select all, because VictoriaMetrics limits the length
   * of a query.
   */
  private static final int MAX_NAMED = 20;

  static VerdictQueries of(Collection<String> clusters, Duration maxAge) {
    String only =
        clusters.size() > MAX_NAMED
            ? "cluster!=\"\""
            : new LabelMatcher("cluster", List.copyOf(clusters)).toString();
    String ratings = "panopticon:check_rating{" + only + "}";
    String fingerprints = FINGERPRINT + "{" + only + "}";
    String oldest = "time() - " + BigDecimal.valueOf(maxAge.toMillis(), 3).toPlainString();
    // Healthy votes are always recorded, so their time stands for all. Most other kinds are 0.
    String healthy = "panopticon:check_votes{" + only + ",vote=\"0\"}";
    String others = "panopticon:check_votes{" + only + ",vote!=\"0\"} > 0";
    // Votes may just arrive later than their rating; if their rule fails, the source is a cause.
    String failed =
        "timestamp(%s) < ignoring (vote) timestamp(%s)".formatted(healthy, ratings)
            + " and on (cluster) panopticon:root_cause{component=\"source\"}";
    return new VerdictQueries(
        Query.of(
            "%1$s and timestamp(%1$s) >= %3$s or %2$s and timestamp(%2$s) >= %3$s"
                .formatted(ratings, fingerprints, oldest)),
        Query.of(
            "((%1$s or %2$s) and ignoring (vote) timestamp(%1$s) >= %3$s) unless ignoring (vote) (%4$s)"
                .formatted(healthy, others, oldest, failed)),
        Query.of("max by (cluster) (timestamp(panopticon:cluster_rating))"));
  }

  List<Query> all() {
    return List.of(ratings, votes, times);
  }
}
