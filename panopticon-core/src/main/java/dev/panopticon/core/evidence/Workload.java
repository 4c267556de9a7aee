package dev.panopticon.core.evidence;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A deployment, stateful set or daemon set of Kubernetes.
 *
 * @param kind the label in which kube-state-metrics gives its name
 */
public record Workload(String namespace, String kind, String name) {
  /** The kind of a deployment. */
  public static final String DEPLOYMENT = "deployment";

  /** The kind of a stateful set. */
  public static final String STATEFUL_SET = "statefulset";

  /** The kind of a daemon set. */
  public static final String DAEMON_SET = "daemonset";

  /** The label for the container of a target, and the kind of a service on Docker. */
  public static final String CONTAINER = "container";

  private static final List<String> KINDS = List.of(DEPLOYMENT, STATEFUL_SET, DAEMON_SET);

  /** A group for each kind. */
  private static final Pattern POD_NAME =
      Pattern.compile(
          "(?<deployment>.+)-"
              + PodNames.HASH
              + "-[a-z0-9]{5}"
              + "|(?<statefulset>.+)-[0-9]{1,4}|(?<daemonset>.+)-[a-z0-9]{5}");

  /** Returns the workload that a series of kube-state-metrics describes. */
  public static Optional<Workload> describedBy(Labels series) {
    return first(series, series::value);
  }

  /**
   * Returns the owner of the pod of a series, as far as the name of the pod shows it. Compare it
   * with {@link #asNamedByPods()}, because a long name is cut.
   */
  public static Optional<Workload> ofPod(Labels series) {
    String name = Coverage.first(PodNames.LABELS, series);
    String owner = PodNames.ownerIfCut(name);
    if (!owner.isEmpty()) {
      return first(series, kind -> owner);
    }
    Matcher pod = POD_NAME.matcher(name);
    return pod.matches()
        ? first(series, kind -> Objects.toString(pod.group(kind), ""))
        : Optional.empty();
  }

  /** Returns the deployment that a selector with a namespace and a pattern for pods stands for. */
  public static Optional<Workload> selectedBy(PromqlExpression.Selector selector) {
    Map<String, String> values = new HashMap<>();
    selector.matchers().forEach(one -> values.put(one.label(), one.value()));
    Labels labels = Labels.of(values);
    return first(labels, kind -> PodNames.ofPattern(Coverage.first(PodNames.LABELS, labels)))
        .map(Workload::asNamedByPods);
  }

  private static Optional<Workload> first(Labels series, UnaryOperator<String> nameByKind) {
    String namespace = Coverage.first(Conventions.NAMESPACE_LABELS, series);
    return KINDS.stream()
        .map(kind -> new Workload(namespace, kind, nameByKind.apply(kind)))
        .filter(one -> !one.name().isEmpty())
        .findFirst();
  }

  /** Returns whether targets have a label that kube-state-metrics does not give their workload. */
  public static boolean lacksLabel(String label) {
    return Coverage.namesApplication(label) || label.equals("endpoint") || selectsPods(label);
  }

  /** Returns whether a label selects pods or their containers. */
  public static boolean selectsPods(String label) {
    return label.equals(CONTAINER) || PodNames.LABELS.contains(label);
  }

  /**
   * Returns whether a label of a service applies to its callers. They run in other pods, and in any
   * namespace.
   */
  public static boolean limitsCallers(String label) {
    return !selectsPods(label) && !Conventions.NAMESPACE_LABELS.contains(label);
  }

  /**
   * Returns what {@link #ofPod} finds for the pods of this workload. From 57 characters on, a
   * daemon set looks like a deployment, and from 59 on the end of the name is lost.
   */
  public Workload asNamedByPods() {
    String owner = is(STATEFUL_SET) ? "" : PodNames.ownerIfCut(PodNames.generated(name + "-"));
    return owner.isEmpty() ? this : new Workload(namespace, DEPLOYMENT, owner);
  }

  /** Returns whether it is of this kind. */
  public boolean is(String other) {
    return kind.equals(other);
  }
}
