# Kubernetes 1.17 or newer: API servers, schedulers and controller managers through their own /metrics, nodes and
# pods through kube-state-metrics 1.9 or newer. Job labels are those of the Prometheus operator's stack. For own and for
# managed control planes: where nobody may scrape schedulers and controller managers, none are missed, and their leases
# tell whether they work. For etcd, bind etcd.yaml to the role `etcd`. Plain selectors only.
panopticon: 1
component: kubernetes
adaptable: true
title: Kubernetes
description: >-
  Runs containers on its nodes, with an own or a managed control plane. kubernetes-workloads.yaml rates what runs there.
runbook: >-
  First: `kubectl get --raw='/readyz?verbose'` against each API server, then read the logs of the static pods. Without
  an API server, nothing can be changed, but running containers continue.
parameters:
  kubernetes_servers:
    type: number
    min: 1
    description: "number of API servers, or of the addresses of a managed one (`kubectl get endpoints kubernetes`)"
  kubernetes_nodes:
    type: number
    min: 1
    description: "number of nodes, including registered control plane nodes; the least number if it varies"
    found-by: count(kube_node_info{job="${kubernetes_state_job}"})
  kubernetes_api_job:
    type: text
    default: apiserver
    description: the job label of the API servers
    found-by: aggregator_unavailable_apiservice{name="v1.apps"}
  kubernetes_scheduler_job:
    type: text
    default: kube-scheduler
    description: the job label of the schedulers
    found-by: leader_election_master_status{name="kube-scheduler"}
  kubernetes_controller_job:
    type: text
    default: kube-controller-manager
    description: the job label of the controller managers
    found-by: leader_election_master_status{name="kube-controller-manager"}
  kubernetes_kubelet_job:
    type: text
    default: kubelet
    description: the job label of the kubelets
    found-by: kubelet_node_name
  kubernetes_state_job:
    type: text
    default: kube-state-metrics
    description: the job label of kube-state-metrics
    found-by: kube_node_info
voters: kubernetes_servers
roles:
  host: { description: the machines of the nodes, optional: true }
  etcd: { description: the store in which the API servers keep their state, optional: true }
depends-on:
  host: warn
  etcd: hard
init:
  kind: platform
  left-out: >-            # kubeadm lets these listen on 127.0.0.1 only
    max by (job) (max_over_time(up{job=~"kube-(proxy|etcd|scheduler|controller-manager)"}[1d])) == 0
needs:
  exporter: Kubernetes itself and kube-state-metrics, with an own or a managed control plane
  versions: Kubernetes 1.17 to 1.35, kube-state-metrics 1.9 to 2.20; leases from 2.7 on
  transient: []
checks:
  api-servers:
    title: API server scrapes
    fault: has API servers that do not answer
    query: up{job="${kubernetes_api_job}"}
    healthy: value == 1
    combine: &any { healthy: all, warning: any }    # ours: each works on its own while etcd works
    for: 1m               # an upgrade restarts them one after the other
  schedulers:
    title: Scheduler scrapes
    fault: has schedulers or API servers that do not answer scrapes
    runbook: &unscraped >-
      First: `kubectl -n kube-system get pods -o wide -l tier=control-plane`. Where kubeadm has installed them, they
      listen on 127.0.0.1 only: set `bind-address` in its configuration, or remove this job from Prometheus.
    # Where nobody may scrape it, the API server of the same machine answers for it.
    query:
      - up{job="${kubernetes_scheduler_job}"}
      - up{job="${kubernetes_api_job}"}
    healthy: value == 1
    else: warning         # `one-scheduler` rates whether pods get a node
    combine: *any
    for: 1m
  controllers:
    title: Controller manager scrapes
    fault: has controller managers or API servers that do not answer scrapes
    runbook: *unscraped
    query:
      - up{job="${kubernetes_controller_job}"}
      - up{job="${kubernetes_api_job}"}
    healthy: value == 1
    else: warning
    combine: *any
    for: 1m
  one-scheduler:
    title: Number of leading schedulers
    fault: does not report exactly one leading scheduler
    runbook: >-
      First: `kubectl -n kube-system get lease kube-scheduler -o yaml` shows the leader and its last renewal; then read
      the logs of the schedulers. Without a leader, new pods stay pending.
    queries:
      api: up{job="${kubernetes_api_job}"}
      leaders: leader_election_master_status{job="${kubernetes_scheduler_job}",name="kube-scheduler"}
      scraped: up{job="${kubernetes_scheduler_job}"}
      renewed: kube_lease_renew_time{job="${kubernetes_state_job}",lease="kube-scheduler"}
    by: whole-cluster
    fold: sum
    absent: -1
    value: leaders
    # Where nobody scrapes it, as on managed control planes, or it listens on 127.0.0.1 only, `leases` decides.
    # A single server may run with --leader-elect=false, and then reports no leader.
    healthy: leaders == 1 || leaders == -1 && (scraped == -1 || renewed > now - 90 || api == 1 && scraped == 1)
    for: 1m               # ours: longer than a lease lasts
  one-controller:
    title: Number of leading controller managers
    fault: does not report exactly one leading controller manager
    runbook: >-
      First: `kubectl -n kube-system get lease kube-controller-manager -o yaml` shows the leader and its last renewal;
      then read the logs of the controller managers. Without a leader, lost pods are not replaced.
    queries:
      api: up{job="${kubernetes_api_job}"}
      leaders: leader_election_master_status{job="${kubernetes_controller_job}",name="kube-controller-manager"}
      scraped: up{job="${kubernetes_controller_job}"}
      renewed: kube_lease_renew_time{job="${kubernetes_state_job}",lease="kube-controller-manager"}
    by: whole-cluster
    fold: sum
    absent: -1
    value: leaders
    healthy: leaders == 1 || leaders == -1 && (scraped == -1 || renewed > now - 90 || api == 1 && scraped == 1)
    for: 1m
  leases:
    title: Renewal of the leaders' leases
    fault: reports an expired lease of its scheduler or controller manager
    runbook: >-
      First: `kubectl -n kube-system get leases kube-scheduler kube-controller-manager -o yaml`, then read the logs of the
      one whose `renewTime` is old; on a managed control plane, ask the provider. New pods stay pending, or lost ones are
      not replaced.
    # kube-state-metrics reports these leases since 2.7. A single server may work without them.
    queries:
      api: up{job="${kubernetes_api_job}"}
      renewed: kube_lease_renew_time{job="${kubernetes_state_job}",lease=~"kube-scheduler|kube-controller-manager"}
    by: whole-cluster
    fold: min
    absent: -1
    value: renewed
    healthy: renewed == -1 || renewed > now - 90    # ours: renewed every 2 seconds, scraped at least once a minute
    for: 1m
  kubelets:
    title: Kubelet scrapes
    fault: has kubelets that do not answer
    query: up{job="${kubernetes_kubelet_job}"}
    voters: { at-least: kubernetes_nodes }
    healthy: value == 1
    for: 10m              # as `nodes`: it is the same restart or replacement
  state-metrics:
    title: kube-state-metrics scrapes
    fault: has no kube-state-metrics that answers
    runbook: "First: `kubectl get pods -A -l app.kubernetes.io/name=kube-state-metrics`. Nodes and pods may be well."
    query: up{job=~"${kubernetes_state_job}"}
    by: whole-cluster
    fold: max
    silent: unknown
    healthy: value == 1
    else: unknown
    for: 5m               # ours: its only pod moves when a node is drained
  nodes:
    title: Ready nodes
    fault: has nodes that are not ready
    runbook: "First: `kubectl describe node NODE`, then read the log of its kubelet (`journalctl -u kubelet`)."
    queries:
      ready: kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"}
      cordoned: kube_node_spec_unschedulable{job="${kubernetes_state_job}"}
    by: node
    join-on: [instance, node]
    voters: { at-least: kubernetes_nodes }
    silent: unknown       # `kubelets` rates nodes that are gone; without kube-state-metrics, nobody knows
    absent: 0
    value: ready
    healthy: ready == 1 || cordoned == 1    # a node is cordoned before an upgrade or a repair; as in the mixin
    for: 10m              # the catalogue of awesome-prometheus-alerts; the mixin waits 15 minutes
  pressure:
    title: "Node pressure: memory, disk, processes, network"
    fault: has nodes under pressure
    runbook: "First: `kubectl describe node NODE` shows the condition, and which pods ask for most."
    query: kube_node_status_condition{job="${kubernetes_state_job}",condition=~"MemoryPressure|DiskPressure|PIDPressure|NetworkUnavailable",status="true"}
    by: node
    voters: { at-least: kubernetes_nodes }
    healthy: value == 0
    else: warning         # ours: the catalogue says critical, but pods move to other nodes
    combine: worst
    for: 5m               # as `state-metrics`; the catalogue waits 2 minutes
  pods:
    title: Available pods of all deployments
    fault: lacks many of its pods
    unit: pods
    runbook: >-
      First: `kubectl get pods -A | grep -vE 'Running|Completed'`, then `kubectl describe pod`. So many pods fail at once
      for a common reason: the registry, the network, DNS, or a lack of nodes.
    queries:
      node: kube_node_status_condition{job="${kubernetes_state_job}",condition="Ready",status="true"}
      wanted: kube_deployment_spec_replicas{job="${kubernetes_state_job}"}
      available: kube_deployment_status_replicas_available{job="${kubernetes_state_job}"}
    by: whole-cluster
    fold: sum
    silent: unknown
    absent: 0             # a cluster without deployments
    value: available
    # Ours: a single application that is down is no fault of Kubernetes. kubernetes-workloads.yaml rates each.
    healthy: available >= 0.75 * wanted
    warning: available >= 0.25 * wanted
    for: 5m               # as long as Kubernetes waits before it replaces the pods of a lost node
# Blind spot: If you cordon a dead node while it still counts as ready, it is taken to be rebooting for half an hour.
# Blind spot: The pods of a node that is cut off are only unknown until a caller fails.
