# kubernetes-workloads.yaml skips the deployments in `kubernetes_rated_apart` in all namespaces. This rates those that only
# share such a name, and have no component.
panopticon: 1
component: kubernetes-namesakes
title: Namesakes of Kubernetes deployments
description: Deployments that have the name of one that a component rates in another namespace.
runbook: "First: `kubectl describe -n NAMESPACE deployment/NAME`. `panopticon init --update` gives it a component."
parameters:
  kubernetes_rated_apart: { type: list, default: [], description: the names of the deployments that have a component }
  kubernetes_rated_in: { type: text, default: "", description: a regular expression for those deployments as NAMESPACE/NAME }
  kubernetes_ignored: { type: list, default: [kube-node-lease], description: namespaces whose workloads are not rated }
  kubernetes_state_job: { type: text, default: kube-state-metrics, description: the job label of kube-state-metrics }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: kube-state-metrics (scraped with honor_labels), through Prometheus
  versions: kube-state-metrics 2.0 to 2.20
jobs: ${kubernetes_state_job}
voters: any
checks:
  up: { title: kube-state-metrics scrapes, else: unknown, silent: unknown, combine: worst }
  namesakes:
    title: Deployments of these names in other namespaces
    fault: have a deployment without pods
    unit: pods
    queries:
      available: kube_deployment_status_replicas_available{namespace!~"${kubernetes_ignored}"}
      # On the right side, the deployments that have a component lose their name, and so match nothing.
      wanted: >-
        kube_deployment_spec_replicas{deployment=~"${kubernetes_rated_apart}"} and on (namespace, deployment)
        label_replace(label_join(kube_deployment_spec_replicas, "path", "/", "namespace", "deployment"),
        "deployment", "", "path", "${kubernetes_rated_in}")
    by: [namespace, deployment]
    join-on: [instance, namespace, deployment]
    voters: 0
    absent: 0
    healthy: available > 0 || wanted == 0
    combine: worst
    for: 5m               # as in kubernetes-workloads.yaml
