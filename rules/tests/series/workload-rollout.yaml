# The queries of the pack, on the series of kube-state-metrics, for a Rollout of Argo.
panopticon-tests: 1
rules: ../../workload.yaml
interval: 30s
samples: |
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_replicaset_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
  kube_replicaset_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d"} 2
  kube_replicaset_status_ready_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d"} 2
  kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4b",condition="true"} 1
  kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4c",condition="true"} 1
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x40
tests:
  all is well:
    expect: { web/owned-pods: healthy }
  no pod is ready:
    series: { kube_pod_status_ready: 1x20 0x19, kube_replicaset_status_ready_replicas: 2x20 0x19 }
    expect: { web/owned-pods: critical }
  only the pods are collected, and none is ready:
    series:
      kube_pod_status_ready: 1x20 0x19
      kube_replicaset_spec_replicas: stale
      kube_replicaset_status_ready_replicas: stale
    expect: { web/owned-pods: critical }
  only the replica sets are collected:
    series: { kube_pod_status_ready: stale }
    expect: { web/owned-pods: healthy }
