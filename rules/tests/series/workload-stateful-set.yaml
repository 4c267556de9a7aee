# The queries of the pack, on the series of kube-state-metrics, for the stateful set db. Only db-1 is ever in trouble.
panopticon-tests: 1
rules: ../../workload.yaml
interval: 1m
samples: |
  kube_statefulset_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="db"} 2
  kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="db"} 2
  kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u0"} 1
  kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",uid="u1"} 1
  kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",uid="u0",condition="true"} 1
  kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",uid="u1",condition="true"} 1
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x20
tests:
  all is well:
    expect: { db/crash-loops: healthy }
  a replica has been crashing for twelve minutes:
    series:
      kube_statefulset_status_replicas_ready: 2x7 1x12
      'kube_pod_status_ready{pod="db-1"}': 1x7 0x12
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",uid="u1",container="db",reason="CrashLoopBackOff"}': _x8 1x12
    expect: { db/crash-loops: warning }
  a replica crashes for ten minutes, and then stays ready:
    series:
      kube_statefulset_status_replicas_ready: 2x7 1x9 2x2
      'kube_pod_status_ready{pod="db-1"}': 1x7 0x9 1x2
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",uid="u1",container="db",reason="CrashLoopBackOff"}': _x8 1x9 stale
    expect: { db/crash-loops: healthy }
  a replica that has crashed for long is ready for two minutes, which does not end the warning:
    series:
      kube_statefulset_status_replicas_ready: 1x17 2x2
      'kube_pod_status_ready{pod="db-1"}': 0x17 1x2
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",uid="u1",container="db",reason="CrashLoopBackOff"}': 1x17 stale
    expect: { db/crash-loops: warning }
