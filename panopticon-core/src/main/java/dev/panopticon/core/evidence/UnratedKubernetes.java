package dev.panopticon.core.evidence;

/** A Kubernetes that only OpenTelemetry's collector reports. No pack reads those metrics. */
public final class UnratedKubernetes {
  /**
   * The query, which has a result for such a site. It names metrics of the receivers k8s_cluster
   * and kubeletstats, with and without their units, and with their dots.
   */
  public static final String QUERY =
      "group(k8s_pod_phase or k8s_deployment_available or k8s_node_condition_ready"
          + " or k8s_pod_memory_usage_bytes or k8s_pod_memory_usage"
          + " or {__name__=\"k8s.pod.phase\"} or {__name__=\"k8s.pod.memory.usage\"})"
          + " unless group(kube_node_info or kube_deployment_spec_replicas)";

  /** The text after "Not measured: ". */
  public static final String CLAUSE =
      "no rule rates the nodes and workloads of Kubernetes, which only OpenTelemetry's collector reports"
          + " (scrape kube-state-metrics, then run `panopticon init --update`)";

  private UnratedKubernetes() {}
}
