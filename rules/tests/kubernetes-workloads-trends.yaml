# Pods, jobs and volumes in trouble, and a 0 for the only namespace. Samples answer none of the queries.
panopticon-tests: 1
rules: ../kubernetes-workloads-trends.yaml
samples: |
  up{job="kube-state-metrics",instance="10.4.0.9:8080"} 1
  kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="network"} 5
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="network"} 5
  kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",daemonset="test"} 5
  kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-node-lease",daemonset="test"} 0
answer:
  kubernetes-workloads-trends/daemon-set-pods/updated: 'updated{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="network"} 0'
  kubernetes-workloads-trends/daemon-set-pods/rebooting: 'rebooting{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="kube-system",daemonset="network"} 0'
tests:
  all is well:
    answer: &well
      ? &crashing 'max by (namespace, pod) ( max_over_time(kube_pod_container_status_waiting_reason{job="kube-state-metrics",namespace!~"kube-node-lease",pod!~"()-[a-z0-9]+-[a-z0-9]{5}",reason="CrashLoopBackOff"}[5m]) and on (namespace, pod, uid, container) max_over_time(kube_pod_container_status_waiting_reason{job="kube-state-metrics",reason="CrashLoopBackOff"}[5m] offset 10m) and on (namespace, pod, uid) kube_pod_info{job="kube-state-metrics"}) or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="kube-state-metrics"}[5m]))'
      : 'crashing{namespace="shop"} 0'
      ? &pending 'max by (namespace, pod) ( (time() - kube_pod_created{job="kube-state-metrics",namespace!~"kube-node-lease"} > 60 * 15) and on (namespace, pod, uid) (kube_pod_status_phase{job="kube-state-metrics",phase="Pending"} == 1) unless on (namespace, pod, uid) kube_pod_owner{job="kube-state-metrics",owner_kind="Job"} unless on (namespace, pod, uid) (kube_pod_status_reason{job="kube-state-metrics",reason="SchedulingGated"} == 1)) or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="kube-state-metrics"}[5m]))'
      : 'pending{namespace="shop"} 0'
      ? &jobs 'max by (namespace, job_name) ( (kube_job_failed{job="kube-state-metrics",namespace!~"kube-node-lease",condition="true"} == 1) unless on (namespace, job_name) (kube_job_failed{job="kube-state-metrics",condition="true"} offset 1d == 1) unless on (namespace, job_name) kube_job_owner{job="kube-state-metrics",owner_kind="CronJob"}) or max by (namespace, job_name) ( (time() - kube_job_status_start_time{job="kube-state-metrics",namespace!~"kube-node-lease"} > 3600 * 12) and on (namespace, job_name) (kube_job_status_active{job="kube-state-metrics"} > 0)) or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="kube-state-metrics"}[5m]))'
      : 'jobs{namespace="shop"} 0'
      ? &cron 'max by (namespace, cronjob) ((( (kube_cronjob_status_last_schedule_time{job="kube-state-metrics",namespace!~"kube-node-lease"} unless on (namespace, cronjob) (kube_cronjob_status_last_successful_time{job="kube-state-metrics"} >= kube_cronjob_status_last_schedule_time{job="kube-state-metrics"})) or (time() - kube_cronjob_next_schedule_time{job="kube-state-metrics",namespace!~"kube-node-lease"} > 600)) and on (namespace, cronjob) (kube_cronjob_status_active{job="kube-state-metrics"} == 0) or max by (namespace, cronjob) (label_replace( kube_job_owner{job="kube-state-metrics",namespace!~"kube-node-lease",owner_kind="CronJob"} * on (namespace, job_name) group_left () max by (namespace, job_name) ( kube_job_status_start_time{job="kube-state-metrics"} and on (namespace, job_name) kube_job_failed{job="kube-state-metrics",condition="true"} == 1), "cronjob", "$1", "owner_name", "(.+)")) > max by (namespace, cronjob) (kube_cronjob_status_last_successful_time{job="kube-state-metrics"} or 0 * kube_cronjob_status_active{job="kube-state-metrics"})) unless on (namespace, cronjob) (kube_cronjob_spec_suspend{job="kube-state-metrics"} == 1)) or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="kube-state-metrics"}[5m]))'
      : 'cron{namespace="shop"} 0'
      ? &filling 'max by (namespace, persistentvolumeclaim) ( (predict_linear(kubelet_volume_stats_available_bytes{job="kubelet",namespace!~"kube-node-lease"}[6h], 345600) < bool 0) and kubelet_volume_stats_available_bytes < 0.15 * kubelet_volume_stats_capacity_bytes and kubelet_volume_stats_used_bytes > 0 unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_access_mode{job="kube-state-metrics",access_mode="ReadOnlyMany"}) or 0 * max by (namespace) (max_over_time(kube_namespace_created{job="kube-state-metrics"}[5m]))'
      : 'filling{namespace="shop"} 0'
    expect: { cluster: healthy }
    root-causes: []
  outage, a pod crashes again and again:
    answer:
      *crashing : |
        crashing{namespace="shop"} 0
        crashing{namespace="shop",pod="web-1"} 1
    expect: { kubernetes-workloads-trends/crash-loops: warning }
  outage, no node has room for a pod:
    answer:
      *pending : |
        pending{namespace="shop"} 0
        pending{namespace="shop",pod="web-2"} 1200
    expect: { kubernetes-workloads-trends/pending: warning }
  outage, a migration failed:
    answer:
      *jobs : |
        jobs{namespace="shop"} 0
        jobs{namespace="shop",job_name="migrate"} 1
    expect: { kubernetes-workloads-trends/jobs: warning }
  outage, the last backup failed:
    answer: *well
    steps:
      - at: 1m
        answer:
          *cron : |
            cron{namespace="shop"} 0
            cron{namespace="shop",cronjob="backup"} 1.7e9
        expect: { cluster: healthy }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { kubernetes-workloads-trends/cron-jobs: warning } }
  a volume fills up:
    answer: *well
    steps:
      - at: 1m
        answer:
          *filling : |
            filling{namespace="shop"} 0
            filling{namespace="shop",persistentvolumeclaim="data-db-0"} 1
        expect: { cluster: healthy }
      - { at: 60m59s, expect: { cluster: healthy } }
      - { at: 61m, expect: { kubernetes-workloads-trends/volume-growth: warning } }
  kube-state-metrics is dead:
    answer: *well
    remove: [crashing, pending, jobs, cron, filling]
    expect: { kubernetes-workloads-trends/crash-loops: unknown, kubernetes-workloads-trends/pending: unknown, kubernetes-workloads-trends/jobs: unknown, kubernetes-workloads-trends/cron-jobs: unknown, kubernetes-workloads-trends/volume-growth: unknown }
  everyday event, a cron job has ended, and its success is recorded a moment later:
    answer: *well
    steps:
      - at: 1m
        answer:
          *cron : |
            cron{namespace="shop"} 0
            cron{namespace="shop",cronjob="backup"} 1.7e9
        expect: { cluster: healthy }
      - { at: 1m30s, remove: 'cron{cronjob="backup"}', expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, an import fills a volume for half an hour, and cleans up:
    answer: *well
    steps:
      - at: 1m
        answer:
          *filling : |
            filling{namespace="shop"} 0
            filling{namespace="shop",persistentvolumeclaim="data-db-0"} 1
        expect: { cluster: healthy }
      - { at: 30m, set: { filling: 0 }, expect: { cluster: healthy } }
      - { at: 2h, expect: { cluster: healthy } }
  everyday event, a volume is rather full and does not grow:
    answer: *well
    steps:
      - at: 1m
        answer:
          *filling : |
            filling{namespace="shop"} 0
            filling{namespace="shop",persistentvolumeclaim="data-db-0"} 0
        expect: { cluster: healthy }
      - { at: 2h, expect: { cluster: healthy } }
  any number other than 0 is trouble:
    answer: *well
    set: { pending: 1, cron: 1 }
    expect: { kubernetes-workloads-trends/pending: warning, kubernetes-workloads-trends/cron-jobs: warning }
  outage, a daemon set lacks a pod:
    answer: *well
    steps:
      - { at: 1m, set: { kube_daemonset_status_number_ready: 4 }, expect: { cluster: healthy } }
      - { at: 15m59s, expect: { cluster: healthy } }
      - { at: 16m, expect: { kubernetes-workloads-trends/daemon-set-pods: warning } }
  outage, a daemon set has a bare majority:
    answer: *well
    set: { kube_daemonset_status_number_ready: 3 }
    expect: { kubernetes-workloads-trends/daemon-set-pods: warning }
  outage, a rollout takes down most pods of a daemon set:
    answer: *well
    set: { kube_daemonset_status_number_ready: 2, updated: 1 }
    expect: { kubernetes-workloads-trends/daemon-set-pods: critical }
  outage, a daemon set lacks more pods than nodes reboot:
    answer: *well
    set: { kube_daemonset_status_number_ready: 3, rebooting: 1 }
    expect: { kubernetes-workloads-trends/daemon-set-pods: warning }
  everyday event, the rollout of a daemon set makes progress:
    answer: *well
    set: { kube_daemonset_status_number_ready: 3, updated: 1 }
    expect: { cluster: healthy }
  everyday event, a cordoned node reboots:
    answer: *well
    set: { kube_daemonset_status_number_ready: 4, rebooting: 1 }
    expect: { cluster: healthy }
  everyday event, a cordoned node without a pod of the daemon set reboots too:
    answer: *well
    set: { kube_daemonset_status_number_ready: 4, rebooting: 2 }
    expect: { cluster: healthy }
  everyday event, a daemon set wants no pod any more:
    answer: *well
    set: { kube_daemonset_status_desired_number_scheduled: 0, kube_daemonset_status_number_ready: 0 }
    expect: { cluster: healthy }
  outage, a daemon set lacks a pod while nothing is updated and no node reboots:
    answer: *well
    set: { kube_daemonset_status_number_ready: 4 }
    remove: [updated, rebooting]
    expect: { kubernetes-workloads-trends/daemon-set-pods: warning }
  the server cannot tell about daemon sets:
    answer: *well
    fail: { kubernetes-workloads-trends/daemon-set-pods/wanted: timeout }
    expect: { kubernetes-workloads-trends/daemon-set-pods: unknown }
  outage, one of three daemon sets has no pods:
    answer: *well
    add:
      'kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="logs",daemonset="agent"}': 5
      'kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="logs",daemonset="agent"}': 0
      'kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="logs",daemonset="audit"}': 5
      'kube_daemonset_status_number_ready{job="kube-state-metrics",instance="10.4.0.9:8080",namespace="logs",daemonset="audit"}': 5
    expect: { kubernetes-workloads-trends/daemon-set-pods: critical }
  the number of ready pods of a daemon set is unusable:
    answer: *well
    set: { kube_daemonset_status_number_ready: NaN }
    expect: { kubernetes-workloads-trends/daemon-set-pods: unknown }
