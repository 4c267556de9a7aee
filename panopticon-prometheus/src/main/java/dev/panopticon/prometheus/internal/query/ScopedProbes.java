package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Limits the queries that a fetch adds, such as the search for replicas, to the clusters of that
 * fetch. Thanos then need not wait for the stores of any other. Use one instance for one fetch.
 */
public final class ScopedProbes {
  private static final int MAX_VALUES = 20;

  private final List<LabelMatcher> matchers = new ArrayList<>();

  /** The start of a matcher on each of those labels. */
  private final List<String> selections = new ArrayList<>();

  private volatile boolean hasFailure;
  private volatile boolean hasSamples;

  ScopedProbes(List<ClusterScope> scopes) {
    for (String label : scopes.isEmpty() ? Set.<String>of() : scopes.get(0).labels().keySet()) {
      Set<String> values = new TreeSet<>();
      scopes.forEach(scope -> values.add(scope.labels().getOrDefault(label, "")));
      // All clusters must have the label, but the series that a probe reads may lack it.
      if (values.add("")) {
        matchers.add(new LabelMatcher(label, List.copyOf(values)));
        selections.add(label + "=");
      }
    }
  }

  /** Returns the probes for the queries of one cluster. */
  public static ScopedProbes of(Collection<Query> queries) {
    return new ScopedProbes(List.of(ClusterScope.of(queries)));
  }

  /** Returns whether a probe has failed on a server that answers, which can blind all clusters. */
  boolean hasFailed() {
    return hasFailure && hasSamples;
  }

  Map<Query, Answer> ask(Function<Set<Query>, Map<Query, Answer>> send, Set<Query> queries) {
    if (matchers.isEmpty()) {
      return send.apply(queries);
    }
    Map<Query, Query> probes = new HashMap<>();
    queries.stream().filter(this::isProbe).forEach(probe -> probes.put(probe, limit(probe)));
    Set<Query> sent = new LinkedHashSet<>();
    queries.forEach(query -> sent.add(probes.getOrDefault(query, query)));
    Map<Query, Answer> answers = new LinkedHashMap<>(send.apply(sent));
    probes.forEach(
        (probe, limited) -> answers.put(probe, Objects.requireNonNull(answers.get(limited))));
    probes.values().stream().filter(limited -> !queries.contains(limited)).forEach(answers::remove);
    if (probes.keySet().stream().map(answers::get).anyMatch(FailoverFetch::isMissing)) {
      hasFailure = true;
    }
    if (answers.values().stream().anyMatch(Answer.Samples.class::isInstance)) {
      hasSamples = true;
    }
    return answers;
  }

  private boolean isProbe(Query query) {
    for (String selection : selections) {
      if (query.text().contains(selection)) {
        return false;
      }
    }
    return true;
  }

  /** Returns a probe for these clusters only, unless that would make it too long. */
  Query limit(Query probe) {
    if (matchers.isEmpty() || matchers.stream().anyMatch(one -> one.values().size() > MAX_VALUES)) {
      return probe;
    }
    try {
      String text = ParsedQuery.addMatchers(matchers, probe.text());
      return text.length() > StoreLimits.MAX_QUERY_BYTES ? probe : new Query(text, probe.isTimed());
    } catch (PromqlException otherDialect) {
      return probe;
    }
  }
}
