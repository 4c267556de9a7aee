# The deployment cart wants two pods. The deployment mail has none, and other conditions of cart must not count.
panopticon-tests: 1
rules: ../kubernetes-pods.yaml
samples: |
  up{job="cart",instance="10.4.1.5:8080"} 1
  up{job="cart",instance="10.4.2.5:8080"} 1
  kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
  kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 2
  kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
  kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 2
  kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
  kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 1
  kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 1
  kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="mail"} 2
  kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="mail"} 0
  kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="mail"} 2
  kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="mail"} 2
answer:
  kubernetes-pods/answering/needed: needed 1
  kubernetes-pods/answering/answering: answering 2
  kubernetes-pods/answering/targets: targets 2
  kubernetes-pods/answering/available: available 2
  kubernetes-pods/answering/paused: paused 0
  kubernetes-pods/crash-loops: 'crashing{namespace="shop",pod="cart-7c9d5-abcde"} 0'
tests:
  all pods are available:
    parameters: &cart { deployment: cart, deployment_job: cart }
    expect: { cluster: healthy }
  outage, no pod answers:
    parameters: *cart
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { up: 0, answering: 0 }, expect: { cluster: healthy } }
      - { at: 60s, expect: { cluster: healthy } }
      - { at: 61s, expect: { kubernetes-pods/up: critical, kubernetes-pods/answering: critical } }
  outage, one pod does not answer:
    parameters: *cart
    set: { 'up{instance="10.4.1.5:8080"}': 0, answering: 1 }
    expect: { kubernetes-pods/up: warning, kubernetes-pods/answering: healthy }
  outage, an available pod is not scraped:
    parameters: *cart
    remove: 'up{instance="10.4.1.5:8080"}'
    set: { answering: 1, targets: 1 }
    expect: { kubernetes-pods/up: healthy, kubernetes-pods/answering: warning }
  outage, the targets are gone, and kube-state-metrics does not answer:
    parameters: *cart
    remove: [up, answering, targets, available, paused, '{instance="state:8080"}']
    expect: { kubernetes-pods/answering: critical }
  outage, no pod is available:
    parameters: *cart
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { kube_deployment_status_replicas_available: 0 }, expect: { cluster: healthy } }
      - { at: 300s, expect: { cluster: healthy } }
      - { at: 301s, expect: { kubernetes-pods/available: critical } }
  outage, a pod stays away:
    parameters: *cart
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { kube_deployment_status_replicas_available: 1 }, expect: { cluster: healthy } }
      - { at: 900s, expect: { cluster: healthy } }
      - { at: 901s, expect: { kubernetes-pods/replicas: warning, kubernetes-pods/available: healthy } }
  outage, the only pod was never created:
    parameters: *cart
    set: { kube_deployment_spec_replicas: 1 }
    remove: [kube_deployment_status_replicas_available, kube_deployment_status_replicas, kube_deployment_status_replicas_updated]
    expect: { kubernetes-pods/available: critical, kubernetes-pods/replicas: warning }
  outage, a rollout is stuck:
    parameters: *cart
    set: { '{condition="Progressing",status="false"}': 1, kube_deployment_spec_replicas: 1 }
    expect: { kubernetes-pods/progress: warning }
  outage, a pod crashes again and again:
    parameters: *cart
    set: { crashing: 1 }
    expect: { kubernetes-pods/crash-loops: warning }
  everyday event, a rolling update:
    parameters: *cart
    set: { kube_deployment_status_replicas_available: 1, kube_deployment_status_replicas: 3, kube_deployment_status_replicas_updated: 2 }
    expect: { cluster: healthy }
  everyday event, it is scaled down:
    parameters: *cart
    set: { kube_deployment_spec_replicas: 1, available: 1 }
    expect: { cluster: healthy }
  everyday event, it is scaled to zero after a rollout got stuck:
    parameters: *cart
    remove: [up, answering, targets]
    set: { paused: 1, available: 0, '{__name__=~"kube_deployment_.*replicas.*"}': 0, '{condition="Progressing",status="false"}': 1 }
    expect: { cluster: healthy }
  kube-state-metrics does not answer, which kubernetes-workloads.yaml reports:
    parameters: *cart
    remove: [available, paused, '{instance="state:8080"}']
    expect: { cluster: healthy }
  the server cannot answer:
    parameters: *cart
    fail:
      kubernetes-pods/up: timeout
      kubernetes-pods/answering/paused: timeout
      kubernetes-pods/available/wanted: timeout
      kubernetes-pods/crash-loops: timeout
    expect: { kubernetes-pods/up: unknown, kubernetes-pods/answering: unknown, kubernetes-pods/available: unknown, kubernetes-pods/replicas: unknown, kubernetes-pods/progress: unknown, kubernetes-pods/crash-loops: unknown }
  outage, one of three deployments with this name fails:
    parameters: *cart
    add:
      'kube_deployment_spec_replicas{instance="state:8080",namespace="test",deployment="cart"}': 2
      'kube_deployment_status_replicas_available{instance="state:8080",namespace="test",deployment="cart"}': 2
      'kube_deployment_status_condition{instance="state:8080",namespace="test",deployment="cart",condition="Progressing",status="false"}': 0
      'kube_deployment_spec_replicas{instance="state:8080",namespace="demo",deployment="cart"}': 2
      'kube_deployment_status_replicas_available{instance="state:8080",namespace="demo",deployment="cart"}': 0
      'kube_deployment_status_condition{instance="state:8080",namespace="demo",deployment="cart",condition="Progressing",status="false"}': 1
    expect: { kubernetes-pods/available: critical, kubernetes-pods/progress: warning }
  outage, one of three pods does not answer:
    parameters: *cart
    add: { 'up{job="cart",instance="10.4.3.5:8080"}': 0 }
    expect: { kubernetes-pods/up: warning }
  all numbers of kube-state-metrics are unusable:
    parameters: *cart
    set: { '{instance="state:8080"}': NaN, crashing: NaN }
    expect: { kubernetes-pods/available: unknown, kubernetes-pods/replicas: unknown, kubernetes-pods/progress: unknown, kubernetes-pods/crash-loops: unknown }
