# The deployment cart wants four pods, the stateful set db wants three, and the Argo Rollout web wants four.
panopticon-tests: 1
rules: ../workload.yaml
samples: |
  kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_replicas_updated{instance="state:8080",namespace="shop",deployment="cart"} 4
  kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
  kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
  kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
  kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
  kube_replicaset_owner{instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
  up{job="cart",instance="10.0.0.1:80",namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 1
answer:
  cart/scraped/targets: n 4
  cart/crash-loops: "# no sample"
  db/crash-loops: "# no sample"
  web/crash-loops: "# no sample"
  cart/endpoints/ready: "# no sample"
  cart/endpoints/lost: "# no sample"
  db/endpoints/ready: "# no sample"
  web/endpoints/ready: "# no sample"
  web/owned-pods/wanted: n{namespace="shop",owner_name="web"} 4
  web/owned-pods/ready: n{namespace="shop",owner_name="web"} 4
tests:
  all pods are available:
    expect: { cluster: healthy }
  outage, no pod is available:
    steps:
      - { at: 0s, expect: { cart/pods: healthy } }
      - { at: 1s, set: { kube_deployment_status_replicas_available: 0 }, expect: { cart/pods: healthy } }
      - { at: 300s, expect: { cart/pods: healthy } }
      - { at: 301s, expect: { cart/pods: critical, db: healthy } }
  outage, too few pods are available:
    set: { kube_deployment_status_replicas_available: 1, '{condition="Available"}': 0 }
    expect: { cart/pods: warning }
  outage, one pod stays away:
    steps:
      - { at: 0s, expect: { cart: healthy } }
      - { at: 1s, set: { kube_deployment_status_replicas_available: 3 }, expect: { cart: healthy } }
      - { at: 900s, expect: { cart: healthy } }
      - { at: 901s, expect: { cart/missing-pods: warning, cart/pods: healthy } }
  outage, its Service loses its endpoints:
    steps:
      - { at: 0s, expect: { cart: healthy } }
      - at: 1s
        answer:
          cart/endpoints/ready: n{namespace="shop",workload="cart"} 4
          cart/endpoints/lost: n{namespace="shop",workload="cart"} 1
        expect: { cart: healthy }
      - { at: 60s, expect: { cart: healthy } }
      - { at: 61s, expect: { cart/endpoints: critical, db: healthy } }
  an unusable count of Services is not healthy:
    answer:
      cart/endpoints/ready: n{namespace="shop",workload="cart"} 3
      db/endpoints/ready: n{namespace="shop",workload="db"} 3
      web/endpoints/ready: n{namespace="shop",workload="web"} 3
      cart/endpoints/lost: |    # one query for the whole namespace
        n{namespace="shop",workload="cart"} NaN
        n{namespace="shop",workload="db"} NaN
        n{namespace="shop",workload="web"} NaN
    expect: { cart/endpoints: unknown, db/endpoints: unknown, web/endpoints: unknown }
  only the workloads whose Services are empty fail:
    answer:
      cart/endpoints/ready: n{namespace="shop",workload="cart"} 3
      db/endpoints/ready: n{namespace="shop",workload="db"} 3
      web/endpoints/ready: n{namespace="shop",workload="web"} 3
      cart/endpoints/lost: |    # one query for the whole namespace
        n{namespace="shop",workload="cart"} 0
        n{namespace="shop",workload="db"} 1
        n{namespace="shop",workload="web"} 1
    expect: { cart/endpoints: healthy, db/endpoints: critical, web/endpoints: critical }
  the Services of the others are repaired:
    answer:
      cart/endpoints/ready: n{namespace="shop",workload="cart"} 3
      db/endpoints/ready: n{namespace="shop",workload="db"} 3
      web/endpoints/ready: n{namespace="shop",workload="web"} 3
      cart/endpoints/lost: |    # one query for the whole namespace
        n{namespace="shop",workload="cart"} 1
        n{namespace="shop",workload="db"} 0
        n{namespace="shop",workload="web"} 0
    expect: { cart/endpoints: critical, db/endpoints: healthy, web/endpoints: healthy }
  outage, the rollout is stuck:
    steps:
      - { at: 0s, expect: { cart: healthy } }
      - { at: 1s, set: { '{condition="Progressing"}': 1 }, expect: { cart: healthy } }
      - { at: 300s, expect: { cart: healthy } }
      - { at: 301s, expect: { cart/rollout: warning } }
  everyday event, a rolling update:
    set: { kube_deployment_status_replicas_available: 3, kube_deployment_status_replicas_updated: 3 }
    expect: { cart: healthy }
  everyday event, the stateful set is scaled down:
    set: { kube_statefulset_replicas: 2 }
    expect: { db: healthy }
  everyday event, both are scaled to zero:
    set:
      '{deployment="cart",condition=""}': 0
      '{condition="Progressing"}': 1
      '{statefulset="db"}': 0
    expect: { cart: healthy, db: healthy }
  outage, the stateful set loses its majority:
    steps:
      - { at: 0s, expect: { db: healthy } }
      - { at: 1s, set: { kube_statefulset_status_replicas_ready: 1 }, expect: { db: healthy } }
      - { at: 300s, expect: { db: healthy } }
      - { at: 301s, expect: { db/ready-pods: critical, cart: healthy } }
  outage, a pod of the stateful set stays away:
    steps:
      - { at: 0s, expect: { db: healthy } }
      - { at: 1s, set: { kube_statefulset_status_replicas_ready: 2 }, expect: { db: healthy } }
      - { at: 900s, expect: { db: healthy } }
      - { at: 901s, expect: { db/unready-pods: warning, db/ready-pods: healthy } }
  one of a pair is lost:
    set: { kube_statefulset_replicas: 2, kube_statefulset_status_replicas_ready: 1 }
    expect: { db: warning }
  outage, both of a pair are lost:
    set: { kube_statefulset_replicas: 2, kube_statefulset_status_replicas_ready: 0 }
    expect: { db: critical }
  outage, pods crash again and again:
    steps:
      - at: 0s
        answer:
          cart/crash-loops: n{namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 1
          db/crash-loops: n{namespace="shop",pod="db-0"} 0
          web/crash-loops: n{namespace="shop",pod="web-7d9f8b6c5d-x2x4b"} 1
        expect: { web/crash-loops: warning, cart/crash-loops: warning, db/crash-loops: healthy }
      - at: 1m
        answer:
          cart/crash-loops: n{namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 0
          db/crash-loops: n{namespace="shop",pod="db-0"} 1
          web/crash-loops: n{namespace="shop",pod="web-7d9f8b6c5d-x2x4b"} 0
        expect: { web/crash-loops: healthy, cart/crash-loops: healthy, db/crash-loops: warning }
  the count of crashes is no number:
    answer:
      cart/crash-loops: n{namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} NaN
      db/crash-loops: n{namespace="shop",pod="db-0"} NaN
      web/crash-loops: n{namespace="shop",pod="web-7d9f8b6c5d-x2x4b"} NaN
    expect: { web/crash-loops: unknown, cart/crash-loops: unknown, db/crash-loops: unknown }
  outage, a Rollout has no pod:
    steps:
      - { at: 0s, expect: { web: healthy } }
      - { at: 1s, answer: { web/owned-pods/ready: "# no sample" }, expect: { web: healthy } }
      - { at: 300s, expect: { web: healthy } }
      - { at: 301s, expect: { web/owned-pods: critical, cart: healthy } }
  a Rollout has one of its pods:
    answer: { web/owned-pods/ready: 'n{namespace="shop",owner_name="web"} 1' }
    expect: { web/owned-pods: warning }
  everyday event, half of the pods of a Rollout are new:
    answer: { web/owned-pods/ready: 'n{namespace="shop",owner_name="web"} 2' }
    expect: { web: healthy }
  the count of ready pods is no number:
    answer: { web/owned-pods/ready: 'n{namespace="shop",owner_name="web"} NaN' }
    expect: { web/owned-pods: unknown }
  Prometheus knows none of the pods:
    steps:
      - { at: 0s, expect: { cart: healthy } }
      - { at: 1s, answer: { cart/scraped/targets: "# no sample" }, expect: { cart: healthy } }
      - { at: 300s, expect: { cart: healthy } }
      - { at: 301s, expect: { cart/scraped: unknown } }
  kube-state-metrics is down:
    remove: '{instance="state:8080"}'
    expect:
      cart/pods: unknown
      cart/missing-pods: unknown
      cart/rollout: unknown
      cart/scraped: unknown
      db/ready-pods: unknown
      db/unready-pods: unknown
  half of the pods are enough, although Kubernetes wants more:
    set: { kube_deployment_status_replicas_available: 2, '{condition="Available"}': 0 }
    expect: { cart/pods: healthy }
  outage, two of five pods are too few:
    set: { kube_deployment_spec_replicas: 5, kube_deployment_status_replicas_available: 2, '{condition="Available"}': 0 }
    expect: { cart/pods: warning }
  its strategy allows all pods but one to be away:
    set: { kube_deployment_status_replicas_available: 1 }
    expect: { cart/pods: healthy }
  exactly the needed share of the pods is left:
    parameters: { kube_pods_needed: 0.25 }
    set: { kube_deployment_status_replicas_available: 1, '{condition="Available"}': 0 }
    answer: { web/owned-pods/ready: 'n{namespace="shop",owner_name="web"} 1' }
    expect: { cart/pods: warning, web/owned-pods: warning }
  outage, a Rollout has just under half of its pods:
    answer:
      web/owned-pods/wanted: n{namespace="shop",owner_name="web"} 21
      web/owned-pods/ready: n{namespace="shop",owner_name="web"} 10
    expect: { web/owned-pods: warning }
  the failure of a neighbour is not its own:
    samples: &neighbours |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 1
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="mail"} 2
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="mail"} 0
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_replicaset_owner{instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
      up{job="cart",instance="10.0.0.1:80",namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 1
    answer: &mail { mail/crash-loops: "# no sample" }
    expect: { cart: healthy, mail/pods: critical }
  outage, a healthy neighbour does not hide that no pod is available:
    samples: *neighbours
    answer: *mail
    set:
      'kube_deployment_status_replicas_available{deployment="cart"}': 0
      'kube_deployment_status_replicas_available{deployment="mail"}': 2
    expect: { cart/pods: critical, cart/missing-pods: warning, mail/pods: healthy }
  the series of a neighbour do not stand in for its own:
    samples: *neighbours
    answer: *mail
    remove: '{namespace="shop",deployment="cart"}'
    expect: { cart/pods: unknown, cart/missing-pods: unknown, cart/rollout: unknown }
  outage, a namesake in another namespace is rated apart:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 0
      kube_deployment_spec_replicas{instance="state:8080",namespace="blog",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="blog",deployment="cart"} 4
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_replicaset_owner{instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
      up{job="cart",instance="10.0.0.1:80",namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 1
    expect:
      cart-shop/pods: critical
      cart-shop/missing-pods: warning
      cart-shop/rollout: warning
      cart-blog/pods: healthy
      cart-blog/missing-pods: healthy
      cart-blog/rollout: healthy
  a stuck rollout does not make its pods unavailable:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 0
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_replicaset_owner{instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
      up{job="cart",instance="10.0.0.1:80",namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 1
    expect: { cart/pods: healthy, cart/rollout: warning }
  missing pods do not make its rollout stuck:
    samples: |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="true"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Available",status="false"} 1
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 1
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_replicaset_owner{instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
      up{job="cart",instance="10.0.0.1:80",namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 1
    expect: { cart/pods: warning, cart/rollout: healthy }
  users can do without the only pod of a canary:
    samples: &canaries |
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart"} 4
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="false"} 0
      kube_deployment_status_condition{instance="state:8080",namespace="shop",deployment="cart",condition="Progressing",status="true"} 1
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart-canary"} 1
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart-canary"} 1
      kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cart-green"} 1
      kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cart-green"} 1
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db-canary"} 1
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db-canary"} 1
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db-green"} 1
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db-green"} 1
      kube_replicaset_owner{instance="state:8080",namespace="shop",replicaset="web-7d9f8b6c5d",owner_kind="Rollout",owner_name="web"} 1
      up{job="cart",instance="10.0.0.1:80",namespace="shop",pod="cart-7d9f8b6c5d-x2x4b"} 1
    set: { 'kube_deployment_status_replicas_available{deployment="cart-canary"}': 0 }
    expect: { cart/pods: warning }
  outage, two new versions do not outvote the pods that serve users:
    samples: *canaries
    set:
      'kube_deployment_status_replicas_available{deployment="cart"}': 0
      'kube_statefulset_status_replicas_ready{statefulset="db"}': 0
    expect: { cart/pods: critical, db/ready-pods: critical }
  two new versions do not make up for unusable numbers:
    samples: *canaries
    set:
      'kube_deployment_status_replicas_available{deployment="cart"}': NaN
      '{condition="Progressing"}': NaN
      'kube_statefulset_status_replicas_ready{statefulset="db"}': NaN
    expect: { cart/missing-pods: unknown, cart/rollout: unknown, db/unready-pods: unknown }
  Prometheus knows only as many pods as the canary has:
    samples: *canaries
    answer: { cart/scraped/targets: n 1 }
    expect: { cart/scraped: warning }
