# The stateful set db in shop wants three pods. Its namesake in test, and the queue, have none.
panopticon-tests: 1
rules: ../kubernetes-ready-pods.yaml
samples: |
  kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="db"} 3
  kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="db"} 3
  kube_statefulset_replicas{instance="state:8080",namespace="test",statefulset="db"} 3
  kube_statefulset_status_replicas_ready{instance="state:8080",namespace="test",statefulset="db"} 0
  kube_statefulset_replicas{instance="state:8080",namespace="shop",statefulset="queue"} 1
  kube_statefulset_status_replicas_ready{instance="state:8080",namespace="shop",statefulset="queue"} 0
  kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="cache"} 1
  kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="cache"} 1
  kube_deployment_spec_replicas{instance="state:8080",namespace="test",deployment="cache"} 1
  kube_deployment_spec_replicas{instance="state:8080",namespace="shop",deployment="mail"} 1
  kube_deployment_status_replicas_available{instance="state:8080",namespace="shop",deployment="mail"} 0
tests:
  all pods are ready:
    parameters: &db { workloads: [db], workload_namespace: shop }
    expect: { cluster: healthy }
  outage, a pod stays away:
    parameters: *db
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1s, set: { kube_statefulset_status_replicas_ready: 2 }, expect: { cluster: healthy } }
      - { at: 900s, expect: { cluster: healthy } }
      - { at: 901s, expect: { kubernetes-ready-pods/ready-pods: warning } }
  outage, the majority is lost:
    parameters: *db
    set: { kube_statefulset_status_replicas_ready: 1 }
    expect: &critical { kubernetes-ready-pods/ready-pods: critical }
  outage, both of a pair are lost:
    parameters: *db
    set: { kube_statefulset_replicas: 2, kube_statefulset_status_replicas_ready: 0 }
    expect: *critical
  one of a pair is lost:
    parameters: *db
    set: { kube_statefulset_replicas: 2, kube_statefulset_status_replicas_ready: 1 }
    expect: { cluster: warning }
  one of two stateful sets has no pod:
    parameters: { workloads: [db, queue], workload_namespace: shop }
    expect: *critical
  a deployment has its pod:
    parameters: { workloads: [cache], workload_namespace: shop }
    expect: { cluster: healthy }
  one of two deployments has no pod:
    parameters: { workloads: [cache, mail], workload_namespace: shop }
    expect: *critical
  everyday event, a pod restarts:
    parameters: *db
    steps:
      - { at: 0s, expect: { cluster: healthy } }
      - { at: 1m, set: { kube_statefulset_status_replicas_ready: 2 }, expect: { cluster: healthy } }
      - { at: 5m, set: { kube_statefulset_status_replicas_ready: 3 }, expect: { cluster: healthy } }
  everyday event, it is scaled down:
    parameters: *db
    set: { kube_statefulset_replicas: 2 }
    expect: { cluster: healthy }
  everyday event, it is scaled to zero:
    parameters: *db
    set: { kube_statefulset_replicas: 0, kube_statefulset_status_replicas_ready: 0 }
    expect: { cluster: healthy }
  the numbers are unusable:
    parameters: *db
    set: { kube_statefulset_replicas: NaN }
    expect: { kubernetes-ready-pods/ready-pods: unknown }
  two stateful sets of different sizes are ready:
    parameters: { workloads: [db, queue], workload_namespace: shop }
    set: { 'kube_statefulset_status_replicas_ready{statefulset="queue"}': 1 }
    expect: { cluster: healthy }
  kube-state-metrics is down:
    parameters: *db
    remove: '{instance="state:8080"}'
    expect: { kubernetes-ready-pods/ready-pods: unknown }
