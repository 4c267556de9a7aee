# Stuck resources of Flux 2. Use it with flux.yaml. The query times each resource by itself, so reconciliations that
# overlap do not add up.
panopticon: 1
component: flux-trends
adaptable: true
title: Flux (trends)
description: Resources whose reconciliation hangs, or fails at every attempt.
runbook: "First: `flux get all -A`, then `flux events -n NAMESPACE --for KIND/NAME` for a resource that is not ready."
parameters:
  flux_ready_minutes:
    type: number
    default: 15           # ours, as in flux.yaml
    min: 1
    description: whole minutes that a resource may take to become ready
  flux_state_job:
    type: text
    default: kube-state-metrics
    description: the job label of the Flux Operator or kube-state-metrics that reports the resources
    found-by: gotk_resource_info or flux_resource_info
roles:
  flux: { description: Flux itself, optional: true, played-by: flux }
depends-on:
  flux: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: the Flux Operator or kube-state-metrics with the custom resource state of Flux, through Prometheus
  versions: Flux 2.1 or newer, kube-state-metrics 2.8 or newer
  transient: []
checks:
  reconciliations:
    title: Reconciliations of resources
    fault: has resources that do not become ready
    # Each retry turns False into Unknown, and each state is a series of its own. So the query finds resources that
    # are not ready now, were not ready `flux_ready_minutes` ago, and were never ready in between. It adds a 0 for each
    # kind, so only a dead exporter gives no sample. The part in `label_replace` does the same for the Flux Operator.
    query: >-
      max by (customresource_kind, exported_namespace, name) (
      max_over_time(gotk_resource_info{job="${flux_state_job}",suspended!="true",ready=~"False|Unknown"}[5m])
      and on (customresource_kind, exported_namespace, name)
      max_over_time(gotk_resource_info{job="${flux_state_job}",suspended!="true",ready=~"False|Unknown"}[10m] offset ${flux_ready_minutes}m)
      unless on (customresource_kind, exported_namespace, name)
      max_over_time(gotk_resource_info{job="${flux_state_job}",ready="True"}[${flux_ready_minutes}m]))
      or 0 * max by (customresource_kind) (max_over_time(gotk_resource_info{job="${flux_state_job}"}[5m]))
      or label_replace(max by (kind, exported_namespace, name) (
      max_over_time(flux_resource_info{job="${flux_state_job}",suspended!~"(?i)true",ready=~"False|Unknown"}[5m])
      and on (kind, exported_namespace, name)
      max_over_time(flux_resource_info{job="${flux_state_job}",suspended!~"(?i)true",ready=~"False|Unknown"}[10m] offset ${flux_ready_minutes}m)
      unless on (kind, exported_namespace, name)
      max_over_time(flux_resource_info{job="${flux_state_job}",ready="True"}[${flux_ready_minutes}m]))
      or 0 * max by (kind) (max_over_time(flux_resource_info{job="${flux_state_job}"}[5m])),
      "customresource_kind", "$1", "kind", "(.*)")
    by: [customresource_kind, exported_namespace, name]
    voters: any
    silent: unknown
    healthy: value == 0
    else: warning         # the packs of the applications say whether they still work
