package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.ClusterLabels;
import dev.panopticon.core.internal.promql.QueryFacts;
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
        .flatMap(query -> QueryFacts.of(query.text()).selectors().stream())
        .limit(1)
        .flatMap(selector -> selector.matchers().stream())
        .filter(
            one -> one.isEquality() && !one.value().isEmpty() && !OF_TARGETS.contains(one.label()))
        .filter(one -> isInAll(Map.entry(one.label(), one.value()), queries))
        .forEach(one -> labels.put(one.label(), one.value()));
    // A label with another name is only known to select targets if a query of `up` has it.
    if (!labels.isEmpty()
        && (!Collections.disjoint(labels.keySet(), ClusterLabels.NAMES)
            || queries.stream().noneMatch(ScrapedJobs::mayBeUp))) {
      labels.keySet().retainAll(ClusterLabels.NAMES);
    }
    return new ClusterScope(labels);
  }

  private static boolean isInAll(Map.Entry<String, String> label, Collection<Query> queries) {
    return queries.stream()
        .map(query -> QueryFacts.of(query.text()))
        .allMatch(query -> query.fixedLabels().contains(label) || query.selectors().isEmpty());
  }
}
