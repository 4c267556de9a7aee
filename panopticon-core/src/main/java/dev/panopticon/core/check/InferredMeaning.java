package dev.panopticon.core.check;

import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import java.util.List;
import java.util.Set;

/** Infers the meaning of a check that does not declare one. */
final class InferredMeaning {
  private static final Set<String> WORKLOAD_LABELS =
      Set.of("deployment", "statefulset", Conventions.POD_LABEL);

  /** Copies of the released workload.yaml mark their check on a removal by this query. */
  private static final String SINCE_REMOVAL = "since_removal";

  private InferredMeaning() {}

  static Meaning of(Check check) {
    List<Selector> ofWorkloads = workloadSelectors(check);
    if (!ofWorkloads.isEmpty()) {
      if (check.question().names().equals(List.of(SINCE_REMOVAL))) {
        return Meaning.REMOVAL;
      }
      return ofWorkloads.stream().anyMatch(InferredMeaning::namesWorkload)
          ? Meaning.PODS
          : Meaning.WORKLOADS;
    }
    if (!check.isSymptom()) {
      return Meaning.STATE;
    }
    return check.idle().isPresent() ? Meaning.REQUESTS : Meaning.PROBE;
  }

  /** Returns the selectors of kube-state-metrics that give a check its voters. */
  private static List<Selector> workloadSelectors(Check check) {
    if (!check.voters().by().contains(Conventions.NAMESPACE_LABEL)) {
      return List.of();
    }
    return check.question().inputs().get(0).alternatives().stream()
        .map(query -> QueryFacts.of(query.text()))
        .filter(query -> query.readsNameWith(Conventions.STATE_METRICS))
        .flatMap(query -> query.selectors().stream())
        .filter(selector ->
            selector.names().stream().anyMatch(name -> name.contains(Conventions.STATE_METRICS)))
        .toList();
  }

  private static boolean namesWorkload(Selector selector) {
    return selector.matchers().stream()
        .anyMatch(one -> WORKLOAD_LABELS.contains(one.label()) && !one.isNegated());
  }
}
