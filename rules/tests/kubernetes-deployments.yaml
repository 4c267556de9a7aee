# The deployment cart wants four pods.
panopticon-tests: 1
rules: ../kubernetes-deployments.yaml
samples: |
  kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
  kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
tests:
  all pods are available:
    expect: { cluster: healthy }
  outage, no pod is available:
    steps:
      - { at: 0s, expect: { cart/pods: healthy } }
      - { at: 1s, set: { kube_deployment_status_replicas_available: 0, 'kube_deployment_status_condition{condition="Available"}': 0 }, expect: { cart/pods: healthy } }
      - { at: 300s, expect: { cart/pods: healthy } }
      - { at: 301s, expect: { cart/pods: critical } }
  outage, too few pods are available:
    set: { kube_deployment_status_replicas_available: 1, 'kube_deployment_status_condition{condition="Available"}': 0 }
    expect: { cart/pods: warning }
  outage, a pod stays away:
    steps:
      - { at: 0s, expect: { cart/missing-pods: healthy } }
      - { at: 1s, set: { kube_deployment_status_replicas_available: 3 }, expect: { cart/missing-pods: healthy } }
      - { at: 900s, expect: { cart/missing-pods: healthy } }
      - { at: 901s, expect: { cart/missing-pods: warning } }
  outage, a rollout is stuck:
    steps:
      - { at: 0s, expect: { cart/rollout: healthy } }
      - { at: 1s, set: { 'kube_deployment_status_condition{condition="Progressing"}': 1 }, expect: { cart/rollout: healthy } }
      - { at: 60s, expect: { cart/rollout: healthy } }
      - { at: 61s, expect: { cart/rollout: warning } }
  everyday event, a rolling update:
    set: { kube_deployment_status_replicas_available: 3, kube_deployment_status_replicas: 5, kube_deployment_status_replicas_updated: 2 }
    expect: { cart: healthy }
  everyday event, it is scaled down:
    set: { kube_deployment_spec_replicas: 2 }
    expect: { cart: healthy }
  everyday event, it is scaled to zero after a failed rollout:
    set: { kube_deployment_spec_replicas: 0, kube_deployment_status_replicas_available: 0, 'kube_deployment_status_condition{condition="Progressing"}': 1 }
    expect: { cart: healthy }
  kube-state-metrics is down:
    remove: '{deployment="cart"}'
    expect: { cart/pods: unknown, cart/missing-pods: unknown, cart/rollout: unknown }
  another deployment fails, and so does one in an ignored namespace:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 3
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 5
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="mail"} 9
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="mail"} 0
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="mail"} 9
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="mail"} 9
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="mail",condition="Available",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="mail",condition="Available",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="mail",condition="Progressing",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="mail",condition="Progressing",status="false"} 1
      kube_deployment_spec_replicas{instance="state:8080",namespace="kube-node-lease",deployment="cart"} 9
      kube_deployment_status_replicas_available{instance="state:8080",namespace="kube-node-lease",deployment="cart"} 0
      kube_deployment_status_replicas{instance="state:8080",namespace="kube-node-lease",deployment="cart"} 9
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="kube-node-lease",deployment="cart"} 9
      kube_deployment_status_condition{instance="state:8080",namespace="kube-node-lease",deployment="cart",condition="Available",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="kube-node-lease",deployment="cart",condition="Available",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="kube-node-lease",deployment="cart",condition="Progressing",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="kube-node-lease",deployment="cart",condition="Progressing",status="false"} 1
    expect: { cart: healthy, mail: critical }
  one of three namespaces fails:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="a",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="a",deployment="cart"} 4
      kube_deployment_status_replicas{instance="state:8080",namespace="a",deployment="cart"} 4
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="a",deployment="cart"} 4
      kube_deployment_status_condition{instance="state:8080",namespace="a",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="a",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="a",deployment="cart",condition="Progressing",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="a",deployment="cart",condition="Progressing",status="false"} 0
      kube_deployment_spec_replicas{instance="state:8080",namespace="b",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="b",deployment="cart"} 4
      kube_deployment_status_replicas{instance="state:8080",namespace="b",deployment="cart"} 4
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="b",deployment="cart"} 4
      kube_deployment_status_condition{instance="state:8080",namespace="b",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="b",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="b",deployment="cart",condition="Progressing",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="b",deployment="cart",condition="Progressing",status="false"} 0
      kube_deployment_spec_replicas{instance="state:8080",namespace="c",deployment="cart"} 9
      kube_deployment_status_replicas_available{instance="state:8080",namespace="c",deployment="cart"} 0
      kube_deployment_status_replicas{instance="state:8080",namespace="c",deployment="cart"} 9
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="c",deployment="cart"} 9
      kube_deployment_status_condition{instance="state:8080",namespace="c",deployment="cart",condition="Available",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="c",deployment="cart",condition="Available",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="c",deployment="cart",condition="Progressing",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="c",deployment="cart",condition="Progressing",status="false"} 1
    expect: { cart/pods: critical, cart/missing-pods: warning, cart/rollout: warning }
  its strategy allows all pods to be away:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 0
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
    expect: { cart/pods: critical }
  its strategy allows all pods but one to be away:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 1
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
    expect: { cart/pods: healthy }
  its last pod has just become available, and a larger deployment has none:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="mail"} 9
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="mail"} 0
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="mail"} 9
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="mail"} 9
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="mail",condition="Available",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="mail",condition="Available",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="mail",condition="Progressing",status="false"} 0
    expect: { cart: healthy, mail: critical }
  outage, the canary of a neighbour is no excuse for having no pod:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 0
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="mail-canary"} 1
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="mail-canary"} 0
    expect: { cart/pods: critical, mail-canary/pods: warning }
  a stuck rollout does not make its pods unavailable:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 3
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 0
    expect: { cart/pods: healthy, cart/rollout: warning }
  everyday event, a rolling update beside a smaller deployment:
    samples: &neighbours |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 3
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="mail"} 1
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="mail"} 1
      kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="mail"} 1
      kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="mail"} 1
    set: { 'kube_deployment_status_replicas_updated{deployment="cart"}': 2 }
    expect: { cart: healthy }
  the series of a neighbour do not stand in for its own:
    samples: *neighbours
    remove: '{deployment="cart"}'
    expect: { cart/pods: unknown, cart/missing-pods: unknown, cart/rollout: unknown }
  two healthy namespaces do not make up for unusable numbers in the third:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="a",deployment="cart"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="a",deployment="cart"} 2
      kube_deployment_spec_replicas{instance="state:8080",namespace="b",deployment="cart"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="b",deployment="cart"} 2
      kube_deployment_spec_replicas{instance="state:8080",namespace="c",deployment="cart"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="c",deployment="cart"} NaN
      kube_deployment_status_condition{instance="state:8080",namespace="c",deployment="cart",condition="Progressing",status="false"} NaN
    expect: { cart/missing-pods: unknown, cart/rollout: unknown }
