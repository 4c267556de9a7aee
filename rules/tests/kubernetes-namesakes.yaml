panopticon-tests: 1
rules: ../kubernetes-namesakes.yaml
samples: |
  up{job="kube-state-metrics",instance="state:8080"} 1
  kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 0
  kube_deployment_status_replicas_available{instance="state:8080",namespace="test",deployment="cart"} 1
  kube_deployment_status_replicas_available{instance="state:8080",namespace="demo",deployment="cart"} 1
  kube_deployment_status_replicas_available{instance="state:8080",namespace="demo",deployment="mail"} 0
  kube_deployment_status_replicas_available{instance="state:8080",namespace="kube-node-lease",deployment="cart"} 0
answer:
  kubernetes-namesakes/namesakes/wanted: |
    wanted{instance="state:8080",namespace="test",deployment="cart"} 1
    wanted{instance="state:8080",namespace="demo",deployment="cart"} 2
    wanted{instance="state:8080",namespace="kube-node-lease",deployment="cart"} 2
tests:
  outage, no namesake has a pod:
    parameters: &own { kubernetes_rated_apart: [cart], kubernetes_rated_in: shop/cart }
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { kube_deployment_status_replicas_available: 0 }, expect: { cluster: healthy } }
      - { at: 300s, expect: { cluster: healthy } }
      - { at: 301s, expect: { cluster: critical } }
  outage, one namesake has no pod:
    parameters: *own
    set: { 'kube_deployment_status_replicas_available{namespace="test"}': 0 }
    expect: { cluster: critical }
  outage, the numbers are unusable:
    parameters: *own
    set: { kube_deployment_status_replicas_available: NaN }
    expect: { cluster: unknown }
  everyday event, only deployments that others rate have no pod:
    parameters: *own
    expect: { cluster: healthy }
  everyday event, the namesakes are scaled to zero:
    parameters: *own
    set: { kube_deployment_status_replicas_available: 0, wanted: 0 }
    expect: { cluster: healthy }
  everyday event, there is no namesake:
    parameters: *own
    remove: wanted
    expect: { cluster: healthy }
  kube-state-metrics is down:
    parameters: *own
    set: { up: 0 }
    expect: { cluster: unknown }
  kube-state-metrics is gone:
    parameters: *own
    remove: up
    expect: { kubernetes-namesakes/up: unknown }
