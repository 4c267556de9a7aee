# The stateful set db wants three pods.
panopticon-tests: 1
rules: ../kubernetes-stateful-sets.yaml
samples: |
  kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
  kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
tests:
  all pods are ready:
    expect: { cluster: healthy }
  outage, a pod stays away:
    steps:
      - { at: 0s, expect: { db/pods: healthy } }
      - { at: 1s, set: { kube_statefulset_status_replicas_ready: 2 }, expect: { db/pods: healthy } }
      - { at: 900s, expect: { db/pods: healthy } }
      - { at: 901s, expect: { db/pods: warning } }
  outage, the majority is lost:
    set: { kube_statefulset_status_replicas_ready: 1 }
    expect: { db/pods: critical }
  outage, both of a pair are lost:
    set: { kube_statefulset_replicas: 2, kube_statefulset_status_replicas_ready: 0 }
    expect: { db/pods: critical }
  one of a pair is lost:
    set: { kube_statefulset_replicas: 2, kube_statefulset_status_replicas_ready: 1 }
    expect: { db/pods: warning }
  everyday event, a pod restarts:
    steps:
      - { at: 0s, expect: { db: healthy } }
      - { at: 1m, set: { kube_statefulset_status_replicas_ready: 2 }, expect: { db: healthy } }
      - { at: 5m, set: { kube_statefulset_status_replicas_ready: 3 }, expect: { db: healthy } }
  everyday event, it is scaled down:
    set: { kube_statefulset_replicas: 2 }
    expect: { db: healthy }
  everyday event, it is scaled to zero:
    set: { kube_statefulset_replicas: 0, kube_statefulset_status_replicas_ready: 0 }
    expect: { db: healthy }
  kube-state-metrics is down:
    remove: '{statefulset="db"}'
    expect: { db/pods: unknown }
  another stateful set fails, and so does one in an ignored namespace:
    samples: |
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
      kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="queue"} 9
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="queue"} 0
      kube_statefulset_replicas{instance="state:8080",namespace="kube-node-lease",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="kube-node-lease",statefulset="db"} 0
    expect: { db: healthy, queue: critical }
  one of three namespaces fails:
    samples: |
      kube_statefulset_replicas{instance="state:8080",namespace="a",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="a",statefulset="db"} 3
      kube_statefulset_replicas{instance="state:8080",namespace="b",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="b",statefulset="db"} 3
      kube_statefulset_replicas{instance="state:8080",namespace="c",statefulset="db"} 3
      kube_statefulset_status_replicas_ready{instance="state:8080",namespace="c",statefulset="db"} 0
    expect: { db: critical }
