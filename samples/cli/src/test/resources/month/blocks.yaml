# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site

# A store that fails while the services are seen to work without it is only a warning for the cluster.
downgrade-unneeded: true

# Each status names the jobs that have no rules. Add them with `panopticon init --update`, or list them here.
ignored-jobs: []

# The targets that may be down, such as new ones. Checks whose `voters` is a minimum take them for removed.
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
  short_window: 1m30s   # the recent time in which errors must still show; scrapes are up to 30 s apart
  requests_hold: 30s   # how long requests must fail; leaves time to scrape a dead dependency

# Each component gets its checks from the rule packs that it `extends`. `with` has the jobs and the expected numbers
# of instances. A missing instance counts as lost, so keep the numbers up to date.
# Each service is guessed to need the stores and services of its `stack`. Correct a guess under `depends-on`: `hard` if
# it cannot work without the other, `soft` if it can, or `none` if it does not use it.
components:
  ingress-nginx:
    extends: [classpath:ingress-nginx.yaml, classpath:ingress-nginx-trends.yaml, classpath:kubernetes-pods.yaml]
    with:
      ingress_controllers: 1   # a minimum; Kubernetes lists them
      deployment: ingress-nginx-controller
      deployment_job: ingress-nginx-controller-metrics
    voters: { at-least: ingress_controllers }
    runbook: "First: `kubectl -n ingress-nginx logs --since=10m deploy/ingress-nginx-controller`, then look at the last release."
    stack: all
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: warn

  orders:
    extends: [classpath:jvm-service.yaml, classpath:jvm-service-trends.yaml, classpath:kubernetes-pods.yaml]
    with:
      service_job: orders
      service_instances: 1
      deployment: orders
      deployment_job: orders
    voters: { at-least: 0 }   # its deployment says how many
    where: { namespace: shop }
    stack: shop

  stock:
    extends: [classpath:service.yaml, classpath:kubernetes-pods.yaml]
    with:
      service_job: stock
      service_requests: grpc_server_handled_total{grpc_type!~"(?i).*stream.*"}
      service_failed: grpc_code=~"(?i).*(unknown|deadline_?exceeded|unimplemented|internal|unavailable|data_?loss|^error)"
      service_route: grpc_method
      deployment: stock
      deployment_job: stock
    voters: { at-least: 0 }   # its deployment says how many
    where: { namespace: depot }
    stack: depot

  web:
    extends: [classpath:jvm-service.yaml, classpath:jvm-service-trends.yaml, classpath:kubernetes-pods.yaml]
    with:
      service_job: web
      service_instances: 1
      deployment: web
      deployment_job: web
    voters: { at-least: 0 }   # its deployment says how many
    where: { namespace: shop }
    stack: shop
    behind: { ingress-nginx: { exported_namespace: shop, exported_service: web, ingress: web } }
    depends-on:
      orders: maybe   # its client metrics show calls

  wiki:
    extends: [classpath:service.yaml, classpath:kubernetes-pods.yaml]
    with:
      service_job: wiki
      deployment: wiki
      deployment_job: wiki
    voters: { at-least: 0 }   # its deployment says how many
    where: { namespace: tools }
    stack: tools
    behind: { ingress-nginx: { exported_namespace: tools, exported_service: wiki, ingress: wiki } }

  postgres:
    extends:
      - classpath:postgres-exporter.yaml
      - classpath:postgres-exporter-trends.yaml
      - classpath:kubernetes-ready-pods.yaml
    with:
      postgres_servers: 1
      workloads: [postgres]
      workload_namespace: shop
    where: { namespace: shop }
    stack: shop
    checks:
      ready-pods: { voters: 0 }   # a dead kube-state-metrics is reported once

  redis:
    extends: [classpath:redis.yaml, classpath:redis-trends.yaml, classpath:kubernetes-ready-pods.yaml]
    with:
      redis_servers: 1
      workloads: [redis]
      workload_namespace: shop
    where: { namespace: shop }
    stack: shop
    checks:
      ready-pods: { voters: 0 }   # a dead kube-state-metrics is reported once

  coredns:
    extends:
      - classpath:coredns.yaml
      - classpath:coredns-forward-trends.yaml
      - classpath:coredns-trends.yaml
      - classpath:kubernetes-pods.yaml
    with:
      coredns_job: coredns
      coredns_instances: 1   # a minimum; Kubernetes lists them
      deployment: coredns
      deployment_job: coredns
    voters: { at-least: coredns_instances }
    stack: all
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: soft

  kubernetes:
    extends:
      - classpath:kubernetes.yaml
      - classpath:kubernetes-api-trends.yaml
      - classpath:kubernetes-nodes-trends.yaml
      - classpath:kubernetes-trends.yaml
    with:
      kubernetes_servers: 1
      kubernetes_nodes: 1   # a minimum; Kubernetes lists them
    stack: all
    checks:
      certificates: { enabled: unmeasured }   # no series for a day: apiserver_client_certificate_expiration_seconds_count{job="apiserver"}
      relist: { enabled: false }   # no series for a day: kubelet_pleg_relist_duration_seconds_count{job="kubelet"}
      stateful-sets: { enabled: false }   # the only edit: this count would report a dead store a second time
      latency: { enabled: false }   # no series for a day: apiserver_request_duration_seconds_count{job="apiserver",verb!~"WATCH|CONNECT"}

  kubernetes-workloads:
    extends: [classpath:kubernetes-workloads.yaml, classpath:kubernetes-workloads-trends.yaml]
    with:
      kubernetes_rated_apart: [coredns, ingress-nginx-controller, orders, stock, web, wiki]   # their own components rate these deployments
    stack: all
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: warn
    checks:
      daemon-sets: { enabled: false }   # daemon-set-pods rates them and allows for rollouts
      namesakes:
        title: Deployments of these names in other namespaces
        fault: have a deployment without pods
        queries: { available: 'kube_deployment_status_replicas_available{namespace!~"${kubernetes_ignored}"}', wanted: 'kube_deployment_spec_replicas{deployment=~"${kubernetes_rated_apart}"} unless kube_deployment_spec_replicas{namespace="depot",deployment="stock"} unless kube_deployment_spec_replicas{namespace="ingress-nginx",deployment="ingress-nginx-controller"} unless kube_deployment_spec_replicas{namespace="kube-system",deployment="coredns"} unless kube_deployment_spec_replicas{namespace="shop",deployment=~"orders|web"} unless kube_deployment_spec_replicas{namespace="tools",deployment="wiki"}' }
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
    with:
      host_job: node-exporter
      hosts: 1   # a minimum; Kubernetes lists them
    voters: { at-least: hosts }
    stack: all
    init: { used-by-pods: true }
    checks:
      scraped:
        title: Pods of the daemon set that are not scraped
        query: sum(min_over_time(kube_daemonset_status_number_ready{daemonset="kps-prometheus-node-exporter"}[5m])) - on () group_right () count by (job) (up{job="node-exporter"})
        by: job
        voters: 0
        healthy: value <= 0
        else: warning
        for: 5m
      waiting: { enabled: false }   # no series for a day: node_cpu_seconds_total{job="node-exporter",mode=~"iowait|steal"}
