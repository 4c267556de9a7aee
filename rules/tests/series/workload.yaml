# The queries of the pack, on the series of kube-state-metrics.
panopticon-tests: 1
rules: ../../workload.yaml
interval: 30s
samples: |
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_deployment_status_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_deployment_status_replicas_updated{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_deployment_status_condition{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
  kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1",created_by_kind="ReplicaSet",created_by_name="cart-5d9c7b"} 1
  kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1",condition="true"} 1
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x40
tests:
  all is well:
    expect: { cart/crash-loops: healthy }
  a container keeps crashing:
    series:
      kube_pod_status_ready: 1x10 0x29
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1",container="app",reason="CrashLoopBackOff"}': _x11 1x29
    expect: { cart/crash-loops: warning }
  a container has recovered:
    series:
      kube_pod_status_ready: 1x14 0x19 1x5
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1",container="app",reason="CrashLoopBackOff"}': _x15 1x19 stale
    expect: { cart/crash-loops: healthy }
  a container that has crashed for long is ready for a minute:
    series:
      kube_pod_status_ready: 0x35 1x4
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1",container="app",reason="CrashLoopBackOff"}': 1x35 stale
    expect: { cart/crash-loops: warning }
