package dev.panopticon.prometheus;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.internal.query.FetchOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Builds the status of clusters from ratings that Prometheus has already computed. The command
 * {@code panopticon export} generates recording rules that store a <em>verdict</em> for each check:
 * the rating of the check, and how many of its instances have each rating (for example, 2 healthy
 * and 1 critical). This class reads those verdicts. Three queries are enough for any number of
 * clusters and nodes. Immutable and thread-safe.
 *
 * <p>Each status has ratings, instance counts, root causes and explanations. The recording rules
 * have already applied the delays that checks set with {@code for} and {@code recover-for}. A
 * status has no samples, so it cannot show the names or values of single instances, and does not
 * support what-if analysis. If you need those, evaluate that cluster with its original queries.
 *
 * <p>If the recorded rating of a check is missing or too old, the check is rated unknown, and the
 * data source (Prometheus) is reported as the root cause. If several servers evaluate the recording
 * rules, the worst of their ratings is used.
 *
 * <p>The recording rules also store a checksum of each component's checks. If it does not match the
 * rules that you pass to {@link #read}, the recording rules were exported from a different version.
 * The checks of that component are then rated unknown, except for those that are recorded as
 * critical.
 *
 * <p>Rules can have templates (families) that generate components from the labels in the data. If
 * these components have not been {@linkplain Cluster#discover(SampleSource) discovered} yet,
 * further queries look for them on the server that holds the verdicts. If that server does not have
 * the original samples, run the discovery on one that does, and pass the resulting cluster.
 * Otherwise the family is rated unknown.
 */
public final class Verdicts {
  private static final Duration DEFAULT_MAX_AGE = Duration.ofMinutes(2);

  private final SampleSource store;
  private final Duration maxAge;

  private Verdicts(SampleSource store, Duration maxAge) {
    this.store = store;
    this.maxAge = maxAge;
  }

  /**
   * Returns a reader for the check ratings that exported recording rules have written to the given
   * store.
   *
   * @param store a source that evaluates PromQL, such as a {@link PrometheusSource}
   */
  public static Verdicts of(SampleSource store) {
    Objects.requireNonNull(store, "store");
    return new Verdicts(
        store instanceof PrometheusSource server ? server::fetchOnly : store, DEFAULT_MAX_AGE);
  }

  /**
   * Returns a copy with a different age limit for the ratings that the recording rules have stored.
   * A check is rated unknown if its stored rating is older than the limit. The default is 2
   * minutes. The limit should be at least two evaluation intervals of the recording rules, plus any
   * delay of remote write.
   *
   * @throws IllegalArgumentException if the age is not between 1 millisecond and 1 day
   */
  public Verdicts withMaxAge(Duration age) {
    FetchOptions.requireInRange("the maximum age", age);
    return new Verdicts(store, age);
  }

  /**
   * Returns the status of each cluster, built from the ratings that the exported recording rules
   * have stored. The result has the same keys and order as the argument.
   *
   * <p>The call blocks no longer than the time limit of the source that was passed to {@link #of},
   * plus the time to {@linkplain Cluster#discover(SampleSource) discover} any generated components.
   * Network and server failures are not thrown; they make the status unknown.
   *
   * @param clusters the clusters to read. Each key is the label value that identifies a cluster in
   *     the recorded series. Each value holds the rules that were exported for that cluster
   */
  public Map<String, ClusterStatus> read(Map<String, Cluster> clusters) {
    if (clusters.isEmpty()) {
      return Map.of();
    }
    Map<String, Cluster> discovered = new LinkedHashMap<>(clusters);
    discovered.replaceAll(
        (name, cluster) -> isDiscovered(cluster) ? cluster : cluster.discover(store));
    VerdictQueries queries = VerdictQueries.of(clusters.keySet(), maxAge);
    VerdictAnswers answers = new VerdictAnswers(queries, store.fetch(queries.all()), maxAge);
    Map<String, ClusterStatus> statuses = new LinkedHashMap<>();
    discovered.forEach((name, cluster) -> statuses.put(name, answers.status(name, cluster)));
    return Collections.unmodifiableMap(statuses);
  }

  private static boolean isDiscovered(Cluster cluster) {
    return cluster.discovery().map(found -> found.problems().isEmpty()).orElse(true);
  }
}
