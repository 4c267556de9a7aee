package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.plan.QueryPlan;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.exchange.Server;
import dev.panopticon.prometheus.query.Sender;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The results of a source's earlier fetches, with which it spares its servers work. Thread-safe.
 */
public final class FetchMemory {
  /** A fetch that is repeated within this time is a round of a loop. */
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(90);

  private final InstantSource clock;
  private final Map<Query, StagedQueries.Kept> windows = new ConcurrentHashMap<>();
  private final UnusedAlternatives alternatives = new UnusedAlternatives();
  private final Map<Server, OfServer> servers = new ConcurrentHashMap<>();

  /** The time of the last fetch, by the hash code of its queries. */
  private final Map<Integer, Instant> fetched = new ConcurrentHashMap<>();

  /** A query that fails on one server may still succeed on another. */
  private record OfServer(PastAnswers past, ListedNames names) {}

  /** Creates an empty memory. */
  public FetchMemory(InstantSource clock) {
    this.clock = clock;
  }

  /** Prepares a fetch that only sends the queries that a plan needs. */
  public StagedQueries staged(QueryPlan plan, Instant now) {
    return new StagedQueries(plan, windows, now);
  }

  /** Notes a fetch, and returns whether it repeats a recent one, perhaps with more of the past. */
  public boolean noteRound(List<? extends Collection<Query>> queriesOfEachCluster, Instant now) {
    fetched.values().removeIf(at -> Duration.between(at, now).abs().compareTo(MAX_INTERVAL) > 0);
    List<Integer> keys =
        queriesOfEachCluster.stream().filter(own -> !own.isEmpty()).map(FetchMemory::key).toList();
    boolean isRound =
        keys.stream().anyMatch(fetched::containsKey)
            || queriesOfEachCluster.stream()
                .map(FetchMemory::keyOfPresent)
                .anyMatch(fetched::containsKey);
    keys.forEach(key -> fetched.put(key, now));
    return isRound;
  }

  private static int key(Collection<Query> queries) {
    return queries.stream()
        .mapToInt(one -> one.text().hashCode())
        .sorted()
        .reduce(1, (sum, next) -> 31 * sum + next);
  }

  private static int keyOfPresent(Collection<Query> queries) {
    return key(queries.stream().filter(one -> !PastQueries.readsThePast(one)).toList());
  }

  /**
   * Returns a function that does not send the queries whose result is known.
   *
   * @param isRound whether another fetch will follow soon
   */
  public Function<Set<Query>, Map<Query, Answer>> sparing(
      Sender send, QueryPlan plan, boolean isRound) {
    Instant now = clock.instant();
    OfServer known =
        servers.computeIfAbsent(
            send.server(), first -> new OfServer(new PastAnswers(clock), new ListedNames()));
    Function<Set<Query>, Map<Query, Answer>> direct = plan.hasStages() ? send::leavingTime : send;
    var shortened = isRound ? alternatives.around(direct) : direct;
    var present = known.names().around(shortened, now);
    var past = new PastAnswers.Reader(send::start, done -> send.await(done, isRound), isRound);
    return new VanishedNames(known.past().around(present, past), known.names());
  }
}
