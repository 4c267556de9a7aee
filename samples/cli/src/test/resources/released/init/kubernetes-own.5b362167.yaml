# Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
panopticon: 1
cluster: site
where: { cluster: own }

# Each status names the jobs that have no rules. Add them with `panopticon init --update`, or list them here.
ignored-jobs: []
warn-unrated-jobs: paging   # an alert if another job is down, or fails requests that no rule counts

# test-namespaces: [staging, pr-*]   # their faults are only warnings

# These packs say which targets may be down, such as new ones. A check whose `voters` is a minimum takes them for removed.
may-be-down: [classpath:service.yaml, classpath:kubernetes-workloads.yaml]

parameters:
  short_window: 30s   # the recent time in which errors must still show; scrapes are up to 5 s apart

# Each component gets its checks from the rule packs that it `extends`. `with` has the jobs and the expected numbers
# of instances. A missing instance counts as lost, so keep the numbers up to date.
# Each service is guessed to need the stores and services of its `stack`. Correct a guess under `depends-on`: `hard` if
# it cannot work without the other, `soft` if it can, or `none` if it does not use it.
components:
  # Each deployment and stateful set becomes a component by itself, with the template that fits its metrics and its
  # namespace as its stack. To say more about one, use its name: `cart: { depends-on: { postgres: hard } }`.
  workloads:
    extends: [classpath:service.yaml, classpath:workload.yaml]

  kube-prometheus-stack-operator:
    extends: classpath:service.yaml
    with:
      service_job: kube-prometheus-stack-operator
      # service_requests: my_requests_total   # fill in its counter of requests, jobs or messages
      # service_failed: code=~"5.."           # and those that failed, or a counter of failures
    runbook: "First: `kubectl -n NAMESPACE logs --since=10m statefulset/operator`, then look at the last release."
    stack: main
  alertmanager:
    extends: [classpath:alertmanager.yaml, classpath:alertmanager-trends.yaml]
    with: { alertmanagers: 1, alertmanager_job: kube-prometheus-stack-alertmanager }
    where: { endpoint: http-web }
    stack: main
  coredns:
    extends: [classpath:coredns.yaml, classpath:coredns-forward-trends.yaml, classpath:coredns-trends.yaml]
    with: { coredns_instances: 2, coredns_job: coredns }   # a minimum; there are 3 now
    voters: { at-least: coredns_instances }
    stack: main
    bind: { kubernetes: kubernetes }
    depends-on: { kubernetes: soft }
  etcd:
    extends: [classpath:etcd.yaml, classpath:etcd-requests-trends.yaml, classpath:etcd-trends.yaml]
    with: { etcd_members: 1, etcd_job: kube-etcd }
    stack: main
    depends-on: { linux-host: maybe }   # runs on 1 of 3 machines
  kube-proxy:
    extends: classpath:kube-proxy.yaml
    with: { kubernetes_nodes: 1 }   # a minimum; Kubernetes lists them
    stack: main
    bind: { kubernetes: kubernetes }
    depends-on: { kubernetes: soft, linux-host: soft }
  kubernetes:
    extends: [classpath:kubernetes.yaml, classpath:kubernetes-api-trends.yaml,
      classpath:kubernetes-nodes-trends.yaml, classpath:kubernetes-trends.yaml]
    with: { kubernetes_servers: 3, kubernetes_nodes: 1 }   # a minimum; Kubernetes lists them
    stack: main
    bind: { etcd: etcd }
    depends-on: { etcd: hard, linux-host: soft }
    checks:
      stateful-sets: { enabled: false }   # rated for each workload
  kubernetes-workloads:
    extends: [classpath:kubernetes-workloads.yaml, classpath:kubernetes-workloads-trends.yaml]
    stack: main
    bind: { kubernetes: kubernetes }
    depends-on: { kubernetes: warn }
    checks:
      daemon-sets: { enabled: false }   # daemon-set-pods rates them and allows for rollouts
      deployments: { enabled: false }   # rated for each workload
      missing-pods: { enabled: false }   # rated for each workload
      rollouts: { enabled: false }   # rated for each workload
      stateful-sets: { enabled: false }   # rated for each workload
  prometheus:
    extends: [classpath:prometheus.yaml, classpath:prometheus-flow-trends.yaml, classpath:prometheus-trends.yaml]
    with: { prometheus_servers: 1, prometheus_job: kube-prometheus-stack-prometheus }
    where: { endpoint: http-web }
    stack: main
    bind: { alertmanager: alertmanager }
    depends-on: { alertmanager: soft }
  linux-host:
    extends: [classpath:linux-host.yaml, classpath:linux-host-pressure-trends.yaml,
      classpath:linux-host-trends.yaml, classpath:kubernetes-daemon-set.yaml]
    with: { hosts: 1, host_job: node-exporter, daemon_sets: [node-exporter], daemon_set_job: node-exporter }   # a minimum; Kubernetes lists them
    voters: { at-least: hosts }
    stack: main
    init: { used-by-pods: true }
