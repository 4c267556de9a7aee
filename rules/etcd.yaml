# etcd 3.4 to 3.7 through its own /metrics, and the database size of 3.3. Plain selectors only: works with Prometheus,
# scrapes and recorded samples. Trends (latencies, failed proposals) are in etcd-trends.yaml.
panopticon: 1
component: etcd
adaptable: true
title: etcd
description: Key-value store that keeps the state of other clusters. Raft needs a majority of the members.
runbook: >-
  First: `etcdctl endpoint status -w table` on each member, then start those that do not answer.
  Replace a member only after the others have a leader. Without a majority, nothing can be written, and linearizable
  reads fail.
parameters:
  etcd_members: { type: number, min: 1, description: number of voting members }
  etcd_database_healthy:
    type: number
    default: 0.8          # ours: leaves time to compact and to defragment
    min: 0
    max: 1
    description: share of its quota below which a database is healthy
  etcd_database_warning:
    type: number
    default: 0.95         # the vendor's mixin calls more critical, after 10 minutes
    min: 0
    max: 1
    description: share of its quota from which a database is critical
  etcd_job:
    type: text
    default: etcd
    description: the job label of the members in Prometheus
    found-by: etcd_server_has_leader
voters: etcd_members
roles:
  host: { description: the machines of the members, optional: true }
depends-on:
  host: warn
init:
  kind: platform
  membership: >-          # the ids of both ends of each connection
    label_replace(last_over_time(etcd_network_active_peers{Local!=""}[1d]), "member_of", "$1", "Local", "(.+)")
    or label_replace(last_over_time(etcd_network_active_peers{Remote!=""}[1d]), "member_of", "$1", "Remote", "(.+)")
    or min_over_time(etcd_server_is_leader[1d]) unless on (job, instance) last_over_time(etcd_network_active_peers[1d])
needs:
  exporter: etcd's own /metrics
  versions: 3.4 to 3.7
  transient: []
jobs: ${etcd_job}
changes:
  version: label_replace(etcd_server_version{job="${etcd_job}"}, "version", "$1", "server_version", "(.+)")
  restart: process_start_time_seconds{job="${etcd_job}"}
checks:
  up:
    title: Scrapes
    fault: has members that do not answer scrapes
    for: 1m               # a member restarts within seconds
  has-leader:
    title: Raft leader
    fault: has members without a leader
    runbook: >-
      First: `etcdctl endpoint status -w table` on each member, then check the network and the disks. A member without
      a leader takes no writes, nor does the cluster if a majority has none.
    query: etcd_server_has_leader{job="${etcd_job}"}
    healthy: value == 1
    for: 1m               # as in the vendor's mixin; an election takes seconds
  one-leader:
    title: Number of leaders
    fault: does not report exactly one leader
    unit: leaders
    runbook: >-
      First: `etcdctl endpoint status -w fields` on each member, and compare their ClusterID. Two leaders at the
      same time are two clusters under one name; no leader that anybody sees is an outage.
    queries:
      leaders: etcd_server_is_leader{job="${etcd_job}"}
      seen: etcd_server_has_leader{job="${etcd_job}"}
    by: whole-cluster
    fold: sum
    value: leaders
    healthy: leaders == 1
    # The leader's metrics are missing, but a majority sees it. Ours.
    warning: leaders == 0 && seen >= quorum(etcd_members)
    for: 1m
  peers:
    title: Connections to other members
    fault: has members that lost others
    unit: members
    runbook: >-
      First: `etcdctl endpoint status -w table` on each member. If all run, test their peer ports (2380) and
      certificates. A member that has lost the others cannot follow the leader.
    # With the version, a single member is healthy and not silent.
    queries:
      version: etcd_server_version{job="${etcd_job}"}      # a single member has no peer series
      peers: etcd_network_active_peers{job="${etcd_job}"}  # one series per other member, 1 while connected
    join-on: [instance]
    fold: sum
    absent: 0
    counts-nodes: peers
    value: peers
    valid: peers <= 1e9   # a count is never +Inf
    healthy: peers >= etcd_members - 1  # a member does not count itself
    warning: peers >= quorum(etcd_members) - 1
    for: 1m               # the others notice a restart, too
  database:
    title: Database quota usage
    fault: has a database that reaches its quota
    unit: ratio
    runbook: >-
      First: `etcdctl endpoint status -w fields` shows the revision. Run `etcdctl compaction REVISION`, `etcdctl defrag`
      on one member after the other, then `etcdctl alarm disarm`. At its quota, the whole cluster raises the alarm NOSPACE
      and stays read-only until it is disarmed. No metric shows that reliably; `refused` in etcd-trends.yaml shows the effect.
    queries:
      bytes:
        - etcd_mvcc_db_total_size_in_bytes{job="${etcd_job}"}
        - etcd_debugging_mvcc_db_total_size_in_bytes{job="${etcd_job}"}
      quota: etcd_server_quota_backend_bytes{job="${etcd_job}"}
    join-on: [instance]
    value: max(0, bytes / quota)    # a negative quota means no limit
    valid: bytes >= 0
    healthy: value < etcd_database_healthy
    warning: value < etcd_database_warning
    # etcd_debugging_server_alarms of 3.6 counts each repetition of an alarm, and stays above 0 after it is disarmed.
    # One member at its quota makes all of them read-only at once, so this does not wait the 10 minutes
    # of the vendor's mixin. A database shrinks only when somebody defragments it.
    combine: worst
    for: 1m               # as `up`: a restart takes these series away
# Blind spot: After a full database has been compacted, its alarm still blocks writes. The metrics show that only when a
#   client tries to write. Run `etcdctl alarm list`.
