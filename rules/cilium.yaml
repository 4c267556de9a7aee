# Agents of Cilium, the network of a Kubernetes cluster, through their own /metrics. Plain selectors only.
# Where health checking is off, switch `reach` off: the metrics look the same as when the health server fails.
panopticon: 1
component: cilium
adaptable: true
title: Cilium
description: Connects the pods of a Kubernetes cluster and enforces its network policies, with an agent on each node.
runbook: >-
  First: `kubectl -n kube-system exec ds/cilium -- cilium-dbg status --verbose`, then
  `kubectl -n kube-system get pods -o wide -l k8s-app=cilium`. Without its agent, a node keeps the connections that it
  has, but new pods on it get no network.
parameters:
  kubernetes_nodes:
    type: number
    min: 1
    description: "number of nodes, including registered control plane nodes; the least number if it varies"
    found-by: count(kube_node_info)
  cilium_map:
    type: number
    default: 0.9          # ours: a full map drops new connections or policies
    min: 0
    max: 1
    description: used share of an eBPF map up to which a node is healthy
  cilium_job:
    type: text
    default: cilium-agent
    description: the job label of the agents
    found-by: cilium_controllers_failing
voters: { at-least: kubernetes_nodes }
roles:
  host: { description: the machines of the nodes, optional: true }
  kubernetes: { description: the API servers that tell the agents about pods and policies, optional: true }
depends-on:
  host: warn
  kubernetes: soft        # they keep working with what they know
init: { kind: platform }
needs:
  exporter: the agents of Cilium, with `prometheus.enabled=true` in the Helm chart; `reach` needs their health checking
  versions: 1.15 or newer
  transient: []
jobs: ${cilium_job}
checks:
  up:
    title: Scrapes
    fault: has agents that do not answer scrapes
    for: 10m              # as long as kubernetes.yaml waits for a node
  reach:
    title: Reachable nodes
    fault: has nodes that cannot confirm that they reach all nodes and their pods
    unit: nodes
    runbook: "First: `kubectl -n kube-system exec POD -- cilium-health status` shows which nodes this agent misses."
    queries:
      known: cilium_nodes_all_num{job="${cilium_job}"}
      hosts: cilium_unreachable_nodes{job="${cilium_job}"}
      endpoints: cilium_unreachable_health_endpoints{job="${cilium_job}"}    # one on each node, in the pod network
    join-on: [instance]
    silent: unknown       # its health server does not answer; `up` rates agents that are gone
    value: max(hosts, endpoints)
    # A node that is gone is missed by all others, so a few are no fault of the one that asks. Ours.
    healthy: value == 0
    warning: value < 0.5 * known
    for: 10m
  controllers:
    title: Failing controllers
    fault: has agents whose controllers fail
    unit: controllers
    runbook: "First: `kubectl -n kube-system exec POD -- cilium-dbg status --all-controllers` shows the last errors."
    query: cilium_controllers_failing{job="${cilium_job}"}
    healthy: value == 0
    else: warning         # ours: the network keeps its state, and does not learn of changes
    combine: worst
    for: 15m              # ours: a controller tries again with growing pauses
  maps:
    title: eBPF map usage
    fault: runs out of room in eBPF maps
    unit: ratio
    runbook: >-
      First: `kubectl -n kube-system exec POD -- cilium-dbg map list`; the label `map_name` of `cilium_bpf_map_pressure`
      names the full map. Raise `bpf.mapDynamicSizeRatio`, or the size of this map, in the values of the Helm chart.
    queries:
      agent: cilium_controllers_failing{job="${cilium_job}"}   # maps are not reported while they are nearly empty
      # Maps of IP fragments are meant to fill up: new entries replace the oldest.
      usage: cilium_bpf_map_pressure{job="${cilium_job}",map_name!~".*_frag_datagrams"}    # 1 or more: full
    fold: max
    absent: 0
    value: usage
    healthy: usage <= cilium_map
    warning: usage < 1
    for: 10m              # as `up`: a node that reboots is silent here, too
