package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the matchers that a query could lose by mistake, so that it selects too many series. */
final class DroppedMatchers {
  private static final String JOB = "job";

  /** The jobs of each metric, as the matchers of all queries name them. */
  private final Map<String, Set<String>> jobs = new HashMap<>();

  /** Learns from the queries of a cluster which metrics several jobs have. */
  DroppedMatchers(Collection<Query> queries) {
    queries.forEach(query -> QueryFacts.of(query.text()).selectors().forEach(this::addJobs));
  }

  private void addJobs(Selector selector) {
    Set<String> ofMetric = jobs.computeIfAbsent(selector.name().orElse(""), key -> new HashSet<>());
    selector.matchers(JOB).stream().forEach(matcher -> ofMetric.add(matcher.value()));
  }

  /**
   * Returns the matchers of a plain selector: tests have no samples for other queries. A job is
   * left out, unless several have the metric: nothing else exports it.
   */
  List<Matcher> of(String query) {
    return QueryFacts.of(query).tree().orElse(null) instanceof Selector selector
            && selector.name().isPresent()
        ? selector.labelMatchers().stream()
            .filter(
                matcher -> !matcher.label().equals(JOB) || isOfSeveralJobs(selector.name().get()))
            .toList()
        : List.of();
  }

  private boolean isOfSeveralJobs(String metric) {
    return metric.equals("up") || jobs.getOrDefault(metric, Set.of()).size() > 1;
  }
}
