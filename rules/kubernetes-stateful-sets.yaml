# A component for each stateful set that wants pods, by kube-state-metrics. One that is deleted or scaled to zero is removed.
# Those with one name in several namespaces are one component, which has the worst of their ratings. To rate one
# namespace, add `where: { namespace: shop }`. kubernetes-workloads.yaml rates all workloads as a single component.
panopticon: 1
component: kubernetes-stateful-sets
adaptable: true
extends: kubernetes-pod-reasons.yaml
title: Kubernetes stateful sets
description: Every stateful set of a Kubernetes cluster, rated by its pods. New ones are found automatically, even if they never start.
runbook: >-
  First: `kubectl describe -n NAMESPACE statefulset/${name}`, then the same for a pod that is not
  ready. Its events say why.
parameters:
  kubernetes_ignored:
    type: list
    default: [kube-node-lease]
    description: namespaces whose workloads are not rated, such as those of test environments
suppress: { PAN-089: the example clusters of this folder have no families }
init: { kind: platform }
needs:
  exporter: kube-state-metrics (scraped with honor_labels), through Prometheus
  versions: kube-state-metrics 2.0 to 2.20
  transient: []
each:
  query: kube_statefulset_replicas{namespace!~"${kubernetes_ignored}"} > 0
  label: statefulset
checks:
  pods:
    title: Ready pods
    fault: has too few pods
    means: pods
    unit: pods
    queries:
      wanted: kube_statefulset_replicas{statefulset="${name}",namespace!~"${kubernetes_ignored}"}
      ready: kube_statefulset_status_replicas_ready{statefulset="${name}"}
    by: namespace
    join-on: [instance, namespace]
    voters: any
    silent: unknown       # kube-state-metrics is down, which says nothing about the pods
    absent: 0
    value: ready
    healthy: ready >= wanted
    # Ours: most of them elect a leader, or keep copies on a majority. Of a pair, one is enough.
    warning: ready >= quorum(wanted) || wanted == 2 && ready == 1
    combine: worst
    for: 15m              # as in kubernetes-workloads.yaml; failed requests that this explains end the wait
