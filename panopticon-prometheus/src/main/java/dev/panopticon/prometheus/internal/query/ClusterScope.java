package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.ClusterLabels;
import dev.panopticon.core.internal.promql.ReadMetrics;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The label values that all queries of a cluster select, usually because of its {@code where}. They
 * are read from the queries, so that no wrapper of a source can lose them.
 */
public record ClusterScope(Map<String, String> labels) {
  private static final Set<String> OF_TARGETS = Set.of("job", "instance", Labels.NAME);

  /** Returns the scope of the queries of one cluster. */
  public static ClusterScope of(Collection<Query> queries) {
    Map<String, String> labels = new TreeMap<>();
    queries.stream()
        .flatMap(query -> ReadMetrics.selectors(query.text()).stream())
        .limit(1)
        .flatMap(selector -> selector.matchers().stream())
        .filter(
            one -> one.text().matches("\\w+=\"[^\"\\\\]+\"") && !OF_TARGETS.contains(one.label()))
        .filter(one -> isInAll(one.text(), queries))
        .forEach(
            one -> labels.put(one.label(), one.value().substring(1, one.value().length() - 1)));
    // A label with another name is only known to select targets if a query of `up` has it.
    if (!labels.isEmpty()
        && (!Collections.disjoint(labels.keySet(), ClusterLabels.NAMES)
            || queries.stream().noneMatch(ScrapedJobs::mayBeUp))) {
      labels.keySet().retainAll(ClusterLabels.NAMES);
    }
    return new ClusterScope(labels);
  }

  private static boolean isInAll(String matcher, Collection<Query> queries) {
    return queries.stream()
        .map(Query::text)
        .allMatch(text -> text.contains(matcher) || ReadMetrics.selectors(text).isEmpty());
  }
}
