# Applications and clusters of Argo CD, through the /metrics of its application controllers. Plain selectors only.
# They cannot tell a rollout that is stuck from one that runs: use argo-cd-trends.yaml as well.
# Without hold times, as in `panopticon status`, an automatic sync is a warning until its changes are applied.
panopticon: 1
component: argo-cd
adaptable: true
title: Argo CD
description: Deploys applications to Kubernetes clusters from Git. What it has deployed runs on without it.
runbook: >-
  First: `argocd app list`, then `argocd app get APP` for one that is not healthy or not synced. Without the command,
  `kubectl get applications -A` shows the same.
parameters:
  argocd_job:
    type: text
    default: argocd-metrics
    description: "the job label of the application controllers, such as `argocd-application-controller-metrics` with Helm"
    found-by: argocd_cluster_info
voters: 1
roles:
  kubernetes: { description: the cluster that it runs in, optional: true }
depends-on:
  kubernetes: warn
init: { kind: platform }
needs:
  exporter: the application controllers of Argo CD
  versions: 2.2 to 3.5; before 2.9, applications that are synced by hand count as well
  transient: [argocd_app_info, argocd_cluster_connection_status]
jobs: ${argocd_job}
# The other checks expect nobody: there may be no application yet. Unless Prometheus honours its labels, the
# namespace of an application is called exported_namespace.
checks:
  up:
    title: Scrapes
    fault: has controllers that do not answer scrapes
    runbook: "First: `kubectl get pods -A -l app.kubernetes.io/name=argocd-application-controller`. Nothing is deployed."
    by: whole-cluster
    fold: min             # each controller has clusters of its own
    silent: unknown
    else: unknown         # nobody tells how the applications are
    for: 5m               # ours: its pod moves when a node is drained
  health:
    title: Health of applications
    fault: has applications that are not healthy
    query: argocd_app_info{job="${argocd_job}"}
    by: [exported_namespace, namespace, name]
    voters: 0
    # Progressing is a rollout, and Suspended a pause that somebody wants.
    healthy: oneOf(labels.health_status, "Healthy", "Progressing", "Suspended")
    else: warning         # the packs of the applications say whether they still work
    for: 15m              # the mixin of Argo CD
  sync:
    title: Synchronisation of applications
    fault: has applications that are not synced with Git
    query: argocd_app_info{job="${argocd_job}",sync_status!="Synced"}
    by: [exported_namespace, namespace, name]
    voters: 0
    # Without automatic sync, a difference is normal. Unknown means that the comparison failed.
    healthy: labels.sync_status == "OutOfSync" && labels.autosync_enabled == "false"
    else: warning
    for: 15m
  clusters:
    title: Connections to clusters
    fault: has lost clusters
    runbook: "First: `argocd cluster list`, then check the address and the credentials of the cluster that failed."
    query: argocd_cluster_connection_status{job="${argocd_job}"}
    by: server
    voters: 0
    healthy: value == 1
    else: warning
    combine: worst
    for: 5m               # ours
