package dev.panopticon.core.check;

/**
 * The subject of a check, as far as the search for causes needs to know it. Rule files set it with
 * the key {@code means}.
 */
public enum Meaning {
  /** Any state of a system that is not listed below, such as its leader or its disks. */
  STATE,
  /** The failures or the latency of users' requests. */
  REQUESTS,
  /** The answer that users would get, measured without their requests. */
  PROBE,
  /** Whether requests still arrive. A failing caller can explain their loss. */
  TRAFFIC,
  /** Whether any other steady rate keeps up, such as that of finished requests. */
  THROUGHPUT,
  /** The pods of the component's own Kubernetes workloads. */
  PODS,
  /** The pods of whatever Kubernetes workloads there are. */
  WORKLOADS,
  /** Whether kube-state-metrics lists the workloads. */
  DISCOVERY,
  /**
   * The seconds since a workload was deleted or scaled to zero, which the first query returns. In a
   * watch, the check fails while the removal explains symptoms that began with it.
   */
  REMOVAL
}
