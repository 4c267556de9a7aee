# What the released `init` of commit b684e5e6 writes for 200 deployments. WorkloadCost adds their names and blocks.
panopticon: 1
cluster: site
downgrade-unneeded: true
ignored-jobs: []
may-be-down: |-
  up == 0 unless up offset 5m unless max_over_time(up[5m]) == 1 and on (job) (up == 1 and up offset 5m)
  or up == 0 and on (namespace, pod) (time() - kube_pod_created < 300 or kube_pod_deletion_timestamp
    or kube_pod_info{created_by_kind="ReplicaSet"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0
    or kube_pod_info{created_by_kind!~"ReplicaSet|StatefulSet"} and on (node) last_over_time((
      kube_node_spec_unschedulable == 1 and on (node) kube_node_status_condition{condition="Ready",status="true"} == 1
      or kube_node_spec_taint{key=~"ToBeDeletedByClusterAutoscaler|karpenter.sh/disrupted"}
      and on (node) kube_node_status_condition{condition="Ready",status="true"} offset 2m == 1)[30m:30s]))
  or up{pod=""} == 0 and on (node) last_over_time((
      kube_node_spec_unschedulable == 1 and on (node) kube_node_status_condition{condition="Ready",status="true"} == 1
      or kube_node_spec_taint{key=~"ToBeDeletedByClusterAutoscaler|karpenter.sh/disrupted"}
      and on (node) kube_node_status_condition{condition="Ready",status="true"} offset 2m == 1)[30m:30s])
parameters:
  short_window: 45s
components:
  deployments:
    extends: classpath:kubernetes-deployments.yaml
    stack: shop
    init: { kind: service }
    each: { labels: namespace }
  kubernetes:
    extends:
      - classpath:kubernetes.yaml
      - classpath:kubernetes-api-trends.yaml
      - classpath:kubernetes-nodes-trends.yaml
      - classpath:kubernetes-trends.yaml
    with: { kubernetes_servers: 1, kubernetes_nodes: 1 }
    stack: all
    checks:
      certificates: { enabled: unmeasured }
      budget: { enabled: unmeasured }
      relist: { enabled: false }
      latency: { enabled: false }
  kubernetes-workloads:
    extends: [classpath:kubernetes-workloads.yaml, classpath:kubernetes-workloads-trends.yaml]
    with: { kubernetes_rated_apart: [NAMES] }
    stack: shop
    bind: { kubernetes: kubernetes }
    depends-on: { kubernetes: warn }
    checks:
      deployments: { enabled: false }
      missing-pods: { enabled: false }
      rollouts: { enabled: false }
      daemon-sets: { enabled: false }
      namesakes:
        title: Deployments of these names in other namespaces
        fault: have a deployment without pods
        queries: { available: 'kube_deployment_status_replicas_available{namespace!~"${kubernetes_ignored}"}', wanted: 'kube_deployment_spec_replicas{deployment=~"${kubernetes_rated_apart}"} unless kube_deployment_spec_replicas{namespace="shop",deployment=~"PATTERN"}' }
        by: [namespace, deployment]
        join-on: [instance, namespace, deployment]
        voters: 0
        absent: 0
        healthy: available > 0 || wanted == 0
        combine: worst
        for: 5m
  linux-host:
    extends:
      - classpath:linux-host.yaml
      - classpath:linux-host-pressure-trends.yaml
      - classpath:linux-host-trends.yaml
    with: { hosts: 100 }
    voters: { at-least: hosts }
    stack: all
    init: { used-by-pods: true }
