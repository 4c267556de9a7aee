# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: own }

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
  short_window: 30s   # the recent time in which errors must still show; scrapes are up to 5 s apart

# Each component gets its checks from the rule packs that it `extends`. `with` has the jobs and the expected numbers
# of instances. A missing instance counts as lost, so keep the numbers up to date.
# `maybe` under `depends-on` is a guess: it can explain failed requests, but passes on no rating. Change it to `hard`
# if the component cannot work without the other, to `soft` if it can, or delete the line if it is not used.
components:
  # No request metrics were found, so failed requests are not noticed.
  kube-prometheus-stack-operator:
    extends: classpath:service.yaml
    title: kube-prometheus-stack-operator
    with:
      service_job: kube-prometheus-stack-operator
      # service_requests: my_requests_total   # fill in its counter of requests, jobs or messages
      # service_failed: code=~"5.."           # and those that failed, or a counter of failures
    runbook: "First: `kubectl logs --since=10m deploy/kube-prometheus-stack-operator`, then look at the last release."
    voters: { at-least: 1 }
    depends-on:
      coredns: maybe
      linux-host: maybe

  alertmanager:
    extends: classpath:alertmanager.yaml
    with:
      alertmanager_job: kube-prometheus-stack-alertmanager
      alertmanagers: 1
    where: { endpoint: http-web }
    depends-on:
      linux-host: maybe

  coredns:
    extends: [classpath:coredns.yaml, classpath:coredns-trends.yaml]
    with:
      coredns_job: coredns
      coredns_instances: 2   # a minimum; there are 3 now
    voters: { at-least: coredns_instances }
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: soft
      linux-host: maybe
    checks:
      failures: { enabled: false }   # no series for a day: coredns_build_info{job="coredns",cluster="own"}
      latency: { enabled: false }   # no series for a day: coredns_build_info{job="coredns",cluster="own"}
      panics: { enabled: false }   # no series for a day: coredns_build_info{job="coredns",cluster="own"}
      reload: { enabled: false }   # no series for a day: coredns_build_info{job="coredns",cluster="own"}

  etcd:
    extends: [classpath:etcd.yaml, classpath:etcd-requests-trends.yaml]
    with:
      etcd_job: kube-etcd
      etcd_members: 1
    depends-on:
      linux-host: maybe   # runs on 1 of 3 machines
    checks:
      methods: { enabled: false }   # no series for a day: grpc_server_handled_total{job="kube-etcd",grpc_type="unary",grpc_service=~"etcdserverpb.(KV|Lease)",cluster="own"}
      fragmentation: { enabled: false }   # no series for a day: etcd_mvcc_db_total_size_in_use_in_bytes{job="kube-etcd",cluster="own"}

  kube-proxy:
    extends: classpath:kube-proxy.yaml
    with:
      kubernetes_nodes: 1   # a minimum; Kubernetes lists them
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: soft
      linux-host: soft

  kubernetes:
    extends:
      - classpath:kubernetes.yaml
      - classpath:kubernetes-api-trends.yaml
      - classpath:kubernetes-nodes-trends.yaml
      - classpath:kubernetes-trends.yaml
    with:
      kubernetes_servers: 3
      kubernetes_nodes: 1   # a minimum; Kubernetes lists them
    bind: { etcd: etcd }
    depends-on:
      etcd: hard
      linux-host: soft
    checks:
      certificates: { enabled: false }   # no series for a day: apiserver_client_certificate_expiration_seconds_count{job="apiserver",cluster="own"}
      budget: { enabled: false }   # no series for a day: apiserver_request_total{job="apiserver",cluster="own"}
      relist: { enabled: false }   # no series for a day: kubelet_pleg_relist_duration_seconds_count{job="kubelet",cluster="own"}
      kubernetes-nodes-trends-pods: { enabled: false }   # no series for a day: kube_node_status_capacity{job="kube-state-metrics",resource="pods",cluster="own"}
      latency: { enabled: false }   # no series for a day: apiserver_request_duration_seconds_count{job="apiserver",verb!~"WATCH|CONNECT",cluster="own"}

  kubernetes-workloads:
    extends: [classpath:kubernetes-workloads.yaml, classpath:kubernetes-workloads-trends.yaml]
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: warn
    checks:
      daemon-sets: { enabled: false }   # daemon-set-pods rates them and allows for rollouts
      crash-loops: { enabled: false }   # no series for a day: kube_pod_container_status_waiting_reason{job="kube-state-metrics",namespace!~"kube-node-lease",pod!~"()-[a-z0-9]+-[a-z0-9]{5}",reason="CrashLoopBackOff",cluster="own"}
      pending: { enabled: false }   # no series for a day: kube_pod_created{job="kube-state-metrics",namespace!~"kube-node-lease",cluster="own"}
      jobs: { enabled: false }   # no series for a day: kube_job_failed{job="kube-state-metrics",namespace!~"kube-node-lease",condition="true",cluster="own"}
      cron-jobs: { enabled: false }   # no series for a day: kube_cronjob_status_last_schedule_time{job="kube-state-metrics",namespace!~"kube-node-lease",cluster="own"}
      volume-growth: { enabled: false }   # no series for a day: kubelet_volume_stats_available_bytes{job="kubelet",namespace!~"kube-node-lease",cluster="own"}

  prometheus:
    extends: classpath:prometheus.yaml
    with:
      prometheus_job: kube-prometheus-stack-prometheus
      prometheus_servers: 1
    where: { endpoint: http-web }
    bind: { alertmanager: alertmanager }
    depends-on:
      alertmanager: soft
      linux-host: maybe

  linux-host:
    extends:
      - classpath:linux-host.yaml
      - classpath:linux-host-pressure-trends.yaml
      - classpath:linux-host-trends.yaml
    with:
      host_job: node-exporter
      hosts: 1   # a minimum; Kubernetes lists them
    voters: { at-least: hosts }
    checks:
      scraped:
        title: Pods of the daemon set that are not scraped
        query: sum(min_over_time(kube_daemonset_status_number_ready{daemonset="node-exporter"}[5m])) - on () group_right () count by (job) (up{job="node-exporter"})
        by: job
        voters: 0
        healthy: value <= 0
        else: warning
        for: 5m
      busy: { enabled: false }   # no series for a day: node_cpu_seconds_total{job="node-exporter",mode="idle",cluster="own"}
      waiting: { enabled: false }   # no series for a day: node_cpu_seconds_total{job="node-exporter",mode=~"iowait|steal",cluster="own"}
      load: { enabled: false }   # no series for a day: node_load15{job="node-exporter",cluster="own"}
      remounted: { enabled: false }   # no series for a day: node_load15{job="node-exporter",cluster="own"}
