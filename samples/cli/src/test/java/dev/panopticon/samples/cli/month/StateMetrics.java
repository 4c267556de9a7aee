package dev.panopticon.samples.cli.month;

import dev.panopticon.samples.cli.month.Workload.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One scrape of kube-state-metrics. Most series that are always zero are left out. */
final class StateMetrics {
  private static final int CRON_SECONDS = 600;

  private final Site site;
  private final String target;

  /** The target's own namespace and pod are dropped, as kube-prometheus does. */
  StateMetrics(Site site, String target) {
    this.site = site;
    this.target = target.replaceAll(",(namespace|pod)=[^,]*", "") + ",";
  }

  void expose() {
    site.nodes.forEach(this::node);
    String exporters = "namespace=monitoring,daemonset=kps-prometheus-node-exporter";
    put("daemonset_created", exporters, site.foundedAt);
    for (String count :
        List.of(
            "desired_number_scheduled",
            "number_ready",
            "number_available",
            "updated_number_scheduled")) {
      put("daemonset_status_" + count, exporters, site.nodes.size());
    }
    Map<String, Long> namespaces = new HashMap<>();
    for (Workload workload : site.workloads) {
      namespaces.merge(workload.namespace, workload.createdAt, Math::min);
      if (workload.isStateful) {
        statefulSet(workload);
      } else {
        deployment(workload);
      }
      if (workload.hasService) {
        service(workload);
      }
      workload.pods.forEach(pod -> container(workload, pod));
    }
    namespaces.forEach((name, created) -> put("namespace_created", "namespace=" + name, created));
    cronJob();
  }

  private void node(int number, long createdAt) {
    String node = "node=node-" + number;
    put("node_info", node + ",internal_ip=10.0.0." + number, 1);
    put("node_created", node, createdAt);
    put("node_spec_unschedulable", node, site.cordoned.contains(number) ? 1 : 0);
    put("node_status_capacity", node + ",resource=pods", 1_000);
    condition("node", node, "Ready", !site.notReady.contains(number));
    condition("node", node, "MemoryPressure", false);
    condition("node", node, "DiskPressure", false);
    Pod exporter = hostPod(Site.exporterPod(number), number, createdAt);
    pod("monitoring", "DaemonSet", exporter);
  }

  private void statefulSet(Workload workload) {
    String own = "namespace=" + workload.namespace + ",statefulset=" + workload.name;
    put("statefulset_created", own, workload.createdAt);
    put("statefulset_replicas", own, workload.replicas);
    put("statefulset_status_replicas", own, workload.pods.size());
    put("statefulset_status_replicas_ready", own, workload.readyPods());
    put("statefulset_status_replicas_available", own, workload.readyPods());
    put("statefulset_status_replicas_updated", own, workload.updatedPods());
  }

  private void deployment(Workload workload) {
    String own = "namespace=" + workload.namespace + ",deployment=" + workload.name;
    if (workload.isRollout && workload.hasDeployment) {
      put("deployment_spec_replicas", own, 0);
    } else if (workload.hasDeployment) {
      put("deployment_created", own, workload.createdAt);
      put("deployment_spec_replicas", own, workload.replicas);
      put("deployment_status_replicas", own, workload.pods.size());
      put("deployment_status_replicas_ready", own, workload.readyPods());
      put("deployment_status_replicas_available", own, workload.readyPods());
      put("deployment_status_replicas_updated", own, workload.updatedPods());
      int minimum = workload.replicas - workload.replicas / 4;
      condition("deployment", own, "Available", workload.readyPods() >= minimum);
      condition("deployment", own, "Progressing", true);
      if (workload.isRefused) {
        condition("deployment", own, "ReplicaFailure", true);
      }
    }
    String owner = ",owner_kind=" + (workload.isRollout ? "Rollout" : "Deployment");
    Map<String, Integer> sizes = new HashMap<>();
    workload.pods.forEach(pod -> sizes.merge(pod.owner, 1, Integer::sum));
    sizes.forEach((name, size) -> {
      String set = "namespace=" + workload.namespace + ",replicaset=" + name;
      put("replicaset_spec_replicas", set, size);
      put("replicaset_owner", set + owner + ",owner_name=" + workload.name, 1);
    });
  }

  private void service(Workload workload) {
    put("service_info", "namespace=" + workload.namespace + ",service=" + workload.service, 1);
    String endpoint = "namespace=" + workload.namespace + ",endpoint=" + workload.service;
    put("endpoint_info", endpoint, 1);
    for (Pod pod : workload.isSelected ? workload.pods : List.<Pod>of()) {
      put("endpoint_address", endpoint + ",ip=" + pod.address + ",ready=" + pod.isReady, 1);
    }
  }

  private void container(Workload workload, Pod pod) {
    String kind = workload.isStateful ? "StatefulSet" : "ReplicaSet";
    List<String> further = Stream.concat(workload.podSeries.stream(), pod.series.stream()).toList();
    boolean isRunning = further.stream().noneMatch(one -> one.startsWith("pod_status_phase"));
    String own = pod(workload.namespace, kind, pod, isRunning) + ",container=app";
    put("pod_container_info", own + ",image=" + workload.name + ":" + pod.version, 1);
    put("pod_container_status_restarts_total", own, pod.restarts);
    for (String series : further) {
      String[] parts = series.split(" ", -1);
      put(parts[0], own + "," + parts[1], Double.parseDouble(parts[2]));
    }
    if (workload.isCrashing) {
      put("pod_container_status_waiting_reason", own + ",reason=CrashLoopBackOff", 1);
    }
  }

  /** Returns the labels of the pod. */
  private String pod(String namespace, String kind, Pod pod) {
    return pod(namespace, kind, pod, /* isRunning= */ true);
  }

  private String pod(String namespace, String kind, Pod pod, boolean isRunning) {
    String own = "namespace=" + namespace + ",pod=" + pod.name + ",uid=uid-" + pod.uid;
    String network = kind.equals("DaemonSet") ? ",host_network=true" : "";
    String place = ",node=node-" + pod.node + ",pod_ip=" + pod.address + network;
    put("pod_info", own + place + ",created_by_kind=" + kind + ",created_by_name=" + pod.owner, 1);
    put("pod_owner", own + ",owner_kind=" + kind + ",owner_name=" + pod.owner, 1);
    put("pod_created", own, pod.createdAt);
    put("pod_status_phase", own + ",phase=Running", isRunning ? 1 : 0);
    if (pod.hasCondition) {
      put("pod_status_ready", own + ",condition=true", pod.isReady ? 1 : 0);
      put("pod_status_ready", own + ",condition=false", pod.isReady ? 0 : 1);
    }
    return own;
  }

  /** Each run takes a minute. */
  private void cronJob() {
    long last = site.now() / CRON_SECONDS * CRON_SECONDS;
    boolean isActive = site.now() - last < 60;
    long ended = isActive ? last - CRON_SECONDS : last;
    long succeeded = ended == site.failingRunAt ? ended - CRON_SECONDS : ended;
    String own = "namespace=monitoring,cronjob=report";
    put("cronjob_spec_suspend", own, 0);
    put("cronjob_status_active", own, isActive ? 1 : 0);
    put("cronjob_status_last_schedule_time", own, last);
    put("cronjob_next_schedule_time", own, last + CRON_SECONDS);
    put("cronjob_status_last_successful_time", own, succeeded + 55);
    if (isActive) {
      int node = site.nodes.keySet().stream().max(Integer::compare).orElseThrow();
      pod("monitoring", "Job", hostPod("report-" + last / 60 + "-bcdfg", node, last));
    }
  }

  /** Returns a ready pod in the network of its node. */
  private static Pod hostPod(String name, int node, long createdAt) {
    Pod pod = new Pod();
    pod.name = name;
    pod.owner = name.substring(0, name.lastIndexOf('-'));
    pod.uid = name.hashCode();
    pod.node = node;
    pod.address = "10.0.0." + node;
    pod.createdAt = createdAt;
    pod.isReady = true;
    return pod;
  }

  private void condition(String kind, String labels, String condition, boolean holds) {
    String own = labels + ",condition=" + condition;
    put(kind + "_status_condition", own + ",status=true", holds ? 1 : 0);
    put(kind + "_status_condition", own + ",status=false", holds ? 0 : 1);
  }

  private void put(String metric, String labels, double value) {
    site.scrapes.gauge("kube_" + metric, target + labels, value);
  }
}
