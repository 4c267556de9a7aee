package dev.panopticon.prometheus;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.LookBack;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.AccessException;
import dev.panopticon.prometheus.access.ClientFile;
import dev.panopticon.prometheus.internal.adapt.FetchSteps;
import dev.panopticon.prometheus.internal.adapt.KeptAnswers;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import dev.panopticon.prometheus.internal.query.DataHistory;
import dev.panopticon.prometheus.internal.query.FailoverFetch;
import dev.panopticon.prometheus.internal.query.FailoverFetch.Upstream;
import dev.panopticon.prometheus.internal.query.FetchOptions;
import dev.panopticon.prometheus.internal.query.KnownTargets;
import dev.panopticon.prometheus.internal.query.LateSamples;
import dev.panopticon.prometheus.internal.query.QueryRequests;
import dev.panopticon.prometheus.internal.query.RetryPolicy;
import dev.panopticon.prometheus.internal.query.ScopedProbes;
import dev.panopticon.prometheus.internal.query.SlowClusters;
import dev.panopticon.prometheus.internal.query.SplitFetch;
import dev.panopticon.prometheus.internal.query.Steps;
import dev.panopticon.prometheus.internal.query.Tenant;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A source of samples that queries a Prometheus server, with optional failover to other servers
 * that hold the same data. It also works with VictoriaMetrics, Thanos, Mimir and other servers that
 * have the same HTTP API.
 *
 * <p>A call of {@link #fetch} returns a snapshot, which holds one answer (the samples, or a
 * failure) for each query. Its queries are sent concurrently and are evaluated at the same instant.
 * Redirects are not followed, and cookies are not used. A source is thread-safe. Create one and
 * reuse it: it keeps its connections open and remembers the health and clock offset of each server.
 * Copies made by the {@code with} methods share this state. {@link #close} ends its threads at
 * once; otherwise they end when the source is garbage collected.
 *
 * <p><b>Merged queries.</b> Queries that differ only in the values of equality matchers are sent as
 * one, and the result is split again. See {@link #withQueryMerging}.
 *
 * <p><b>Skipped queries.</b> Given the queries from {@code Cluster.plan()}, the source reads the
 * short windows of request checks first, and the rest only where it can change a rating. A skipped
 * query gets an empty answer, or one from the last 5 minutes.
 *
 * <p><b>The past.</b> The queries with which request checks, discovery and the shipped packs read
 * hours or days run in the background, for up to three deadlines. A fetch that has an earlier
 * answer waits only briefly for them. A query that you wrote is never answered from a cache.
 *
 * <p><b>Tenants.</b> {@link #withHeader} and {@link #withAccess} make a copy for another tenant.
 * All copies share one HTTP client, and one {@linkplain #withMaxInFlight limit of requests in
 * flight}. A server that fails for one tenant is not skipped for the others.
 *
 * <p><b>Retries.</b> A query is retried once or twice if the connection is refused or breaks, if
 * the response is truncated, and after HTTP 408, 429, 500, 502, 503 and 504. Other failures, such
 * as a rejected query, wrong credentials or a certificate error, are not retried. The first retry
 * waits 50 to 100 milliseconds, and the second 100 to 200. The time in a {@code Retry-After} header
 * of HTTP 429 or 503 is added to that. There is no retry if the wait would end after the deadline.
 * If the server has answered no query, later fetches do not ask it until that time is over, or for
 * at most 2 minutes.
 *
 * <p><b>Failover.</b> If any query is still unanswered after its retries, or gets HTTP 422, all
 * queries are sent to the next server. A query with HTTP 422 only counts as rejected if all servers
 * reject it. Each server gets an equal share of the remaining time. All answers of a snapshot come
 * from one server: the one that answered the most queries, or the first in a tie. A server that
 * answered no query is skipped for 15 seconds, and this time doubles with each further failure, up
 * to 2 minutes. When that time is over, or if there is no other server to try, the skipped server
 * must answer the test query {@code 1} before it receives the real queries. The snapshot's remarks
 * (notes for the user) name the servers that failed, with the causes.
 *
 * <p><b>Clock skew.</b> Queries are evaluated at the server's current time, in whole milliseconds.
 * That time is the local time plus an offset, which is estimated from the {@code Date} headers of
 * successful responses. Because these headers are only accurate to a second, the offset is adjusted
 * only when a header proves it wrong. If it changes by more than 5 seconds, all queries are sent
 * again with the corrected time. An offset of more than 5 seconds is reported in the snapshot's
 * remarks.
 *
 * <p><b>Late samples.</b> If the samples of a job reach the server late, its queries are evaluated
 * at the time of its newest {@code up} sample instead. They fail if that is older than one scrape
 * interval plus 2 minutes. After such a gap, a query with a range fails until that has filled
 * again.
 *
 * <p><b>No data.</b> If all answers are empty, the source checks whether the server had any
 * matching series in the past 24 hours. If it had none, the server probably does not monitor this
 * cluster. Every answer then becomes a failure with that explanation, so the cluster is rated
 * unknown instead of down.
 *
 * <p><b>Stale responses.</b> A cache or a proxy may return data that is no longer true. An answer
 * therefore counts as failed if:
 *
 * <ul>
 *   <li>a sample's timestamp differs from the requested instant by a second or more,
 *   <li>the {@code Age} header shows that the response is older than the request, or
 *   <li>the {@code Date} header is more than 5 minutes ahead of the local clock or more than 30
 *       seconds behind it. The header may come from a proxy with a wrong clock, and trusting it
 *       could mean rating old samples.
 * </ul>
 *
 * <p>An empty result has no timestamp, so a cached one is only detected by its headers.
 */
public final class PrometheusSource implements SampleSource, AutoCloseable {

  private final List<Upstream> servers;
  private final FetchOptions options;
  private final KeptAnswers cache;
  private final SlowClusters slow = new SlowClusters();
  private final KnownTargets targets = new KnownTargets();

  private PrometheusSource(List<Upstream> servers, FetchOptions options) {
    this.servers = servers;
    this.options = options;
    this.cache = new KeptAnswers(options.clock());
  }

  /**
   * Returns a source that queries the first server, and fails over to the others if necessary.
   *
   * @param first the server's http or https URL, including any path prefix, but without {@code
   *     /api/v1}. An example is {@code https://mon.example.org/prometheus/}
   * @param others servers with the same data, in the order in which they are tried
   * @throws IllegalArgumentException if a URL is not http or https, has no host, contains user
   *     info, a query or a fragment, ends in the path of the API or of a page such as {@code
   *     /graph}, or is given twice
   */
  public static PrometheusSource at(URI first, URI... others) {
    List<Upstream> servers = new ArrayList<>();
    servers.add(Upstream.at(first));
    Stream.of(others).map(Upstream::at).forEach(servers::add);
    if (servers.stream().map(Upstream::server).distinct().count() < servers.size()) {
      throw new IllegalArgumentException("the servers must differ, were " + names(servers));
    }
    return new PrometheusSource(List.copyOf(servers), FetchOptions.defaults());
  }

  /**
   * Returns a source that queries the server with this URL, such as {@code http://localhost:9090}.
   *
   * @throws IllegalArgumentException if the string is not a URL, or {@link #at(URI, URI...)}
   *     rejects it
   */
  public static PrometheusSource at(String url) {
    try {
      return at(new URI(url));
    } catch (URISyntaxException malformed) {
      // The exception is left out, because it quotes the URL, which may contain a password.
      throw new IllegalArgumentException(
          "the server's URL is malformed (%s); write it like http://localhost:9090"
              .formatted(malformed.getReason()));
    }
  }

  /**
   * Returns a source that queries the servers listed in a client file (a YAML file of connection
   * settings), with the settings of that file. The servers are tried in order.
   *
   * @throws IllegalArgumentException if the file has {@code scrape_configs} instead of {@code
   *     servers}
   */
  public static PrometheusSource from(ClientFile file) {
    List<URI> servers = file.servers();
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("there must be a server, was none");
    }
    URI[] others = servers.subList(1, servers.size()).toArray(URI[]::new);
    return at(servers.get(0), others)
        .withAccess(file.access())
        .withDeadline(file.deadline())
        .withReplicaLabels(file.replicaLabels());
  }

  /**
   * Returns a copy that uses the given TLS settings, credentials and proxy. The default is {@link
   * Access#open()}. Copies with the same TLS settings and proxy share one HTTP client.
   */
  public PrometheusSource withAccess(Access changed) {
    Objects.requireNonNull(changed, "access");
    return of(options.tenant().with(changed));
  }

  /**
   * Returns a copy that sends this header instead of any header of the same name, and keeps all
   * other settings. For example, {@code withHeader("X-Scope-OrgID", "team-a")} selects a tenant of
   * Mimir.
   *
   * @throws IllegalArgumentException if the name is invalid or reserved, such as {@code Host} or
   *     {@code Authorization}, or the value is empty
   */
  public PrometheusSource withHeader(String name, String value) {
    return of(options.tenant().withHeader(name, value));
  }

  private PrometheusSource of(Tenant tenant) {
    return new PrometheusSource(
        servers.stream().map(Upstream::withOwnBreaker).map(Upstream::withOwnPause).toList(),
        options.withTenant(tenant));
  }

  /**
   * Returns a copy with the given time limit for a whole fetch, including retries and failover. The
   * default is 10 seconds.
   *
   * @throws IllegalArgumentException if the deadline is not between 1 millisecond and 1 day
   */
  public PrometheusSource withDeadline(Duration deadline) {
    return with(options.withDeadline(deadline));
  }

  /**
   * Returns a copy with a time limit for each single request, including its response. A request
   * that times out is retried once if there is time left. By default, only the {@linkplain
   * #withDeadline deadline of the whole fetch} applies.
   *
   * @throws IllegalArgumentException if the deadline is not between 1 millisecond and 1 day
   */
  public PrometheusSource withRequestDeadline(Duration deadline) {
    return with(options.withRequestDeadline(deadline));
  }

  /**
   * Returns a copy with a time limit for each call of {@link #history}. The default is 3 seconds,
   * because a watch delays a new alert while it looks up what changed. Raise it for a replay, whose
   * causes should not depend on how busy the server is. The {@linkplain #withDeadline deadline of a
   * fetch} applies too.
   *
   * @throws IllegalArgumentException if the deadline is not between 1 millisecond and 1 day
   */
  public PrometheusSource withHistoryDeadline(Duration deadline) {
    return with(options.withHistoryDeadline(deadline));
  }

  /**
   * Returns a copy that sends at most this many concurrent queries to a server. The default is 16.
   *
   * <p>The limit applies to all fetches of the returned source and of the copies that are made from
   * it.
   *
   * <p>The limit is shared fairly if there are several tenants, or once fetches have overlapped.
   * Each tenant or fetch then uses at most half of the capacity that the others leave free, so that
   * a slow one cannot block the rest.
   *
   * <p>The limit can be exceeded in two cases. A tenant without any running request does not have
   * to wait for requests that have been running for a second or more, if they belong to other
   * tenants or read the past in the background. And if {@link #fetchEach} splits its clusters, each
   * part has a quarter of the limit for itself.
   *
   * @throws IllegalArgumentException if the number is less than 1
   */
  public PrometheusSource withMaxInFlight(int maxInFlight) {
    return new PrometheusSource(
        servers.stream().map(server -> server.withMaxInFlight(maxInFlight)).toList(), options);
  }

  /**
   * Returns a copy with query merging turned on or off. Merging sends similar queries to the server
   * as one. If it is off, each query is sent as it is written. By default, queries are merged if
   * they differ only in the values of equality matchers:
   *
   * <pre>
   * sum by (instance) (rate(requests_total{job="cart"}[5m]))
   * sum by (instance) (rate(requests_total{job="mail"}[5m]))
   * are sent as
   * sum by (instance, job) (rate(requests_total{job=~"cart|mail"}[5m]))
   * </pre>
   *
   * <p>Each query gets the samples that it would get alone. If a merged query fails, or its result
   * is incomplete or has a warning, its queries are split into two groups, which are sent
   * separately. That does not happen if the server is slow.
   *
   * <p>Small unrelated queries are also joined with {@code or}, up to 12 in a request. They are
   * sent separately if that request fails, has a warning, or takes a tenth of the deadline.
   */
  public PrometheusSource withQueryMerging(boolean isEnabled) {
    return with(options.withQueryMerging(isEnabled));
  }

  /** Returns whether queries are {@linkplain #withQueryMerging merged}. */
  @Override
  public boolean mergesQueries() {
    return options.mergesQueries();
  }

  /**
   * Returns a copy with additional replica labels. A replica label identifies which Prometheus
   * server of a high-availability group stored a series. Each check is rated once for each replica,
   * and the worst rating is used.
   *
   * <p>You do not need to add {@code replica} or {@code prometheus_replica}. They are treated as
   * replica labels if two {@code up} series differ only in these labels.
   *
   * @throws IllegalArgumentException if a name is not a valid PromQL label name
   */
  public PrometheusSource withReplicaLabels(Collection<String> labels) {
    return with(options.withReplicaLabels(options.replicaLabels().with(labels)));
  }

  private PrometheusSource with(FetchOptions changed) {
    return new PrometheusSource(servers, changed);
  }

  PrometheusSource withClock(Clock clock) {
    return with(options.withClock(clock));
  }

  PrometheusSource withRetries(RetryPolicy retries) {
    return with(options.withRetries(retries));
  }

  /**
   * Sends all queries and returns one answer (the samples, or a failure) for each, in the same
   * order. Duplicate queries are sent only once. The call blocks no longer than the {@linkplain
   * #withDeadline deadline} (10 seconds by default), including the time for connecting and
   * queueing. Network and server failures are not thrown; they are returned as failed answers.
   *
   * <p>A sample's timestamp is normally the evaluation time of the query, not the time of the
   * scrape. A query can {@linkplain Query#isTimed() ask for the scrape times} instead, so that a
   * check can reject old samples. For such a query, a second request with {@code timestamp()} gets
   * the stored timestamps. Each is the time of the scrape, or the time that the exporter provided.
   * If that request returns no time for a sample, or more than one, the sample has no timestamp.
   *
   * <p>A native histogram becomes a sample with the value NaN; if all series are native histograms,
   * the answer fails. The server's {@code warnings} and {@code infos} become warnings of the
   * answer, or {@linkplain Answer.Samples#hints() hints} if they are only advice on how the query
   * is written. A warning that is not about the query itself marks the answer as partial, which
   * means that samples may be missing.
   *
   * <p>Long queries are sent with POST, or with GET if the server rejects POST. A response is only
   * accepted if it has an HTTP 2xx status and is a complete JSON document with the status "success"
   * and an instant vector or a scalar. The maximum size is 256 MiB after decompression.
   */
  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return fetchEach(List.of(queries)).get(0);
  }

  /**
   * Fetches the queries of several clusters together, for the same instant and within one deadline,
   * so that they can be {@linkplain #withQueryMerging merged}. If the server has no series at all
   * for one of the clusters, only the queries of that cluster fail with "no data".
   *
   * <p>If a request is slow, clusters that select different label values are also fetched in parts,
   * so that one cannot cost the others their answers. The instants of their snapshots then differ.
   */
  @Override
  public List<Snapshot> fetchEach(List<? extends Collection<Query>> queriesOfEachCluster) {
    return fetchEach(queriesOfEachCluster, /* explainsEmptiness= */ true);
  }

  private List<Snapshot> fetchEach(
      List<? extends Collection<Query>> queriesOfEachCluster, boolean explainsEmptiness) {
    return new SplitFetch(
            servers,
            options,
            slow,
            (upstreams, queries, probes, endNanos) ->
                fetchTogether(upstreams, queries, probes, endNanos, explainsEmptiness))
        .ask(queriesOfEachCluster);
  }

  /**
   * Unlike {@link #fetch}, this does not read a day of series to find out why nothing was found.
   */
  @Override
  public Snapshot search(Collection<Query> queries) {
    return fetchEach(List.of(queries), /* explainsEmptiness= */ false).get(0);
  }

  private List<Snapshot> fetchTogether(
      List<Upstream> upstreams,
      List<? extends Collection<Query>> queriesOfEachCluster,
      ScopedProbes probes,
      long endNanos,
      boolean explainsEmptiness) {
    Set<Query> distinct = new LinkedHashSet<>();
    queriesOfEachCluster.forEach(queries -> distinct.addAll(List.copyOf(queries)));
    FetchSteps steps = new FetchSteps(queriesOfEachCluster, options.replicaLabels(), cache);
    Snapshot all =
        steps.complete(
            ask(upstreams, probes, QueryRequests::at, steps::live, distinct, endNanos), distinct);
    Function<Set<Query>, Snapshot> ask =
        asked ->
            ask(
                upstreams,
                ScopedProbes.of(asked),
                QueryRequests::at,
                steps::further,
                asked,
                endNanos);
    List<Snapshot> each =
        queriesOfEachCluster.stream()
            .map(own -> all.with(AnswerMaps.of(own, all::answer)))
            .map(own -> targets.complete(own, ask))
            .toList();
    if (!explainsEmptiness) {
      return each;
    }
    return new DataHistory(ask.andThen(old -> Collections.nCopies(each.size(), old)), steps.ages())
        .explain(each, steps::isReadNow);
  }

  @Override
  public Answer probe(Query query) {
    return new PrometheusSource(servers.stream().map(Upstream::withOwnBreaker).toList(), options)
        .fetchOnly(List.of(query))
        .answer(query);
  }

  /**
   * Sends only these queries. It skips replica detection, which would read every {@code up} series.
   */
  Snapshot fetchOnly(Collection<Query> queries) {
    long endNanos = options.retries().nanos() + options.deadline().toNanos();
    return ask(QueryRequests::at, Function::apply, new LinkedHashSet<>(queries), endNanos);
  }

  /**
   * Returns a replay of a past period: the snapshots (sets of query results) that {@link #fetch}
   * would have returned at evenly spaced instants. With Thanos Query Frontend, the snapshots may be
   * up to one step earlier, because it aligns the range to the step.
   *
   * @param from the first instant; it is truncated to milliseconds
   * @param to the end of the period; it is included if it falls on a step
   * @param step the time between two snapshots, from 1 millisecond to 1 day
   * @throws IllegalArgumentException if the step is out of range, or {@code from} is after {@code
   *     to}
   */
  public Replay range(Instant from, Instant to, Duration step) {
    return replay(
        Steps.between(from, to, step),
        () -> options.retries().nanos() + options.deadline().toNanos());
  }

  /**
   * Returns a function that reads past instants as a watch would have read them. Call it with one
   * instant after the other. Unlike a {@link #range}, it follows the plan of a cluster, and has the
   * samples of only one instant in memory.
   *
   * <p><b>Internal:</b> public for the status page.
   *
   * @hidden
   */
  public Function<Instant, Snapshot> pastRounds(Collection<Query> plan) {
    PrometheusSource own =
        new PrometheusSource(servers.stream().map(Upstream::withOwnBreaker).toList(), options);
    Set<Query> queries = new LinkedHashSet<>(plan);
    AtomicReference<Instant> clock = new AtomicReference<>(Instant.EPOCH);
    KeptAnswers kept = new KeptAnswers(clock::get);
    return at -> {
      clock.set(at);
      long endNanos = options.retries().nanos() + options.deadline().toNanos();
      FetchSteps steps = new FetchSteps(List.of(plan), options.replicaLabels(), kept);
      Snapshot read =
          own.ask(
              QueryRequests::at,
              (server, asked) -> steps.live(server.at(at), asked),
              queries,
              endNanos);
      return LateSamples.asPast(steps.complete(new Snapshot(at, read.answers()), queries));
    };
  }

  private Replay replay(Steps steps, LongSupplier endNanos) {
    FetchSteps fetch = new FetchSteps(List.of(), options.replicaLabels(), cache);
    // The parts follow each other at once, so a shared pause would fail all the remaining ones.
    return new Replay(
        steps,
        fetch,
        (requests, plan, queries) ->
            ask(
                servers.stream().map(Upstream::withOwnPause).toList(),
                ScopedProbes.of(queries),
                requests,
                plan,
                queries,
                endNanos.getAsLong()));
  }

  /**
   * Finds out when each fault (the problem of an unhealthy check) started, by querying the recent
   * past. Returns a copy of the status with these start times. They improve the root causes: a
   * fault that started long ago is not blamed for a new one. All ratings stay the same, except that
   * a latency becomes critical if the past shows that a quick service has stalled.
   *
   * <pre>{@code
   * ClusterStatus status = source.lookBack(cluster.evaluate(source.fetch(cluster.plan())));
   * }</pre>
   *
   * <p>Range queries are sent only for the checks that are not healthy, so a healthy status costs
   * nothing. The step is 15 seconds, or 1 minute if 15 seconds would give more than a million
   * samples. The queries cover the longest of these periods, but at most 6 hours:
   *
   * <ul>
   *   <li>one hour
   *   <li>twice the longest {@code for} duration of these checks
   *   <li>twice the cluster's {@link dev.panopticon.core.cluster.Cluster#together() together}
   *       setting, which limits how long a cause may precede its effect
   * </ul>
   *
   * <p>An older fault gets the start of the period as its start time. It is marked as {@linkplain
   * dev.panopticon.core.cluster.ComponentStatus#isFirstSeen() first seen}, which means that it may
   * have started earlier.
   *
   * <p>It then looks up {@linkplain dev.panopticon.core.cluster.StatusSummary#change what changed}
   * before the root causes.
   *
   * <p>The call takes no longer than the {@linkplain #withDeadline deadline} of this source. It
   * returns the given status unchanged if a query fails, if the time runs out, or if there are too
   * many samples even at the longer step.
   *
   * @param status a status that was evaluated from a snapshot of this source, and not the result of
   *     a what-if simulation
   */
  public ClusterStatus lookBack(ClusterStatus status) {
    return lookBack(status, /* appliesHoldTimes= */ false);
  }

  private ClusterStatus lookBack(ClusterStatus status, boolean appliesHoldTimes) {
    long endNanos = options.retries().nanos() + options.deadline().toNanos();
    return forThePast()
        .map(source ->
            LookBack.of(
                status,
                appliesHoldTimes,
                (queries, from, to, step) ->
                    source
                        .replay(Steps.between(from, to, step), () -> endNanos)
                        .plainSnapshots(queries),
                () -> options.retries().nanos() - endNanos > 0))
        .orElse(status);
  }

  /** Returns a copy whose failures do not make the next fetch skip a server, if any is usable. */
  private Optional<PrometheusSource> forThePast() {
    List<Upstream> usable =
        servers.stream()
            .filter(upstream -> !upstream.isSkipped(options.retries().nanos()))
            .map(Upstream::withOwnBreaker)
            .toList();
    return usable.isEmpty() ? Optional.empty() : Optional.of(new PrometheusSource(usable, options));
  }

  /**
   * Sends range queries, which must end within the {@linkplain #withHistoryDeadline history
   * deadline}.
   */
  @Override
  public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
    long endNanos =
        options.retries().nanos()
            + Math.min(options.deadline().toNanos(), options.historyDeadline().toNanos());
    return forThePast().stream()
        .map(source -> source.replay(Steps.between(from, to, step), () -> endNanos))
        .flatMap(replay -> replay.plainSnapshots(queries));
  }

  /**
   * Returns a copy of the status that ignores brief failures. This suits a cron job or a Nagios
   * check, which runs only once and so cannot wait to see whether a failure lasts.
   *
   * <p>Like {@link #lookBack}, this method queries the recent past to find out when each unhealthy
   * check began to fail. A failure is ignored if it has not yet lasted for the {@code for} duration
   * of its check. A failure is never ignored if its start is unknown, or if the past cannot be
   * queried.
   *
   * <p>No rating in the copy is worse than in the given status. A check that is healthy now stays
   * healthy, even if its {@code recover-for} duration has not passed yet.
   */
  public ClusterStatus lookBackAndHold(ClusterStatus status) {
    return lookBack(status, /* appliesHoldTimes= */ true);
  }

  private Snapshot ask(
      QueryRequests.Factory requests, FailoverFetch.Plan plan, Set<Query> queries, long endNanos) {
    return ask(servers, ScopedProbes.of(queries), requests, plan, queries, endNanos);
  }

  private Snapshot ask(
      List<Upstream> upstreams,
      ScopedProbes probes,
      QueryRequests.Factory requests,
      FailoverFetch.Plan plan,
      Set<Query> queries,
      long endNanos) {
    try {
      return options
          .tenant()
          .client()
          .map(client -> new FailoverFetch(options, client, requests, plan, probes, endNanos))
          .map(fetch -> fetch.ask(upstreams, queries))
          .orElseGet(() -> failed(queries, messages().closed()));
    } catch (AccessException unusable) {
      return failed(queries, messages().cannotAsk(unusable));
    } catch (Error machine) {
      return failed(queries, messages().cannotAsk(machine));
    }
  }

  private FailureMessages messages() {
    return new FailureMessages(servers.get(0).server(), options.access());
  }

  private Snapshot failed(Set<Query> queries, String cause) {
    return new Snapshot(
        options.clock().instant().truncatedTo(ChronoUnit.MILLIS),
        AnswerMaps.of(queries, query -> Answer.failed(cause)));
  }

  private static String names(List<Upstream> servers) {
    return String.join(", ", servers.stream().map(upstream -> upstream.server().base()).toList());
  }

  /**
   * Closes this source and all copies that were made from it. Their fetches end, and later ones
   * return failed answers. The threads and connections of the HTTP client end unless another source
   * or an {@link Alertmanager} still uses it.
   *
   * <p>Closing a copy also closes the original, unless the copy is for another tenant: those are
   * made by {@link #withHeader} or {@link #withAccess}.
   */
  @Override
  public void close() {
    options.tenant().close();
  }

  /** Returns the addresses of the servers. */
  @Override
  public String toString() {
    return "Prometheus at " + names(servers);
  }
}
