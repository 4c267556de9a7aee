# The queries of the pack, on the series of kube-state-metrics and the pods of a Deployment.
panopticon-tests: 1
rules: ../../workload.yaml
interval: 30s
samples: |
  kube_deployment_spec_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
  kube_deployment_status_replicas_available{job="kube-state-metrics",instance="state:8080",namespace="shop",deployment="cart"} 1
series:
  'up{job="cart",instance="10.0.0.1:80",namespace="shop",pod="cart-5d9c7b8f6d-x2k4p"}': 1x40
tests:
  all is well:
    expect: { cart/scraped: healthy }
  Prometheus knows only one of the pods:
    series: { kube_deployment_spec_replicas: 1x20 4x19, kube_deployment_status_replicas_available: 1x20 4x19 }
    expect: { cart/scraped: warning }
