package dev.panopticon.prometheus;

import dev.panopticon.core.internal.plan.NoData;
import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.internal.plan.QueryPlan;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.adapt.FetchSteps;
import dev.panopticon.prometheus.internal.adapt.StagedRange;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import dev.panopticon.prometheus.internal.query.DataHistory;
import dev.panopticon.prometheus.internal.query.EmptyTime;
import dev.panopticon.prometheus.internal.query.FailoverFetch;
import dev.panopticon.prometheus.internal.query.LateSamples;
import dev.panopticon.prometheus.internal.query.QueryRequests;
import dev.panopticon.prometheus.internal.query.ReplayedGaps;
import dev.panopticon.prometheus.internal.query.Steps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Replays a past period as a series of snapshots, each with the query results of one instant. The
 * data comes from Prometheus range queries. Get one from {@link PrometheusSource#range}.
 *
 * <p>Where the server missed scrapes, for example because it was down, the queries have {@linkplain
 * Answer.Trouble#NO_DATA no data} until their ranges have filled again. The source is then the
 * cause, as in a watch.
 *
 * <p>Immutable and thread-safe. It holds no samples.
 */
public final class Replay {
  /** One hour at a step of 15 seconds. Servers return at most 11,000 points per series. */
  static final int STEPS_A_REQUEST = 240;

  private final Steps steps;
  private final FetchSteps fetch;
  private final Servers servers;

  /** Sends queries to the servers of a source, within one deadline. */
  interface Servers {
    Snapshot ask(QueryRequests.Factory requests, FailoverFetch.Plan plan, Set<Query> queries);
  }

  Replay(Steps steps, FetchSteps fetch, Servers servers) {
    this.steps = steps;
    this.fetch = fetch;
    this.servers = servers;
  }

  /**
   * Returns one snapshot, with the results of the given queries, for each step of the period,
   * oldest first.
   *
   * <p>The stream is lazy. It requests the period in parts, each when the previous part is
   * consumed, so memory use does not depend on the length of the period. The {@linkplain
   * PrometheusSource#withDeadline time limit for a fetch} applies to each part separately. Hours or
   * days in which the server has no sample for these queries cost only a few requests.
   *
   * <p>Network and server failures are not thrown. If a query fails for one part, it has a failed
   * answer in every snapshot of that part, and the next part is still requested. An interrupt also
   * gives failed answers, and the thread's interrupt flag stays set.
   *
   * <p>A sample normally has the time of its snapshot. If its query {@linkplain Query#isTimed()
   * asks for scrape times}, the sample has the time at which it was scraped.
   *
   * <p>Thanos Query Frontend aligns the start and the end of a range to the step. The snapshots
   * then have the aligned instants, which are up to one step earlier than requested.
   */
  public Stream<Snapshot> snapshots(Collection<Query> queries) {
    Set<Query> distinct = new LinkedHashSet<>(List.copyOf(queries));
    return stream(distinct, part -> explained(part, merged(part, distinct), distinct, any -> true));
  }

  /**
   * Returns snapshots like {@link #snapshots}, but follows the plan of a cluster as a watch does:
   * it skips the queries that cannot change a rating, and reads long ranges only now and then.
   *
   * <p><b>Internal:</b> public for the command line.
   *
   * @hidden
   */
  public Stream<Snapshot> plannedSnapshots(Collection<Query> plan) {
    Set<Query> distinct = new LinkedHashSet<>(List.copyOf(plan));
    QueryPlan stages = new QueryPlan(List.of(plan));
    return stream(
        distinct,
        part -> {
          StagedRange range = new StagedRange(stages, part, this::merged);
          return explained(part, range.snapshots(distinct), distinct, range::isReadNow);
        });
  }

  private Stream<Snapshot> stream(Set<Query> queries, Function<Steps, List<Snapshot>> parts) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(new Reader(queries, parts), Spliterator.ORDERED),
        /* parallel= */ false);
  }

  /**
   * Returns the results of queries for a single instant, which costs the server far less than the
   * whole period. Failures are not thrown, and empty results stay empty.
   */
  public Snapshot snapshot(Collection<Query> queries, Instant time) {
    Set<Query> distinct = new LinkedHashSet<>(List.copyOf(queries));
    return new Snapshot(time, fetch.merge(at(time, fetch::replayed, distinct), distinct).answers());
  }

  /** Reads one part after the other, and repeats a snapshot without data until samples resume. */
  private final class Reader implements Iterator<Snapshot> {
    private final Set<Query> queries;
    private final Function<Steps, List<Snapshot>> parts;
    private final EmptyTime emptyTime;
    private Iterator<Snapshot> part = Collections.emptyIterator();

    /** The number of steps up to the end of that part. */
    private long read;

    /** The last snapshot of that part, if it has no data and the next steps may have none too. */
    private Optional<Snapshot> withoutData = Optional.empty();

    Reader(Set<Query> queries, Function<Steps, List<Snapshot>> parts) {
      this.parts = parts;
      this.queries = queries;
      this.emptyTime =
          new EmptyTime(queries, steps.step(), (query, at) -> oneStep(query, at).answer(query));
    }

    @Override
    public boolean hasNext() {
      return part.hasNext() || read < steps.count();
    }

    @Override
    public Snapshot next() {
      if (!part.hasNext() && hasNext()) {
        part = read == 0 && beginsEmpty() ? emptyBeginning() : nextPart();
      }
      return part.next();
    }

    private boolean beginsEmpty() {
      return steps.count() > STEPS_A_REQUEST && emptyTime.coversDayUntil(steps.first());
    }

    private Iterator<Snapshot> emptyBeginning() {
      Snapshot jobs = oneStep(DataHistory.JOBS, steps.first());
      Answer noData = Answer.noData(DataHistory.cause(jobs));
      return repeat(
          jobs.with(AnswerMaps.of(queries, query -> noData)),
          1 + emptyTime.stepsAfter(steps.first(), steps.count() - 1));
    }

    private Iterator<Snapshot> nextPart() {
      Optional<Snapshot> last = withoutData;
      withoutData = Optional.empty();
      long empty =
          last.isEmpty() ? 0 : emptyTime.stepsAfter(steps.at(read - 1), steps.count() - read);
      if (empty > 0) {
        return repeat(LateSamples.asLasting(last.orElseThrow()), empty);
      }
      List<Snapshot> snapshots = parts.apply(steps.part(read, STEPS_A_REQUEST));
      read += snapshots.size();
      withoutData =
          Optional.of(snapshots.get(snapshots.size() - 1))
              .filter(end -> NoData.fills(end) && !LateSamples.isRefilling(end));
      return snapshots.iterator();
    }

    private Iterator<Snapshot> repeat(Snapshot same, long count) {
      long first = read;
      read += count;
      return LongStream.range(first, read)
          .mapToObj(i -> new Snapshot(steps.at(i), same.answers(), same.remarks(), same.replicas()))
          .iterator();
    }

    /**
     * Sends a range, because a server that downsamples chooses its resolution by the step. The list
     * of jobs is cheap, so a server that fails the other query still answers one.
     */
    private Snapshot oneStep(Query query, Instant at) {
      Set<Query> both = new LinkedHashSet<>(List.of(query, DataHistory.JOBS));
      return range(new Steps(at, steps.step(), 1), Function::apply, both).get(0);
    }
  }

  /** Returns the snapshots of a part, with no data where the server had none. */
  private List<Snapshot> explained(
      Steps part, List<Snapshot> read, Set<Query> queries, Predicate<Query> isReadNow) {
    ReplayedGaps gaps =
        new ReplayedGaps(
            asked -> range(part, Function::apply, asked),
            (time, asked) -> at(time, Function::apply, asked).answers(),
            (time, asked) -> fetch.merge(at(time, fetch::replayed, asked), asked).answers());
    return new DataHistory(asked -> range(part, fetch::replayed, asked), new QueryAges())
        .explain(gaps.revise(read, queries), isReadNow);
  }

  private Snapshot at(Instant time, FailoverFetch.Plan plan, Set<Query> queries) {
    return servers.ask(
        (server, now, limit) -> QueryRequests.at(server, time, limit), plan, queries);
  }

  /** Returns the snapshots without the queries that explain gaps and empty answers. */
  Stream<Snapshot> plainSnapshots(Set<Query> queries) {
    return steps.parts(STEPS_A_REQUEST).flatMap(part -> merged(part, queries).stream());
  }

  private List<Snapshot> merged(Steps part, Set<Query> queries) {
    return range(part, fetch::replayed, queries).stream()
        .map(snapshot -> fetch.merge(snapshot, queries))
        .toList();
  }

  private List<Snapshot> range(Steps part, FailoverFetch.Plan plan, Set<Query> queries) {
    Snapshot range =
        servers.ask(
            (server, now, limit) -> QueryRequests.range(server, part, limit), plan, queries);
    List<Instant> instants = answered(part, range.answers().values());
    List<Query> asked = List.copyOf(range.answers().keySet());
    List<List<Answer>> split =
        range.answers().values().stream().map(answer -> split(answer, part)).toList();
    List<Snapshot> snapshots = new ArrayList<>();
    Map<Query, Answer> then = new LinkedHashMap<>(); // each snapshot makes a copy
    for (int i = 0; i < instants.size(); i++) {
      for (int query = 0; query < asked.size(); query++) {
        then.put(asked.get(query), split.get(query).get(i));
      }
      snapshots.add(new Snapshot(instants.get(i), then, range.remarks()));
    }
    return snapshots;
  }

  /**
   * Returns the instants that the server evaluated, which may be earlier than the requested ones.
   * Ages and incidents are measured from them.
   */
  private static List<Instant> answered(Steps part, Collection<Answer> answers) {
    List<Instant> asked = part.instants();
    long earlier =
        answers.stream()
            .flatMap(answer -> answer instanceof Answer.Samples some ? first(some) : Stream.of())
            .mapToLong(time -> asked.get(part.indexOf(time)).toEpochMilli() - time)
            .min()
            .orElse(0);
    return asked.stream().map(instant -> instant.minusMillis(earlier)).toList();
  }

  /** All samples of an answer are equally early. */
  private static Stream<Long> first(Answer.Samples answer) {
    return answer.samples().stream().limit(1).map(Sample::epochMillis);
  }

  /** Returns the part of an answer that belongs to each instant. */
  private static List<Answer> split(Answer answer, Steps part) {
    int count = Math.toIntExact(part.count());
    if (!(answer instanceof Answer.Samples whole) || whole.samples().isEmpty()) {
      return Collections.nCopies(count, answer);
    }
    List<List<Sample>> parts = Stream.<List<Sample>>generate(ArrayList::new).limit(count).toList();
    for (Sample sample : whole.samples()) {
      parts.get(part.indexOf(sample.epochMillis())).add(sample);
    }
    return parts.stream().<Answer>map(whole::with).toList();
  }
}
