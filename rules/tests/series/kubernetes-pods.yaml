# The queries of the pack, on the series of kube-state-metrics.
panopticon-tests: 1
rules: ../../kubernetes-pods.yaml
interval: 30s
samples: |
  up{job="cart",instance="p2:8080"} 1
  kube_deployment_spec_replicas{job="kube-state-metrics",namespace="shop",deployment="cart"} 2
  kube_deployment_status_replicas_available{job="kube-state-metrics",namespace="shop",deployment="cart"} 2
  kube_pod_info{job="kube-state-metrics",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1"} 1
series:
  'up{job="cart",instance="p1:8080"}': 1x40
tests:
  all is well:
    parameters: &usual { deployment: cart, deployment_job: cart }
    expect: { kubernetes-pods/answering: healthy, kubernetes-pods/crash-loops: healthy }
  no pod answers:
    parameters: *usual
    series: { up: 1x20 0x19 }
    expect: { kubernetes-pods/answering: critical }
  an available pod is no target:
    parameters: *usual
    series: { 'up{instance="p2:8080"}': 1x20 stale }
    expect: { kubernetes-pods/answering: warning }
  the deployment is scaled to zero:
    parameters: *usual
    series:
      up: 1x20 stale
      kube_deployment_spec_replicas: 2x20 0x19
      kube_deployment_status_replicas_available: 2x20 0x19
    expect: { kubernetes-pods/answering: healthy }
  a container keeps crashing:
    parameters: *usual
    series:
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1",container="app",reason="CrashLoopBackOff"}': _x11 1x29
    expect: { kubernetes-pods/crash-loops: warning }
  a container has just crashed:
    parameters: *usual
    series:
      'kube_pod_container_status_waiting_reason{job="kube-state-metrics",namespace="shop",pod="cart-5d9c7b-x2k4p",uid="u1",container="app",reason="CrashLoopBackOff"}': _x37 1x3
    expect: { kubernetes-pods/crash-loops: healthy }
