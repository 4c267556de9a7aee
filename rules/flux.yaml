# Resources of Flux 2, which its controllers no longer report since Flux 2.1. It needs the Flux Operator, or
# kube-state-metrics with the custom resource state of fluxcd/flux2-monitoring-example. Plain selectors only.
# An image or notification controller that is scaled to 0 goes unnoticed, and so does one of several shards.
# A resource that hangs, or is retried again and again, looks like one at work: use flux-trends.yaml as well.
# Without hold times, as in `panopticon status`, a resource that waits for a dependency is a warning.
panopticon: 1
component: flux
adaptable: true
title: Flux
description: Deploys applications to a Kubernetes cluster from Git and Helm. What it has deployed runs on without it.
runbook: "First: `flux get all -A`, then `flux events -n NAMESPACE --for KIND/NAME` for a resource that is not ready."
parameters:
  flux_state_job:
    type: text
    default: kube-state-metrics
    description: the job label of the Flux Operator or kube-state-metrics that reports the resources
    found-by: gotk_resource_info or flux_resource_info
  flux_controller_job:
    type: text
    default: monitoring/flux-system
    description: "the job label of the controllers: NAMESPACE/NAME of their PodMonitor"
    found-by: controller_runtime_active_workers{controller="kustomization"}
voters: any
roles:
  kubernetes: { description: the cluster that it runs in, optional: true }
depends-on:
  kubernetes: warn
init: { kind: platform }
needs:
  exporter: the Flux Operator or kube-state-metrics with the custom resource state of Flux, and the controllers of Flux
  versions: Flux 2.1 or newer, kube-state-metrics 2.8 or newer
  transient: []
checks:
  controllers:
    title: Running controllers
    fault: has controllers that do not run or do not answer scrapes
    runbook: "First: `flux check`, then `kubectl get pods -n flux-system`. Their resources are not reconciled."
    # A controller that is scaled to 0 has no target. One that has started reports its workers, even if 0 are active.
    queries:
      answers: up{job="${flux_controller_job}"}
      source_workers: controller_runtime_active_workers{job="${flux_controller_job}",controller="gitrepository"}
      kustomizations:
        - gotk_resource_info{job="${flux_state_job}",customresource_kind="Kustomization"}
        - flux_resource_info{job="${flux_state_job}",kind="Kustomization"}
      kustomize_workers: controller_runtime_active_workers{job="${flux_controller_job}",controller="kustomization"}
      releases:
        - gotk_resource_info{job="${flux_state_job}",customresource_kind="HelmRelease"}
        - flux_resource_info{job="${flux_state_job}",kind="HelmRelease"}
      helm_workers: controller_runtime_active_workers{job="${flux_controller_job}",controller="helmrelease"}
    by: whole-cluster
    fold: min             # each controller has resources of its own
    suppress: { PAN-090: it only matters whether each has any series }
    silent: unknown
    absent: -1
    value: min(answers, source_workers + 1)    # 0 without a source controller
    healthy: >-           # without resources of a kind, its controller may be absent too
      answers == 1 && source_workers >= 0
      && kustomize_workers >= min(0, kustomizations) && helm_workers >= min(0, releases)
    else: unknown         # the resources keep the state that a dead controller gave them last
    for: 5m
  resources:
    title: Ready resources
    fault: has resources that are not ready
    # Unknown is a reconciliation in progress. Some kinds have no condition at all.
    query:
      - gotk_resource_info{job="${flux_state_job}",suspended!~"(?i)true"}
      - flux_resource_info{job="${flux_state_job}",suspended!~"(?i)true"}
    by: [customresource_kind, exported_namespace, name]
    silent: unknown       # Flux has at least its own resources: kube-state-metrics does not report them
    healthy: '!oneOf(labels.ready, "False", "false")'
    else: warning         # the packs of the applications say whether they still work
    for: 15m              # ours: a failed release is tried again
# Blind spot: It is not noticed if a shard, an image controller or the notification controller is scaled to zero.
