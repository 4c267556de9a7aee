# The stateful sets or deployments that a store runs as: `extends: [classpath:redis.yaml, classpath:kubernetes-ready-pods.yaml]`.
# An exporter dies with its pod, so only Kubernetes can tell a dead store from a dead exporter.
panopticon: 1
component: kubernetes-ready-pods
adaptable: true
extends: kubernetes-pod-reasons.yaml
title: Ready Kubernetes pods
description: Whether the pods of one system are ready. Unlike kubernetes-pods.yaml, it leaves the expected instances to that system's pack.
runbook: &first >-
  First: `kubectl -n ${workload_namespace} get pods`, then `kubectl describe` for the pod that is not ready. Its events say why.
parameters:
  workloads: { type: list, description: "the names of its stateful sets, or of its deployments" }
  workload_namespace: { type: text, description: their namespace }
init: { kind: platform, adds-to: workloads }
needs:
  exporter: kube-state-metrics (scraped with honor_labels)
  versions: kube-state-metrics 2.0 to 2.20
  transient: []
checks:
  ready-pods:
    title: Ready pods
    fault: has too few ready pods
    means: pods
    unit: pods
    runbook: *first
    queries:
      wanted:
        - kube_statefulset_replicas{statefulset=~"${workloads}",namespace="${workload_namespace}"}
        - kube_statefulset_status_replicas{statefulset=~"${workloads}",namespace="${workload_namespace}"}    # Azure collects only this
        - kube_deployment_spec_replicas{deployment=~"${workloads}",namespace="${workload_namespace}"}
      ready:
        - kube_statefulset_status_replicas_ready{statefulset=~"${workloads}",namespace="${workload_namespace}"}
        - kube_deployment_status_replicas_available{deployment=~"${workloads}",namespace="${workload_namespace}"}
    by: namespace         # no join-on: the label that names a workload depends on its kind
    voters: any
    silent: unknown       # kube-state-metrics is down, which says nothing about the pods
    absent: 0
    value: ready
    healthy: ready >= wanted
    warning: ready >= quorum(wanted) || wanted == 2 && ready == 1
    combine: worst
    for: 15m              # as in kubernetes-workloads.yaml; failed requests that this explains end the wait
