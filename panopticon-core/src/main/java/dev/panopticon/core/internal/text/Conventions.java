package dev.panopticon.core.internal.text;

import java.util.List;
import java.util.Set;

/**
 * The names that Kubernetes, the blackbox exporter and OpenTelemetry give to metrics and labels.
 * {@link PodNames} has the patterns for the names of pods.
 */
public final class Conventions {
  /** The label for a Kubernetes namespace. */
  public static final String NAMESPACE_LABEL = "namespace";

  /** The label for a pod. */
  public static final String POD_LABEL = "pod";

  /** The label for the address of a pod. */
  public static final String POD_ADDRESS_LABEL = "pod_ip";

  /** The labels that name the application of a target, the best one first. */
  public static final List<String> APPLICATION_LABELS =
      List.of(
          "app_kubernetes_io_name", "app", "k8s_app", "application", "service", "kubernetes_name");

  /** The labels that name the Helm release of a target. */
  public static final List<String> RELEASE_LABELS =
      List.of("app_kubernetes_io_instance", "release");

  /** The labels that name a part of an application. */
  public static final List<String> COMPONENT_LABELS =
      List.of("app_kubernetes_io_component", "component");

  /** The labels that name the namespace of a target. */
  public static final List<String> NAMESPACE_LABELS = List.of("namespace", "kubernetes_namespace");

  /** The other labels that usually name the stack of a target, the best one first. */
  public static final List<String> TEAM_LABELS =
      List.of(
          "stack",
          "team",
          "project",
          "product",
          "squad",
          "tenant",
          "owner",
          "app_kubernetes_io_part_of");

  /** The labels whose values are nodes, rather than routes or queues, for example. */
  public static final Set<String> NODE_LABELS = Set.of("host", "instance", "node", POD_LABEL);

  /** The labels that name a version. If no version changed, a new revision counts. */
  public static final List<String> VERSION_LABELS =
      List.of("version", "service_version", "revision");

  /** The metric that is 1 if a probe of the blackbox exporter has passed. */
  public static final String PROBE_SUCCESS = "probe_success";

  /** The metric by which Kubernetes says whether a node is ready. */
  public static final String NODE_CONDITION = "kube_node_status_condition";

  /** The metric of a probe that is 0 if the name could not be resolved. */
  public static final String PROBE_PROTOCOL = "probe_ip_protocol";

  /** The metric for the HTTP status that a probe got. */
  public static final String PROBE_STATUS = "probe_http_status_code";

  /** The counters of outgoing HTTP calls in Micrometer and OpenTelemetry. */
  public static final List<ClientCounter> CLIENT_COUNTERS =
      List.of(
          new ClientCounter(
              "http_client_requests_seconds_count",
              "client_name",
              "status=~\"5..|CLIENT_ERROR|IO_ERROR\""),
          new ClientCounter(
              "http_client_request_duration_seconds_count",
              "server_address",
              "error_type!~\"|4..\""),
          new ClientCounter(
              "http_client_request_duration_seconds_count",
              "server_address",
              "http_response_status_code=~\"5..\""),
          new ClientCounter(
              "http_client_duration_milliseconds_count",
              "net_peer_name",
              "http_status_code=~\"5..\""));

  /** The start of the names of the metrics of kube-state-metrics. */
  public static final String STATE_METRICS = "kube_";

  /** Parts of the names of the metrics of name servers. */
  public static final List<String> DNS_METRICS = List.of("coredns_", "bind_up", "unbound_up");

  /** Parts of the names of the counters of Kubernetes operators. */
  public static final List<String> OPERATOR_METRICS =
      List.of("controller_runtime_", "_operator_reconcile");

  /**
   * A counter of outgoing calls.
   *
   * @param hostLabel the label for the host that is called
   * @param failed the matcher for the calls that failed
   */
  public record ClientCounter(String metric, String hostLabel, String failed) {}

  private Conventions() {}
}
