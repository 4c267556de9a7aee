# A PostgreSQL primary and its replicas through postgres_exporter, one next to each server. Plain selectors only.
# Works beside patroni.yaml, which rates the automatic failover.
# Limit: The replicas show a primary without its exporter only while it takes writes.
panopticon: 1
component: postgres-exporter
adaptable: true
title: PostgreSQL
description: "A primary and its replicas: replication lag, connections and replication slots."
runbook: >-
  First: `psql -c "select * from pg_stat_replication"` on the primary, then read the log of the affected server.
parameters:
  postgres_servers: { type: number, min: 1, description: "number of servers, the primary and its replicas" }
  postgres_lag:
    type: number
    default: 5            # the catalogue of awesome-prometheus-alerts; more where a replica is delayed on purpose
    min: 0
    description: seconds that a replica may lag behind
  postgres_connections:
    type: number
    default: 0.8          # the same catalogue, and the exporter's mixin
    min: 0
    max: 1
    description: share of its connections up to which a server is healthy
  postgres_lock_waiters:
    type: number
    default: 5            # ours: half of a usual connection pool
    min: 1
    description: number of sessions waiting for locks from which a server is critical
  postgres_job:
    type: text
    default: postgres
    found-by: pg_exporter_last_scrape_error
    description: the job label of the exporters
voters: postgres_servers
for: 1m                   # ours: longer than a restart, a failover or a replica's reconnect takes
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  id: postgres
  clients: hikaricp_connections_max or jdbc_connections_max or r2dbc_pool_max_allocated_connections
  when: >-                # none was a replica within a day; anything else may be a split brain
    max(max_over_time(pg_replication_is_replica[1d]) or max_over_time(pg_settings_in_hot_standby[1d])) == 0
    and (count(up) > 1 or count(pg_up) > 1)
  disable: [one-primary, replicas]
  require-all: reachable
  reason: these servers are independent
  membership: >-          # the second line needs --collector.stat_wal_receiver; a former replica is not a single server
    label_replace(last_over_time(pg_stat_replication_pg_wal_lsn_diff{state="streaming",client_addr!=""}[1d]), "peer_at", "$1", "client_addr", "(.+)")
    or label_replace(last_over_time(pg_stat_wal_receiver_receive_start_lsn{upstream_host!=""}[1d]), "peer_at", "$1", "upstream_host", "(.+)")
    or (1 + max_over_time(pg_replication_is_replica[1d])) * (1 - min_over_time(pg_replication_is_replica[1d]))
needs:
  exporter: >-
    postgres_exporter with its default metrics (--no-collector.replication hides the primary, which is unknown)
  versions: 0.14 to 0.20, with PostgreSQL 10 or newer
  metrics: [pg_settings_default_transaction_read_only]
  transient: [pg_stat_activity_count, pg_stat_activity_max_tx_duration]
jobs: ${postgres_job}
changes:
  version: label_replace(pg_static{job="${postgres_job}"}, "version", "$1", "short_version", "(.+)")
checks:
  up:
    fault: does not answer scrapes
    runbook: >-
      First: `pg_isready` on each server that is named; if it accepts connections, look for locks with
      `psql -c 'select pid, pg_blocking_pids(pid), query from pg_stat_activity'`. A lock can block the exporter too.
    exporter: scrape
    combine: &any { healthy: all, warning: any }    # the primary alone is enough: one-primary checks for it
  reachable:
    title: Exporter connection
    fault: is down or refuses connections
    runbook: >-
      First: `pg_isready` on the server, then read its log. An exporter is also refused if no connection is free.
    exporter: connection
    query: pg_up{job="${postgres_job}"}
    healthy: value == 1
    combine: *any
  one-primary:
    title: Number of primaries (needs exporter 0.14 or PostgreSQL 14)
    fault: does not report exactly one primary
    unit: primaries
    runbook: >-
      First: `psql -c "select pg_is_in_recovery()"` on each server, then stop the clients of the wrong primary.
      Without a primary, nothing can be written; with two, both take writes, and those of one will be lost.
    queries:
      replicas:
        - pg_replication_is_replica{job="${postgres_job}"}   # 0 on the primary
        - pg_settings_in_hot_standby{job="${postgres_job}"}
      # Counts only servers that also report their role: a silent replica must not count as a primary.
      servers:
        - pg_scrape_collector_success{job="${postgres_job}",collector="replication"}
        - pg_up{job="${postgres_job}"}                       # exporters before 0.14
      connected: pg_up{job="${postgres_job}"}
      replayed: pg_replication_last_replay_seconds{job="${postgres_job}"}   # 0 before the first transaction
      standbys: pg_settings_in_hot_standby{job="${postgres_job}"}    # since PostgreSQL 14
    by: whole-cluster
    fold: sum
    absent: -1
    value: servers - replicas
    silent: unknown       # no role is reported; `reachable` rates servers that do not answer
    healthy: value == 1
    # Ours. Either the primary's exporter is lost, but the replicas replayed a transaction a moment ago. Or the primary
    # answers, but has no connection left for the query about its role, which the check connections reports.
    warning: >-
      value == 0 && (connected < postgres_servers && replayed > 0 && replayed <= 15 * replicas
      || servers < connected && connected == standbys + 1)
    undercount: value == 0 && connected < postgres_servers
  has-primary:
    title: Primary among the targets
    fault: has only replicas
    runbook: >-
      First: `psql -c "select pg_is_in_recovery()"` on each server. If one answers `f`, add its exporter to the targets
      of Prometheus. Otherwise promote the most up-to-date replica. Without a primary, nothing can be written.
    # Unlike a dead exporter, a primary that is no longer a target is lost, however recent its last write is.
    queries:
      replica:
        - pg_replication_is_replica{job="${postgres_job}"}
        - pg_settings_in_hot_standby{job="${postgres_job}"}
      standby: pg_settings_in_hot_standby{job="${postgres_job}"}
      scraped: up{job="${postgres_job}"}
      connected: pg_up{job="${postgres_job}"}
    by: whole-cluster
    fold: min
    absent: 1
    value: replica
    healthy: replica == 0 || standby == 0 || scraped == 0 || connected == 0   # one-primary rates the last two
    silent: unknown
  writable:
    title: Writes on the primary
    fault: has a primary that is read-only
    runbook: >-
      First: `psql -c "select setting, source, sourcefile from pg_settings where name =
      'default_transaction_read_only'"` on the primary, then turn it off there and run `select pg_reload_conf()`. If
      it is only set for the role of the exporter, reset it for that role.
    queries:
      replica: pg_replication_is_replica{job="${postgres_job}"}
      read_only: pg_settings_default_transaction_read_only{job="${postgres_job}"}
    by: whole-cluster     # rates any primary; one-primary rates whether there is one
    join-on: [instance]
    absent: 0
    value: read_only
    healthy: read_only == 0 || replica == 1
    silent: unknown
  replicas:
    title: Connected replicas
    fault: reports too few connected replicas
    unit: replicas
    runbook: >-
      First: `psql -c "select * from pg_stat_wal_receiver"` on each replica, then read its log. A disconnected replica
      gets no new data, and regards itself as up to date once it has replayed what it has.
    # With the role metric, a primary without replicas is rated, and silent exporters are unknown.
    queries:
      tell: pg_replication_is_replica{job="${postgres_job}"}
      # One series per stream, including subscribers and pg_receivewal: each can stand in for a replica.
      # For replicas of replicas, older exporters report NaN: unknown.
      streams: pg_stat_replication_pg_wal_lsn_diff{job="${postgres_job}",state="streaming"}
    by: whole-cluster
    fold: count
    absent: 0
    value: streams
    undercount: tell < postgres_servers
    silent: unknown       # reachable and one-primary report why
    healthy: streams >= postgres_servers - 1   # ours
    else: warning
  commits:
    title: Wait for synchronous standbys
    fault: has commits that wait for a synchronous standby
    unit: seconds
    runbook: >-
      First: `psql -c "select * from pg_stat_replication"` on the primary, and compare it with the setting
      `synchronous_standby_names`. Start the missing standby: commits do not return until it confirms them.
    # The age of the oldest transaction that waits. The series exists only while one does, and since 0.17.
    query: pg_stat_activity_max_tx_duration{job="${postgres_job}",wait_event="SyncRep"}
    by: datname
    voters: 0
    healthy: value <= 30  # ours
    combine: worst
  locks:
    title: Sessions that wait for a lock
    fault: has sessions that wait for a lock
    unit: sessions
    runbook: >-
      First: `psql -c "select pid, pg_blocking_pids(pid), state, xact_start, query from pg_stat_activity"` shows who
      blocks whom. End the session at the head of the queue with `select pg_terminate_backend(PID)`.
    # The series exist only while a session waits, and since 0.17. Leader elections wait for advisory locks on purpose,
    # and CREATE INDEX CONCURRENTLY waits for older transactions (virtualxid) without blocking them.
    queries:
      waiting: pg_stat_activity_count{job="${postgres_job}",wait_event_type="Lock",wait_event!~"advisory|virtualxid"}
      age: pg_stat_activity_max_tx_duration{job="${postgres_job}",wait_event_type="Lock",wait_event!~"advisory|virtualxid"}
    voters: 0
    fold: sum
    value: waiting
    healthy: age < 1      # as PostgreSQL's deadlock_timeout: a busy row has many waits, but short ones
    warning: waiting < postgres_lock_waiters
    combine: worst
  lag:
    title: Replication lag
    fault: has replicas that lag behind
    unit: seconds
    runbook: >-
      First: `psql -c "select * from pg_stat_activity"` on the replica shows long queries; then check its disk and
      network. Data that it has not replayed cannot be read there.
    # 0 on the primary, and where all received data is replayed: the check replicas rates whether more arrives.
    query: pg_replication_lag_seconds{job="${postgres_job}"}
    healthy: value <= postgres_lag
    else: warning
    combine: *any
    silent: unknown
  connections:
    title: Connection usage
    fault: runs out of connections
    unit: ratio
    runbook: >-
      First: `psql -U postgres -c "select usename, state, count(*) from pg_stat_activity group by 1, 2"` shows who holds
      the connections: a full server lets only superusers in. A connection pool helps in the long run.
    queries:
      # One series per database and state. Workers do not count towards the limit; the label exists since 0.17.
      used: pg_stat_activity_count{job="${postgres_job}",backend_type=~"client backend|"}
      most: pg_settings_max_connections{job="${postgres_job}"}
      kept: pg_settings_superuser_reserved_connections{job="${postgres_job}"}    # 3 by default; no client gets them
    voters: any           # `up` rates lost servers
    fold: sum
    absent: 0
    value: used / most
    valid: value >= 0
    healthy: used <= postgres_connections * most
    warning: used + 1 < most - kept     # the exporter does not count its own connection
    combine: worst        # one full server is critical
    recover-for: 1m       # ours: a full server has a free connection now and then
  slots:
    title: Replication slots without a reader
    fault: has replication slots that nobody reads
    runbook: >-
      First: `psql -c "select * from pg_replication_slots"` on the primary, then start what reads the inactive slot.
      An unread slot keeps the write-ahead log until the disk is full. Never drop a slot of Patroni: it belongs to a
      replica, and Patroni drops it when that replica is gone for good.
    queries:
      server: pg_up{job="${postgres_job}"}
      # Patroni keeps a slot for each member on all of them, and only those on the primary have readers.
      replica: pg_replication_is_replica{job="${postgres_job}"}
      active:             # no series without slots
        - pg_replication_slots_slot_is_active{job="${postgres_job}"}
        - pg_replication_slot_slot_is_active{job="${postgres_job}"}   # before 0.20
        - pg_replication_slots_active{job="${postgres_job}"}
    fold: min
    absent: 1
    value: active
    valid: server == 1    # a server that is down tells nothing of its slots
    healthy: active == 1 || replica == 1
    else: warning
    combine: *any
    silent: unknown
    for: 35m              # ours: Patroni drops the slot of a lost member after 30 minutes (member_slots_ttl)
  write-ahead-log:
    title: Size of the write-ahead log
    fault: keeps ever more of its write-ahead log
    unit: bytes
    runbook: >-
      First: `psql -c "select * from pg_stat_archiver" -c "select * from pg_replication_slots"` shows whether archiving
      fails or a slot holds the log back. Never delete files in pg_wal. When its disk is full, the server stops.
    queries:
      most: pg_settings_max_wal_size_bytes{job="${postgres_job}"}
      used: pg_wal_size_bytes{job="${postgres_job}"}
      kept: pg_settings_wal_keep_size_bytes{job="${postgres_job}"}
      segments: pg_settings_wal_keep_segments{job="${postgres_job}"}    # before PostgreSQL 13; 16 MiB each
    voters: 0
    join-on: [instance]
    absent: 0
    value: used
    healthy: used <= 3 * most + kept + segments * 16777216    # ours: max_wal_size is a soft limit
    else: warning
    combine: worst
    for: 15m              # ours: an import or a base backup needs more for a while
  exporter:
    title: Failed exporter queries
    fault: does not answer all queries of its exporters
    runbook: >-
      First: `psql -c "select pg_has_role('EXPORTER_USER', 'pg_monitor', 'usage')"`, then read the log of the exporter.
      It names the query, which often lacks that role.
    queries:
      error: pg_exporter_last_scrape_error{job="${postgres_job}"}
      # Collectors do not count as that error. Without these two, `slots` and `transaction-ids` would look healthy.
      slots: pg_scrape_collector_success{job="${postgres_job}",collector="replication_slots"}
      ages: pg_scrape_collector_success{job="${postgres_job}",collector="database_wraparound"}
    join-on: [instance]
    absent: 1
    value: error
    healthy: error == 0 && slots == 1 && ages == 1
    else: warning         # ours: the catalogue and the mixin say critical, but the server works
    undercount: error == 1    # also set if the exporter cannot log in
    combine: *any
    silent: unknown
    for: 30m              # as in the mixin
  transaction-ids:
    title: Transaction id age
    fault: runs out of transaction ids
    unit: transactions
    runbook: >-
      First: `psql -c "select datname, age(datfrozenxid) from pg_database order by 2 desc"`, then `vacuumdb --freeze
      DATABASE`. Look for old transactions, prepared ones and slots, which keep rows from being frozen. Shortly before
      2.1 billion, the server refuses writes.
    queries:              # with --collector.database_wraparound; no seconds, in spite of the names
      rows: pg_database_wraparound_age_datfrozenxid_seconds{job="${postgres_job}"}
      shared_rows: pg_database_wraparound_age_datminmxid_seconds{job="${postgres_job}"}
    by: datname           # all servers have the same numbers
    join-on: [instance, datname]
    voters: 0
    value: max(rows, shared_rows)
    healthy: value <= 1e9 # ours: PostgreSQL itself freezes from 2e8 on, and leaves out everything else from 1.6e9 on
    warning: value < 2e9
    combine: worst
# Blind spot: The check `locks` needs exporter 0.17, and `transaction-ids` needs `--collector.database_wraparound`.
