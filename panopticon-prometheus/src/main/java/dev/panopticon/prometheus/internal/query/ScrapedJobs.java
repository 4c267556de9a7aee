package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The jobs that the queries of one cluster read. A job is identified by the selector of its {@code
 * up} series.
 *
 * <p>In a fetch, only this class tells jobs from selectors. Rules name a job nowhere else: it is a
 * matcher in a query or a counter that an author wrote, or comes from a parameter or {@code where}.
 */
public final class ScrapedJobs {
  static final Duration MAX_WINDOW = Duration.ofMinutes(5);

  private final Collection<Query> queries;
  private final Set<String> all = new LinkedHashSet<>();

  /** The matchers of each job, indexed by its matcher on the label {@code job}. */
  private final Map<String, Map<String, List<String>>> matchers = new HashMap<>();

  private final Map<Query, Set<String>> byQuery = new HashMap<>();
  private final boolean hasUpQueries;

  /** Finds the jobs of these queries. */
  public ScrapedJobs(Collection<Query> queries) {
    this.queries = queries;
    queries.forEach(query -> ofUp(query).ifPresent(this::add));
    hasUpQueries = !all.isEmpty();
    if (!hasUpQueries) {
      queries.forEach(this::addNamedJobs);
    }
  }

  /** Returns the matchers of a query that lists targets, such as <code>up{job="a"}</code>. */
  public static Optional<List<String>> ofUp(Query query) {
    return QueryFacts.of(query.text())
        .withoutExcuseOfDown()
        .asSelectorOf("up")
        .filter(up -> up.braces().isPresent())
        .map(ScrapedJobs::matchers);
  }

  static boolean mayBeUp(Query query) {
    return QueryFacts.of(query.text()).startsWithBraces("up");
  }

  /** Skips other computed queries, such as those of discovery, which must work on old samples. */
  private void addNamedJobs(Query query) {
    QueryFacts.of(query.text())
        .tree()
        .filter(whole -> whole instanceof Selector || whole.uses("rate", "increase"))
        .stream()
        .flatMap(whole -> whole.selectors().stream())
        .map(selector -> job(matchers(selector)))
        .filter(job -> !job.isEmpty())
        .forEach(job -> add(List.of(job)));
  }

  private void add(List<String> ofJob) {
    String up = "up{" + String.join(",", ofJob) + "}";
    all.add(up);
    matchers.computeIfAbsent(job(ofJob), job -> new HashMap<>()).put(up, ofJob);
  }

  Collection<Query> queries() {
    return queries;
  }

  Set<String> all() {
    return all;
  }

  /** Returns whether the cluster rates the scrapes of its jobs, and does not only name them. */
  boolean hasUpQueries() {
    return hasUpQueries;
  }

  /** Returns the jobs that a query selects by their matchers. */
  Set<String> of(Query query) {
    return byQuery.computeIfAbsent(query, this::find);
  }

  private Set<String> find(Query query) {
    Set<String> jobs = new HashSet<>();
    for (Selector selector : QueryFacts.of(query.text()).selectors()) {
      List<String> own = matchers(selector);
      matchers.getOrDefault(job(own), Map.of()).entrySet().stream()
          .filter(job -> own.containsAll(job.getValue()))
          .forEach(job -> jobs.add(job.getKey()));
    }
    return jobs;
  }

  /** Returns the shortest range in a query, but at most five minutes. */
  static Optional<Duration> window(Query query) {
    return QueryFacts.of(query.text()).ranges().stream()
        .map(range -> range.compareTo(MAX_WINDOW) < 0 ? range : MAX_WINDOW)
        .min(Duration::compareTo);
  }

  /** Returns the matcher on the label {@code job}, or the empty string. */
  public static String job(List<String> matchers) {
    return matchers.stream().filter(matcher -> matcher.startsWith("job=")).findFirst().orElse("");
  }

  /** Returns the matchers of a selector as PromQL, in one spelling. */
  public static List<String> matchers(Selector selector) {
    return selector.labelMatchers().stream().map(Matcher::normalized).toList();
  }
}
