# One PostgreSQL cluster of the CloudNativePG operator, through the instances' own /metrics (port 9187) with the
# default monitoring queries. Plain selectors only. With several clusters in a namespace, select one by `where`.
panopticon: 1
component: cloudnative-pg
adaptable: true
title: PostgreSQL with CloudNativePG
description: A PostgreSQL primary and its replicas in Kubernetes. The operator replaces a lost primary.
runbook: >-
  First: `kubectl cnpg status CNPG_CLUSTER`, then `kubectl logs POD` of the instance that is not healthy. Without a
  primary, nothing can be written.
parameters:
  cnpg_instances: { type: number, min: 1, description: "number of instances, the primary and its replicas" }
  cnpg_lag:
    type: number
    default: 300          # the vendor's alerts
    min: 0
    description: seconds that a replica may lag behind
  cnpg_connections:
    type: number
    default: 0.8          # as in postgres-exporter.yaml
    min: 0
    max: 1
    description: share of its connections up to which an instance is healthy
  cnpg_from_archive:
    type: number
    default: 0
    min: 0
    max: 1
    description: 1 for a replica cluster that reads the archive of its source, and does not stream from it
  cnpg_lock_waiters:
    type: number
    default: 5            # ours: half of a usual connection pool
    min: 1
    description: number of sessions waiting for locks from which an instance has a warning
  cnpg_job:
    type: text
    default: cnpg
    found-by: cnpg_collector_fencing_on
    description: the job label of the instances, often the namespace and the name of the PodMonitor
voters: cnpg_instances
for: 1m                   # as in the vendor's alerts: longer than a failover or a restart takes
roles:
  kubernetes: { description: "the control plane, without which nothing is promoted", optional: true }
depends-on:
  kubernetes: soft        # a primary keeps working without it
init:
  kind: store
  clients: hikaricp_connections_max or jdbc_connections_max or r2dbc_pool_max_allocated_connections
  clusters-by: [namespace, cluster]
  labels-of: cnpg_collector_up
needs:
  exporter: CloudNativePG itself, with its default monitoring queries
  versions: 1.20 to 1.30
  metrics: [cnpg_pg_settings_setting]
  transient: []
jobs: ${cnpg_job}
checks:
  up:
    fault: does not answer scrapes
    combine: &any { healthy: all, warning: any }    # the primary alone is enough: has-primary checks for it
  has-primary:
    title: Primary
    fault: reports no primary
    runbook: >-
      First: `kubectl cnpg status CNPG_CLUSTER`. If no failover happens, read the log of the operator: `kubectl -n
      cnpg-system logs deploy/cnpg-controller-manager`. A fenced primary is not replaced.
    queries:              # absent where PostgreSQL is down
      recovery: cnpg_pg_replication_in_recovery{job="${cnpg_job}"}    # 0 on the primary
      mode: cnpg_collector_replica_mode{job="${cnpg_job}"}            # 1 where the cluster follows another one
    by: whole-cluster
    fold: min
    value: recovery
    healthy: recovery == 0 || mode == 1
  one-primary:
    title: Number of primaries
    fault: has more than one primary
    unit: primaries
    runbook: >-
      First: `kubectl cnpg status CNPG_CLUSTER` names the primary. If a second one takes writes, which will be lost,
      `kubectl cnpg fencing on CNPG_CLUSTER INSTANCE` stops it.
    queries:
      replicas: cnpg_pg_replication_in_recovery{job="${cnpg_job}"}
      running: cnpg_pg_settings_setting{job="${cnpg_job}",name="hot_standby"}     # the operator sets it to 1 on all
    by: whole-cluster
    fold: sum
    value: running - replicas
    healthy: value <= 1
    silent: unknown       # has-primary reports why
  writable:
    title: Writes on the primary
    fault: has a primary that is read-only
    runbook: >-
      First: `kubectl cnpg psql CNPG_CLUSTER -- -c 'show default_transaction_read_only'`, then remove that setting from
      `spec.postgresql.parameters` of the cluster, or reset it with `alter system`.
    queries:
      recovery: cnpg_pg_replication_in_recovery{job="${cnpg_job}"}
      read_only: cnpg_pg_settings_setting{job="${cnpg_job}",name="default_transaction_read_only"}
    by: whole-cluster     # rates any primary; has-primary rates whether there is one
    join-on: [instance]
    absent: 0
    value: read_only
    healthy: read_only == 0 || recovery == 1
    silent: unknown
  replication:
    title: Streaming replication
    fault: has replicas that do not stream
    runbook: >-
      First: `kubectl cnpg status CNPG_CLUSTER`, then `kubectl logs POD` of the replica. If it can no longer follow,
      `kubectl cnpg destroy CNPG_CLUSTER INSTANCE` lets the operator build it anew.
    queries:
      recovery: cnpg_pg_replication_in_recovery{job="${cnpg_job}"}
      receives: cnpg_pg_replication_is_wal_receiver_up{job="${cnpg_job}"}
      streams: cnpg_pg_replication_streaming_replicas{job="${cnpg_job}"}
    join-on: [instance]
    value: receives
    # The instance that reads the archive is the one from which the others stream.
    healthy: recovery == 0 || receives == 1 || cnpg_from_archive == 1 && (streams >= 1 || cnpg_instances == 1)
    else: warning
    combine: *any
  synchronous:
    title: Synchronous standbys
    fault: has too few replicas to confirm commits
    unit: replicas
    runbook: >-
      First: `kubectl cnpg status CNPG_CLUSTER`, then `kubectl describe pod POD` of the missing replicas. Commits do not
      return until enough replicas confirm them.
    queries:
      recovery: cnpg_pg_replication_in_recovery{job="${cnpg_job}"}
      streams: cnpg_pg_replication_streaming_replicas{job="${cnpg_job}"}
      wanted: cnpg_collector_sync_replicas{job="${cnpg_job}",value="observed"}    # only a primary updates it
    by: whole-cluster
    join-on: [instance]
    absent: 0
    value: streams
    healthy: streams >= wanted || recovery == 1
    silent: unknown       # has-primary reports why
  lag:
    title: Replication lag
    fault: has replicas that lag behind
    unit: seconds
    runbook: >-
      First: `kubectl cnpg status CNPG_CLUSTER` shows the lag of each replica. Look for long queries on it, and at its
      volume.
    query: cnpg_pg_replication_lag{job="${cnpg_job}"}
    healthy: value <= cnpg_lag
    else: warning
    combine: *any
    silent: unknown
  connections:
    title: Connection usage
    fault: runs out of connections
    unit: ratio
    runbook: >-
      First: `kubectl cnpg psql CNPG_CLUSTER -- -c "select usename, state, count(*) from pg_stat_activity group by 1, 2"`
      shows who holds the connections. A Pooler helps in the long run.
    queries:              # replicas have connections of their own, beside the limit
      used: cnpg_backends_total{job="${cnpg_job}",usename!="streaming_replica"}
      most: cnpg_pg_settings_setting{job="${cnpg_job}",name="max_connections"}
      kept: cnpg_pg_settings_setting{job="${cnpg_job}",name="superuser_reserved_connections"}
    join-on: [instance]
    voters: any           # `up` rates lost instances
    fold: sum
    value: used / most
    valid: value >= 0
    healthy: value <= cnpg_connections
    warning: used < most - kept
    combine: worst        # one full instance is critical
    recover-for: 1m       # ours: a full server has a free connection now and then
  locks:
    title: Sessions that wait for a lock
    fault: has sessions that wait for a lock
    unit: sessions
    runbook: >-
      First: `kubectl cnpg psql CNPG_CLUSTER -- -c "select pid, pg_blocking_pids(pid), state, query from pg_stat_activity"`
      shows who blocks whom. End the session at the head of the queue with `select pg_terminate_backend(PID)`.
    query: cnpg_backends_waiting_total{job="${cnpg_job}"}
    voters: 0
    healthy: value < cnpg_lock_waiters
    else: warning         # the metric includes short waits, and those for advisory locks
    combine: worst
  transaction-ids:
    title: Transaction id age
    fault: runs out of transaction ids
    unit: transactions
    runbook: >-
      First: `kubectl cnpg psql CNPG_CLUSTER -- -c "select datname, age(datfrozenxid) from pg_database order by 2 desc"`,
      then run `VACUUM (FREEZE)` in that database. Look for old transactions and slots. Shortly before 2.1 billion,
      the primary refuses writes.
    queries:
      rows: cnpg_pg_database_xid_age{job="${cnpg_job}"}
      shared_rows: cnpg_pg_database_mxid_age{job="${cnpg_job}"}
    by: datname           # all instances have the same numbers
    join-on: [instance, datname]
    voters: 0
    value: max(rows, shared_rows)
    healthy: value <= 1e9 # as in postgres-exporter.yaml
    warning: value < 2e9
    combine: worst
  archiving:
    title: Archive of the write-ahead log
    fault: does not archive its write-ahead log
    runbook: >-
      First: `kubectl logs POD | grep -i archive` on the primary, then check the object store and its credentials.
      Without the archive, backups end here, and the log fills the volume.
    queries:              # Unix times, -1 for never; since 1.29 of the primary alone
      failed: cnpg_pg_stat_archiver_last_failed_time{job="${cnpg_job}"}
      archived: cnpg_pg_stat_archiver_last_archived_time{job="${cnpg_job}"}
    by: whole-cluster
    fold: max
    value: failed - archived
    healthy: value <= 1   # the vendor's alerts
    else: warning
    silent: unknown
    for: 5m               # ours: it tries again at once
  spread:
    title: Nodes that carry instances
    fault: depends on a single node
    unit: nodes
    runbook: "First: `kubectl get pods -o wide`, then set `affinity.podAntiAffinityType: required` in the cluster."
    query: cnpg_collector_nodes_used{job="${cnpg_job}"}
    healthy: value != 1 || cnpg_instances == 1      # -1: the operator does not know
    else: warning
    combine: *any
    silent: unknown
    for: 15m              # ours: while a node is drained, few are left
  attention:
    title: Fencing and pending switchovers
    fault: waits for a switchover, or for the end of a fence
    runbook: >-
      First: `kubectl cnpg status CNPG_CLUSTER`. After an update under supervision, `kubectl cnpg promote CNPG_CLUSTER INSTANCE`
      moves the primary; `kubectl cnpg fencing off CNPG_CLUSTER INSTANCE` lets PostgreSQL start again.
    queries:
      fenced: cnpg_collector_fencing_on{job="${cnpg_job}"}
      switchover: cnpg_collector_manual_switchover_required{job="${cnpg_job}"}
    join-on: [instance]
    value: fenced + switchover
    healthy: value == 0
    else: warning
    combine: *any
    silent: unknown
    for: 1h               # ours: both are meant, for a while
