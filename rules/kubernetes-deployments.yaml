# A component for each deployment that wants pods, by kube-state-metrics. One that is deleted or scaled to zero is removed.
# Those with one name in several namespaces are one component, which has the worst of their ratings. To rate one
# namespace, add `where: { namespace: shop }`. kubernetes-workloads.yaml rates all workloads as a single component.
# workload.yaml inherits the checks.
panopticon: 1
component: kubernetes-deployments
adaptable: true
extends: kubernetes-pod-reasons.yaml
title: Kubernetes deployments
description: Every deployment of a Kubernetes cluster, rated by its pods. New ones are found automatically, even if they never start.
runbook: >-
  First: `kubectl describe -n NAMESPACE deployment/${name}`, then the same for a pod that is not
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
  query: kube_deployment_spec_replicas{namespace!~"${kubernetes_ignored}"} > 0
  label: deployment
changes:
  rollout: kube_replicaset_spec_replicas{replicaset=~"${name}-[a-z0-9]+",namespace!~"${kubernetes_ignored}"}
checks:
  pods:
    title: Available pods
    fault: has too few pods
    means: pods
    unit: pods
    queries:
      wanted: kube_deployment_spec_replicas{deployment="${name}",namespace!~"${kubernetes_ignored}"}
      available: kube_deployment_status_replicas_available{deployment="${name}"}
      # Kubernetes' own condition: at least the wanted pods less maxUnavailable. A rolling restart keeps it.
      enough: kube_deployment_status_condition{deployment="${name}",condition="Available",status="true"}
      # Users can do without a canary, and without the exporter of a store.
      spare: kube_deployment_spec_replicas{deployment="${name}",namespace!~"${kubernetes_ignored}",deployment=~".+-canary|(.+-)?(db|pg|postgres(ql)?|mysqld?|redis|memcached|mongodb|elasticsearch|kafka|rabbitmq)-exporter(-.+)?"}
    by: namespace
    join-on: [instance, namespace]
    voters: any
    silent: unknown       # kube-state-metrics is down, which says nothing about the pods
    absent: 0
    value: available
    healthy: enough == 1 && available > 0 || available >= wanted
    warning: available > 0 || spare > 0
    combine: worst
    for: 5m               # as in kubernetes-workloads.yaml; failed requests that this explains end the wait
  missing-pods:
    title: Missing pods
    fault: lacks pods
    means: pods
    unit: pods
    runbook: "First: `kubectl get events -n NAMESPACE --field-selector type=Warning`. A quota, full nodes or crashes keep pods away."
    queries:
      wanted: kube_deployment_spec_replicas{deployment="${name}",namespace!~"${kubernetes_ignored}"}
      available: kube_deployment_status_replicas_available{deployment="${name}"}
      existing: kube_deployment_status_replicas{deployment="${name}"}
      updated: kube_deployment_status_replicas_updated{deployment="${name}"}
    by: namespace
    join-on: [instance, namespace]
    voters: any
    silent: unknown       # kube-state-metrics is down, which says nothing about the pods
    absent: 0
    value: available
    # Pods of an older version mean an update, and `rollout` rates one that gets stuck.
    healthy: available >= wanted || updated < existing
    else: warning
    combine: worst
    for: 15m              # the mixin of Kubernetes
  rollout:
    title: Rollout
    fault: has a rollout that is stuck
    means: pods
    runbook: "First: `kubectl rollout status -n NAMESPACE deployment/${name}`. Old pods may still serve."
    # Kubernetes itself waits for the progress deadline, 10 minutes by default. Without one there is no such condition.
    queries:
      wanted: kube_deployment_spec_replicas{deployment="${name}",namespace!~"${kubernetes_ignored}"}
      stuck: kube_deployment_status_condition{deployment="${name}",condition="Progressing",status="false"}
    by: namespace
    join-on: [instance, namespace]
    voters: any
    silent: unknown       # kube-state-metrics is down, which says nothing about the pods
    absent: 0
    value: stuck
    healthy: stuck == 0 || wanted == 0
    else: warning
    combine: worst
    for: 1m
