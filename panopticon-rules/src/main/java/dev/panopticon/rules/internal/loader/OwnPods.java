package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Limits the query of a reason to the pods of its component. The parameters of the Kubernetes packs
 * come before {@code where}, which may select the pod of an exporter.
 */
record OwnPods(Map<String, Object> parameters, List<LabelMatcher> where) {
  private static final Pattern METRICS =
      Pattern.compile("\\b(kube_pod|kube_deployment|prober_probe|container_cpu_cfs)_");

  /** Returns whether a query reads metrics of pods or deployments. */
  static boolean areReadBy(String query) {
    return QueryFacts.of(query).metrics().stream().anyMatch(METRICS.asPredicate());
  }

  /** Returns the matchers for one selector. Nodes, claims and Services are joined to the pods. */
  String matchers(Selector selector) {
    String metric = selector.name().orElse("");
    boolean isOfPods = METRICS.matcher(metric).find();
    boolean isOfKubernetes =
        metric.startsWith("kube_") || metric.startsWith("kubelet_") || isOfPods;
    List<String> all = new ArrayList<>();
    where.stream()
        .filter(one -> !isOfKubernetes || isOfSite(one.label()))
        .forEach(one -> all.add(one.toString()));
    if (isOfPods) {
      String label =
          metric.startsWith("kube_deployment_") ? Workload.DEPLOYMENT : Conventions.POD_LABEL;
      List<String> written = selector.matchers().stream().map(Matcher::label).toList();
      namespace().filter(any -> !written.contains(Conventions.NAMESPACE_LABEL)).ifPresent(all::add);
      pods()
          .filter(any -> !written.contains(label))
          .map(names -> matcher(label, names))
          .ifPresent(all::add);
    }
    return String.join(",", all);
  }

  private static String matcher(String label, List<String> pods) {
    List<String> owners = pods.stream().map(name -> name.replace(PodNames.WILDCARD, "")).toList();
    return new LabelMatcher(label, label.equals(Workload.DEPLOYMENT) ? owners : pods).toString();
  }

  private static boolean isOfSite(String label) {
    return !Workload.lacksLabel(label) && !Conventions.NAMESPACE_LABELS.contains(label);
  }

  private Optional<String> namespace() {
    String label = Conventions.NAMESPACE_LABEL;
    return parameter("workload_namespace", "")
        .or(() -> selected(Conventions.NAMESPACE_LABELS))
        .map(names -> new LabelMatcher(label, names).toString())
        .or(() ->
            parameter("kubernetes_ignored", "")
                .map(names -> new LabelMatcher(label, names).negated()));
  }

  private Optional<List<String>> pods() {
    return parameter("workloads", PodNames.WILDCARD)
        .or(() -> parameter("deployment", PodNames.WILDCARD))
        .or(() -> selected(PodNames.LABELS))
        .or(() -> parameter(ParameterScope.NAME, PodNames.WILDCARD));
  }

  private Optional<List<String>> parameter(String name, String suffix) {
    Object value = parameters.getOrDefault(name, List.of());
    List<?> items = value instanceof List<?> list ? list : List.of(value);
    return items.isEmpty()
        ? Optional.empty()
        : Optional.of(items.stream().map(item -> item + suffix).toList());
  }

  private Optional<List<String>> selected(List<String> labels) {
    return where.stream()
        .filter(one -> labels.contains(one.label()))
        .map(LabelMatcher::values)
        .findFirst();
  }
}
