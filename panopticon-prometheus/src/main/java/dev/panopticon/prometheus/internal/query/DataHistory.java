package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Distinguishes a server that never had data for some rules from a cluster that has vanished.
 *
 * <p>The answers of both are empty. But a cluster that vanished, for example from service
 * discovery, had samples within a day.
 */
public final class DataHistory {
  /** Lists the jobs that the server has. */
  public static final Query JOBS = Query.of("group by (job) (up)");

  private static final int MAX_NAMED = 5;

  /** A job that pushes its samples has one of these series instead of {@code up}. */
  private static final List<String> OF_PUSHED_JOBS = List.of("target_info", "push_time_seconds");

  private final Function<Set<Query>, List<Snapshot>> ask;
  private final QueryAges ages;

  /**
   * Creates a history that sends its queries with a function, which returns one snapshot per
   * instant or per cluster.
   */
  public DataHistory(Function<Set<Query>, List<Snapshot>> ask, QueryAges ages) {
    this.ask = ask;
    this.ages = ages;
  }

  /**
   * Returns snapshots in which the answers have failed wherever the server has no data. If that
   * cannot be determined, the answers stay empty.
   *
   * @param snapshots one for each snapshot that the function returns
   */
  public List<Snapshot> explain(List<Snapshot> snapshots) {
    return explain(snapshots, query -> ages.of(query) == Age.NOW);
  }

  /**
   * Explains snapshots that may have kept answers, which say nothing about what the server has now.
   */
  public List<Snapshot> explain(List<Snapshot> snapshots, Predicate<Query> isReadNow) {
    Map<Set<Query>, List<Query>> pastByQueries = new HashMap<>();
    Map<Integer, List<Query>> open = new TreeMap<>();
    for (int i = 0; i < snapshots.size(); i++) {
      Set<Query> queries = snapshots.get(i).answers().keySet();

      Snapshot all = snapshots.get(i);
      if (hasNothingNow(all, isReadNow)) {
        open.put(i, pastByQueries.computeIfAbsent(queries, DataHistory::past));
      }
    }
    open.values().removeIf(List::isEmpty);
    if (open.isEmpty()) {
      return snapshots;
    }
    // In an outage the first one has samples, and the server is spared the others.
    List<Snapshot> found = removeKnown(open, past -> past.subList(0, 1));
    if (open.values().stream().anyMatch(past -> past.size() > 1)) {
      found = removeKnown(open, past -> past.subList(1, past.size()));
    }
    List<Snapshot> explained = new ArrayList<>(snapshots);
    for (int i : open.keySet()) {
      explained.set(i, snapshots.get(i).withoutData(cause(found.get(i))));
    }
    return explained;
  }

  /** Returns why the queries have failed, given a snapshot with the answer to {@link #JOBS}. */
  public static String cause(Snapshot found) {
    return "no series of these rules within a day; the server has " + jobs(found.answer(JOBS));
  }

  /**
   * Removes the snapshots before which there were samples, or for which that is unknown.
   *
   * @param open the day-long queries, by the index of their snapshot
   * @param part selects which of them to send
   * @return the answers, including the list of jobs. That query is cheap, so a server that fails
   *     the day-long queries still answers one and is not marked as dead
   */
  private List<Snapshot> removeKnown(
      Map<Integer, List<Query>> open, UnaryOperator<List<Query>> part) {
    Set<Query> queries = new LinkedHashSet<>();
    open.values().forEach(past -> queries.addAll(part.apply(past)));
    queries.forEach(query -> ages.accept(query, Age.LATEST));
    queries.add(JOBS);
    List<Snapshot> found = ask.apply(queries);
    open.entrySet()
        .removeIf(past ->
            !part.apply(past.getValue()).stream()
                .allMatch(query -> isEmpty(found.get(past.getKey()).answer(query))));
    return found;
  }

  /** The first answer with a stored series usually decides, which saves copying all the others. */
  private static boolean hasNothingNow(Snapshot all, Predicate<Query> isReadNow) {
    Set<Query> queries = all.answers().keySet();
    boolean hasSeries =
        queries.stream()
            .anyMatch(query ->
                all.answer(query) instanceof Answer.Samples found
                    && !found.samples().isEmpty()
                    && isReadNow.test(query)
                    && !found.samples().get(0).labels().metric().isEmpty());
    return !hasSeries
        && all.with(AnswerMaps.of(queries.stream().filter(isReadNow).toList(), all::answer))
            .isEmpty();
  }

  static boolean isEmpty(Answer answer) {
    return answer instanceof Answer.Samples found
        && found.samples().isEmpty()
        && !found.isPartial();
  }

  private static String jobs(Answer answer) {
    Set<String> jobs = new TreeSet<>();
    if (answer instanceof Answer.Samples samples) {
      samples.samples().forEach(sample -> jobs.add(sample.labels().value("job")));
    }
    jobs.remove("");
    return jobs.isEmpty() ? "no jobs" : "the jobs " + Text.list(jobs, MAX_NAMED);
  }

  /** Returns a query for each selector, which counts the series of a day. */
  private static List<Query> past(Collection<Query> queries) {
    return selectors(queries).stream()
        .map(selector -> Query.of("count(last_over_time(" + selector + "[1d]))"))
        .toList();
  }

  /**
   * Returns the selectors of some queries, those of {@code up} first. Returns none if a query
   * cannot be read, as some servers know more than PromQL.
   */
  static List<String> selectors(Collection<Query> queries) {
    Set<String> selectors = new LinkedHashSet<>();
    for (Query query : queries) {
      ParsedQuery parsed = QueryFacts.of(query.text()).parsed().orElse(null);
      if (parsed == null) {
        return List.of();
      }
      for (PromqlExpression.Selector selector : parsed.selectors()) {
        selectors.add(parsed.text(selector));
        if (selector.isOf("up") && selector.braces().isPresent()) {
          OF_PUSHED_JOBS.forEach(metric -> selectors.add(parsed.renamed(selector, metric)));
        }
      }
    }
    return selectors.stream()
        .sorted(Comparator.comparing(selector -> !QueryFacts.of(selector).isSelectorOf("up")))
        .toList();
  }
}
