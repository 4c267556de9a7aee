package dev.panopticon.core.sample;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A source of samples, such as a Prometheus server, recorded scrapes, or a test.
 *
 * <p>Implementations are thread-safe.
 */
@FunctionalInterface
public interface SampleSource {
  /**
   * Returns a source for an application's own metrics. As in a scrape by Prometheus, each sample
   * gets the labels {@code job} and {@code instance}, and there is a series {@code up}.
   *
   * <p>The source evaluates PromQL itself, and remembers its scrapes for as long as the queries
   * read them. So create one and reuse it. A check is unknown until its ranges have been observed,
   * which for a rate takes two fetches. If the supplier throws or its text is invalid, all queries
   * fail.
   *
   * @param text returns the metrics in the Prometheus text format or OpenMetrics, as {@code
   *     registry::scrape} of Micrometer does. It is called once for each fetch
   * @throws IllegalArgumentException if the job or the instance is blank
   */
  static SampleSource ofExposition(String job, String instance, Supplier<String> text) {
    return new ExpositionSource(new Target(job, instance), text);
  }

  /**
   * Returns a source like {@link #ofExposition(String, String, Supplier)} that takes the time of
   * each fetch from the given clock. A test can move that clock, and so fill a range without
   * waiting. If the clock is set back, the source forgets its scrapes.
   *
   * @throws IllegalArgumentException if the job or the instance is blank
   */
  static SampleSource ofExposition(
      String job, String instance, Supplier<String> text, InstantSource clock) {
    return new ExpositionSource(new Target(job, instance), text)
        .withClock(clock.withZone(ZoneOffset.UTC));
  }

  /**
   * Runs the queries and returns a snapshot with one answer for each.
   *
   * <p>The samples returned for a {@linkplain Query#timed() timed query} carry the time at which
   * they were scraped. If the source does not know that time, the sample has no timestamp.
   *
   * <p>The call blocks no longer than the source's deadline. It never throws because of an external
   * failure such as an unreachable server: a query that could not be answered gets an {@link
   * Answer.Failed}. If the thread is interrupted, the call returns failed answers and leaves the
   * interrupt flag set.
   */
  Snapshot fetch(Collection<Query> queries);

  /**
   * Runs the queries of several clusters that share this source, and returns one snapshot for each
   * cluster, in the same order. The result is as if {@link #fetch} had been called for each
   * cluster, which is what the default implementation does.
   */
  default List<Snapshot> fetchEach(List<? extends Collection<Query>> queriesOfEachCluster) {
    return queriesOfEachCluster.stream().map(this::fetch).toList();
  }

  /**
   * Returns whether {@link #fetchEach} fetches all clusters together, by combining their similar
   * queries and applying one time limit to the whole call. If false, it fetches one cluster after
   * the other. The default is false.
   */
  default boolean mergesQueries() {
    return false;
  }

  /**
   * Returns one snapshot for each step of a past period, oldest first, or none if the source has no
   * history. A watch calls this when a root cause begins, to find out what changed. The call must
   * end within a few seconds, and a failure must not affect later fetches. A source that wraps
   * another one should pass the call on.
   */
  default Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    return Stream.empty();
  }

  /**
   * Runs queries that a discovery sends only now and then, and whose text depends on earlier
   * answers. Finding nothing is an ordinary result, which the source need not explain. The default
   * is {@link #fetch}. A source that has read the usual queries in advance, as a replay does,
   * overrides this to answer the others. A source that wraps another one should pass the call on.
   */
  default Snapshot search(Collection<Query> queries) {
    return fetch(queries);
  }

  /**
   * Runs one query about the whole store, such as which clusters it has. A source should add no
   * queries of its own, and a failure should not affect later fetches. The default is {@link
   * #fetch}.
   */
  default Answer probe(Query query) {
    return fetch(List.of(query)).answer(query);
  }
}
