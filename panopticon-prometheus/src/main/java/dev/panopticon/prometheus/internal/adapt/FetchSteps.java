package dev.panopticon.prometheus.internal.adapt;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.internal.plan.QueryPlan;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.query.LateSamples;
import dev.panopticon.prometheus.internal.query.MeasuredTimes;
import dev.panopticon.prometheus.internal.query.ReplicaQueries;
import dev.panopticon.prometheus.internal.query.ScrapedJobs;
import dev.panopticon.prometheus.internal.query.Sender;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The steps between a check and one server, in their order. Each step gets queries from the one
 * before it, and answers them itself or passes them on. After the last one, the {@link Sender}
 * merges similar queries and sends them. Use one instance for one fetch.
 */
public final class FetchSteps {
  private enum Step {
    /**
     * Skips the queries that cannot change a rating, and passes the others on stage by stage. It
     * allows the longer windows of a sound service to be some minutes old.
     */
    SKIP_UNNEEDED,
    /**
     * Evaluates the queries of a late job at the time of its newest sample. Fails them if that is
     * too old, or if their window has not filled again after a gap.
     */
    REQUIRE_SAMPLES,
    /** Repeats a computed query for each replica, if several servers stored the same series. */
    SPLIT_REPLICAS,
    /** Replaces {@code up} for jobs that push their samples. */
    FIND_PUSHED_JOBS,
    /** Repeats a query for native histograms or dotted names, if the server has those. */
    READ_STORED_FORMS,
    /**
     * Sends a query whose age is {@code NOW}. Answers any other from the cache, and refreshes it in
     * the background when its age demands that.
     */
    KEEP_ANSWERS
  }

  private final List<? extends Collection<Query>> queriesOfEachCluster;
  private final ReplicaLabels replicas;
  private final KeptAnswers cache;
  private final StagedQueries staged;

  /** Prepares a fetch with the cache of its source. */
  public FetchSteps(
      List<? extends Collection<Query>> queriesOfEachCluster,
      ReplicaLabels replicas,
      KeptAnswers cache) {
    this.queriesOfEachCluster = queriesOfEachCluster;
    this.replicas = replicas;
    this.cache = cache;
    this.staged = new StagedQueries(new QueryPlan(queriesOfEachCluster));
  }

  /** Returns how old the answers of this fetch may be. */
  public QueryAges ages() {
    return staged.ages();
  }

  /** Returns whether the answer to a query cannot have been kept from an earlier fetch. */
  public boolean isReadNow(Query query) {
    return ages().of(query) == Age.NOW && !staged.plan().substitutes().containsKey(query);
  }

  /** Takes the queries of the clusters through all steps. */
  public Map<Query, Answer> live(Sender server, Set<Query> queries) {
    return chain(List.of(Step.values()), server).apply(queries);
  }

  /** Asks further queries, which explain why the answers for a cluster are empty. */
  public Map<Query, Answer> further(Sender server, Set<Query> queries) {
    return chain(List.copyOf(EnumSet.range(Step.SPLIT_REPLICAS, Step.KEEP_ANSWERS)), server)
        .apply(queries);
  }

  /**
   * Asks the range queries of a replay, of which none is skipped or kept. {@code ReplayedGaps}
   * requires samples afterwards, for each instant by itself.
   */
  public Map<Query, Answer> replayed(Sender server, Set<Query> queries) {
    return chain(List.copyOf(EnumSet.range(Step.SPLIT_REPLICAS, Step.READ_STORED_FORMS)), server)
        .apply(queries);
  }

  private Function<Set<Query>, Map<Query, Answer>> chain(List<Step> steps, Sender server) {
    if (steps.isEmpty()) {
      return staged.plan().hasStages() ? server::leavingTime : server;
    }
    List<Step> rest = steps.subList(1, steps.size());
    Function<Set<Query>, Map<Query, Answer>> next = chain(rest, server);
    return switch (steps.get(0)) {
      case SKIP_UNNEEDED -> queries -> inStages(next, server.time(), queries);
      case REQUIRE_SAMPLES -> {
        Map<Instant, Function<Set<Query>, Map<Query, Answer>>> byTime =
            new HashMap<>(Map.of(server.time(), next));
        yield new LateSamples(
            server.time(),
            queriesOfEachCluster.stream().map(ScrapedJobs::new).toList(),
            (time, queries) -> server.at(time).apply(queries),
            (time, queries) ->
                byTime.computeIfAbsent(time, first -> chain(rest, server.at(time))).apply(queries));
      }
      case SPLIT_REPLICAS -> {
        ReplicaQueries ofReplicas = new ReplicaQueries(replicas, ages());
        yield queries -> ofReplicas.ask(next, queries);
      }
      case FIND_PUSHED_JOBS -> new PushedJobs(next, ages());
      case READ_STORED_FORMS -> new HistogramQueries(next, ages());
      case KEEP_ANSWERS ->
          cache.before(
              new KeptAnswers.Connection(
                  server.server(), ages(), next, server::start, server::await));
    };
  }

  /** The plan reads only counts of requests, which need no scrape times. */
  private Map<Query, Answer> inStages(
      Function<Set<Query>, Map<Query, Answer>> next, Instant time, Set<Query> queries) {
    Set<Query> all = new HashSet<>(queries);
    all.addAll(staged.plan().substitutes().values());
    ReplicaQueries ofReplicas = new ReplicaQueries(replicas, ages());
    return staged.ask(next, answers -> ofReplicas.merge(new Snapshot(time, answers), all));
  }

  /** Turns the result of {@link #live} into a snapshot with an answer for each query. */
  public Snapshot complete(Snapshot answered, Set<Query> queries) {
    return staged.complete(merge(answered, staged.sent(answered, queries)), queries);
  }

  /** Joins the answers of all replicas, and adds the scrape times to those of timed queries. */
  public Snapshot merge(Snapshot answered, Set<Query> queries) {
    return MeasuredTimes.merge(
        new ReplicaQueries(replicas, ages()).merge(answered, queries), queries);
  }
}
