# Nodes and stateful sets of Kubernetes 1.17 or newer, through kubelets and kube-state-metrics 2.0 or newer. Use it with
# kubernetes.yaml.
panopticon: 1
component: kubernetes-nodes-trends
adaptable: true
title: Kubernetes (node trends)
description: >-
  Speed of the kubelets, room for pods, and replicas of the stateful sets that kube-state-metrics reports.
runbook: "First: `kubectl describe node` for the affected node, then read the log of its kubelet."
parameters:
  kubernetes_nodes:
    type: number
    min: 1
    description: "number of nodes, including registered control plane nodes; the least number if it varies"
    found-by: count(kube_node_info{job="${kubernetes_state_job}"})
  kubernetes_pods:
    type: number
    default: 0.95         # the mixin
    min: 0
    max: 1
    description: share of its pod capacity up to which a node is healthy
  kubernetes_kubelet_job:
    type: text
    default: kubelet
    description: the job label of the kubelets
    found-by: kubelet_node_name
  kubernetes_state_job:
    type: text
    default: kube-state-metrics
    description: the job label of kube-state-metrics
    found-by: kube_node_info
voters: { at-least: kubernetes_nodes }
roles:
  kubernetes: { description: Kubernetes itself, optional: true, played-by: kubernetes }
depends-on:
  kubernetes: none        # rated by its own pack
init: { kind: platform }
needs:
  exporter: Kubernetes itself, and kube-state-metrics, through Prometheus
  versions: Kubernetes 1.17, kube-state-metrics 2.0 or newer
  transient: [kube_statefulset_replicas, kube_statefulset_status_replicas_ready, kube_statefulset_status_replicas_updated]
checks:
  relist:
    title: Container relisting time (99th percentile)
    fault: has kubelets that list containers slowly
    runbook: >-
      First: `kubectl describe node NODE`, then check its container runtime and its disk. A kubelet that is slow to list
      its containers reports its node as not ready.
    queries:
      looks: rate(kubelet_pleg_relist_duration_seconds_count{job="${kubernetes_kubelet_job}"}[5m])
      fast: rate(kubelet_pleg_relist_duration_seconds_bucket{job="${kubernetes_kubelet_job}",le=~"10|10[.]0"}[5m])
    join-on: [instance]
    fold: sum
    value: fast
    healthy: fast >= 0.99 * looks         # the mixin
    else: warning
    combine: worst
    for: 5m               # as in the mixin
  pods:
    title: Running pods
    fault: runs out of room for pods
    unit: pods
    runbook: >-
      First: `kubectl get pods -A --field-selector spec.nodeName=NODE`. Add nodes, or raise `maxPods` of the kubelet.
      A full node takes no more pods.
    queries:
      most: max by (node) (kube_node_status_capacity{job="${kubernetes_state_job}",resource="pods"})
      # Counts the running pods of each node. The part after `or` gives an empty node 0, but only if both metrics of pods
      # exist, so that missing metrics do not look like free room.
      running: count by (node) (max by (namespace, pod, node) (kube_pod_info{job="${kubernetes_state_job}",node!=""}) * on (namespace, pod) group_left () (max by (namespace, pod) (kube_pod_status_phase{job="${kubernetes_state_job}",phase="Running"}) == 1)) or 0 * max by (node) (kube_node_status_capacity{job="${kubernetes_state_job}",resource="pods"}) * on () group_left () count(kube_pod_info{job="${kubernetes_state_job}",node!=""}) * on () group_left () count(kube_pod_status_phase{job="${kubernetes_state_job}",phase="Running"})
      # Room on a control plane node, or on one that is cordoned or down, is of no use to new pods.
      closed: kube_node_spec_taint{job="${kubernetes_state_job}",key=~"node-role.kubernetes.io/(control-plane|master)|node.kubernetes.io/(unschedulable|not-ready|unreachable)",effect="NoSchedule"}
    join-on: node
    by: node
    absent: -1            # no such taint; without `running`, the sample is unusable
    value: running
    valid: running >= 0
    healthy: running <= kubernetes_pods * most && closed != 1
    else: warning
    silent: unknown
    combine: any          # full nodes are the aim of a cluster that scales; without any room, new pods wait
    for: 15m              # as in the mixin
  stateful-sets:
    title: Stateful sets without all replicas
    fault: has stateful sets that lack pods
    unit: stateful sets
    runbook: "First: `kubectl get statefulsets -A`, then read the events of the missing pods."
    # A set that is just being updated lacks a pod on purpose.
    # No value if kube-state-metrics does not answer. 0 also if there are no stateful sets: if they are hidden
    # by its --resources or a denylist, this looks the same.
    query: count(kube_statefulset_status_replicas_ready{job="${kubernetes_state_job}"} < kube_statefulset_replicas{job="${kubernetes_state_job}"} and max_over_time(kube_statefulset_status_replicas_updated{job="${kubernetes_state_job}"}[10m]) == min_over_time(kube_statefulset_status_replicas_updated{job="${kubernetes_state_job}"}[10m])) or 0 * max(up{job="${kubernetes_state_job}"} == 1)
    by: whole-cluster
    silent: unknown       # state-metrics in kubernetes.yaml reports why
    healthy: value == 0
    else: warning
    for: 15m              # as in the mixin; the catalogue of awesome-prometheus-alerts: critical
  cordoned:
    title: Cordoned nodes that stay away
    fault: has cordoned nodes that do not come back
    runbook: "First: `kubectl describe node NODE`. Repair the machine, or remove it with `kubectl delete node NODE`."
    # `nodes` in kubernetes.yaml excuses every cordoned node. Here it must have been ready while it was cordoned, and has
    # half an hour to come back.
    query: >-
      max by (node) (kube_node_spec_unschedulable{job="${kubernetes_state_job}"}
      unless on (node) kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"} == 1
      unless on (node) last_over_time((kube_node_spec_unschedulable{job="${kubernetes_state_job}"} == 1
      and on (node) kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"} == 1)[30m:30s]))
      or 0 * max by (node) (kube_node_spec_unschedulable{job="${kubernetes_state_job}"})
    by: node
    voters: 0
    healthy: value == 0
    else: warning
    combine: worst
    for: 10m              # as `nodes`
  unscraped:
    title: Ready nodes without a kubelet target
    fault: has ready nodes whose kubelet is not scraped
    runbook: >-
      First: `kubectl -n kube-system get endpoints -l k8s-app=kubelet -o yaml` lists the kubelets that the Prometheus
      operator has found. Then look for the node on the service discovery page of Prometheus.
    # `kubelets` in kubernetes.yaml only knows the least number of nodes. The counts decide, since not every setup gives
    # a target the name of its node.
    query: >-
      max by (node) (kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"}
      unless on (node) (up{job="${kubernetes_kubelet_job}"} or kubelet_node_name{job="${kubernetes_kubelet_job}"}))
      and on () count(count by (instance) (up{job="${kubernetes_kubelet_job}"}))
      < count(count by (node) (kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"}))
      or 0 * max by (node) (kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"})
    by: node
    voters: 0
    healthy: value == 0
    else: warning
    combine: worst
    for: 10m              # as `kubelets`
