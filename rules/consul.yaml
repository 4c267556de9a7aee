# Consul through consul_exporter, usually one per server. It counts every machine with a Consul agent: where
# clients run beside the servers, set consul_peers. Raft needs a majority of the servers.
panopticon: 1
component: consul
adaptable: true
title: Consul
description: Key-value store and service discovery. Raft needs a majority of the servers.
runbook: "First: `consul operator raft list-peers -stale`. Without a majority, nothing can be written."
parameters:
  nodes: { type: number, min: 1, description: number of servers and clients, found-by: max(consul_raft_peers) }
  consul_peers: { type: number, default: nodes, min: 1, description: number of servers, found-by: max(consul_raft_peers) }
  consul_exporters: { type: number, default: consul_peers, min: 1, description: "number of exporters; each reports on all servers" }
  consul_exporter_job: { type: text, default: consul, description: the job label of the exporters, found-by: consul_up }
voters: consul_exporters
jobs: ${consul_exporter_job}    # adds the check up
roles:
  host: { description: the machines of the servers, optional: true, default: host }
depends-on: { host: warn }
checks:
  up:
    exporter: scrape
  reachable:
    title: Exporter connection
    runbook: >-
      First: `systemctl status consul` on the server that is named. If it runs, `consul operator raft list-peers -stale`
      shows whether it has a leader.
    exporter: connection
    query: consul_up
    healthy: value == 1
  raft-leader:
    title: Raft leader
    fault: has no leader
    query: consul_raft_leader
    healthy: value == 1   # all see it: healthy; a majority: warning; fewer: critical
  raft-peers:
    title: Raft peers
    query: consul_raft_peers
    counts-nodes: value
    valid: value <= 1e9  # a count is never +Inf
    healthy: value >= consul_peers
    warning: value >= quorum(consul_peers)
    expect: value <= consul_peers
  serf-members:
    title: Gossip members
    query: consul_serf_lan_members
    counts-nodes: value
    valid: value <= 1e9
    healthy: value >= nodes
    warning: value >= quorum(consul_peers)
    expect: value <= nodes
  node-health:
    title: Serf health
    # Every server reports on every node, so the voter is the node in the report.
    # Newer exporters have one series per status, older ones lack the label: hence "passing|".
    query: consul_health_node_status{check="serfHealth",status=~"passing|"}
    by: node
    voters: consul_peers
    healthy: value == 1
    # Clients count here, too, and may be switched off: as many healthy nodes as there are servers are enough.
    combine: { healthy: consul_peers, warning: quorum(consul_peers) }
for: 1m                   # ours: an election and the restart of a server take less, and all checks feel them
# The state of each member needs version 0.6, and what only the leader knows comes from the servers'
# own metrics: see consul-servers.yaml. Missing metrics would make this component unknown.
init:
  kind: platform
  membership: >-
    label_replace(last_over_time(consul_health_node_status{check="serfHealth",node!=""}[1d]), "member_of", "$1", "node", "(.+)")
needs:
  exporter: consul_exporter
  versions: 0.3.0 or newer
  transient: []
links: { wiki: https://developer.hashicorp.com/consul/docs }
# Blind spot: consul_exporter shows neither commit times nor certificates.
