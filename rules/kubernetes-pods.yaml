# The deployment of one component, by kube-state-metrics: `extends: [classpath:http-service.yaml, classpath:kubernetes-pods.yaml]`.
# With `voters: { at-least: 0 }`, the component may then be scaled to zero. Add the deployment to `kubernetes_rated_apart` of
# kubernetes-workloads.yaml, so that it is one cause. That pack also reports it if kube-state-metrics does not answer.
panopticon: 1
component: kubernetes-pods
adaptable: true
extends: kubernetes-pod-reasons.yaml
title: Kubernetes pods
description: The pods that Kubernetes runs for one component. Deployments of the same name in other namespaces count too.
runbook: >-
  First: `kubectl get deployments -A --field-selector metadata.name=${deployment}`, then `kubectl describe` for a pod that is
  not ready. Its events say why.
parameters:
  deployment: { type: text, description: the name of the deployment }
  deployment_job: { type: text, description: the job label of its pods }
init: { kind: platform, adds-to: deployments }
needs:
  exporter: kube-state-metrics (scraped with honor_labels), through Prometheus
  versions: kube-state-metrics 2.0 to 2.20
  transient: [kube_deployment_spec_replicas, kube_deployment_status_condition, kube_pod_container_status_waiting_reason]
jobs: ${deployment_job}
voters: { at-least: 0 }
changes:
  rollout: >-
    kube_replicaset_spec_replicas{replicaset=~"${deployment}-[a-z0-9]+"}
    unless on (namespace) (kube_replicaset_spec_replicas{replicaset=~"${deployment}-[a-z0-9]+"} and on () up{job="${deployment_job}",namespace!=""}
      unless on (namespace) up{job="${deployment_job}"})
reasons:
  scaled-to-zero:
    query: kube_deployment_spec_replicas == 0 unless on () kube_deployment_spec_replicas > 0
    fault: its Deployment {{ $labels.deployment }} was scaled to zero
    runbook: "First: `kubectl -n {{ $labels.namespace }} describe deployment {{ $labels.deployment }}`, then scale it up again."
checks:
  up:
    title: Scrapes
    fault: has pods that do not answer scrapes
    combine: { healthy: all, warning: any }
    for: 1m               # a restart takes less
  answering:
    title: Pods that answer scrapes
    fault: has too few pods that answer
    unit: pods
    # Pods get five minutes to start after a scale-up from zero. Without kube-state-metrics, one is always wanted.
    queries:
      needed: vector(1)
      answering: sum(up{job="${deployment_job}"})
      targets: count(up{job="${deployment_job}"})
      available: min(min_over_time(kube_deployment_status_replicas_available{deployment="${deployment}"}[5m]))
      paused: max(min_over_time(kube_deployment_spec_replicas{deployment="${deployment}"}[5m])) == bool 0
    by: whole-cluster
    absent: 0
    value: answering
    healthy: answering >= needed && targets >= available || paused == 1
    warning: answering >= needed
    for: 1m
  available:
    title: Available pods
    fault: has no available pod
    means: pods
    unit: pods
    queries:
      wanted: kube_deployment_spec_replicas{deployment="${deployment}"}
      available: kube_deployment_status_replicas_available{deployment="${deployment}"}
    by: [namespace, deployment]
    join-on: [instance, namespace, deployment]
    voters: 0
    absent: 0
    value: available
    healthy: available > 0 || wanted == 0
    combine: worst
    for: 5m               # as in kubernetes-workloads.yaml; failed requests that this explains end the wait
  replicas:
    title: Pods of the deployment
    fault: lacks pods
    means: pods
    unit: pods
    queries:
      wanted: kube_deployment_spec_replicas{deployment="${deployment}"}
      available: kube_deployment_status_replicas_available{deployment="${deployment}"}
      existing: kube_deployment_status_replicas{deployment="${deployment}"}
      updated: kube_deployment_status_replicas_updated{deployment="${deployment}"}
    by: [namespace, deployment]
    join-on: [instance, namespace, deployment]
    voters: 0
    absent: 0
    value: available
    # Pods of an older version mean an update, and `progress` rates one that gets stuck.
    healthy: available >= wanted || updated < existing
    else: warning
    combine: worst
    for: 15m              # the mixin of Kubernetes
  progress:
    title: Progress of the rollout
    fault: has a rollout that is stuck
    means: pods
    runbook: "First: `kubectl rollout status -n NAMESPACE deployment/${deployment}`. Old pods may still serve."
    # Kubernetes itself waits for the progress deadline, 10 minutes by default.
    queries:
      stuck: kube_deployment_status_condition{deployment="${deployment}",condition="Progressing",status="false"}
      wanted: kube_deployment_spec_replicas{deployment="${deployment}"}
    by: [namespace, deployment]
    join-on: [instance, namespace, deployment]
    voters: 0
    value: stuck
    healthy: stuck == 0 || wanted == 0
    else: warning
    combine: worst
  crash-loops:
    title: Crashing pods
    fault: has pods that crash again and again
    means: pods
    runbook: "First: `kubectl logs -n NAMESPACE POD --previous`, and the exit code in `kubectl describe pod`."
    # As in kubernetes-workloads-trends.yaml.
    query: >-
      max by (namespace, pod) (
      max_over_time(kube_pod_container_status_waiting_reason{pod=~"${deployment}-[a-z0-9]+-[a-z0-9]{5}",reason="CrashLoopBackOff"}[5m])
      and on (namespace, pod, uid, container)
      max_over_time(kube_pod_container_status_waiting_reason{pod=~"${deployment}-[a-z0-9]+-[a-z0-9]{5}",reason="CrashLoopBackOff"}[5m] offset 10m)
      and on (namespace, pod, uid) kube_pod_info{pod=~"${deployment}-[a-z0-9]+-[a-z0-9]{5}"})
    by: [namespace, pod]
    voters: 0
    healthy: value == 0
    else: warning
    combine: worst
