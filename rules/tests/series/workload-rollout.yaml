# The queries of the pack, on the series of kube-state-metrics, for a Rollout of Argo.
panopticon-tests: 1
rules: ../../workload.yaml
interval: 30s
samples: |
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_replicaset_owner{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
  kube_replicaset_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d"} 2
  kube_replicaset_status_ready_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d"} 2
  kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4b",uid="u1",condition="true"} 1
  kube_pod_status_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4c",uid="u2",condition="true"} 1
  kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4b",uid="u1"} 1
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x40
tests:
  all is well:
    expect: { web/owned-pods: healthy, web/crash-loops: healthy }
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
  a container keeps crashing:
    series:
      kube_pod_status_ready: 1x10 0x29
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4b",uid="u1",container="app",reason="CrashLoopBackOff"}': _x11 1x29
    expect: { web/crash-loops: warning }
  a container has recovered:
    series:
      kube_pod_status_ready: 1x14 0x19 1x5
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4b",uid="u1",container="app",reason="CrashLoopBackOff"}': _x15 1x19 stale
    expect: { web/crash-loops: healthy }
  a container that has crashed for long is ready for a minute:
    series:
      kube_pod_status_ready: 0x35 1x4
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4b",uid="u1",container="app",reason="CrashLoopBackOff"}': 1x35 stale
    expect: { web/crash-loops: warning }
  its Service loses the endpoints:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="front-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="front-b7x2k",targetref_name="web-7d9f8b6c5d-x2x4b"}': 1x30 stale
    expect: { web/endpoints: critical, cart/endpoints: healthy }
  the endpoints go because no pod is ready:
    series:
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="front-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="front-b7x2k",targetref_name="web-7d9f8b6c5d-x2x4b"}': 1x30 stale
      kube_pod_status_ready: 1x30 0x9
    expect: { web/endpoints: healthy }
  its Service keeps one endpoint while the other pod is replaced:
    series:
      'kube_pod_status_ready{pod="web-7d9f8b6c5d-x2x4c"}': 1x38 stale
      kube_replicaset_status_ready_replicas: 2x38 1x1
      'kube_endpointslice_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="front-b7x2k"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="front-b7x2k",targetref_name="web-7d9f8b6c5d-x2x4b"}': 1x40
      'kube_endpointslice_endpoints{job="kube-state-metrics",instance="state:8080",namespace="shop",endpointslice="front-b7x2k",targetref_name="web-7d9f8b6c5d-x2x4c"}': 1x38 stale
    expect: { web/endpoints: healthy }
  a wrong selector empties its Endpoints object, which counts after a minute:
    series:
      'kube_endpoint_info{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="front"}': 1x40
      'kube_endpoint_address{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="front",ip="10.1.0.8",ready="true"}': 1x12 stale
      'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="web-7d9f8b6c5d-x2x4c",uid="u2",pod_ip="10.1.0.8",host_network="false",created_by_kind="ReplicaSet"}': 1x40
    steps:
      - { at: 6m, expect: { web/endpoints: healthy } }
      - { at: 7m29s, expect: { web/endpoints: healthy } }
      - { at: 7m30s, expect: { web/endpoints: critical } }
  an old version of kube-state-metrics counts no address any more:
    series:
      'kube_endpoint_address_available{job="kube-state-metrics",instance="state:8080",namespace="shop",endpoint="web"}': 2x30 0x9
    expect: { web/endpoints: critical }
