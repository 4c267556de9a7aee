# One PostgreSQL cluster (scope) with Patroni, through Patroni's own /metrics. Plain selectors only. Connections are
# in postgres-exporter.yaml.
# Limit: In a standby cluster, one member may read the archive instead of streaming, even if it is not the leader.
# Limit: The lag is that of the best replica. patroni-trends.yaml rates each one.
# Limit: A standby cluster has no primary to compare with, so its lag is not rated.
panopticon: 1
component: patroni
adaptable: true
title: PostgreSQL with Patroni
description: A PostgreSQL primary and its replicas. Patroni promotes a replica when the primary is lost.
runbook: >-
  First: `patronictl list`, with `PATRONICTL_CONFIG_FILE` set to Patroni's configuration. Check the store that holds
  the leader lock before you fail over by hand. Without a primary, nothing can be written.
parameters:
  patroni_members: { type: number, min: 1, description: "number of members, the primary and its replicas" }
  patroni_sync_standbys:
    type: number
    default: 0            # asynchronous replication needs none
    min: 0
    description: number of required synchronous standbys
  patroni_lag:
    type: number
    default: 1073741824   # ours: members are scraped at different times, so this exceeds the writes between two scrapes
    min: 0
    description: bytes of the write-ahead log that a replica may lag behind
  patroni_job:
    type: text
    default: patroni
    found-by: patroni_postgres_running
    description: the job label of the members
voters: patroni_members
for: 1m                   # as in the catalogue of awesome-prometheus-alerts: longer than a failover takes
roles:
  host: { description: the machines of the members, optional: true, played-by: linux-host }
  dcs:
    description: etcd, Consul or ZooKeeper, which holds the leader lock
    optional: true
    played-by: [etcd, consul-servers, zookeeper]
depends-on:
  host: warn
  dcs: hard               # without it the primary steps down, unless failsafe_mode is on: override it with warn
init:
  kind: store
  joins: postgres-exporter
  clients: hikaricp_connections_max or jdbc_connections_max or r2dbc_pool_max_allocated_connections
  membership: >-
    label_replace(last_over_time(patroni_postgres_running{scope!=""}[1d]), "member_of", "$1", "scope", "(.+)")
needs:
  exporter: Patroni
  versions: 3.0.4 to 4.1
  transient: []
jobs: ${patroni_job}
checks:
  up:
    fault: does not answer scrapes
    combine: &any { healthy: all, warning: any }    # the primary alone is enough: one-primary checks for it
  running:
    title: PostgreSQL processes
    runbook: "First: `patronictl list`, then read PostgreSQL's log on the member that does not run."
    fault: is down
    query: patroni_postgres_running{job="${patroni_job}"}
    healthy: value == 1
    combine: *any
  one-primary:
    title: Number of primaries
    fault: does not report exactly one primary
    unit: primaries
    runbook: >-
      First: `patronictl list`, then stop the clients of the primary that does not hold the lock. If it shows one
      primary, that primary's metrics are missing here: check why Prometheus does not reach it. Without a primary,
      nothing can be written; with two, both take writes, and those of one will be lost.
    queries:
      primaries:
        - patroni_primary{job="${patroni_job}"}
        - patroni_master{job="${patroni_job}"}                          # before Patroni 3
      standby_leaders: patroni_standby_leader{job="${patroni_job}"}   # in a cluster that follows another one
      told: up{job="${patroni_job}"}
      unlocked: patroni_cluster_unlocked{job="${patroni_job}"}
      streaming: patroni_postgres_streaming{job="${patroni_job}"}
    by: whole-cluster
    fold: sum
    absent: 0
    value: primaries + standby_leaders
    healthy: value == 1
    # The primary's metrics are missing, but all others stream and see the leader lock, which would expire
    # 30 s after the loss of the primary (ttl). Ours.
    warning: >-
      value == 0 && told < patroni_members && unlocked == 0 && streaming >= max(1, patroni_members - 1)
  primary-runs:
    title: PostgreSQL on the primary
    fault: is down on the primary
    runbook: >-
      First: `patronictl list`, then read PostgreSQL's log on the primary. The primary holds the lock, but its
      PostgreSQL is down: nothing can be written until it is back or Patroni passes the lock on.
    queries:
      leads:            # also 1 on a crashed primary while it holds the lock
        - patroni_primary{job="${patroni_job}"}
        - patroni_master{job="${patroni_job}"}
      standby_leads: patroni_standby_leader{job="${patroni_job}"}
      running: patroni_postgres_running{job="${patroni_job}"}
    by: whole-cluster     # rates any leader; one-primary rates whether there is one
    join-on: [instance]
    absent: 0
    value: running
    healthy: running == 1 || leads + standby_leads == 0
  lock:
    title: Leader lock
    fault: cannot confirm its leader lock
    runbook: >-
      First: `curl -s http://HOST:8008/patroni` shows the member's role, and when it last saw the store that holds the
      lock (etcd, Consul or ZooKeeper). Check that store and the way to it: `patronictl` does not work without it.
    queries:
      unlocked: patroni_cluster_unlocked{job="${patroni_job}"}
      failsafe: patroni_failsafe_mode_is_active{job="${patroni_job}"}   # since Patroni 3.0
    join-on: [instance]
    absent: 0
    value: unlocked
    healthy: unlocked == 0 && failsafe == 0
    warning: failsafe == 1                        # the primary keeps working without its store
    combine: *any         # a member without the store sees no lock: one-primary rates whether there is a primary
  replicas:
    title: Streaming replicas
    fault: reports too few streaming replicas
    unit: replicas
    runbook: >-
      First: `patronictl list` shows each replica's state and lag, then read the log of the one that does not stream.
    queries:
      streaming: patroni_postgres_streaming{job="${patroni_job}"}
      standby_leaders: patroni_standby_leader{job="${patroni_job}"}
      restoring: patroni_postgres_in_archive_recovery{job="${patroni_job}"}
    by: whole-cluster
    fold: sum             # 1 on each replica that streams, 0 on the primary
    absent: 0
    counts-nodes: streaming
    value: streaming
    # The leader of a standby cluster streams as well, unless it reads an archive.
    healthy: value >= patroni_members - 1 + max(0, standby_leaders - restoring)
    else: warning
    silent: unknown       # Patroni before 3.0.4; `running` rates members that are down
  lag:
    title: Replication lag
    fault: has no replica that is up to date
    unit: bytes
    runbook: >-
      First: `patronictl list` shows the lag of each replica, then check its disk and network. Patroni does not promote
      a replica that lacks more than `maximum_lag_on_failover`.
    queries:              # each is 0 on members with the other role, and where PostgreSQL is down
      written: patroni_xlog_location{job="${patroni_job}"}
      replayed: patroni_xlog_replayed_location{job="${patroni_job}"}
    by: scope
    voters: 0
    fold: max             # the primary, and the replica that is furthest ahead
    value: written - replayed
    healthy: value <= patroni_lag || replayed == 0
    else: warning
    for: 2m               # ours: a replica catches up after a restart or an import
  synchronous:
    title: Synchronous standbys
    fault: reports too few synchronous standbys
    unit: standbys
    runbook: >-
      First: `patronictl list`, then read the log of the standby. Commits wait for a standby that is not there, or are
      no longer safe.
    queries:
      sync: patroni_sync_standby{job="${patroni_job}"}
      quorum_members: patroni_quorum_standby{job="${patroni_job}"}      # since Patroni 4.0
    by: whole-cluster
    fold: sum
    absent: 0
    value: sync + quorum_members
    healthy: value >= patroni_sync_standbys
  paused:
    title: Patroni maintenance mode
    fault: does not replace a lost primary
    runbook: >-
      First: `patronictl list` shows the maintenance mode. Find out who paused Patroni, then run `patronictl resume`.
      Until then, it does not replace a lost primary.
    query: patroni_is_paused{job="${patroni_job}"}
    healthy: value == 0
    else: warning
    combine: *any
    for: 1h               # ours: planned work needs it
  restart:
    title: Pending restarts
    fault: waits for a restart
    runbook: >-
      First: `patronictl list` shows the members, `patronictl restart SCOPE MEMBER` restarts one. Changed settings do
      not count before that.
    query: patroni_pending_restart{job="${patroni_job}"}
    healthy: value == 0
    else: warning
    combine: *any
    for: 1h               # ours: whoever changes a setting chooses the hour of the restart
# Blind spot: The lag of a standby cluster is not rated.
