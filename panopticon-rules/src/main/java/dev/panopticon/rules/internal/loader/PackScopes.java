package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.List;
import java.util.Set;

/**
 * Adapts {@code where} to the queries of packs that read other targets than those of their
 * component. Such a query is recognized by the parameter with which it names the component.
 */
final class PackScopes {
  private static final String CLUSTER_DOMAIN = "[.]svc([.].+)?";

  private PackScopes() {}

  /**
   * Returns the matchers for a query. kube-state-metrics describes a workload without the labels of
   * its pods.
   */
  static List<LabelMatcher> ofQuery(
      Query built, Scalar query, List<LabelMatcher> where, Context context) {
    if (where.isEmpty()) {
      return where;
    }
    Set<String> declared = context.parameters(query).keySet();
    boolean namesWorkload =
        (uses(query, "deployment") && declared.contains("deployment_job"))
            || (uses(query, "workloads") && declared.contains("workload_namespace"));
    boolean isOfPods = uses(query, "workload_namespace") && reads(built, "kube_pod_");
    if (!(namesWorkload || isOfPods) || !reads(built, Conventions.STATE_METRICS)) {
      return where;
    }
    return where.stream()
        .filter(one ->
            !Workload.lacksLabel(one.label())
                || (isOfPods && !namesWorkload && one.label().equals(Conventions.POD_LABEL)))
        .filter(one -> !(isNamespace(one) && uses(query, "workload_namespace")))
        .map(one -> isNamespace(one) ? new LabelMatcher("namespace", one.values()) : one)
        .toList();
  }

  /** Returns whether the counters of a check are those that the callers of a service have. */
  static boolean readsCallers(Node counters, Context context) {
    return counters
        .scalars()
        .anyMatch(counter -> context.isInPack(counter.place()) && uses(counter, "service_names"));
  }

  /** Returns the matchers that callers must fit. */
  static List<LabelMatcher> ofCallers(List<LabelMatcher> where) {
    return where.stream().filter(one -> Workload.limitsCallers(one.label())).toList();
  }

  /**
   * Limits a counter of calls to those that reach the namespace of a service. The host {@code
   * cart.shop.svc} is in shop, and {@code cart} is in the namespace of its caller.
   */
  static Query intoNamespace(Query calls, Scalar written, List<LabelMatcher> where) {
    LabelMatcher namespace =
        where.stream().filter(PackScopes::isNamespace).findFirst().orElse(null);
    String host =
        QueryFacts.of(written.text()).matchers().stream()
            .filter(one ->
                one.operator() == Matcher.Operator.MATCHES
                    && one.value().contains("${service_names}"))
            .map(Matcher::writtenLabel)
            .findFirst()
            .orElse(null);
    if (namespace == null || host == null) {
      return calls;
    }
    String local = "%s,%s!~\".+%s\"".formatted(namespace, host, CLUSTER_DOMAIN);
    String qualified =
        host
            + "=~"
            + Names.quoted("[^.]+[.](%s)(%s)?".formatted(namespace.pattern(), CLUSTER_DOMAIN));
    return Query.of(
        ParsedQuery.addMatchers(local, calls.text())
            + " or "
            + ParsedQuery.addMatchers(qualified, calls.text()));
  }

  private static boolean reads(Query query, String partOfName) {
    return QueryFacts.of(query.text()).readsNameWith(partOfName);
  }

  private static boolean isNamespace(LabelMatcher matcher) {
    return Conventions.NAMESPACE_LABELS.contains(matcher.label());
  }

  private static boolean uses(Scalar query, String parameter) {
    return query.text().contains("${" + parameter + "}");
  }
}
