# Cassandra through Instaclustr's cassandra-exporter 0.9.7 or newer, on every node. Plain selectors only.
# How many nodes may be lost depends on the number of replicas of a keyspace, not on the number of nodes:
# any two nodes may hold the same data.
panopticon: 1
component: cassandra
adaptable: true
title: Cassandra
description: Distributed database. A query at QUORUM needs a majority of the replicas of its data.
runbook: >-
  First: `nodetool status` on two nodes. Start the nodes that are DN, and repair those that were down for longer than
  hints are kept. Queries at QUORUM fail for some or all keys.
parameters:
  cassandra_nodes: { type: number, min: 1, description: number of nodes }
  cassandra_replicas: { type: number, min: 1, description: "replicas of the keyspace with the fewest, among those that matter" }
  cassandra_compactions:
    type: number
    default: 100          # the catalogue of awesome-prometheus-alerts
    min: 0
    description: pending compactions of one table that are fine on a node
  cassandra_waiting:
    type: number
    default: 15           # the same catalogue
    min: 0
    description: tasks that may wait for the commit log, or be blocked in a thread pool of a node
  cassandra_job:
    type: text
    default: cassandra
    description: the job label of the nodes
    found-by: cassandra_commit_log_pending_tasks
jobs: ${cassandra_job}
voters: cassandra_nodes
for: 2m                   # as in the catalogue for most checks; longer than most restarts take
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-
    label_replace(last_over_time(cassandra_endpoint_active{endpoint!=""}[1d]), "member_of", "$1", "endpoint", "(.+)")
needs:
  exporter: cassandra-exporter (Instaclustr)
  versions: 0.9.7 to 0.9.14, with Cassandra up to 4.1
  transient: []
checks:
  up:
    fault: does not answer scrapes
    # Ours: enough nodes to leave each key a majority of its replicas, whichever nodes are lost.
    combine: { healthy: all, warning: cassandra_nodes - cassandra_replicas + quorum(cassandra_replicas) }
  endpoints:
    title: Nodes seen up by each node
    fault: has nodes that lost each other
    unit: nodes
    query: cassandra_endpoint_active{job="${cassandra_job}"}    # one series per node, including itself
    fold: sum
    counts-nodes: value
    healthy: value >= cassandra_nodes
    warning: value >= cassandra_nodes - cassandra_replicas + quorum(cassandra_replicas)
  compactions:
    title: Pending compactions
    fault: does not keep up with compactions
    unit: compactions
    runbook: >-
      First: `nodetool compactionstats` on the affected node. Raise its compaction throughput, or add nodes. Reads get
      slower, and the disk fills up.
    query: cassandra_table_estimated_pending_compactions{job="${cassandra_job}"}   # one series per table
    fold: max
    healthy: value <= cassandra_compactions
    else: warning
    combine: worst
    for: 1h               # ours: repairs, and nodes that join, leave many for a while
  commit-log:
    title: Pending commit log writes
    fault: waits for the disk of its commit log
    unit: writes
    runbook: >-
      First: `iostat -x 5` for the disk of the commit log, then find out who else uses it. Writes wait until the log is
      on disk.
    query: cassandra_commit_log_pending_tasks{job="${cassandra_job}"}
    healthy: value <= cassandra_waiting
    else: warning
    combine: worst
  blocked:
    title: Blocked tasks
    fault: has blocked tasks
    unit: tasks
    runbook: >-
      First: `nodetool tpstats` on the affected node, then check its disks. Flushes or compactions cannot start, and
      writes will be refused next.
    query: cassandra_thread_pool_blocked_tasks{job="${cassandra_job}",pool=~"MemtableFlushWriter|CompactionExecutor"}
    fold: max
    healthy: value <= cassandra_waiting
    else: warning
    combine: worst
