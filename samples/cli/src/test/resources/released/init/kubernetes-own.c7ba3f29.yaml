# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: own }

parameters:
  short_window: 30s   # the recent time in which errors must still show; scrapes are up to 5 s apart

# Each component gets its checks from the rule packs that it `extends`. `with` has the jobs and the expected numbers
# of instances. A missing instance counts as lost, so keep the numbers up to date.
# `maybe` under `depends-on` is a guess: it can explain failed requests, but passes on no rating. Change it to `hard`
# if the component cannot work without the other, to `soft` if it can, or delete the line if it is not used.
components:
  # No request metrics were found, so failed requests are not noticed.
  kube-prometheus-stack-operator:
    runbook: "First: read the log of kube-prometheus-stack-operator on the instance that is named."
    jobs: kube-prometheus-stack-operator
    voters: { at-least: 1 }
    for: 1m   # a restart takes less
    depends-on:
      linux-host: maybe
    checks:
      up: { combine: { healthy: all, warning: any } }   # one instance is enough to serve
      # A check of your own looks like this; only you know what is good enough:
      # queue:
      #   title: Length of the queue
      #   query: queue_length
      #   healthy: value < 100

  alertmanager:
    extends: classpath:alertmanager.yaml
    with:
      alertmanager_job: kube-prometheus-stack-alertmanager
      alertmanagers: 1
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

  etcd:
    extends: [classpath:etcd.yaml, classpath:etcd-requests-trends.yaml]
    with:
      etcd_job: kube-etcd
      etcd_members: 1
    depends-on:
      linux-host: maybe   # runs on 1 of 3 machines
    checks:
      failures: { enabled: false }   # no series for a day: grpc_server_handled_total{job="kube-etcd",cluster="own"}
      fragmentation: { enabled: false }   # no series for a day: etcd_mvcc_db_total_size_in_use_in_bytes{job="kube-etcd",cluster="own"}

  kube-proxy:
    extends: classpath:kube-proxy.yaml
    with:
      kubernetes_nodes: 3
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: soft
      linux-host: soft

  kubernetes:
    extends:
      - classpath:kubernetes.yaml
      - classpath:kubernetes-api-trends.yaml
      - classpath:kubernetes-nodes-trends.yaml
    with:
      kubernetes_servers: 3
      kubernetes_nodes: 3
    bind: { etcd: etcd }
    depends-on:
      etcd: hard
      linux-host: soft
    checks:
      certificates: { enabled: false }   # no series for a day: apiserver_client_certificate_expiration_seconds_count{job="apiserver",cluster="own"}
      budget: { enabled: false }   # no series for a day: apiserver_request_total{job="apiserver",cluster="own"}
      terminated: { enabled: false }   # no series for a day: apiserver_request_total{job="apiserver",cluster="own"}
      relist: { enabled: false }   # no series for a day: kubelet_pleg_relist_duration_seconds_count{job="kubelet",cluster="own"}
      kubernetes-nodes-trends-pods: { enabled: false }   # no series for a day: kube_node_status_capacity{job="kube-state-metrics",resource="pods",cluster="own"}

  kubernetes-workloads:
    extends: classpath:kubernetes-workloads.yaml
    bind: { kubernetes: kubernetes }
    depends-on:
      kubernetes: warn

  prometheus:
    extends: classpath:prometheus.yaml
    with:
      prometheus_job: kube-prometheus-stack-prometheus
      prometheus_servers: 1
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
      hosts: 3
    checks:
      busy: { enabled: false }   # no series for a day: node_cpu_seconds_total{job="node-exporter",mode="idle",cluster="own"}
      waiting: { enabled: false }   # no series for a day: node_cpu_seconds_total{job="node-exporter",mode=~"iowait|steal",cluster="own"}
      load: { enabled: false }   # no series for a day: node_load15{job="node-exporter",cluster="own"}
