# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: own }
suppress: { PAN-049: nothing is known that these stand on }   # remove this once `depends-on` says it
# How many there should be. Who is missing counts as lost, so keep these numbers true.
parameters:
  alertmanager_job: kube-prometheus-stack-alertmanager
  coredns_job: coredns
  coredns_instances: 3
  etcd_job: kube-etcd
  etcd_members: 1
  kubernetes_nodes: 3
  kubernetes_servers: 3
  host_job: node-exporter
  hosts: 3
  prometheus_job: kube-prometheus-stack-prometheus
# What is rated. `bind` says what it stands on: a fault there explains faults here.
include:
  - classpath:alertmanager.yaml
  - { file: classpath:coredns.yaml, bind: { kubernetes: kubernetes } }
  - classpath:etcd.yaml   # on 1 of 3 machines, so not bound to them
  - { file: classpath:kube-proxy.yaml, bind: { host: linux-host, kubernetes: kubernetes } }
  - { file: classpath:kubernetes-workloads.yaml, bind: { kubernetes: kubernetes } }
  - { file: classpath:kubernetes.yaml, bind: { etcd: etcd, host: linux-host } }
  - classpath:linux-host.yaml
  - { file: classpath:prometheus.yaml, bind: { alertmanager: alertmanager } }
# Jobs that no pack knows. They are asked whether they are up; add what else must be true of them.
components:
  kube-prometheus-stack-operator:
    runbook: Say here what to do first when kube-prometheus-stack-operator is in trouble.
    jobs: kube-prometheus-stack-operator
    voters: 1
    checks:
      up: { combine: &any { healthy: all, warning: any } }   # one is enough to serve
      # A check of your own looks like this; only you know what is good enough:
      # queue:
      #   title: Length of the queue
      #   query: queue_length
      #   healthy: value < 100
      #   combine: *any
# Where this cluster differs from what the packs expect.
override:
  kube-proxy: { depends-on: { host: soft } }   # warnings of machines stay there
  kubernetes: { depends-on: { host: soft } }   # warnings of machines stay there
