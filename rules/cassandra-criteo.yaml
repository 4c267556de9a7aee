# Cassandra through Criteo's cassandra_exporter with its shipped configuration, one next to each node.
# Plain selectors only: the exporter itself computes rates over the last minute. For Instaclustr's
# exporter, use cassandra.yaml.
# Limit: A joining node counts as up. Unless cassandra_nodes includes it, it can hide a node that is down.
panopticon: 1
component: cassandra-criteo
adaptable: true
title: Cassandra
description: Distributed database. A query at QUORUM needs a majority of the replicas of its data.
runbook: >-
  First: `nodetool status` on two nodes. Start the nodes that are DN, and repair those that were down for longer than
  hints are kept. Queries at QUORUM fail for some or all keys.
parameters:
  cassandra_nodes: { type: number, min: 1, description: number of nodes }
  cassandra_replicas: { type: number, min: 1, description: "replicas of the keyspace with the fewest, among those that matter" }
  cassandra_all_compactions:
    type: number
    default: 100          # the catalogue of awesome-prometheus-alerts
    min: 0
    description: pending compactions of all tables that are fine on a node
  cassandra_criteo_job:
    type: text
    default: cassandra-criteo
    description: the job label of the exporters
    found-by: cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount"}
jobs: ${cassandra_criteo_job}
voters: cassandra_nodes
for: 2m                   # as in the catalogue for most checks; longer than most restarts take
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  id: cassandra
  membership: >-
    label_replace(last_over_time(cassandra_stats{name="org:apache:cassandra:net:failuredetector:downendpointcount",cluster!=""}[1d]), "member_of", "$1", "cluster", "(.+)")
needs:
  exporter: cassandra_exporter (Criteo) with its shipped configuration
  versions: 2.3
  transient: []
checks:
  up:
    fault: does not answer scrapes
    # Ours: enough nodes to leave each key a majority of its replicas, whichever nodes are lost.
    exporter: scrape
    combine: &replicas { healthy: all, warning: cassandra_nodes - cassandra_replicas + quorum(cassandra_replicas) }
  down:
    title: Nodes seen down by each node
    fault: has nodes that lost each other
    unit: nodes
    queries:
      down: cassandra_stats{job="${cassandra_criteo_job}",name="org:apache:cassandra:net:failuredetector:downendpointcount"}
      alive: cassandra_stats{job="${cassandra_criteo_job}",name="org:apache:cassandra:net:failuredetector:upendpointcount"}
    join-on: [instance]
    absent: 0
    value: down
    # Decommissioned and removed nodes count as down for three days, so the nodes that are up count as well.
    # Where more are up than expected, as with a second data center, their number proves nothing.
    healthy: value == 0 || alive == cassandra_nodes
    warning: >-
      value < cassandra_replicas / 2
      || alive <= cassandra_nodes && cassandra_nodes - alive < cassandra_replicas / 2
    combine: *replicas
  unavailable:
    title: Requests without enough replicas
    fault: refuses requests for lack of replicas
    unit: requests
    runbook: >-
      First: `nodetool status`, then start the nodes that are DN. So many replicas are down that reads or writes are
      refused.
    symptom: true
    query: cassandra_stats{job="${cassandra_criteo_job}",name=~".*:clientrequest:read:unavailables:oneminuterate|.*:clientrequest:write:unavailables:oneminuterate"}
    fold: max
    healthy: value <= 0.05   # ours, as for failures: the one-minute rate decays, but never to 0
    combine: worst
  failures:
    title: Failed requests per second
    fault: fails requests
    unit: requests
    runbook: >-
      First: `nodetool tpstats` on the affected node, then read its log. Replicas answer with an error instead of in
      time; large batches and tombstones are common causes.
    symptom: true
    query: cassandra_stats{job="${cassandra_criteo_job}",name=~".*:clientrequest:read:failures:oneminuterate|.*:clientrequest:write:failures:oneminuterate"}
    fold: max
    healthy: value <= 0.05   # the catalogue
    combine: worst
  compactions:
    title: Pending compactions
    fault: does not keep up with compactions
    unit: compactions
    runbook: >-
      First: `nodetool compactionstats` on the affected node. Raise its compaction throughput, or add nodes. Reads get
      slower, and the disk fills up.
    query: cassandra_stats{job="${cassandra_criteo_job}",name="org:apache:cassandra:metrics:compaction:pendingtasks:value"}
    healthy: value <= cassandra_all_compactions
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
    query: cassandra_stats{job="${cassandra_criteo_job}",name="org:apache:cassandra:metrics:commitlog:pendingtasks:value"}
    healthy: value <= 15  # the catalogue
    else: warning
    combine: worst
  blocked:
    title: Blocked tasks
    fault: has blocked tasks
    unit: tasks
    runbook: >-
      First: `nodetool tpstats` on the affected node, then check its disks. Flushes, compactions or repairs cannot
      start.
    query: cassandra_stats{job="${cassandra_criteo_job}",name=~".*:memtableflushwriter:currentlyblockedtasks:count|.*:compactionexecutor:currentlyblockedtasks:count|.*:antientropystage:currentlyblockedtasks:count"}
    fold: max
    healthy: value == 0   # the catalogue
    else: warning
    combine: worst
# Blind spot: A joining node can hide one that is down. Raise `cassandra_nodes` when you add a node.
