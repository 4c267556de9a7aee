# Deployments, stateful sets, daemon sets and volumes, by kube-state-metrics 2.0 or newer and the kubelets.
# kubernetes.yaml rates the control plane and the nodes. Plain selectors only: crash loops, pending pods and
# jobs are in kubernetes-workloads-trends.yaml.
panopticon: 1
component: kubernetes-workloads
adaptable: true
title: Kubernetes workloads
description: Deployments, stateful sets, daemon sets and volumes that applications run on. Any Kubernetes, own or managed.
runbook: >-
  First: `kubectl get deployments,statefulsets,daemonsets -A`, then `kubectl describe -n NAMESPACE KIND/NAME` for
  one that has fewer pods than it wants: its events, and those of its pods, say why.
parameters:
  kubernetes_ignored:
    type: list
    default: [kube-node-lease]
    description: namespaces whose workloads are not rated, such as those of test environments
  kubernetes_rated_apart:
    type: list
    default: []
    description: deployments that are not rated here, because a component rates them with kubernetes-pods.yaml
  volume_healthy:
    type: number
    default: 0.1          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: free share of a volume from which it is healthy
  volume_warning:
    type: number
    default: 0.03         # the mixin of Kubernetes
    min: 0
    max: 1
    description: free share of a volume below which it is critical
  kubernetes_state_job:
    type: text
    default: kube-state-metrics
    description: the job label of kube-state-metrics
    found-by: kube_node_info
  kubernetes_kubelet_job:
    type: text
    default: kubelet
    description: the job label of the kubelets
    found-by: kubelet_node_name
voters: 1
roles:
  kubernetes: { description: the control plane and the nodes, optional: true }
depends-on:
  kubernetes: warn        # running pods continue without a control plane
init:
  kind: platform
  # Pods that start or stop, pods that Kubernetes moves away from a dead node, and the agents of a drained node. That node must
  # have been ready while it was cordoned, and has half an hour to come back. An autoscaler may stop a node before a scrape
  # shows its taint.
  may-be-down: |-
    up == 0 and on (namespace, pod) (time() - kube_pod_created < 300 or kube_pod_deletion_timestamp
      or kube_pod_info{created_by_kind="ReplicaSet"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0
      or kube_pod_info{created_by_kind!~"ReplicaSet|StatefulSet"} and on (node) last_over_time((
        kube_node_spec_unschedulable == 1 and on (node) kube_node_status_condition{condition="Ready",status="true"} == 1
        or kube_node_spec_taint{key=~"ToBeDeletedByClusterAutoscaler|karpenter.sh/disrupted"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"} offset 2m == 1)[30m:30s]))
    or up{pod=""} == 0 and on (node) last_over_time((
        kube_node_spec_unschedulable == 1 and on (node) kube_node_status_condition{condition="Ready",status="true"} == 1
        or kube_node_spec_taint{key=~"ToBeDeletedByClusterAutoscaler|karpenter.sh/disrupted"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"} offset 2m == 1)[30m:30s])
needs:
  exporter: kube-state-metrics (scraped with honor_labels) and the kubelets
  versions: kube-state-metrics 2.0 to 2.20, Kubernetes 1.17 or newer
  metrics: [kubelet_volume_stats_used_bytes, kubelet_volume_stats_inodes, kubelet_volume_stats_inodes_used]
  transient:
    - kube_deployment_spec_replicas
    - kube_deployment_status_condition
    - kube_statefulset_replicas
    - kube_daemonset_status_desired_number_scheduled
    - kubelet_volume_stats_available_bytes
    - kubelet_volume_stats_inodes_free
jobs: ${kubernetes_state_job}
# The other checks expect nobody, since a cluster may lack any kind of workload.
checks:
  up:
    title: kube-state-metrics scrapes
    fault: have no kube-state-metrics that answers
    runbook: "First: `kubectl get pods -A -l app.kubernetes.io/name=kube-state-metrics`. The workloads may be well."
    by: whole-cluster
    fold: max             # one of several is enough
    silent: unknown
    else: unknown
    for: 5m               # ours: its only pod moves when a node is drained
  kubelets:
    title: Kubelet scrapes
    fault: have no kubelet that answers scrapes
    runbook: "First: `kubectl get nodes`. Without kubelets, the usage of volumes is unknown."
    query: up{job="${kubernetes_kubelet_job}"}
    by: whole-cluster
    fold: max
    silent: unknown
    healthy: value == 1
    else: unknown
    for: 5m
  deployments:
    title: Available deployments
    fault: have a deployment with too few pods
    means: workloads
    unit: pods
    runbook: "First: `kubectl describe -n NAMESPACE deployment/NAME`, then the same for a pod that is not ready."
    queries:
      wanted: kube_deployment_spec_replicas{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}",deployment!~"${kubernetes_rated_apart}"}
      available: kube_deployment_status_replicas_available{job="${kubernetes_state_job}"}
      # Kubernetes' own condition: at least the wanted pods less maxUnavailable. A rolling restart keeps it.
      enough: kube_deployment_status_condition{job="${kubernetes_state_job}",condition="Available",status="true"}
      # Users can do without a canary, and without the exporter of a store.
      spare: kube_deployment_spec_replicas{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}",deployment!~"${kubernetes_rated_apart}",deployment=~".+-canary|(.+-)?(db|pg|postgres(ql)?|mysqld?|redis|memcached|mongodb|elasticsearch|kafka|rabbitmq)-exporter(-.+)?"}
    by: [namespace, deployment]
    join-on: [instance, namespace, deployment]
    voters: 0
    absent: 0
    value: available
    healthy: enough == 1 && available > 0 || available >= wanted
    warning: available > 0 || spare > 0
    combine: worst
    for: 5m               # ours: with one pod, or the strategy Recreate, none is left during a restart
  missing-pods:
    title: Pods of deployments
    fault: lack pods of a deployment
    means: workloads
    unit: pods
    runbook: "First: `kubectl get events -n NAMESPACE --field-selector type=Warning`. A quota, full nodes or crashes keep pods away."
    queries:
      wanted: kube_deployment_spec_replicas{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}",deployment!~"${kubernetes_rated_apart}"}
      available: kube_deployment_status_replicas_available{job="${kubernetes_state_job}"}
      existing: kube_deployment_status_replicas{job="${kubernetes_state_job}"}
      updated: kube_deployment_status_replicas_updated{job="${kubernetes_state_job}"}
    by: [namespace, deployment]
    join-on: [instance, namespace, deployment]
    voters: 0
    absent: 0
    value: available
    # Pods of an older version mean an update, and `rollouts` rates one that gets stuck.
    healthy: available >= wanted || updated < existing
    else: warning
    for: 15m              # the mixin
  rollouts:
    title: Rollouts of deployments
    fault: have a rollout that is stuck
    means: workloads
    runbook: "First: `kubectl rollout status -n NAMESPACE deployment/NAME`. Old pods may still serve."
    # Kubernetes itself waits for the progress deadline, 10 minutes by default. Without one there is no such condition.
    queries:
      stuck: kube_deployment_status_condition{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}",deployment!~"${kubernetes_rated_apart}",condition="Progressing",status="false"}
      wanted: kube_deployment_spec_replicas{job="${kubernetes_state_job}"}
    by: [namespace, deployment]
    join-on: [instance, namespace, deployment]
    voters: 0
    value: stuck
    healthy: stuck == 0 || wanted == 0
    else: warning
  stateful-sets:
    title: Stateful sets
    fault: lack pods of a stateful set
    means: workloads
    unit: pods
    runbook: "First: `kubectl describe -n NAMESPACE statefulset/NAME`, then the same for the pod that is not ready."
    queries:
      wanted: kube_statefulset_replicas{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}"}
      ready: kube_statefulset_status_replicas_ready{job="${kubernetes_state_job}"}
    by: [namespace, statefulset]
    join-on: [instance, namespace, statefulset]
    voters: 0
    absent: 0
    value: ready
    healthy: ready >= wanted
    # Ours: most of them elect a leader, or keep copies on a majority. Of a pair, one is enough.
    warning: ready >= quorum(wanted) || wanted == 2 && ready == 1
    combine: worst
    for: 15m              # the mixin; an update that takes longer is a warning
  daemon-sets:
    title: Daemon sets
    fault: lack pods of a daemon set
    means: workloads
    unit: pods
    runbook: "First: `kubectl describe -n NAMESPACE daemonset/NAME`, then `kubectl get pods -n NAMESPACE -o wide` for the nodes that lack a pod."
    queries:
      wanted: kube_daemonset_status_desired_number_scheduled{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}"}
      ready: kube_daemonset_status_number_ready{job="${kubernetes_state_job}"}
    by: [namespace, daemonset]
    join-on: [instance, namespace, daemonset]
    voters: 0
    absent: 0
    value: ready
    healthy: ready >= wanted
    warning: ready >= quorum(wanted)
    combine: worst
    for: 15m              # the mixin
  volumes:
    title: Free space of volumes
    fault: run out of space on a volume
    unit: ratio
    runbook: >-
      First: `kubectl describe pvc -n NAMESPACE CLAIM` names its pod; then delete data, or raise `spec.resources.requests.storage` of
      the claim if its storage class can grow volumes.
    queries:
      free: kubelet_volume_stats_available_bytes{job="${kubernetes_kubelet_job}",namespace!~"${kubernetes_ignored}"}
      total: kubelet_volume_stats_capacity_bytes{job="${kubernetes_kubelet_job}"}
      used: kubelet_volume_stats_used_bytes{job="${kubernetes_kubelet_job}"}
      read_only: kube_persistentvolumeclaim_access_mode{job="${kubernetes_state_job}",access_mode="ReadOnlyMany"}
    listed-by: kube_pod_spec_volumes_persistentvolumeclaims_info{job="${kubernetes_state_job}"}
    by: [namespace, persistentvolumeclaim]
    fold: min
    suppress: { PAN-090: every node that mounts a volume reports the same size }
    voters: 0
    absent: 0
    value: free / total
    valid: value >= 0
    healthy: free >= volume_healthy * total || used == 0 || read_only == 1    # a block device tells its size only
    warning: free >= volume_warning * total || free >= 21474836480    # ours: 20 GiB are left in a large one
    combine: worst
    for: 5m               # as `up`: kube-state-metrics tells which volumes are read-only
  inodes:
    title: Free inodes of volumes
    fault: run out of inodes on a volume
    unit: inodes
    runbook: "First: `kubectl describe pvc -n NAMESPACE CLAIM` names its pod; then delete small files. Space may be left."
    queries:
      free: kubelet_volume_stats_inodes_free{job="${kubernetes_kubelet_job}",namespace!~"${kubernetes_ignored}"}
      total: kubelet_volume_stats_inodes{job="${kubernetes_kubelet_job}"}
      used: kubelet_volume_stats_inodes_used{job="${kubernetes_kubelet_job}"}
      read_only: kube_persistentvolumeclaim_access_mode{job="${kubernetes_state_job}",access_mode="ReadOnlyMany"}
    listed-by: kube_pod_spec_volumes_persistentvolumeclaims_info{job="${kubernetes_state_job}"}
    by: [namespace, persistentvolumeclaim]
    fold: min
    suppress: { PAN-090: every node that mounts a volume reports the same size }
    voters: 0
    absent: 0
    value: free
    healthy: free >= volume_healthy * total || used == 0 || read_only == 1    # some file systems count none
    warning: free >= volume_warning * total
    combine: worst
    for: 5m               # as `up`: kube-state-metrics tells which volumes are read-only
