# Crash loops, pending pods, jobs and filling volumes. Use it with kubernetes-workloads.yaml. Each query returns the
# objects in trouble and has its own hold time, so pods that restart one after the other do not add up. It also returns
# 0 for each namespace: only a dead exporter gives no sample.
panopticon: 1
component: kubernetes-workloads-trends
adaptable: true
extends: kubernetes-pod-reasons.yaml
title: Kubernetes workloads (trends)
description: "Containers that crash, pods that do not start, jobs that fail, and volumes that fill up."
runbook: "First: `kubectl get pods -A | grep -vE 'Running|Completed'`, then `kubectl describe pod` for one of them."
parameters:
  kubernetes_ignored:
    type: list
    default: [kube-node-lease]
    description: namespaces whose workloads are not rated, such as those of test environments
  kubernetes_rated_apart:
    type: list
    default: []
    description: deployments that are not rated here, because a component rates them with kubernetes-pods.yaml
  kubernetes_pending:
    type: number
    default: 15           # the mixin of Kubernetes
    min: 1
    description: minutes that a pod may wait for its start
  kubernetes_cron_delay:
    type: number
    default: 600          # ours
    min: 0
    description: seconds by which a cron job may start late
  kubernetes_job_hours:
    type: number
    default: 12           # the mixin
    min: 1
    description: hours that a job may run
  kubernetes_state_job:
    type: text
    default: kube-state-metrics
    description: the job label of kube-state-metrics
    found-by: kube_node_info
  kubernetes_kubelet_job:
    type: text
    default: kubelet
    description: the job label of the kubelets
    found-by: kubelet_node_name
voters: any
silent: unknown
roles:
  workloads: { description: the workloads themselves, optional: true, played-by: kubernetes-workloads }
depends-on:
  workloads: none         # rated by their own pack
init: { kind: platform, disable: daemon-sets, reason: daemon-set-pods rates them and allows for rollouts }
needs:
  exporter: kube-state-metrics (scraped with honor_labels) and the kubelets, through Prometheus
  versions: kube-state-metrics 2.5 to 2.20 (time zones of cron jobs from 2.15 on, scheduling gates from 2.19), Kubernetes 1.21 or newer
  transient:
    - kube_cronjob_status_last_successful_time
    - kube_job_owner
    - kube_persistentvolumeclaim_access_mode
    - kube_pod_status_reason
    - kube_daemonset_status_desired_number_scheduled
    - kube_pod_container_status_waiting_reason
    - kube_job_failed
    - kube_job_status_active
    - kube_job_status_start_time
    - kube_cronjob_next_schedule_time
    - kube_cronjob_spec_suspend
    - kube_cronjob_status_active
    - kube_cronjob_status_last_schedule_time
checks:
  crash-loops:
    title: Crashing pods
    fault: have pods that crash again and again
    means: workloads
    runbook: "First: `kubectl logs -n NAMESPACE POD --previous`, and the exit code in `kubectl describe pod`."
    # In the last 5 minutes, and 10 minutes before: between two crashes the container runs, and has no such series.
    query: >-
      max by (namespace, pod) (
      max_over_time(kube_pod_container_status_waiting_reason{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}",pod!~"(${kubernetes_rated_apart})-[a-z0-9]+-[a-z0-9]{5}",reason="CrashLoopBackOff"}[5m])
      and on (namespace, pod, uid, container)
      max_over_time(kube_pod_container_status_waiting_reason{job="${kubernetes_state_job}",reason="CrashLoopBackOff"}[5m] offset 10m)
      and on (namespace, pod, uid) kube_pod_info{job="${kubernetes_state_job}"})
      or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="${kubernetes_state_job}"}[5m]))
    by: [namespace, pod]
    healthy: value == 0
    else: warning         # the mixin; kubernetes-workloads.yaml is critical where none is left
  pending:
    title: Pending pods
    fault: have pods that wait for their start
    means: workloads
    unit: seconds
    runbook: "First: `kubectl describe pod -n NAMESPACE POD`: no node has room, an image cannot be pulled, or a volume is missing."
    # Pods of jobs may queue, and a scheduling gate holds a pod back on purpose.
    # The last line adds a 0 for each namespace, so that a healthy cluster has samples too.
    query: >-
      max by (namespace, pod) (
      (time() - kube_pod_created{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}"} > 60 * ${kubernetes_pending})
      and on (namespace, pod, uid) (kube_pod_status_phase{job="${kubernetes_state_job}",phase="Pending"} == 1)
      unless on (namespace, pod, uid) kube_pod_owner{job="${kubernetes_state_job}",owner_kind="Job"}
      unless on (namespace, pod, uid) (kube_pod_status_reason{job="${kubernetes_state_job}",reason="SchedulingGated"} == 1))
      or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="${kubernetes_state_job}"}[5m]))
    by: [namespace, pod]
    healthy: value == 0   # the age of a pending pod in seconds
    else: warning
  daemon-set-pods:
    title: Pods of daemon sets
    fault: lack pods of a daemon set
    means: workloads
    unit: pods
    runbook: "First: `kubectl describe -n NAMESPACE daemonset/NAME`, then `kubectl get pods -n NAMESPACE -o wide` for the nodes that lack a pod."
    # As `daemon-sets` in kubernetes-workloads.yaml, but a rollout that makes progress may lack pods, and so may a
    # cordoned node that reboots.
    queries:
      wanted: kube_daemonset_status_desired_number_scheduled{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}"}
      ready: kube_daemonset_status_number_ready{job="${kubernetes_state_job}"}
      updated: >-         # in the last five minutes, by a rollout that has not ended
        (kube_daemonset_status_updated_number_scheduled{job="${kubernetes_state_job}"} < kube_daemonset_status_desired_number_scheduled{job="${kubernetes_state_job}"})
        - min_over_time(kube_daemonset_status_updated_number_scheduled{job="${kubernetes_state_job}"}[5m])
      rebooting: >-
        0 * kube_daemonset_status_number_ready{job="${kubernetes_state_job}"} + on (instance) group_left () count by (instance) (
        kube_node_spec_unschedulable{job="${kubernetes_state_job}"} == 1
        and on (node) kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"} == 0)
    by: [namespace, daemonset]
    join-on: [instance, namespace, daemonset]
    voters: 0
    absent: 0
    value: ready
    healthy: ready >= wanted || ready >= quorum(wanted) && (updated > 0 || ready + rebooting >= wanted)
    warning: ready >= quorum(wanted)
    combine: worst
    for: 15m              # the mixin
  jobs:
    title: Failed and hanging jobs
    fault: have a job that failed or hangs
    means: workloads
    runbook: "First: `kubectl describe job -n NAMESPACE JOB`, then `kubectl logs -n NAMESPACE job/JOB`."
    # A failed job stays until somebody deletes it: after a day it is no news. `cron-jobs` rates those of cron jobs.
    # The first `max` finds failed jobs, and the second those that run for more than `kubernetes_job_hours`.
    # The last line adds a 0 for each namespace, so that a healthy cluster has samples too.
    query: >-
      max by (namespace, job_name) (
      (kube_job_failed{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}",condition="true"} == 1)
      unless on (namespace, job_name) (kube_job_failed{job="${kubernetes_state_job}",condition="true"} offset 1d == 1)
      unless on (namespace, job_name) kube_job_owner{job="${kubernetes_state_job}",owner_kind="CronJob"})
      or max by (namespace, job_name) (
      (time() - kube_job_status_start_time{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}"} > 3600 * ${kubernetes_job_hours})
      and on (namespace, job_name) (kube_job_status_active{job="${kubernetes_state_job}"} > 0))
      or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="${kubernetes_state_job}"}[5m]))
    by: [namespace, job_name]
    healthy: value == 0   # 1 has failed; otherwise its age in seconds
    else: warning
  cron-jobs:
    title: Failed and overdue cron jobs
    fault: have a cron job that failed or is overdue
    means: workloads
    runbook: "First: `kubectl get jobs -n NAMESPACE`, then `kubectl logs -n NAMESPACE job/JOB` for the last run."
    # The last run did not succeed and has ended, or the next one should have begun `kubernetes_cron_delay` seconds ago.
    # A frequent job that retries is always active, so a failed run since the last success counts as well.
    # That is the part with `kube_job_owner`. Suspended cron jobs are left out.
    # The last line adds a 0 for each namespace, so that a healthy cluster has samples too.
    query: >-
      max by (namespace, cronjob) (((
      (kube_cronjob_status_last_schedule_time{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}"}
      unless on (namespace, cronjob) (kube_cronjob_status_last_successful_time{job="${kubernetes_state_job}"}
      >= kube_cronjob_status_last_schedule_time{job="${kubernetes_state_job}"}))
      or (time() - kube_cronjob_next_schedule_time{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}"} > ${kubernetes_cron_delay}))
      and on (namespace, cronjob) (kube_cronjob_status_active{job="${kubernetes_state_job}"} == 0)
      or max by (namespace, cronjob) (label_replace(
      kube_job_owner{job="${kubernetes_state_job}",namespace!~"${kubernetes_ignored}",owner_kind="CronJob"}
      * on (namespace, job_name) group_left () max by (namespace, job_name) (
      kube_job_status_start_time{job="${kubernetes_state_job}"}
      and on (namespace, job_name) kube_job_failed{job="${kubernetes_state_job}",condition="true"} == 1),
      "cronjob", "$1", "owner_name", "(.+)"))
      > max by (namespace, cronjob) (kube_cronjob_status_last_successful_time{job="${kubernetes_state_job}"}
      or 0 * kube_cronjob_status_active{job="${kubernetes_state_job}"}))
      unless on (namespace, cronjob) (kube_cronjob_spec_suspend{job="${kubernetes_state_job}"} == 1))
      or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="${kubernetes_state_job}"}[5m]))
    by: [namespace, cronjob]
    healthy: value == 0   # a time; absent while all is well
    else: warning
    for: 5m               # ours: Kubernetes counts a success a moment after the end
  volume-growth:
    title: Volumes that fill up within four days
    fault: fill their volumes
    means: workloads
    runbook: "First: `kubectl describe pvc -n NAMESPACE CLAIM` names its pod; then find out what grows."
    # The mixin: less than 15 % free, and at the pace of the last six hours nothing in four days.
    query: >-
      max by (namespace, persistentvolumeclaim) (
      (predict_linear(kubelet_volume_stats_available_bytes{job="${kubernetes_kubelet_job}",namespace!~"${kubernetes_ignored}"}[6h], 345600) < bool 0)
      and kubelet_volume_stats_available_bytes < 0.15 * kubelet_volume_stats_capacity_bytes
      and kubelet_volume_stats_used_bytes > 0
      unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_access_mode{job="${kubernetes_state_job}",access_mode="ReadOnlyMany"})
      or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="${kubernetes_state_job}"}[5m]))
    by: [namespace, persistentvolumeclaim]
    healthy: value == 0
    else: warning
    for: 1h               # the mixin
