package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits the query of a reason to the pods of its component. The parameters of the Kubernetes packs
 * come before {@code where}, which may select the pod of an exporter.
 */
record OwnPods(Map<String, Object> parameters, List<LabelMatcher> where) {
  static final String METRICS = "kube_pod_";

  /** Returns the matchers for one selector. Nodes, claims and Services are joined to the pods. */
  String matchers(Selector selector) {
    String metric = selector.name().orElse("");
    Stream<String> general =
        where.stream()
            .filter(one -> !metric.startsWith("kube_") || isOfSite(one.label()))
            .map(LabelMatcher::toString);
    Stream<String> own =
        metric.startsWith(METRICS)
            ? Stream.concat(namespace().stream(), pods().stream())
            : Stream.empty();
    return Stream.concat(general, own).collect(Collectors.joining(","));
  }

  private static boolean isOfSite(String label) {
    return !Workload.lacksLabel(label) && !Conventions.NAMESPACE_LABELS.contains(label);
  }

  private Optional<String> namespace() {
    String label = Conventions.NAMESPACE_LABEL;
    return parameter("workload_namespace", "")
        .or(() -> selected(Conventions.NAMESPACE_LABELS))
        .map(names -> new LabelMatcher(label, names).toString())
        .or(
            () ->
                parameter("kubernetes_ignored", "")
                    .map(names -> new LabelMatcher(label, names).negated()));
  }

  private Optional<String> pods() {
    return parameter("workloads", PodNames.WILDCARD)
        .or(() -> parameter("deployment", PodNames.WILDCARD))
        .or(() -> selected(PodNames.LABELS))
        .or(() -> parameter(ParameterScope.NAME, PodNames.WILDCARD))
        .map(names -> new LabelMatcher(Conventions.POD_LABEL, names).toString());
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
