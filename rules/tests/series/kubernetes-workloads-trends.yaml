# The queries of the pack, on the series of kube-state-metrics and the kubelets.
panopticon-tests: 1
rules: ../../kubernetes-workloads-trends.yaml
interval: 1m
samples: |
  kube_namespace_created{job="kube-state-metrics",instance="state:8080",namespace="shop"} 10
  kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u1"} 1
  kube_pod_created{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u1"} 60
  kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u1",phase="Pending"} 0
  kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u1",phase="Running"} 1
  kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="state:8080",namespace="shop",daemonset="agent"} 3
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",daemonset="agent"} 3
  kube_daemonset_status_updated_number_scheduled{job="kube-state-metrics",instance="state:8080",namespace="shop",daemonset="agent"} 3
  kube_node_spec_unschedulable{job="kube-state-metrics",instance="state:8080",node="n1"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="state:8080",node="n1",condition="Ready",status="true"} 1
  kube_job_status_start_time{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="import"} 600
  kube_job_status_active{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="import"} 0
  kube_cronjob_status_last_schedule_time{job="kube-state-metrics",instance="state:8080",namespace="shop",cronjob="backup"} 86400
  kube_cronjob_status_last_successful_time{job="kube-state-metrics",instance="state:8080",namespace="shop",cronjob="backup"} 86500
  kube_cronjob_next_schedule_time{job="kube-state-metrics",instance="state:8080",namespace="shop",cronjob="backup"} 172800
  kube_cronjob_status_active{job="kube-state-metrics",instance="state:8080",namespace="shop",cronjob="backup"} 0
  kube_cronjob_spec_suspend{job="kube-state-metrics",instance="state:8080",namespace="shop",cronjob="backup"} 0
  kubelet_volume_stats_capacity_bytes{job="kubelet",instance="n1:10250",namespace="shop",persistentvolumeclaim="data"} 1e10
  kubelet_volume_stats_available_bytes{job="kubelet",instance="n1:10250",namespace="shop",persistentvolumeclaim="data"} 1e9
  kubelet_volume_stats_used_bytes{job="kubelet",instance="n1:10250",namespace="shop",persistentvolumeclaim="data"} 9e9
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x1500
tests:
  all is well:
    expect:
      kubernetes-workloads-trends/crash-loops: healthy
      kubernetes-workloads-trends/pending: healthy
      kubernetes-workloads-trends/daemon-set-pods: healthy
      kubernetes-workloads-trends/jobs: healthy
      kubernetes-workloads-trends/cron-jobs: healthy
      kubernetes-workloads-trends/volume-growth: healthy
  a container keeps crashing:
    series:
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u1",container="db",reason="CrashLoopBackOff"}': _x1481 1x19
    expect: { kubernetes-workloads-trends/crash-loops: warning }
  a pod is never scheduled:
    set: { 'kube_pod_status_phase{phase="Pending"}': 1, 'kube_pod_status_phase{phase="Running"}': 0 }
    expect: { kubernetes-workloads-trends/pending: warning }
  the pod of a Job waits:
    set: { 'kube_pod_status_phase{phase="Pending"}': 1 }
    add:
      'kube_pod_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u1",owner_kind="Job"}': 1
    expect: { kubernetes-workloads-trends/pending: healthy }
  a pod waits at a scheduling gate:
    set: { 'kube_pod_status_phase{phase="Pending"}': 1 }
    add:
      'kube_pod_status_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u1",reason="SchedulingGated"}': 1
    expect: { kubernetes-workloads-trends/pending: healthy }
  a pod was just created:
    series: { 'kube_pod_status_phase{phase="Pending"}': _x1499 1x1, kube_pod_created: _x1499 89900x1 }
    expect: { kubernetes-workloads-trends/pending: healthy }
  a DaemonSet lacks a pod:
    series: { kube_daemonset_status_number_ready: 3x1480 2x19 }
    expect: { kubernetes-workloads-trends/daemon-set-pods: warning }
  a DaemonSet is being updated:
    series:
      kube_daemonset_status_number_ready: 3x1497 2x2
      kube_daemonset_status_updated_number_scheduled: 3x1497 0 1 2
    expect: { kubernetes-workloads-trends/daemon-set-pods: healthy }
  a cordoned node reboots:
    series:
      kube_daemonset_status_number_ready: 3x1497 2x2
      kube_node_spec_unschedulable: 0x1495 1x4
      kube_node_status_condition: 1x1497 0x2
    expect: { kubernetes-workloads-trends/daemon-set-pods: healthy }
  a Job has failed:
    series:
      'kube_job_failed{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="import",condition="true"}': _x1481 1x19
    expect: { kubernetes-workloads-trends/jobs: warning }
  a Job failed more than a day ago:
    add:
      'kube_job_failed{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="import",condition="true"}': 1
    expect: { kubernetes-workloads-trends/jobs: healthy }
  a Job runs for a day:
    set: { kube_job_status_active: 1 }
    expect: { kubernetes-workloads-trends/jobs: warning }
  the last run of a CronJob did not succeed:
    set: { kube_cronjob_status_last_successful_time: 100 }
    expect: { kubernetes-workloads-trends/cron-jobs: warning }
  a CronJob is not started:
    set: { kube_cronjob_next_schedule_time: 88000 }
    expect: { kubernetes-workloads-trends/cron-jobs: warning }
  a CronJob runs again after a failure:
    series:
      'kube_job_failed{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="backup-1",condition="true"}': _x1481 1x19
    set: { kube_cronjob_status_active: 1, kube_cronjob_status_last_successful_time: 100 }
    add:
      'kube_job_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="backup-1",owner_kind="CronJob",owner_name="backup"}': 1
      'kube_job_status_start_time{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="backup-1"}': 80000
    expect: { kubernetes-workloads-trends/cron-jobs: warning, kubernetes-workloads-trends/jobs: healthy }
  a CronJob that never succeeded runs again:
    series:
      kube_cronjob_status_last_successful_time: stale
      'kube_job_failed{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="backup-1",condition="true"}': _x1481 1x19
    set: { kube_cronjob_status_active: 1 }
    add:
      'kube_job_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="backup-1",owner_kind="CronJob",owner_name="backup"}': 1
      'kube_job_status_start_time{job="kube-state-metrics",instance="state:8080",namespace="shop",job_name="backup-1"}': 80000
    expect: { kubernetes-workloads-trends/cron-jobs: warning }
  a suspended CronJob is not started:
    set: { kube_cronjob_next_schedule_time: 88000, kube_cronjob_spec_suspend: 1 }
    expect: { kubernetes-workloads-trends/cron-jobs: healthy }
  a volume fills up:
    series: { kubelet_volume_stats_available_bytes: 4000000000-2000000x1500 }
    expect: { kubernetes-workloads-trends/volume-growth: warning }
  a volume that others write fills up:
    series: { kubelet_volume_stats_available_bytes: 4000000000-2000000x1500 }
    add:
      'kube_persistentvolumeclaim_access_mode{job="kube-state-metrics",instance="state:8080",namespace="shop",persistentvolumeclaim="data",access_mode="ReadOnlyMany"}': 1
    expect: { kubernetes-workloads-trends/volume-growth: healthy }
  two pods of five are missing, and one node reboots:
    series: { kube_node_spec_unschedulable: 0x1495 1x4, kube_node_status_condition: 1x1497 0x2 }
    set: { kube_daemonset_status_desired_number_scheduled: 5, kube_daemonset_status_updated_number_scheduled: 5 }
    expect: { kubernetes-workloads-trends/daemon-set-pods: warning }
  an update is stuck:
    series:
      kube_daemonset_status_number_ready: 3x1480 2x19
      kube_daemonset_status_updated_number_scheduled: 3x1480 2x19
    expect: { kubernetes-workloads-trends/daemon-set-pods: warning }
  a pod, a Job and a CronJob are late, but within their limits:
    set:                  # the test is rated at 90000 s
      'kube_pod_status_phase{phase="Pending"}': 1
      'kube_pod_status_phase{phase="Running"}': 0
      kube_pod_created: 89130                   # 14.5 minutes ago
      kube_job_status_active: 1
      kube_job_status_start_time: 48600         # 11.5 hours ago
      kube_cronjob_next_schedule_time: 89400    # 600 seconds ago
    expect:
      kubernetes-workloads-trends/pending: healthy
      kubernetes-workloads-trends/jobs: healthy
      kubernetes-workloads-trends/cron-jobs: healthy
  a pod, a Job and a CronJob have just passed their limits:
    set:
      'kube_pod_status_phase{phase="Pending"}': 1
      'kube_pod_status_phase{phase="Running"}': 0
      kube_pod_created: 89070                   # 15.5 minutes ago
      kube_job_status_active: 1
      kube_job_status_start_time: 45000         # 12.5 hours ago
      kube_cronjob_next_schedule_time: 89399    # 601 seconds ago
    expect:
      kubernetes-workloads-trends/pending: warning
      kubernetes-workloads-trends/jobs: warning
      kubernetes-workloads-trends/cron-jobs: warning
