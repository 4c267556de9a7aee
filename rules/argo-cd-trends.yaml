# Stuck rollouts of Argo CD. Use it with argo-cd.yaml. The query times each application by itself, so rollouts that
# overlap do not add up. One healthy scrape starts an application's time anew.
panopticon: 1
component: argo-cd-trends
adaptable: true
title: Argo CD (trends)
description: Applications whose rollout does not finish.
runbook: "First: `argocd app get APP` shows which of its resources are not healthy."
parameters:
  argocd_rollout_minutes:
    type: number
    default: 60           # ours
    min: 1
    description: whole minutes that an application may take to become healthy
  argocd_job:
    type: text
    default: argocd-metrics
    description: "the job label of the application controllers, such as `argocd-application-controller-metrics` with Helm"
    found-by: argocd_cluster_info
roles:
  argo-cd: { description: Argo CD itself, optional: true, played-by: argo-cd }
depends-on:
  argo-cd: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: the application controllers of Argo CD, through Prometheus
  versions: 2.2 to 3.5
  transient: []
checks:
  rollouts:
    title: Rollouts of applications
    fault: has applications that do not become healthy
    # A stateful set whose pods never get ready stays Progressing, and is never Degraded. Each state is a series of its
    # own, so the query asks: not healthy now, nor when the time began, nor in between. There may be no application,
    # so controllers that answer add a 0.
    query: >-
      max by (exported_namespace, namespace, name) (
      max_over_time(argocd_app_info{job="${argocd_job}",health_status!~"Healthy|Suspended"}[5m])
      and on (exported_namespace, namespace, name)
      max_over_time(argocd_app_info{job="${argocd_job}",health_status!~"Healthy|Suspended"}[10m] offset ${argocd_rollout_minutes}m)
      unless on (exported_namespace, namespace, name)
      max_over_time(argocd_app_info{job="${argocd_job}",health_status=~"Healthy|Suspended"}[${argocd_rollout_minutes}m]))
      or label_replace(0 * max(max_over_time(up{job="${argocd_job}"}[5m]) == 1), "name", "controllers", "", "")
    by: [exported_namespace, namespace, name]
    voters: any
    silent: unknown
    healthy: value == 0
    else: warning         # the packs of the applications say whether they still work
