# Vault or OpenBao through /v1/sys/metrics of every node (telemetry: prometheus_retention_time > 0,
# disable_hostname = true; listener: unauthenticated_metrics_access = true). Plain selectors only.
# With a token instead, a standby that serves no reads does not report its own metrics. Before Vault 1.13, such a
# standby stops reporting that it is unsealed after prometheus_retention_time, and then counts as lost.
# Only the active node tells that there is one. If its metrics are lost while all else is well, this looks like
# no active node, and Vault is critical. A sealed node keeps the last numbers that it had, for a day by default:
# what it said about itself or others does not count.
panopticon: 1
component: vault
adaptable: true
title: Vault
description: Stores secrets. One node is active; with integrated storage, a majority must be unsealed.
runbook: >-
  First: `vault status` on each node, then unseal those that are sealed. Without an active node, no secrets can be read,
  and leases expire. With OpenBao, the command is `bao`.
parameters:
  vault_nodes: { type: number, min: 1, description: number of nodes }
  vault_needed:
    type: number
    default: quorum(vault_nodes)
    min: 1
    description: "unsealed nodes without which Vault does not work: a majority, or 1 if another system stores the data"
  vault_job:
    type: text
    default: vault
    description: the job label of the nodes
    found-by: vault_core_unsealed
voters: vault_nodes
jobs: ${vault_job}
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
  storage: { description: "the storage of the data, if it is not Vault itself", optional: true, played-by: [consul-servers, consul, etcd] }
depends-on:
  host: warn
  storage: hard
init:
  kind: platform
  membership: >-          # a sealed node has no name
    label_replace(last_over_time(vault_core_unsealed{exported_cluster!=""}[1d]), "member_of", "$1", "exported_cluster", "(.+)")
    or label_replace(last_over_time(vault_core_unsealed{exported_cluster="",cluster!=""}[1d]), "member_of", "$1", "cluster", "(.+)")
needs:
  exporter: Vault itself with prometheus_retention_time and disable_hostname (standbys also with unauthenticated_metrics_access)
  versions: 1.13 to 2.0, and OpenBao 2
  transient: []
for: 1m                   # ours: a failover takes seconds; the catalogue of awesome-prometheus-alerts waits 5 minutes
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &needed { healthy: all, warning: vault_needed }
  unsealed:
    title: Unsealed nodes
    fault: has sealed nodes
    # A node reports without a cluster name until it learns the name, and then keeps those outdated series for a day.
    # So series with a name come first. The label is exported_cluster where targets have a `cluster` of their own.
    query: &unsealed
      - vault_core_unsealed{job="${vault_job}",exported_cluster!=""}
      - vault_core_unsealed{job="${vault_job}",cluster!=""}
      - vault_core_unsealed{job="${vault_job}"}
    healthy: value == 1   # a sealed node does not take part in Raft
    combine: *needed
  one-active:
    title: Active node
    fault: has no active node
    queries:
      unsealed: *unsealed
      active: &active     # 1 on the active one, 0 on standbys
        - vault_core_active{job="${vault_job}",exported_cluster!=""}
        - vault_core_active{job="${vault_job}",cluster!=""}
        - vault_core_active{job="${vault_job}"}
    join-on: [instance]
    value: active
    healthy: unsealed == 1 && active == 1
    combine: any
  split:
    title: Number of active nodes
    fault: has several active nodes
    runbook: >-
      First: `vault status` on each node, and compare the values of Cluster ID. Two active nodes at the same time are
      two clusters under one name.
    queries:
      answering: up{job="${vault_job}"}
      unsealed: vault_core_unsealed{job="${vault_job}"}
      active: vault_core_active{job="${vault_job}"}
    by: whole-cluster
    fold: sum
    absent: 0             # `unsealed` and `one-active` rate missing nodes
    value: active
    healthy: active <= 1 + max(0, answering - unsealed)  # a node that was sealed while active may still say so
  autopilot:
    title: Autopilot health
    fault: has an unhealthy node
    runbook: "First: `vault operator raft autopilot state`. A node is unhealthy, or lags behind the active one."
    queries:
      unsealed: *unsealed
      leads: *active
      all_healthy: vault_autopilot_healthy{job="${vault_job}"}   # a formerly active node keeps its last value for a day
    join-on: [instance]
    absent: 1             # another storage has no autopilot
    value: all_healthy
    # 0 means that any one node is unhealthy; other checks rate whether a majority serves.
    healthy: unsealed == 1 && leads == 1 && all_healthy == 1
    else: warning
    combine: best         # the active node speaks for all
  tolerance:
    title: Failure tolerance
    fault: does not survive another loss
    unit: nodes
    runbook: "First: `vault operator raft autopilot state`, then start or unseal the missing nodes."
    queries:
      unsealed: *unsealed
      leads: *active
      tolerance: vault_autopilot_failure_tolerance{job="${vault_job}"}
    join-on: [instance]
    absent: 1
    value: tolerance
    # 0 means that the next loss is an outage, which is always so with one or two nodes.
    healthy: unsealed == 1 && leads == 1 && tolerance >= min(1, vault_nodes - quorum(vault_nodes))
    else: warning
    combine: best
