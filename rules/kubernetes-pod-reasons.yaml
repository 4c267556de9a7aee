# Says why the pods of a workload are down. The packs that rate pods extend this file, which has no checks.
# In a reason, the metrics of pods and deployments select only those of the component.
# The first reason that applies is reported, so the most specific ones come first, and a present state before a past one.
panopticon: 1
component: kubernetes-pod-reasons
adaptable: true
title: Reasons of Kubernetes pods
description: Why the pods of a workload are not available, in the words of Kubernetes.
runbook: "First: `kubectl get pods -A`, then `kubectl describe` for a pod that is not ready."
reasons:
  image:
    query: >-
      max by (namespace, pod, container, reason) (
      kube_pod_container_status_waiting_reason{reason=~"ImagePullBackOff|ErrImage.*|InvalidImageName"}
      or kube_pod_init_container_status_waiting_reason{reason=~"ImagePullBackOff|ErrImage.*|InvalidImageName"}) == 1
    fault: the image of its container {{ $labels.container }} cannot be pulled ({{ $labels.reason }})
    runbook: &describe "First: `kubectl -n {{ $labels.namespace }} describe pod {{ $labels.pod }}`, then read its events."
  configuration:
    query: >-
      max by (namespace, pod, container, reason) (
      kube_pod_container_status_waiting_reason{reason="CreateContainerConfigError"}
      or kube_pod_init_container_status_waiting_reason{reason="CreateContainerConfigError"}) == 1
    fault: its container {{ $labels.container }} lacks a Secret, a ConfigMap or other configuration ({{ $labels.reason }})
    runbook: *describe
  init-container:
    query: >-
      max by (namespace, pod, container) (
      kube_pod_init_container_status_waiting_reason{reason="CrashLoopBackOff"}
      or kube_pod_init_container_status_terminated_reason{reason!="Completed"}) == 1
    fault: its init container {{ $labels.container }} fails (Init:CrashLoopBackOff)
    runbook: &log "First: `kubectl -n {{ $labels.namespace }} logs {{ $labels.pod }} -c {{ $labels.container }}`, then add `--previous` if it is running again."
  waiting:                # in any state that no other row explains
    query: >-
      max by (namespace, pod, container, reason) (
      kube_pod_container_status_waiting_reason{reason!~"ContainerCreating|PodInitializing|CrashLoopBackOff"}
      or kube_pod_init_container_status_waiting_reason{reason!~"ContainerCreating|PodInitializing|CrashLoopBackOff"}) == 1
    fault: its container {{ $labels.container }} cannot be started ({{ $labels.reason }})
    runbook: *describe
  volume:                 # Ours: under 1 % of its bytes or inodes are free, and less than a program can be expected to need.
    query: >-
      kube_pod_spec_volumes_persistentvolumeclaims_info and on (namespace, persistentvolumeclaim) (
      kubelet_volume_stats_available_bytes < 0.01 * kubelet_volume_stats_capacity_bytes and kubelet_volume_stats_available_bytes < 2^27
      or kubelet_volume_stats_inodes_free < 0.01 * kubelet_volume_stats_inodes and kubelet_volume_stats_inodes_free < 100)
    fault: its volume {{ $labels.persistentvolumeclaim }} is full
    runbook: "First: `kubectl -n {{ $labels.namespace }} describe pvc {{ $labels.persistentvolumeclaim }}`, then delete files or enlarge the claim."
  # Kubernetes keeps the last termination for ever, so it only counts while the container is down or was just restarted.
  memory:
    query: >-
      max by (namespace, pod, container) (kube_pod_container_resource_limits{resource="memory"}) / 2^20
      and on (namespace, pod, container) kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
      and on (namespace, pod, container) (kube_pod_container_status_restarts_total
      > min_over_time(kube_pod_container_status_restarts_total[3m])
      or kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"} == 1 or kube_pod_container_status_terminated == 1)
    fault: its container {{ $labels.container }} is OOMKilled at its limit of {{ $value }} MiB
    runbook: &memory "First: `kubectl -n {{ $labels.namespace }} describe pod {{ $labels.pod }}`, then roll back the last release or give it more memory."
  memory-without-limit:
    query: >-
      kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
      and on (namespace, pod, container) (kube_pod_container_status_restarts_total
      > min_over_time(kube_pod_container_status_restarts_total[3m])
      or kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"} == 1 or kube_pod_container_status_terminated == 1)
      or kube_pod_container_status_terminated_reason{reason="OOMKilled"} == 1
      and on (namespace, pod) kube_pod_status_phase{phase="Running"} == 1
    fault: its container {{ $labels.container }} is OOMKilled
    runbook: *memory
  # The log of a container says nothing about the next two. A stopped container ends with 0, or with 128 plus the signal.
  start:
    query: >-
      kube_pod_container_status_terminated_reason{reason=~"StartError|ContainerCannotRun"} == 1
      or kube_pod_container_status_last_terminated_reason{reason=~"StartError|ContainerCannotRun"} == 1
      and on (namespace, pod, container) kube_pod_container_status_waiting_reason == 1
    fault: its container {{ $labels.container }} cannot be started ({{ $labels.reason }})
    runbook: *describe
  probe:
    query: >-
      prober_probe_total{probe_type=~"Liveness|Startup",result="failed"}
      > min_over_time(prober_probe_total{probe_type=~"Liveness|Startup",result="failed"}[6m])
      and on (namespace, pod, container) (kube_pod_container_status_last_terminated_exitcode == 0
      or kube_pod_container_status_last_terminated_exitcode == 137 or kube_pod_container_status_last_terminated_exitcode == 143)
      and on (namespace, pod, container) (kube_pod_container_status_restarts_total
      > 1 + min_over_time(kube_pod_container_status_restarts_total[3m])
      or kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"} == 1)
    fault: its container {{ $labels.container }} is restarted because its {{ $labels.probe_type }} probe fails (CrashLoopBackOff)
    runbook: *describe
  exit-code:              # also while the container runs between two crashes
    query: >-
      kube_pod_container_status_last_terminated_exitcode
      and on (namespace, pod, container) (kube_pod_container_status_restarts_total
      > 1 + min_over_time(kube_pod_container_status_restarts_total[3m])
      or max_over_time(kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}[2m]) == 1
      unless on (namespace, pod) kube_pod_status_ready{condition="true"} == 1
      or kube_pod_container_status_terminated == 1)
      and on (namespace, pod) kube_pod_status_phase{phase="Running"} == 1
    fault: its container {{ $labels.container }} keeps ending with the exit code {{ $value }} (CrashLoopBackOff)
    runbook: *log
  crash:                  # kube-state-metrics has the exit code from 2.7 on
    query: kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"} == 1
    fault: its pod {{ $labels.pod }} is in {{ $labels.reason }}
    runbook: "First: `kubectl -n {{ $labels.namespace }} logs {{ $labels.pod }} --all-containers`, then add `--previous` if it is running again."
  claim:
    query: >-
      kube_pod_spec_volumes_persistentvolumeclaims_info
      and on (namespace, pod) kube_pod_status_phase{phase="Pending"} == 1
      and on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_status_phase{phase=~"Pending|Lost"} == 1
    fault: its pod is Pending, and its PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} is not bound
    runbook: "First: `kubectl -n {{ $labels.namespace }} describe pvc {{ $labels.persistentvolumeclaim }}`."
  claim-quota:
    query: >-
      (kube_pod_spec_volumes_persistentvolumeclaims_info and on (namespace, pod) kube_pod_status_phase{phase="Pending"} == 1
      unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_status_phase and on () max_over_time(kube_persistentvolumeclaim_status_phase[1h]))
      * on (namespace) group_left (resourcequota, resource) topk by (namespace) (1,
      kube_resourcequota{type="used",resource=~"(count/)?persistentvolumeclaims|requests.storage"} >= ignoring (type) kube_resourcequota{type="hard"})
    fault: its PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} does not exist, and the quota {{ $labels.resourcequota }} has no room for it ({{ $labels.resource }})
    runbook: &quota "First: `kubectl -n {{ $labels.namespace }} describe quota {{ $labels.resourcequota }}`, then raise it or free what it counts."
  missing-claim:          # Other claims, or this one a while ago, show that claims are collected.
    query: >-
      kube_pod_spec_volumes_persistentvolumeclaims_info and on (namespace, pod) kube_pod_status_phase{phase="Pending"} == 1
      unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_status_phase and on () max_over_time(kube_persistentvolumeclaim_status_phase[1h])
    fault: its pod is Pending, because its PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} does not exist
    runbook: *describe
  unknown-claim:
    query: >-
      kube_pod_spec_volumes_persistentvolumeclaims_info and on (namespace, pod) kube_pod_status_unschedulable == 1
      unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_status_phase
    fault: its pod is Pending (Unschedulable), and no metric shows whether its PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} exists
    runbook: *describe
  no-node:
    query: kube_pod_status_unschedulable == 1
    fault: its pod is Pending, because no node fits it or has room for it (Unschedulable)
    runbook: *describe
  # A stateful set reports no refusal, but lacks a pod although its others are ready. A quota refuses a pod if it is used up, or has
  # less left than a pod of the last hour asked for. One that has long been 0 usually forbids only a class of pods.
  quota:
    query: >-
      (kube_deployment_status_condition{condition="ReplicaFailure",status="true"} == 1
      or label_replace(max_over_time(kube_pod_info{created_by_kind="StatefulSet"}[1h]), "statefulset", "$1", "created_by_name", "(.+)")
      and on (namespace, statefulset) (kube_statefulset_status_replicas < kube_statefulset_replicas)
      and on (namespace, statefulset) (kube_statefulset_status_replicas == kube_statefulset_status_replicas_ready))
      * on (namespace) group_left (resourcequota, resource) topk by (namespace) (1,
      kube_resourcequota{type="used",resource=~"(count/)?pods|(requests.|limits.)?(cpu|memory|ephemeral-storage)"}
      >= ignoring (type) (kube_resourcequota{type="hard"} unless (kube_resourcequota{type="hard"} == 0 and kube_resourcequota{type="hard"} offset 1h == 0))
      or ((kube_resourcequota{type="hard"} > 0) - ignoring (type) kube_resourcequota{type="used"}) < on (namespace, resource) group_left ()
      max by (namespace, resource) (sum by (namespace, pod, resource) (max by (namespace, pod, container, resource) (
      max_over_time(kube_pod_container_resource_requests[1h])
      or label_replace(max_over_time(kube_pod_container_resource_requests[1h]), "resource", "requests.$1", "resource", "(.+)")
      or label_replace(max_over_time(kube_pod_container_resource_limits[1h]), "resource", "limits.$1", "resource", "(.+)")))))
    fault: the quota {{ $labels.resourcequota }} has no room for its pods ({{ $labels.resource }}), so Kubernetes refuses to create them (FailedCreate)
    runbook: *quota
  refused:
    query: kube_deployment_status_condition{condition="ReplicaFailure",status="true"} == 1
    fault: Kubernetes refuses to create its pods (FailedCreate)
    runbook: "First: `kubectl -n {{ $labels.namespace }} get events --field-selector reason=FailedCreate`, then look at the quota or policy that they name."
  drain:                  # It has lost a pod on a node that was cordoned within the last ten minutes.
    query: >-
      max_over_time(kube_pod_info[5m])
      and on (node) (kube_node_spec_unschedulable == 1 unless on (node) kube_node_spec_unschedulable offset 10m == 1)
      unless on (namespace, pod, node) (kube_pod_info unless on (namespace, pod) kube_pod_deletion_timestamp)
    fault: its pods are being moved by the drain of {{ $labels.node }}
    runbook: "First: `kubectl -n {{ $labels.namespace }} get poddisruptionbudgets`, then add one that keeps a drain from taking all pods at once."
  node:
    query: kube_pod_info and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0
    fault: its pod {{ $labels.pod }} is on {{ $labels.node }}, which is NotReady
    runbook: "First: `kubectl describe node {{ $labels.node }}`."
  throttled:              # Ours: in three of four periods. It is no reason if the container was as throttled before.
    query: >-
      max by (namespace, pod, container) (
      rate(container_cpu_cfs_throttled_periods_total{container!=""}[2m]) / rate(container_cpu_cfs_periods_total{container!=""}[2m])) > 0.75
      unless on (namespace, container)
      rate(container_cpu_cfs_throttled_periods_total{container!=""}[10m] offset 2h) / rate(container_cpu_cfs_periods_total{container!=""}[10m] offset 2h) > 0.5
    fault: its container {{ $labels.container }} is throttled by its CPU limit
    runbook: "First: `kubectl -n {{ $labels.namespace }} describe pod {{ $labels.pod }}`, then raise the CPU limit, or roll back its last change."
  not-created:
    query: >-
      kube_pod_container_status_waiting_reason{reason="ContainerCreating"} == 1
      and kube_pod_container_status_waiting_reason{reason="ContainerCreating"} offset 1m == 1
    fault: its pod is stuck in ContainerCreating
    runbook: *describe
  initializing:           # also while the volumes of a pod with an init container cannot be mounted
    query: >-
      kube_pod_container_status_waiting_reason{reason="PodInitializing"} == 1
      and kube_pod_container_status_waiting_reason{reason="PodInitializing"} offset 1m == 1
    fault: its pod waits for an init container or a volume (PodInitializing)
    runbook: *describe
  not-ready:
    query: >-
      kube_pod_status_ready{condition="true"} == 0
      and on (namespace, pod) kube_pod_status_phase{phase="Running"} == 1
      unless on (namespace, pod) kube_pod_deletion_timestamp
    fault: its pod {{ $labels.pod }} is Running, but not Ready
    runbook: "First: `kubectl -n {{ $labels.namespace }} describe pod {{ $labels.pod }}`, then read in its events how the readiness probe fails."
  evicted:                # An evicted pod stays listed for days.
    query: >-
      kube_pod_status_reason{reason="Evicted"} == 1
      unless on (namespace, pod) kube_pod_status_reason{reason="Evicted"} offset 30m == 1
    fault: its pod {{ $labels.pod }} was Evicted
    runbook: *describe
  no-endpoints:           # of the Service with the name of the workload; newer versions of kube-state-metrics only have the slices
    query: >-
      (label_replace(kube_endpointslice_info, "endpoint", "$1", "endpointslice", "(.+)-[a-z0-9]{5}")
      unless on (namespace, endpoint) label_replace(kube_endpointslice_endpoints, "endpoint", "$1", "endpointslice", "(.+)-[a-z0-9]{5}")
      and on () kube_endpointslice_endpoints
      or kube_endpoint_info unless on (namespace, endpoint) kube_endpoint_address and on () kube_endpoint_address)
      and on (namespace, endpoint)
      label_replace(kube_pod_status_ready{condition="true"} == 1, "endpoint", "$1", "pod", "(.+?)-([a-z0-9]{6,10}-[a-z0-9]{5}|[0-9]+)")
    fault: its Service {{ $labels.endpoint }} has no endpoints, although its pods are ready
    runbook: "First: `kubectl -n {{ $labels.namespace }} describe service {{ $labels.endpoint }}`, and compare its selector with the labels of the pods."
  # In the last hour, an Ingress led to a Service that has these pods as its endpoints.
  ingress-without-endpoints:
    query: >-
      kube_ingress_path and on (namespace, ingress, host, path) (max_over_time(kube_ingress_path[1h])
      and on (namespace, service_name) (
      label_replace(kube_endpointslice_endpoints and on (namespace, targetref_name) label_replace(kube_pod_info, "targetref_name", "$1", "pod", "(.+)"),
      "service_name", "$1", "endpointslice", "(.+)-.+")
      or label_replace(kube_endpoint_address and on (namespace, ip) label_replace(kube_pod_info, "ip", "$1", "pod_ip", "(.+)"), "service_name", "$1", "endpoint", "(.+)")))
      unless on (namespace, service_name) (label_replace(kube_endpointslice_endpoints, "service_name", "$1", "endpointslice", "(.+)-.+")
      or label_replace(kube_endpoint_address, "service_name", "$1", "endpoint", "(.+)"))
    fault: its Ingress {{ $labels.ingress }} points to the Service {{ $labels.service_name }}, which has no endpoints
    runbook: &ingress "First: `kubectl -n {{ $labels.namespace }} describe ingress {{ $labels.ingress }}`, then undo its last change."
  ingress-deleted:
    query: >-
      max_over_time(kube_ingress_path[1h]) unless on (namespace, ingress) kube_ingress_path unless on (host, path) kube_ingress_path
      and on (namespace, service_name) (
      label_replace(kube_endpointslice_endpoints and on (namespace, targetref_name) label_replace(kube_pod_info, "targetref_name", "$1", "pod", "(.+)"),
      "service_name", "$1", "endpointslice", "(.+)-.+")
      or label_replace(kube_endpoint_address and on (namespace, ip) label_replace(kube_pod_info, "ip", "$1", "pod_ip", "(.+)"), "service_name", "$1", "endpoint", "(.+)"))
    fault: its Ingress {{ $labels.ingress }} was deleted
    runbook: "First: `kubectl -n {{ $labels.namespace }} get ingress`, then apply {{ $labels.ingress }} again."
  ingress-changed:        # A change that was undone does not count.
    query: >-
      kube_ingress_path offset 15m unless on (namespace, host, path, service_name, service_port, service_port_name) kube_ingress_path
      and on (namespace, service_name) (
      label_replace(kube_endpointslice_endpoints and on (namespace, targetref_name) label_replace(kube_pod_info, "targetref_name", "$1", "pod", "(.+)"),
      "service_name", "$1", "endpointslice", "(.+)-.+")
      or label_replace(kube_endpoint_address and on (namespace, ip) label_replace(kube_pod_info, "ip", "$1", "pod_ip", "(.+)"), "service_name", "$1", "endpoint", "(.+)"))
    fault: its Ingress {{ $labels.ingress }} was changed
    runbook: *ingress
  pending:
    query: >-
      kube_pod_container_status_waiting_reason == 1
      or on (namespace, pod) label_replace(kube_pod_status_phase{phase=~"Pending|Unknown"} == 1, "reason", "$1", "phase", "(.+)")
    fault: its pod {{ $labels.pod }} is waiting ({{ $labels.reason }})
    runbook: *describe
